// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PAGE_FAILURE_MARGIN_HPP
#define QUORATE_SERVICE_PAGE_FAILURE_MARGIN_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/knapsack.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/types.hpp>
#include <vector>

/// Which further failures a cluster survives, given the voters that work now. Pure. Sets are of
/// slots of `quorum_view::voters`, unless a function says otherwise.
namespace quorate::inline v1::service {

/// The voters that count towards each rule.
struct working_voters {
    slot_set committing;  ///< they answer and accept entries
    slot_set electing;    ///< they answer and have their vote
    slot_set down{};      ///< they do not answer
    slot_set unknown{};   ///< nobody can tell yet whether they answer
    /// One of these must remain to be elected. It matters only while the cluster is exposed: a
    /// witness then refuses its vote to the others (rule: witness-keeps-positions).
    slot_set newest{~std::uint64_t{0}};

    slot_set of(question which) const { return which == question::commits ? committing : electing; }
    slot_set any() const { return committing | electing; }
};

inline working_voters all_working(quorum_view const& quorum) {
    auto const all = slot_set::first(quorum.voters.size());
    return {all, all};
}

inline slot_set witnesses_of(quorum_view const& quorum) {
    slot_set witnesses;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (is_witness(quorum.voters[slot].store)) witnesses.insert(slot);
    return witnesses;
}

/// The data voters that answer and hold the newest committed entry, according to a leader's view.
/// Empty if they could commit alone, because exposure then has a cause that the view does not show:
/// the leader is new, or one of them has only just failed or caught up.
inline slot_set newest_holders(cluster_view const& view) {
    slot_set holders;
    for (std::size_t slot = 0; slot < view.quorum.voters.size(); ++slot) {
        auto const* const m = view.find(view.quorum.voters[slot].id);
        if (m && !m->witness && m->answers == reachability::yes && view.commit <= m->match)
            holders.insert(slot);
    }
    return holders.empty() || view.quorum.commits(holders) ? slot_set{} : holders;
}

/// The voters that work according to a leader's view.
inline working_voters working_now(cluster_view const& view) {
    working_voters working;
    if (view.exposed_for) working.newest = newest_holders(view);
    bool const counts_on_leader = working.newest.empty();
    for (std::size_t slot = 0; slot < view.quorum.voters.size(); ++slot) {
        auto const* const m = view.find(view.quorum.voters[slot].id);
        if (!m) continue;
        if (counts_on_leader && m->id == view.asked) working.newest.insert(slot);
        auto const answers = m->id == view.asked ? reachability::yes : m->answers;
        if (answers == reachability::unknown) working.unknown.insert(slot);
        if (answers == reachability::no) working.down.insert(slot);
        if (answers != reachability::yes) continue;
        if (!m->refuses) working.committing.insert(slot);
        if (!m->repairs) working.electing.insert(slot);
    }
    return working;
}

/// The seats of `system` that these voters hold.
inline slot_set seats_of(quorum_view const& quorum, system_view const& system, slot_set voters) {
    slot_set seats;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot) {
        auto const seat = std::ranges::find(system.seats, quorum.voters[slot].id);
        if (voters.contains(slot) && seat != system.seats.end())
            seats.insert(static_cast<std::size_t>(seat - system.seats.begin()));
    }
    return seats - system.vacant;
}

/// A cluster survives failures if the remaining voters can both commit and elect.
struct failure_margin {
    bool commits = false;  ///< without a further failure
    bool elects = false;   ///< likewise; the fields below are set only if both are true
    /// So many voters may fail, whichever they are. If `fatal` is empty, this is a lower bound.
    std::size_t survived = 0;
    slot_set indispensable{};  ///< the failure of any one of these stops the cluster
    /// One of the smallest sets whose failure stops it; empty if the search reached its limit.
    slot_set fatal{};
};

/// The fewest seats of `up` without which gate `at` is not satisfied.
/// Precondition: each seat occurs only once in the tree.
inline slot_set smallest_cut(gate_tree const& tree, std::size_t at, slot_set up) {
    auto const& gate = tree.gates()[at];
    std::vector<slot_set> cuts;
    std::vector<quorums::offer> offers;
    std::uint64_t held = 0;
    auto const add = [&](slot_set cut, std::uint64_t weight) {
        if (cut.empty()) return;
        cuts.push_back(cut);
        offers.push_back({weight, static_cast<std::uint64_t>(cut.size())});
        held += weight;
    };
    for (auto rest = (gate.members & up).bits(); rest != 0; rest &= rest - 1)
        add(slot_set{rest & ~(rest - 1)}, 1);
    tree.for_each_in(
        at, [&](std::size_t i) { add(smallest_cut(tree, i, up), tree.gates()[i].weight); });
    slot_set cut;
    if (held < gate.threshold) return cut;
    auto const best = quorums::cheapest(offers, held - gate.threshold + 1);
    for (std::size_t i = 0; i < cuts.size(); ++i)
        if (best->taken[i]) cut = cut | cuts[i];
    return cut;
}

/// A smallest fatal set; nothing unless each rule is a tree in which each seat occurs only once.
inline std::optional<slot_set> fatal_set_by_gates(quorum_view const& quorum,
                                                  working_voters const& working) {
    std::optional<slot_set> fatal;
    for (auto const& system : quorum.systems)
        for (auto const which : {question::commits, question::elects}) {
            auto const& tree = system.gates(which);
            if (!tree || !tree->is_read_once()) return std::nullopt;
            auto const cut = smallest_cut(*tree, 0, seats_of(quorum, system, working.of(which)));
            if (fatal && fatal->size() <= cut.size()) continue;
            fatal.emplace();
            for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
                if (!(seats_of(quorum, system, slot_set{std::uint64_t{1} << slot}) & cut).empty())
                    fatal->insert(slot);
        }
    return fatal;
}

/// Tries sets of failures, the smallest first, for rules that their gates do not explain.
class failure_search {
public:
    /// Enough for all sets of 12 voters, and for all pairs of the most that a cluster can have.
    static constexpr std::size_t tries_max = 4096;

    failure_search(quorum_view const& quorum, working_voters const& working)
        : quorum_{quorum}, working_{working} {}

    bool survives(slot_set down) const {
        return quorum_.commits(working_.committing - down) && elects(down);
    }
    bool elects(slot_set down) const {
        auto const up = working_.electing - down;
        return quorum_.elects(up) && !(up & working_.newest).empty();
    }
    /// Sets `survived` and `fatal`.
    void run(failure_margin& margin) {
        auto const up = working_.any();
        for (int size = 1; size <= up.size() && survives_all({}, up, size, margin.fatal); ++size)
            ++margin.survived;
    }

private:
    /// Whether the cluster is shown to survive `down` with any `more` of the `candidates`.
    bool survives_all(slot_set down, slot_set candidates, int more, slot_set& fatal) {
        if (more == 0) {
            if (++tries_ > tries_max) return false;
            if (survives(down)) return true;
            fatal = down;
            return false;
        }
        while (candidates.size() >= more) {
            slot_set const first{candidates.bits() & ~(candidates.bits() - 1)};
            candidates = candidates - first;
            if (!survives_all(down | first, candidates, more - 1, fatal)) return false;
        }
        return true;
    }

    quorum_view const& quorum_;
    working_voters working_;
    std::size_t tries_ = 0;
};

/// The result is exact for rules in which each voter occurs once, such as majorities, weights and
/// groups, and for any rule of up to 12 voters. Each rule is evaluated at most
/// `failure_search::tries_max` times, plus once for each voter and once for the present state.
inline failure_margin margin_of(quorum_view const& quorum, working_voters const& working) {
    failure_search search{quorum, working};
    failure_margin margin{quorum.commits(working.committing), search.elects({})};
    if (!margin.commits || !margin.elects) return margin;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (!search.survives(slot_set{std::uint64_t{1} << slot})) margin.indispensable.insert(slot);
    if (auto const fatal = fatal_set_by_gates(quorum, working)) {
        auto const newest = working.newest & working.electing;
        margin.fatal = newest.size() < fatal->size() ? newest : *fatal;
        margin.survived = static_cast<std::size_t>(margin.fatal.size()) - 1;
    } else {
        search.run(margin);
    }
    return margin;
}

}  // namespace quorate::inline v1::service

#endif
