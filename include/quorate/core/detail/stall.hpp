// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_STALL_HPP
#define QUORATE_CORE_DETAIL_STALL_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/transfer.hpp>
#include <quorate/types.hpp>
#include <utility>

/// A leader whose own disk or machine stands still. Messages flow all the same, so nobody else
/// notices, and every write waits for ever (Z68).
namespace quorate::inline v1::core {

/// After so many election timeouts without progress a disk or a machine stands still.
inline constexpr int stall_timeouts = 3;
/// So long a leader waits for the next chunk of a member that receives a snapshot. This is longer
/// than a stall, since the member asks again when its transfer stalls.
inline constexpr int transfer_timeouts = 10;

/// Which of this node's own work stands still?
template <class Rules>
stalled_work what_stalls(state<Rules> const& s) {
    auto const since = s.now - stall_timeouts * s.options.election_timeout;
    auto const* l = std::get_if<leader>(&s.office);
    return {s.disk && s.disk->since <= since, l && l->machine.since <= since && !is_resting(s)};
}

/// Could the others decide without the disk of this leader? They can if those that have stored what
/// came after the disk here stood still are a quorum. Where all disks are slow nobody has, and
/// another leader would be no better (rule: stalled-leader-offers-office).
template <class Rules>
bool others_store(state<Rules> const& s, leader const& l) {
    auto const stored = [&](std::size_t at) {
        return !s.is_self(at) && s.disk->last < l.peers[at].match;
    };
    return s.voters.elects(stored) && s.voters.commits(stored);
}

/// Offers the office to a voter that gets on while the disk or the machine here stands still, or to
/// any that is fit if this node had better not lead. As for a priority, that voter asks first, and
/// this node leads until another one does. If it stepped down by itself, a cluster whose disks are
/// all slow would have no leader at all (rule: stalled-leader-offers-office; Z68, Z72). It had
/// better not lead if its certificate has expired (rule: certificates-name-nodes), or if its disk
/// is full and the others can do without it (rule: full-disks-are-spared).
template <class Rules>
void maybe_offer(state<Rules>& s, leader& l, effects& out) {
    bool const no_work = s.applied == s.commit;
    if (no_work || s.applied != std::exchange(l.applied_before, s.applied))
        l.machine = {s.now, s.commit};
    auto const stalled = what_stalls(s);
    auto const own = s.voters.position(s.self);
    // A full disk needs no backoff, which would make this node decline after it has room again.
    bool const is_full = own && l.peers[*own].is_spared;
    bool const declines = s.declines || is_full;
    bool const offers = declines || stalled.disk || stalled.machine;
    bool const backs_off = !is_full && !s.serves_nobody;
    if (s.transfer || !offers || (backs_off && has_backoff(s, s.self))) return;
    if (s.is_falling_back()) return;  // no other node has the order
    bool const disk = stalled.disk && others_store(s, l);
    // Machines that are all slow take turns in being ahead. So it must have all that was due here,
    // and more than was done.
    auto const done = std::max(next(s.applied), l.machine.last);
    auto const rank = [&](std::size_t at) {
        return std::pair{l.peers[at].replay.is_ready(), s.priority(at)};
    };
    auto const can_take_over = [&](std::size_t at) {
        auto const& p = l.peers[at];
        bool const gets_on =
            declines || (disk && s.disk->last < p.match) || (stalled.machine && done <= p.applied);
        return gets_on && is_fit_to_lead(s, l, at);
    };
    auto const best = best_peer(s, l, can_take_over, rank);
    if (!best) return;
    if (backs_off) begin_backoff(s, s.self);
    hand_over_to(s, l, *best, true, out);
}

/// Hands over if this leader still applies the entries of earlier terms, and another voter finished
/// them as long ago as a stall takes. Voters that replay at the same pace finish within that time
/// (rule: ready-voters-lead).
template <class Rules>
void hand_over_if_replaying(state<Rules>& s, leader& l, effects& out) {
    if (l.blank <= s.applied || s.transfer || s.is_falling_back()) return;
    auto const has_replayed = [&](std::size_t at) {
        return l.blank <= l.peers[at].applied && is_ready_to_lead(s, l, at) &&
               !has_backoff(s, s.voters.members()[at]);
    };
    auto const best = best_peer(s, l, has_replayed, [&](std::size_t at) { return s.priority(at); });
    if (!best) return;
    l.replays_until =
        std::min(l.replays_until, s.now + stall_timeouts * s.options.election_timeout);
    if (s.now < l.replays_until) return;
    begin_backoff(s, s.voters.members()[*best]);
    hand_over_to(s, l, *best, true, out);
}

}  // namespace quorate::inline v1::core

#endif
