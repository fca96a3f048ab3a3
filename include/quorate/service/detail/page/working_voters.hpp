// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_WORKING_VOTERS_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_WORKING_VOTERS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/knapsack.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/types.hpp>
#include <vector>

/// Collects the facts for membership/detail/failure_margin.hpp from a view. Pure. Sets are of
/// slots of `quorum_view::voters`, unless a function says otherwise.
namespace quorate::inline v1::service {

using membership::failure_margin;

/// The voters that count towards each rule, and why the others do not.
struct working_voters : membership::voter_facts {
    slot_set down{};     ///< they do not answer
    slot_set unknown{};  ///< nobody can tell yet whether they answer
    slot_set full{};
    slot_set lagging{};
};

inline slot_set witnesses_of(quorum_view const& quorum) {
    slot_set witnesses;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (is_witness(quorum.voters[slot].store)) witnesses.insert(slot);
    return witnesses;
}

inline working_voters all_working(quorum_view const& quorum) {
    auto const all = slot_set::first(quorum.voters.size());
    return {{all, all, witnesses_of(quorum)}};
}

/// The data voters that answer and hold the newest committed entry, according to a leader's view.
/// Empty if only the leader is certain; see `membership::sure_holders`.
inline slot_set newest_holders(cluster_view const& view) {
    slot_set holders;
    for (std::size_t slot = 0; slot < view.quorum.voters.size(); ++slot) {
        auto const* const m = view.find(view.quorum.voters[slot].id);
        if (m && !m->witness && m->answers == reachability::yes && view.commit <= m->match)
            holders.insert(slot);
    }
    return membership::sure_holders(view.quorum, holders, {});
}

/// An autopilot has watched the member for longer, so it also knows of a slow or stalled disk.
inline bool is_lagging(member_view const& m, cluster_view const& view) {
    if (view.autopilot && !m.repairs && m.match < std::max(view.commit, view.last.index))
        for (auto const& s : view.autopilot->servers)
            if (s.id == m.id && s.role == server_role::voter)
                return s.health != server_health::working;
    return m.is_far_behind;
}

/// The voters that work according to a leader's view.
[[gnu::cold]] inline working_voters working_now(cluster_view const& view) {
    working_voters working{{{}, {}, witnesses_of(view.quorum)}};
    if (view.exposed_for) working.newest = newest_holders(view);
    for (std::size_t slot = 0; slot < view.quorum.voters.size(); ++slot) {
        auto const* const m = view.find(view.quorum.voters[slot].id);
        if (!m) continue;
        if (working.newest && m->id == view.asked) working.newest->insert(slot);
        auto const answers = m->id == view.asked ? reachability::yes : m->answers;
        if (answers == reachability::unknown) working.unknown.insert(slot);
        if (answers == reachability::no) working.down.insert(slot);
        if (answers != reachability::yes) continue;
        if (!m->repairs) working.electing.insert(slot);
        if (m->refuses) continue;
        (m->is_full             ? working.full
         : is_lagging(*m, view) ? working.lagging
                                : working.committing)
            .insert(slot);
    }
    auto const& voters = view.quorum.voters;
    working.broken_links =
        membership::find_broken_links(working.any(), [&](std::size_t from, std::size_t to) {
            return view.find(voters[from].id)->lacks_link_to(voters[to].id);
        });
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

/// The fewest seats of `up` without which gate `at` is not satisfied.
/// Precondition: each seat occurs only once in the tree.
[[gnu::cold]] inline slot_set smallest_cut(gate_tree const& tree, std::size_t at, slot_set up) {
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
[[gnu::cold]] inline std::optional<slot_set> fatal_set_by_gates(quorum_view const& quorum,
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

/// The failures that do not stop writes. The gates complete a search that has reached its limit, so
/// the result is exact for all rules in which each voter occurs once, unless the cluster is
/// exposed or has a broken link.
inline failure_margin write_margin(quorum_view const& quorum, working_voters const& working) {
    auto margin = membership::margin_of(quorum, working);
    if (margin.survived == 0 || !margin.fatal.empty() || is_exposed(quorum, working)) return margin;
    if (!working.broken_links.empty()) return margin;
    if (auto const fatal = fatal_set_by_gates(quorum, working)) {
        margin.fatal = *fatal;
        margin.survived = static_cast<std::size_t>(fatal->size()) - 1;
    }
    return margin;
}

/// The voters of which any one may fail, according to a leader's view.
inline slot_set dispensable_voters(cluster_view const& view) {
    auto const working = working_now(view);
    slot_set voters;
    for (std::size_t slot = 0; slot < view.quorum.voters.size(); ++slot)
        if (!effect_of_loss(view.quorum, working, slot_set{std::uint64_t{1} << slot}).stops_writes)
            voters.insert(slot);
    return voters;
}

}  // namespace quorate::inline v1::service

#endif
