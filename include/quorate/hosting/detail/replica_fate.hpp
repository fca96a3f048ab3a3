// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REPLICA_FATE_HPP
#define QUORATE_HOSTING_DETAIL_REPLICA_FATE_HPP

#include <cstdint>
#include <quorate/log_stores/memory.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/status.hpp>
#include <quorate/node/until.hpp>
#include <string_view>

namespace quorate::inline v1::hosting {

/// What a host knows of a replica besides its node's status.
struct replica_intent {
    bool must_drop = false;     ///< the program has asked for that
    bool must_restart = false;  ///< the host has stopped the node, and needs it again
    bool bootstraps = false;    ///< the node began to bootstrap a store without a cluster
    bool is_creator = false;    ///< the node was asked to bootstrap, and has not given way
    bool is_invited = false;    ///< a leader may be about to make this very store a member again
};

/// What becomes of a replica whose node has stopped.
enum class replica_fate : std::uint8_t { keep, restart, drop };

/// The host may stop a node that is no member any more. A leader first hands over by itself.
inline constexpr condition has_left_its_group{
    [](node_status const& s, std::uint64_t) { return s.removed && !s.is_leader(); }, 0, false};

inline constexpr condition is_in_its_group{
    [](node_status const& s, std::uint64_t) { return !has_left_its_group.holds(s, 0); }, 0, false};

/// The group's first configuration is committed, so the group survives the failures that its quorum
/// system tolerates (rule: created-means-committed).
inline constexpr condition is_created{
    [](node_status const& s, std::uint64_t) { return s.leader && s.commit; }};

inline bool is_only_member(node_status const& s) {
    return s.members.size() == 1 && s.members.front().who.id == s.id;
}

/// Whether a change of the membership that an earlier leader began is over: finished, or lost for
/// good. That is known once an entry of the current term is committed, and no change is half done.
template <class Quorum>
bool has_settled_members(node_status const& s, log_stores::memory const& log,
                         std::string_view terms) {
    auto const& stored = log.outline().configurations;
    if (!s.leader || s.commit < s.configured_at || s.commit < log.base().index ||
        log.last() < s.commit || log.id_at(s.commit).term != s.term || stored.empty() ||
        stored.back().at.index != s.configured_at)
        return false;
    auto const c = membership::decode_configuration<Quorum>(stored.back().payload.view(), terms);
    return c && !c->target;
}

/// Whether a node that was to create its group has found that the group exists. Its creator may
/// have met this replica before, and named it as a member.
inline bool came_second(node_status const& last, replica_intent const& intent) {
    return intent.bootstraps && !last.cluster && last.failure.code == errc::wrong_cluster;
}

/// `last` is the status after the stop: a leader may have admitted the node again just before, and
/// counts on what it has acknowledged since. Nothing that other hosts say, such as that they lack
/// the group, makes a host drop data (rule: only-removed-replicas-are-dropped). A creation that
/// fails for another reason than `came_second` leaves nothing, if its store has no cluster.
inline replica_fate fate_of(node_status const& last, replica_intent const& intent) {
    bool const is_awaited = intent.is_invited && intent.must_restart;
    if (intent.must_drop || (last.removed && !is_awaited)) return replica_fate::drop;
    if (intent.must_restart || came_second(last, intent)) return replica_fate::restart;
    bool const is_empty = intent.bootstraps && !last.cluster;
    return last.failure && is_empty ? replica_fate::drop : replica_fate::keep;
}

}  // namespace quorate::inline v1::hosting

#endif
