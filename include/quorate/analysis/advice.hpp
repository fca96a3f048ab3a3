// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_ADVICE_HPP
#define QUORATE_ANALYSIS_ADVICE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/judge.hpp>
#include <quorate/analysis/detail/strategy_program.hpp>
#include <quorate/analysis/leaders.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <utility>
#include <variant>
#include <vector>

/// From the system that a cluster runs to a better one, by the steps that its leader would take.
namespace quorate::inline v1::analysis {

/// One configuration on the way.
struct advice_step {
    threshold_tree decides;
    /// In a joint configuration a set must decide in this system, too.
    std::optional<threshold_tree> jointly;
    bool catches_up = false;  ///< new voters get the log meanwhile, and have no vote yet
    tolerance survives;
    /// A committed entry is on at least so many servers, unless the cluster is exposed.
    std::size_t copies = 0;
    std::optional<write_copies> with_witnesses{};  ///< only if a voter is a witness
};

struct advice {
    /// The system to run. It is the present one, unless that one misses the demands, leaves out a
    /// node, or is clearly worse: by a twentieth, and under Raft by half a millisecond as well.
    threshold_tree system;
    double value = 0;                 ///< of what was minimized
    std::optional<double> value_now;  ///< none if the present system misses the demands
    /// The present system first and `system` last. There is one step if nothing is to be changed.
    std::vector<advice_step> steps;
    /// With `system`, the best leader first; they have the priorities.
    std::vector<leader_figures> leaders;
};

/// The members of a system as an electorate. A plan needs stores and addresses, but does not depend
/// on them, so they are made up.
inline membership::electorate<threshold_tree> electorate_of(threshold_tree const& system) {
    membership::electorate<threshold_tree> e{system, {}};
    for (auto const id : system.members())
        e.members.push_back({{id, incarnation{1, id.value}}, "unknown", {}, 0});
    return e;
}

/// `from`, and each configuration that a change to `to` appends. Errors: those of `place`;
/// `bad_input` if `to` is not lawful with `Terms`.
template <term_policy Terms = sequential_terms>
result<std::vector<advice_step>> steps_between(threshold_tree const& from, threshold_tree const& to,
                                               deployment const& d) {
    membership::configuration<threshold_tree> now{electorate_of(from), std::nullopt};
    membership::number_members(now);
    auto planned = membership::make_plan<Terms>(now, electorate_of(to));
    if (auto const* refused = std::get_if<failure>(&planned)) return bad_input(refused->text);
    auto& configurations = std::get<0>(planned).steps;
    configurations.insert(configurations.begin(), std::move(now));
    std::vector<advice_step> steps;
    for (auto const& c : configurations) {
        auto const placed = place(membership::deciders{c}, d);
        if (auto const* bad = std::get_if<error>(&placed)) return *bad;
        auto const& p = std::get<placement>(placed);
        auto const copies = copies_of(p);
        steps.push_back({c.current.quorum, c.joint ? std::optional{c.target->quorum} : std::nullopt,
                         c.target && !c.joint, tolerance_of(p),
                         copies ? copies->while_protected : smallest_quorum(p.commits), copies});
    }
    return steps;
}

/// What a better system should survive, unless its user says otherwise: all that the present one
/// does. A witness that has no vote yet raises that, or the search would spend its vote on speed.
/// It adds the loss of one node and of one zone, where the servers allow it, and as many nodes as a
/// majority of all survives, if a majority also survives those zones.
inline tolerance tolerance_to_ask(placement const& present) {
    auto const& d = present.where;
    auto wanted = tolerance_of(present);
    if (present.witnesses() == d.witnesses()) return wanted;
    if (wanted.nodes == 0 && d.servers().size() > 1) wanted.nodes = 1;
    if (wanted.zones == 0 && zones_with_servers(d) > 1 && zones_of(d).size() > 2) wanted.zones = 1;
    quorums::truth_table const most{d.nodes.size(),
                                    [&](slot_set s) { return 2 * s.size() > d.all().size(); }};
    auto const of_majority = tolerance_of({d, d.all(), most, most});
    if (most[d.servers()] && of_majority.zones >= wanted.zones)
        wanted.nodes = std::max(wanted.nodes, of_majority.nodes);
    return wanted;
}

/// The same system with a server in place of each witness, to show what the witnesses cost. The new
/// servers have no clients.
inline placement with_servers_only(placement p) {
    for (auto& node : p.where.nodes)
        if (std::exchange(node.witness, false)) node.clients = 0;
    return p;
}

/// Searches as `best_system` does, and compares with the system that runs `now`. Every node of the
/// deployment gets a vote. Errors: those of `place` and of `best_system`; `bad_input` if `now` is
/// not lawful with `Terms`; `too_large` if the best strategy of `now` cannot be computed.
template <term_policy Terms = sequential_terms, class Watcher = unwatched>
result<advice> advise(threshold_tree const& now, deployment const& d, demands const& asked,
                      search_options const& options = {}, Watcher watcher = {}) {
    auto const placed = place(now, d);
    if (auto const* bad = std::get_if<error>(&placed)) return *bad;
    if (auto bad = check(d, asked)) return *std::move(bad);
    if (!broken_laws<Terms>(now).empty())
        return bad_input(
            "two election quorums of the current system share no node, so it is safe only with "
            "distinct terms; select that term policy if the cluster uses it");
    auto const& present = std::get<placement>(placed);
    auto const today = judge{d, asked, Terms::elections_must_meet}.score_of(present);
    if (asked.strategy && today.shortfall == score::unjudged) {
        auto const why = strategy_program{present, *asked.strategy}.obstacle();
        return error{fault::too_large,
                     "the current system cannot be compared with others: " +
                         (why ? why->text
                              : "the best way to spread requests over its quorums could not be "
                                "computed to eight digits; use rounder input values")};
    }
    advice a{now, today.value, std::nullopt, {}, {}};
    if (today.shortfall == 0) a.value_now = today.value;

    bool const may_stay = a.value_now && present.voters == d.all();
    auto const searched = best_system<Terms>(d, asked, options, std::move(watcher));
    auto const* found = std::get_if<search_result>(&searched);
    if (!found && !may_stay) return std::get<error>(searched);
    if (found && (!may_stay || (asked.strategy ? found->value < 0.95 * today.value
                                               : is_clearly_faster(found->value, today.value)))) {
        a.system = found->system;
        a.value = found->value;
    }
    auto steps = steps_between<Terms>(now, a.system, d);
    if (auto const* bad = std::get_if<error>(&steps)) return *bad;
    a.steps = std::get<0>(std::move(steps));
    a.leaders = leaders_of(std::get<placement>(place(a.system, d)));
    return a;
}

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
