// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_REST_HPP
#define QUORATE_CORE_DETAIL_REST_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/election.hpp>
#include <quorate/core/detail/lazy_commit.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/replication.hpp>
#include <quorate/core/detail/rest_state.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/transfer.hpp>
#include <quorate/core/detail/witness.hpp>
#include <quorate/detail/release.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>

/// Rest: an idle group runs long timers, and relies on its transport to report a silent peer. Rest
/// never grants a vote, commits an entry or confirms a read, so a fault in it only costs time.
/// These functions exist only for rules with `rests`.
namespace quorate::inline v1::core {

/// The heartbeat interval of a resting leader, in election timeouts.
inline constexpr int rest_heartbeat_timeouts = 60;
/// How long a resting follower waits for its leader, and the longest pause, in election timeouts.
inline constexpr int rest_election_timeouts = 150;
/// A follower without a leader pauses once a sync has lasted this many election timeouts.
inline constexpr int rest_sync_timeouts = 10;

template <class Rules>
instant after_timeouts(state<Rules> const& s, instant from, int count) {
    return clocks::saturating_add(from, count * clocks::capped(s.options.election_timeout));
}

/// Whether the node runs the short timers.
template <class Rules>
bool is_awake(state<Rules> const& s) {
    return s.rest.phase != rest_phase::resting && s.rest.phase != rest_phase::paused;
}

/// See raft::release_memory().
template <class Rules>
void release_memory(state<Rules>& s) {
    s.ledger.release_memory();
    release_if_empty(s.unsynced, s.asked_reads);
    auto* const l = std::get_if<leader>(&s.office);
    if (!l) return;
    release_if_empty(l->reads);
    for (peer& p : l->peers) p.inflight.release_memory();
}

// ---- the leader

/// Rest waits only for present members. An absent one wakes the leader when it returns.
template <class Rules>
bool is_present(state<Rules> const& s, leader const& l, std::size_t at) {
    return s.is_self(at) || l.peers[at].reachable() == reachability::yes;
}

/// Whether neither this leader nor a present member has anything left to do
/// (rule: only-idle-groups-rest). What is committed need not wait for a slow disk, not even for the
/// leader's own (rule: rest-skips-slow-disks).
template <class Rules>
bool may_rest(state<Rules> const& s, leader const& l) {
    bool const is_applied = s.applied == s.log.last_index();
    bool const is_busy = !l.reads.empty() || s.transfer || s.log.configuration()->value.target;
    if (!is_applied || is_busy || s.declines || !s.voters.is_voter(s.self)) return false;
    if (s.fallback) return false;
    if (is_about_to_be_protected(s, l) || holds_back_entries(s, l)) return false;
    auto const own = *s.voters.position(s.self);
    if (s.disk && !l.peers[own].has_slow_disk) return false;
    auto const own_priority = s.priority(own);
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        if (s.is_self(at) || !is_present(s, l, at)) continue;
        bool const is_preferred = own_priority < s.priority(at) && may_be_preferred(s, l, at);
        // At rest, this leader would not hear that the member has applied its log.
        bool const lags = !l.peers[at].is_caught_up(s.log.last_index()) ||
                          (s.voters.is_data_voter(at) && l.peers[at].replay.is_catching_up());
        if (is_preferred || (lags && !l.peers[at].has_slow_disk)) return false;
    }
    return s.voters.commits([&](std::size_t at) { return is_present(s, l, at); });
}

template <class Rules>
bool has_everyone_answered(state<Rules> const& s, leader const& l) {
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (!s.is_self(at) && is_present(s, l, at) && l.peers[at].round < s.rest.round)
            return false;
    return true;
}

/// Begins a period of the quorum check. Absent members count as unreachable from now on.
template <class Rules>
void restart_quorum_check(state<Rules>& s, leader& l, instant check_at) {
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        l.peers[at].was_active = is_present(s, l, at);
        l.peers[at].active = false;
    }
    l.apply_deadline.on_quorum_check(s.commit);
    l.check_at = check_at;
}

template <class Rules>
void wake_leader(state<Rules>& s, leader& l) {
    if (is_resting(s)) {
        l.heartbeat_at = std::min(l.heartbeat_at, s.now + s.options.heartbeat_interval);
        restart_quorum_check(s, l, s.now + s.options.election_timeout);
        l.machine = {s.now, s.commit};  // (rule: rest-is-not-a-stall)
        s.rest.contact_at = s.now;
    }
    end_rest(s);
}

/// When a resting leader sends its next heartbeat. The end of a backoff may make a member the
/// preferred one.
template <class Rules>
instant next_rest_heartbeat(state<Rules> const& s) {
    auto at = after_timeouts(s, s.now, rest_heartbeat_timeouts);
    for (backoff const& b : s.backoffs)
        if (s.now < b.until) at = std::min(at, b.until);
    return at;
}

/// Whether a request to a slow member may be lost or postponed, and should be repeated before the
/// next rest. Entries that have only just been sent are not worth that delay.
template <class Rules>
bool must_retry(state<Rules> const& s, leader const& l) {
    if (!is_resting(s) && (s.rest.phase != rest_phase::awake || s.rest.has_retried)) return false;
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto const& p = l.peers[at];
        if (s.is_self(at) || !is_present(s, l, at) || p.is_caught_up(s.log.last_index())) continue;
        if (!p.is_spared && (is_resting(s) || p.mode != peer_mode::replicate)) return true;
    }
    return false;
}

/// Call before the heartbeat timer is handled: decides whether its heartbeats announce rest. A
/// resting leader renews the rest without waking, unless the previous round lacks an answer.
template <class Rules>
void plan_rest(state<Rules>& s, leader& l) {
    if (!may_rest(s, l) || (is_resting(s) && !has_everyone_answered(s, l)))
        return wake_leader(s, l);
    // The timer repeats unanswered requests. One that followed the announcement would end the rest.
    bool const retries = must_retry(s, l);
    for (peer& p : l.peers)
        if (p.has_slow_disk) p.answered = !retries;
    if (retries) {
        wake_leader(s, l);
        s.rest.has_retried = true;
        return;
    }
    if (s.rest.phase == rest_phase::announced) return;  // the same round is repeated
    if (is_resting(s)) s.rest.until = next_rest_heartbeat(s);
    else s.rest.phase = rest_phase::announced;
    s.rest.contact_at = s.now;
    s.rest.round = ++l.round;
    l.round_gate = {};
}

/// Call after a leader has handled a message or its timer: begins or ends the rest.
template <class Rules>
void review_rest(state<Rules>& s) {
    auto* const l = std::get_if<leader>(&s.office);
    if (!l || s.rest.phase == rest_phase::awake) return;
    if (!may_rest(s, *l)) return wake_leader(s, *l);
    if (!is_resting(s)) {
        if (!has_everyone_answered(s, *l)) return;
        s.rest.phase = rest_phase::resting;
        s.rest.until = next_rest_heartbeat(s);
        restart_quorum_check(s, *l, instant::max());
    }
    l->heartbeat_at = s.rest.until;
}

/// See raft::note_slow_disks(). A member that is spared counts as slow. One whose disk has
/// recovered may end the rest.
template <class Rules, class F>
void note_slow_disks(state<Rules>& s, F is_slow) {
    auto* const l = std::get_if<leader>(&s.office);
    bool has_changed = false;
    for (std::size_t at = 0; l && at < l->peers.size(); ++at) {
        bool const slow = is_slow(s.voters.members()[at].id) || l->peers[at].is_spared;
        if (std::exchange(l->peers[at].has_slow_disk, slow) != slow) has_changed = true;
    }
    if (has_changed) review_rest(s);
}

/// The member that accepts an append with this message; null for any other message.
template <class Rules>
peer const* acknowledging_peer(state<Rules> const& s, leader const& l, message const& m) {
    auto const* const answer = std::get_if<messages::append_reply>(&m.body);
    auto const at = answer && answer->accepted ? s.voters.position(m.from) : std::nullopt;
    return at ? &l.peers[*at] : nullptr;
}

/// Whether a slow member acknowledges entries, and has been sent all others. One sync releases the
/// acknowledgements of many groups, which must not all wake.
template <class Rules>
bool is_late_acknowledgement(state<Rules> const& s, leader const& l, message const& m) {
    auto const* const p = acknowledging_peer(s, l, m);
    return p && p->has_slow_disk && p->mode == peer_mode::replicate && s.log.last_index() < p->next;
}

/// Whether a member that holds the whole log answers an append that preceded the announcement of
/// rest, such as the empty one with the last commit index.
template <class Rules>
bool is_repeated_acknowledgement(state<Rules> const& s, leader const& l, message const& m) {
    auto const* const p = acknowledging_peer(s, l, m);
    return p && p->is_caught_up(s.log.last_index()) && p->round < s.rest.round;
}

/// Whether the message is a routine answer to a heartbeat. A late answer to an earlier round is
/// not: that heartbeat may have arrived last, and woken the follower.
template <class Rules>
bool is_expected_answer(state<Rules> const& s, leader const& l, message const& m) {
    auto const* const answer = std::get_if<messages::heartbeat_reply>(&m.body);
    auto const at = answer ? s.voters.position(m.from) : std::nullopt;
    if (!at || answer->session != l.peers[*at].session) return false;
    return (is_resting(s) ? s.rest.round : l.peers[*at].round) <= answer->round;
}

// ---- other nodes

/// Starts the long timer. It is separate from the election timer, which a sync restarts
/// (rule: sync-does-not-end-rest). Call it right after the election timer was reset.
template <class Rules>
void start_long_timer(state<Rules>& s, rest_phase phase, int timeouts) {
    s.rest.phase = phase;
    s.rest.until = after_timeouts(s, s.election_at, timeouts - 1);
}

/// Call before the election timer is handled: decides whether the node campaigns or pauses. Each
/// failed pre-vote doubles the pause (rule: failed-pre-votes-back-off). A follower whose disk hangs
/// pauses too. Otherwise all groups of its host would be awake when the disk returns.
template <class Rules>
void plan_campaign(state<Rules>& s, effects& out) {
    constexpr std::uint8_t doublings_max = 8;
    static_assert(rest_election_timeouts <= 1 << doublings_max);
    auto const* const c = std::get_if<candidate>(&s.office);
    bool const is_hung =
        !c && s.disk && after_timeouts(s, s.disk->since, rest_sync_timeouts) <= s.now;
    auto const pre_votes = s.may_ask() && !is_hung ? s.rest.pre_votes : doublings_max;
    bool const has_failed = c && c->pre && !c->follows && pre_votes != 0;
    if (!is_hung && (s.disk || (s.may_ask() && !has_failed))) {
        end_rest(s);
        s.rest.pre_votes = std::min(static_cast<std::uint8_t>(pre_votes + 1), doublings_max);
        return;
    }
    become_follower(s, {}, out);
    s.rest.pre_votes = pre_votes;
    start_long_timer(s, rest_phase::paused, std::min(1 << pre_votes, rest_election_timeouts));
}

/// A resting follower behaves as if its leader had just sent a heartbeat, and asks for the next one
/// with an answer of session 0 (rule: woken-follower-wakes-its-leader).
template <class Rules>
void wake_follower(state<Rules>& s, effects& out) {
    s.rest.pre_votes = 0;
    if (is_awake(s)) return;
    bool const was_resting = is_resting(s);
    auto const latest = std::max(s.election_at, s.rest.until);
    end_rest(s);
    reset_election_timer(s);
    s.election_at = std::min(s.election_at, latest);
    if (!was_resting) return;
    auto& f = std::get<follower>(s.office);
    f.heard = s.now;
    s.rest.phase = rest_phase::woken;
    out.messages.push_back(request(s, f.leader, messages::heartbeat_reply{}));
}

// ---- inputs

/// See raft::wake().
template <class Rules>
void wake(state<Rules>& s, effects& out) {
    if (auto* const l = std::get_if<leader>(&s.office)) wake_leader(s, *l);
    else wake_follower(s, out);
}

/// Whether this node could win an election that the asker, whose log ends at `last`, cannot win.
template <class Rules>
bool is_better_candidate(state<Rules> const& s, member_id asker, log_id last) {
    if (last != s.log.last_id()) return !is_up_to_date(s, last);
    return is_witness(asker.store) && !is_witness(s.self.store);
}

/// Whether the message wakes this node. A candidate suspects the leader, so a resting follower
/// checks on it (rule: vote-request-wakes-the-follower). A pre-vote ends a pause only if this node
/// is the better candidate. Otherwise a minority would keep itself awake.
template <class Rules>
bool is_woken_by(state<Rules> const& s, message const& m) {
    if (is_commit_request(m)) return false;
    if (auto const* const l = std::get_if<leader>(&s.office))
        return s.rest.phase != rest_phase::awake && !is_expected_answer(s, *l, m) &&
               !is_late_acknowledgement(s, *l, m) && !is_repeated_acknowledgement(s, *l, m);
    if (auto const* const ask = std::get_if<messages::pre_vote>(&m.body))
        return is_resting(s) || is_better_candidate(s, m.from, ask->last);
    return std::holds_alternative<messages::vote>(m.body) ||
           std::holds_alternative<messages::timeout_now>(m.body);
}

/// Call after a message was handled.
template <class Rules>
void rest_after(state<Rules>& s, message const& m, effects& out) {
    review_rest(s);
    auto const* const beat = std::get_if<messages::heartbeat>(&m.body);
    if (!beat || !beat->rests || m.term != s.ballot.term || out.fatal != errc::ok) return;
    stop_asking(s, out);  // a leader that rests has given up its transfer
    start_long_timer(s, rest_phase::resting, rest_election_timeouts);
}

/// Whether this node has a higher priority than all other members.
template <class Rules>
bool is_most_preferred(state<Rules> const& s) {
    auto const own = s.voters.position(s.self);
    for (std::size_t at = 0; own && at < s.voters.members().size(); ++at)
        if (at != *own && s.priority(*own) <= s.priority(at)) return false;
    return own.has_value();
}

/// See raft::session_began() (rule: new-session-wakes). After a pause the preferred member waits
/// only until a leader would have sent a heartbeat. So the groups of hosts that open together need
/// no election timeout and no transfer, and soon rest again. A new session also ends the wait after
/// a long sync, or a host would delay its campaigns by twice the time that its disk hung.
template <class Rules>
void on_session_began(state<Rules>& s, node_id id, effects& out) {
    auto const* const f = s.following();
    bool const follows_another = f && f->leader && id != f->leader.id;
    if (follows_another) return;
    bool const was_paused = s.rest.phase == rest_phase::paused;
    wake(s, out);
    s.election_at = std::min(s.election_at, after_timeouts(s, s.now, 2));
    if (was_paused && is_most_preferred(s))
        s.election_at = std::min(s.election_at, s.now + 2 * s.options.heartbeat_interval);
}

/// See raft::session_ended(). The transport may have waited for an election timeout already, so a
/// follower waits only for the random part of its timer (rule: lost-link-ends-rest).
template <class Rules>
void on_session_ended(state<Rules>& s, node_id id) {
    if (auto* const l = std::get_if<leader>(&s.office)) return wake_leader(s, *l);
    auto* const f = std::get_if<follower>(&s.office);
    if (!f || f->leader.id != id || s.rest.phase == rest_phase::awake) return;
    end_rest(s);
    f->heard = s.now - s.options.election_timeout;
    reset_election_timer(s, -s.options.election_timeout);
}

/// Call before a membership change. A member that it removes gets no further message, and would
/// learn of its removal only after the long timer (rule: membership-change-wakes-everyone).
template <class Rules>
void wake_everyone(state<Rules>& s, effects& out) {
    wake(s, out);
    if (auto* const l = std::get_if<leader>(&s.office)) broadcast_heartbeat(s, *l, out);
}

}  // namespace quorate::inline v1::core

#endif
