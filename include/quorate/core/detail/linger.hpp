// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_LINGER_HPP
#define QUORATE_CORE_DETAIL_LINGER_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/rest_state.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <variant>

/// The leader of a healthy group that can rest postpones its heartbeats in two cases. A busy group
/// *lingers*: it stays awake for the next write, and its appends serve as heartbeats. And a request
/// is not repeated before its answer can have arrived (rule: appends-replace-heartbeats).
namespace quorate::inline v1::core {

/// What a leader's host knows when the heartbeat timer expires.
struct timer_hints {
    duration round_trip{};    ///< to the farthest member; zero if unknown
    bool may_linger = false;  ///< the host has room for groups that stay awake
};

/// The longest time without a message to a follower. It would be a valid heartbeat interval.
template <class Rules>
duration linger_time(state<Rules> const& s) {
    return std::min(s.options.election_timeout / 3, 4 * s.options.heartbeat_interval);
}

template <class Rules>
bool is_everyone_caught_up(state<Rules> const& s, leader const& l) {
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (!l.peers[at].is_caught_up(s.log.last_index()) && !s.is_self(at)) return false;
    return true;
}

/// Whether the heartbeat timer has other work than to repeat a lost append. A witness, for example,
/// gets its entries from that timer.
template <class Rules>
bool needs_heartbeats(state<Rules> const& s, leader const& l) {
    if (s.transfer || s.declines || l.leaning || l.catching_up || !l.reads.empty()) return true;
    if (s.applied < std::max({l.blank, s.voters_from, l.commit_before})) return true;
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto const& p = l.peers[at];
        if (p.has_slow_disk || p.is_full || p.repairs) return true;
        if (p.mode != peer_mode::replicate && !s.is_self(at)) return true;
    }
    return false;
}

/// Only an acknowledged append counts as a heartbeat: entries may wait long for a congested link.
template <class Rules>
void note_contact(state<Rules>& s, leader const& l) {
    if (is_everyone_caught_up(s, l))
        s.rest.contact_at = std::max(s.rest.contact_at, s.rest.written_at);
}

/// Call before a leader appends commands.
template <class Rules>
void note_write(state<Rules>& s, leader const& l) {
    note_contact(s, l);
    s.rest.is_busy = s.now < s.rest.written_at + linger_time(s);
    s.rest.written_at = s.now;
}

/// Whether this leader expects another write, and so does not announce rest yet.
template <class Rules>
bool lingers(state<Rules> const& s, leader const& l, timer_hints hints) {
    return hints.may_linger && s.rest.is_busy && s.rest.phase == rest_phase::awake &&
           s.now < s.rest.written_at + linger_time(s) && !needs_heartbeats(s, l);
}

/// Postpones the heartbeat timer as far as it is not needed. It still runs with each quorum check,
/// because only the answers to heartbeats report the members' states.
template <class Rules>
void postpone_heartbeat(state<Rules>& s, leader& l, timer_hints hints) {
    if (is_resting(s) || needs_heartbeats(s, l)) return;
    note_contact(s, l);
    auto until = std::min(s.rest.contact_at + linger_time(s), l.check_at);
    if (!lingers(s, l, hints)) {
        if (s.rest.phase == rest_phase::awake && is_everyone_caught_up(s, l)) return;
        auto const asked_at = std::max(s.rest.contact_at, s.rest.written_at);
        until = std::min(until, asked_at + hints.round_trip + s.options.heartbeat_interval);
    }
    l.heartbeat_at = std::max(l.heartbeat_at, until);
}

/// Call at the end of a batch: returns to the usual interval if the timer has work again.
template <class Rules>
void resume_heartbeats(state<Rules>& s) {
    auto* const l = std::get_if<leader>(&s.office);
    auto const usual = s.now + s.options.heartbeat_interval;
    if (l && usual < l->heartbeat_at && !is_resting(s) && needs_heartbeats(s, *l))
        l->heartbeat_at = usual;
}

}  // namespace quorate::inline v1::core

#endif
