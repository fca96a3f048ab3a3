// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_DROPS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_DROPS_HPP

#include <algorithm>
#include <utility>
#include "plan.hpp"
#include "request.hpp"
#include "survey.hpp"

/// Decides which replicas may be deleted (rule: drop-spares-members). Pure.
namespace quorate::inline v1::service::planning {

/// Whether the step deletes a replica that may have data, and leaves no replica of its cluster
/// with as much. A group of the same number that was created later is no copy.
inline bool deletes_all_copies(step const& s, seen_group const& group, survey const& seen) {
    auto const has_data = [](seen_replica const& r) {
        return !r.is_empty() && !(r.runs() && r.members.empty()) && !r.has_witness(r.host);
    };
    return std::ranges::any_of(s.at, [&](node_id id) {
        auto const& deleted = *group.on(id);
        auto const is_copy = [&](seen_replica const& r) {
            // A replica that cannot start shows no cluster. A catalog suspends those of another.
            if (!deleted.cluster) return r.leads && (!seen.has_catalog() || seen.has_no_conflicts);
            return r.cluster == deleted.cluster && (r.leads || deleted.commit <= r.commit);
        };
        return has_data(deleted) && std::ranges::none_of(group.replicas, [&](auto const& r) {
                   return has_data(r) && std::ranges::count(s.at, r.host) == 0 && is_copy(r);
               });
    });
}

/// Whether it is a stopped server of a group with a witness. Its host cannot tell whether it
/// has the only copy of the newest writes, and so wants `force`.
inline bool is_stopped_server(node_id id, seen_group const& group) {
    auto const& guide = group.guide();
    return !guide.witnesses.empty() && !guide.has_witness(id) && group.on(id)->trouble == "stopped";
}

/// Whether the replica has stopped, and its host cannot tell that another host has its data.
inline bool needs_force_at_host(node_id id, seen_group const& group, survey const& seen) {
    auto const& r = *group.on(id);
    if (r.cannot_start() && seen.has_catalog()) return false;  // the host asks the members itself
    auto const has_copy = [&](node_id other) { return other != id && group.on(other); };
    return is_stopped_server(id, group) ||
           (r.trouble == "stopped" && std::ranges::none_of(r.members, has_copy));
}

/// Whether the step deletes a stopped server that an exposed group may be waiting for. A leader
/// has all committed writes, so nothing is lost while there is one.
inline bool may_delete_newest_writes(step const& s, seen_group const& group) {
    return !group.guide().leads &&
           std::ranges::any_of(s.at, [&](node_id id) { return is_stopped_server(id, group); });
}

/// Whether it is an orphan or has stopped, and at most half of its members may run its group.
inline bool is_stranded(seen_replica const& r, seen_group const& group, survey const& seen) {
    auto const running = std::ranges::count_if(r.members, [&](node_id id) {
        auto const* const other = group.on(id);
        return other ? other->runs() && other->cluster == r.cluster : !seen.hosts.contains(id);
    });
    return r.is_abandoned() && !r.members.empty() &&
           std::cmp_less_equal(2 * running, r.members.size());
}

/// Adds to the plan what `drop` does to this group.
inline void plan_drop(host_request const& request, survey const& seen, group_id g,
                      host_plan& plan) {
    auto const& group = seen.groups.at(g);
    bool const drops_any = drops_working_replicas(request);
    step s{.kind = step_kind::drop, .group = g, .force = drops_any};
    bool keeps_one = false;
    for (auto const& r : group.replicas) {
        if (!request.hosts.empty() && std::ranges::count(request.hosts, r.host) == 0) continue;
        if (!drops_any && group.is_outdated(r)) s.outdated[r.host] = r.commit;
        if (drops_any || group.is_outdated(r) || r.is_abandoned() || r.is_empty())
            s.at.push_back(r.host);
        else keeps_one = true;
    }
    if (request.even_working && s.at.size() == group.replicas.size())
        return plan.refuse(g,
                           "no other host has a replica of this number: use 'destroy', or name "
                           "this group alone and leave out 'working'");
    bool const deletes_all = deletes_all_copies(s, group, seen);
    if (deletes_all && !request.force)
        return plan.refuse(g,
                           "this would delete all copies of its data that were found; append "
                           "'force' only if the group was destroyed or is given up");
    if (may_delete_newest_writes(s, group) && !request.force)
        return plan.refuse(
            g,
            "it has a witness and no leader, so a stopped replica may have the only "
            "copy of its newest writes: restart that host, or append 'force' to give "
            "them up");
    // A host wants `force` for what may be a last copy. With it, it would also drop a replica
    // that only looks like an orphan during an election.
    auto const is_idle = [&](node_id id) {
        auto const& r = *group.on(id);
        return is_stranded(r, group, seen) ||
               (deletes_all && (r.trouble == "stopped" || r.is_empty()));
    };
    s.force = drops_any || (request.force && std::ranges::all_of(s.at, is_idle));
    auto const needs_force = [&](node_id id) {
        return needs_force_at_host(id, group, seen) ||
               (request.force && group.on(id)->cannot_start());
    };
    if (std::ranges::all_of(s.at, needs_force)) s.force = true;
    if (!s.at.empty()) return plan.steps.push_back(std::move(s));
    if (keeps_one && request.groups.count() == 1)
        return plan.refuse(g,
                           "no replica is an orphan, outdated, stopped or empty: "
                           "use 'destroy' or 'move'; "
                           "if the group has lost its quorum for good and was recovered elsewhere "
                           "or given up, use 'drop ID on HOST force'");
    ++plan.unchanged;
}

}  // namespace quorate::inline v1::service::planning

#endif
