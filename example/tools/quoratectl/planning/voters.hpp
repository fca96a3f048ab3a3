// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_VOTERS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_VOTERS_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <string_view>
#include <utility>
#include <vector>
#include "survey.hpp"

/// The membership changes that add or remove voters, and keep leaders spread over the hosts. Pure.
namespace quorate::inline v1::service::planning {

/// The one of these data voters that `spread_leader` prefers. Precondition: there is one.
inline node_id preferred_leader(group_id g, std::vector<node_id> const& hosts) {
    struct voters {
        std::vector<node_id> const& ids;
        std::vector<node_id> const& members() const { return ids; }
    };
    std::vector<member_view> all;
    all.reserve(hosts.size());
    for (auto const id : hosts) all.push_back({.id = id});
    spread_leader(g, all, voters{hosts});
    return std::ranges::max_element(all, {}, &member_view::priority)->id;
}

/// Whether this text of a quorum system is a majority without weights.
inline bool is_plain_majority(std::string_view system) {
    threshold_tree tree;
    letter_names names;
    return threshold_tree::parse(system, names, tree).fault == tree_fault::none &&
           is_majority(tree);
}

/// Whether the priorities are neither all 0, nor those of `spread_leader`.
inline bool has_own_priorities(group_id g, seen_replica const& now) {
    if (now.priorities.empty()) return false;
    auto const voters = now.data_voters();
    return voters.empty() ||
           now.priorities != std::map<node_id, std::uint64_t>{{preferred_leader(g, voters), 1}};
}

/// The requests, without addresses, that make `hosts` voters. Precondition: `hosts` is not empty.
/// Witnesses come last, because the servers must be a majority after each request.
///
/// If the preferred leader changes, the first request clears the old priority and the last one sets
/// the new. So an interrupted run never looks like a group with its own priorities, and leadership
/// moves only at the end.
inline std::vector<cluster_request> edits_to_add(group_id g, seen_replica const& now,
                                                 std::vector<node_id> hosts,
                                                 survey const& seen = {}) {
    using enum cluster_verb;
    std::erase_if(hosts, [&](node_id id) { return now.has_voter(id); });
    std::ranges::sort(hosts, {}, [&](node_id id) { return std::pair{seen.is_witness(id), id}; });
    auto voters = now.data_voters();
    for (auto const id : hosts)
        if (!seen.is_witness(id)) voters.push_back(id);
    auto const best = preferred_leader(g, voters.empty() ? hosts : voters);
    bool const spreads = !has_own_priorities(g, now) && !now.priorities.contains(best);
    std::vector<cluster_request> edits;
    if (spreads && !now.priorities.empty())
        edits.push_back({.verb = priority, .id = now.priorities.begin()->first, .priority = 0});
    for (auto const id : hosts) {
        if (now.is_pending && now.has_member(id)) continue;  // all get their votes together
        edits.push_back({.verb = now.has_member(id) ? promote : add, .id = id});
        if (!now.has_member(id) && seen.is_witness(id)) edits.back().witness = true;
    }
    if (spreads) edits.push_back({.verb = priority, .id = best, .priority = 1});
    return edits;
}

inline cluster_request priority_edit(node_id id, std::uint8_t value) {
    return {.verb = cluster_verb::priority, .id = id, .priority = value};
}

/// The requests that remove a member. If it is the only preferred leader, another voter first gets
/// its priority, because a repeated run could not tell afterwards that the group had one.
inline std::vector<cluster_request> edits_to_remove(group_id g, seen_replica const& now,
                                                    node_id id) {
    auto others = now.data_voters();
    std::erase(others, id);
    std::vector<cluster_request> edits;
    if (!others.empty() && now.priorities.size() == 1 && now.priority_of(id) == 1)
        edits.push_back(priority_edit(preferred_leader(g, others), 1));
    edits.push_back({.verb = cluster_verb::remove, .id = id});
    return edits;
}

/// The requests that set the priorities of `spread_leader`. Precondition: there is a data voter.
inline std::vector<cluster_request> edits_to_spread(group_id g, seen_replica const& now) {
    auto const best = preferred_leader(g, now.data_voters());
    std::vector<cluster_request> edits;
    for (auto const& each : now.priorities)
        if (each.first != best) edits.push_back(priority_edit(each.first, 0));
    if (now.priority_of(best) != 1) edits.push_back(priority_edit(best, 1));
    return edits;
}

}  // namespace quorate::inline v1::service::planning

#endif
