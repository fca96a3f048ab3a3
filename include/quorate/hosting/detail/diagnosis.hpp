// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_DIAGNOSIS_HPP
#define QUORATE_HOSTING_DETAIL_DIAGNOSIS_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/hosting/status.hpp>
#include <span>
#include <string>

/// Whether a replica is in trouble, and what its operator should do. Pure.
namespace quorate::inline v1::hosting {

/// Counts a replica in trouble, and lists it if it is among the worst. `text()` says why.
template <class Text>
void count_trouble(host_status& all, group_id group, trouble what, Text text) {
    std::size_t* const counts[] = {&all.stopped,    &all.orphans,  &all.stalled,
                                   &all.leaderless, &all.degraded, &all.lagging};
    ++*counts[static_cast<std::size_t>(what)];
    auto const at = std::ranges::upper_bound(all.troubles, what, {}, &group_trouble::what);
    if (at == all.troubles.end() && all.troubles.size() == host_status::troubles_max) return;
    all.troubles.insert(at, {group, what, text()});
    if (all.troubles.size() > host_status::troubles_max) all.troubles.pop_back();
}

/// Precondition: the replica is damaged or in quarantine, or its group is pending.
inline std::string defect_of(node_status const& s) {
    if (s.quarantined) return *s.quarantined;
    return s.damage ? "its storage is damaged: " + *s.damage : *s.pending;
}

/// Calls `add(trouble, text)` if the replica is in trouble. `text()` says why.
template <class Add>
void diagnose(replica_status const& r, std::span<link_status const> links, Add add) {
    if (!r.why_not.empty()) return add(trouble::stopped, [&] { return r.why_not; });
    if (!r.node) return;
    auto const& s = *r.node;
    if (run_state::running < s.state)
        return add(trouble::stopped, [&] {
            return s.failure ? s.failure.text : "the replica was stopped; restart its host";
        });
    if (s.stalled.disk || s.stalled.machine)
        return add(trouble::stalled, [&]() -> std::string {
            return s.stalled.disk ? "the disk is not responding; check the disk"
                                  : "the state machine is stuck in a command or query; restart the "
                                    "host if this lasts";
        });
    node_id lacking;
    node_id unreachable;
    for (auto const& m : s.members) {
        auto const l = std::ranges::find(links, m.who.id, &link_status::id);
        if (l != links.end() && !l->is_up) unreachable = m.who.id;
        else if (std::ranges::find(r.absent, m.who.id) != r.absent.end()) lacking = m.who.id;
    }
    auto const lacks = [&](char const* advice) {
        return codecs::concat({"host ", lacking.value, " runs no replica of this group; ", advice});
    };
    auto const* const old_address = outdated_address(s);
    auto const has_moved = [&] {
        return codecs::concat({"the group looks for this host at ", *old_address, ", not at ",
                               s.address, "; run 'quoratectl address ", s.id.value,
                               "', or advertise the old address"});
    };
    if (s.leader) {
        if (s.damage || s.pending || s.quarantined)
            return add(trouble::degraded, [&] { return defect_of(s); });
        if (!lacking && old_address) return add(trouble::degraded, has_moved);
        if (!lacking && is_lagging(s))
            return add(trouble::lagging, [&]() -> std::string {
                if (s.snapshots.failure.code == errc::store_full) return s.snapshots.failure.text;
                return "the replica is catching up with its group; wait before you stop another "
                       "host";
            });
        if (!lacking) return;
        return add(trouble::degraded, [&] {
            return lacks(
                "check whether the replica has stopped there; if that host lost its disk and has "
                "no catalog, move the replica to a host with a new id (quoratectl replace)");
        });
    }
    if (lacking && !unreachable)
        return add(trouble::orphan, [&] {
            return lacks(
                "drop this replica (quoratectl drop) only if the group was destroyed or has moved, "
                "because that host may instead have lost its disk");
        });
    add(trouble::leaderless, [&]() -> std::string {
        if (s.state != run_state::running)
            return "the group's creation or move is not finished; check the links between the "
                   "hosts, then repeat the request or drop this replica (quoratectl drop)";
        if (s.members.empty())
            return "this replica has received no log entry; check the links between the hosts, or "
                   "drop it with force (quoratectl drop) if it is not a member";
        if (!unreachable) return "the group has no known leader; if this lasts, check its hosts";
        auto text = codecs::concat(
            {"the group has no known leader, and host ", unreachable.value, " is unreachable"});
        if (std::ranges::any_of(s.members, [](auto const& m) { return is_witness(m.who.store); }))
            text += "; if the group was exposed, it waits for the server with its newest writes";
        if (old_address) text += "; if hosts have moved, give each the new addresses of the others";
        return lacking ? text + "; " + lacks("this replica may be an orphan") : text;
    });
}

/// Nothing if the replica is well, or starting.
inline std::optional<group_trouble> trouble_of(replica_status const& r,
                                               std::span<link_status const> links) {
    std::optional<group_trouble> found;
    diagnose(r, links, [&](trouble what, auto text) { found = {r.group, what, text()}; });
    return found;
}

/// Adds a replica to the counts. Precondition: `all.links` is filled in.
inline void count_replica(host_status& all, replica_status const& r) {
    ++all.groups;
    if (r.node && r.node->is_leader()) ++all.leading;
    if (r.node && r.node->resting && r.node->state == run_state::running) ++all.resting;
    if (r.node && r.node->exposed) ++all.exposed;
    if (r.node && r.node->repairs) ++all.repairing;
    if (r.node && r.node->snapshots.failure) ++all.snapshots_failing;
    if (r.node) all.state_differences += r.node->snapshots.differences;
    diagnose(r, all.links,
             [&](trouble what, auto text) { count_trouble(all, r.group, what, text); });
}
/// Counts all replicas of a `host_board`.
template <class Board>
void count_replicas(host_status& all, Board const& board) {
    for (auto some = board.replicas({}, 16); !some.empty();
         some = board.replicas(some.back().group, 16))
        for (auto const& r : some) count_replica(all, r);
}

}  // namespace quorate::inline v1::hosting

#endif
