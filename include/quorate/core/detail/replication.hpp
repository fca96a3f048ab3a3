// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_REPLICATION_HPP
#define QUORATE_CORE_DETAIL_REPLICATION_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/lazy_commit.hpp>
#include <quorate/core/detail/read_index.hpp>
#include <quorate/core/detail/repair.hpp>
#include <quorate/core/detail/snapshot_progress.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/transfer.hpp>
#include <quorate/core/detail/witness.hpp>
#include <type_traits>
#include <utility>

/// The leader's half of log replication (Raft 5.3). First the leader probes: it looks for the last
/// entry that both logs hold. From there on it sends entries without waiting for each answer.
namespace quorate::inline v1::core {

template <class Rules>
void send_heartbeat(state<Rules>& s, leader& l, std::size_t at, effects& out) {
    auto& p = l.peers[at];
    // Never beyond what this follower is known to hold. Behind that it may hold entries of an
    // earlier leader, and would commit them (rule: commit-covers-what-was-checked; Z16).
    messages::heartbeat beat{p.session, l.round, std::min(s.commit, p.match)};
    p.told_commit = std::max(p.told_commit, beat.commit);
    if constexpr (can_rest<Rules>)
        beat.rests = s.rest.round != 0 && (p.is_caught_up(s.log.last_index()) || p.has_slow_disk);
    out.messages.push_back(request(s, s.voters.members()[at], beat));
}

/// Sends a heartbeat to each other member. It must not put off the heartbeat timer
/// (rule: only-the-timer-mends).
template <class Rules>
void broadcast_heartbeat(state<Rules>& s, leader& l, effects& out) {
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (!s.is_self(at)) send_heartbeat(s, l, at, out);
}

/// An append request for the entries [first, first + count). With count 0 it asks whether the logs
/// agree before `first`. Nothing if the term of the entry before `first` is not known any more:
/// with a made-up term two logs could seem to agree that do not
/// (rule: unknown-is-not-term-zero; Z20).
template <class Rules>
std::optional<message> make_append(state<Rules> const& s, peer& p, member_id to, log_index first,
                                   std::uint32_t count) {
    auto const before = s.log.term_at(first - 1);
    if (!before) return std::nullopt;
    auto const repair = p.repairs ? p.repair : messages::repair_goal{};
    messages::append const body{p.session, ++p.number, {*before, first - 1},
                                count,     s.commit,   repair};
    p.told_commit = std::max(p.told_commit, std::min(s.commit, first - 1 + count));
    return request(s, to, body);
}

/// Asks whether the logs agree before `next`. The question carries no entries, so it is cheap to
/// repeat; the answer lets entries flow.
template <class Rules>
void send_probe(state<Rules>& s, leader& l, std::size_t at, effects& out) {
    auto& p = l.peers[at];
    p.paused = true;
    if (auto m = make_append(s, p, s.voters.members()[at], p.next, 0))
        out.messages.push_back(std::move(*m));
}

/// Offers the newest snapshot here to a follower that needs entries from before the log, unless it
/// was too slow for the last one (rule: receiving-is-progress).
template <class Rules>
void send_offer(state<Rules>& s, leader& l, std::size_t at, effects& out) {
    auto& p = l.peers[at];
    if (s.now < p.left_until) return;
    if (!s.snapshot.at.index) return;  // a database may save one only now
    p.paused = true;
    out.messages.push_back(
        request(s, s.voters.members()[at],
                messages::snapshot_offer{p.session, ++p.number, s.snapshot, s.commit}));
}

/// Asks the question of the peer's mode, for the first time or again.
template <class Rules>
void ask_peer(state<Rules>& s, leader& l, std::size_t at, effects& out) {
    if (l.peers[at].mode == peer_mode::snapshot) send_offer(s, l, at, out);
    else send_probe(s, l, at, out);
}

/// The highest commit index that this follower can be told now. It covers the entries in flight,
/// unless the follower's disk is full or slow: an append could then end the follower's rest.
template <class Rules>
log_index commit_for(state<Rules> const& s, peer const& p) {
    bool const takes_append = !p.is_spared && !p.has_slow_disk && s.log.base().index < p.next;
    return std::min(s.commit, takes_append ? p.next - 1 : p.match);
}

/// Sends a commit index without entries. A heartbeat may name only acknowledged entries. An empty
/// append may name all that were sent (rule: commit-needs-no-acknowledgement).
template <class Rules>
void send_commit(state<Rules>& s, leader& l, std::size_t at, effects& out) {
    auto const& p = l.peers[at];
    if (p.match < commit_for(s, p)) send_probe(s, l, at, out);
    else send_heartbeat(s, l, at, out);
}

/// See raft::flush_commit().
template <class Rules>
void flush_commit(state<Rules>& s, leader& l, effects& out) {
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto const& p = l.peers[at];
        if (p.is_lazy && p.mode == peer_mode::replicate && p.told_commit < commit_for(s, p))
            send_commit(s, l, at, out);
    }
}

/// Asks for as many entries as the follower's window allows. If there are none to send, and the
/// follower should know a higher commit index, it is told, unless that may wait.
template <class Rules>
void replicate_to(state<Rules>& s, leader& l, std::size_t at, bool commit_may_wait, effects& out) {
    auto& p = l.peers[at];
    auto const last = s.voters.is_witness(at) ? witness_limit(s, l, p) : s.log.last_index();
    if (p.mode != peer_mode::replicate) {
        if (p.may_send(s.options) && !p.is_spared) ask_peer(s, l, at, out);
    } else if (p.next <= last && p.may_send(s.options) && !p.is_spared) {
        p.loading = true;
        auto const room = s.options.inflight_entries_max - (p.next - next(p.match));
        auto const entries =
            std::min<std::uint64_t>({room, s.options.message_entries_max, next(last) - p.next});
        auto const bytes = std::min(s.options.message_bytes_max,
                                    s.options.inflight_bytes_max - p.inflight.bytes());
        out.loads.push_back({s.voters.members()[at], s.ballot.term, p.session, p.next,
                             static_cast<std::uint32_t>(entries), bytes});
    } else if (p.told_commit < commit_for(s, p) && !defers_commit(s, l, p)) {
        if (commit_may_wait) out.commit_waits = true;
        else send_commit(s, l, at, out);
    }
}

/// Begins a round for the reads that came, and goes on with each follower.
template <class Rules>
void replicate(state<Rules>& s, leader& l, bool commit_may_wait, effects& out) {
    if (l.round_wanted) {
        l.round_wanted = false;
        ++l.round;
        l.round_gate = {};  // this node's own round rose
        broadcast_heartbeat(s, l, out);
        release_reads(s, l, out);  // where this node alone is a quorum
    }
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (!s.is_self(at)) replicate_to(s, l, at, commit_may_wait, out);
    note_exposure(s, l);
}

/// See raft::loaded().
template <class Rules>
std::optional<message> on_loaded(state<Rules>& s, leader& l, load_request const& load,
                                 std::uint32_t count, std::uint64_t bytes) {
    auto const at = s.voters.position(load.to);
    if (load.term != s.ballot.term || !at || l.peers[*at].session != load.session)
        return std::nullopt;
    auto& p = l.peers[*at];
    p.loading = false;
    // While the entries were loaded, the peer may have fallen back to probing, or moved on. Then
    // these entries are not the next ones.
    bool const wanted = p.mode == peer_mode::replicate && p.next == load.first && count != 0 &&
                        load.first + (count - 1) <= s.log.last_index();
    if (!wanted) return std::nullopt;
    auto m = make_append(s, p, load.to, load.first, count);
    if (!m) return std::nullopt;
    p.next = load.first + count;
    p.inflight.add(p.next - 1, bytes);
    return m;
}

/// The heartbeat timer ran out: says who leads, and repairs what was lost. A peer that has answered
/// no append since the timer ran last is asked again where both logs agree. If a request was lost,
/// or the last of several, the peer refuses, and its refusal starts a probe. Only this timer
/// repairs, so reads must not delay it. Rounds of reads may follow each other for ever; if they put
/// it off, a follower whose connection broke once would get no entry any more
/// (rule: only-the-timer-mends).
template <class Rules>
void on_heartbeat_timer(state<Rules>& s, leader& l, effects& out) {
    l.heartbeat_at = s.now + s.options.heartbeat_interval;
    broadcast_heartbeat(s, l, out);
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto& p = l.peers[at];
        if (s.is_self(at)) continue;
        // One that repairs its log must hear up to where, also if there is nothing else to say.
        bool const waits =
            p.mode == peer_mode::replicate ? next(p.match) < p.next || p.repairs : p.paused;
        if (p.is_spared) continue;
        if (waits && !p.answered) ask_peer(s, l, at, out);
        p.answered = false;
    }
    review_leaning(s, l);
    maybe_hand_over(s, l, out);
    maybe_offer(s, l, out);
    maybe_prefer(s, l, out);
    hand_over_if_replaying(s, l, out);
    l.commit_before = s.commit;
}

/// See raft::peer_answered(). A question that was asked without a connection is lost, and the
/// heartbeat timer would repeat it only after one or two intervals. A host's groups leave that to
/// their timers, because one connection would start all of them at once.
template <class Rules>
void ask_again_when_connected(state<Rules>& s, member_id who) {
    auto* const l = std::get_if<leader>(&s.office);
    auto const at = s.voters.position(who);
    if (!can_rest<Rules> && l && at && !l->peers[*at].heard) l->peers[*at].paused = false;
}

/// A peer refused an append: looks for the last entry that both logs hold where its hint says. If
/// that may lie before this log only, the peer needs a snapshot
/// (rule: snapshot-where-the-log-ends; Z20, Z21).
template <class Rules>
void on_rejected(state<Rules>& s, peer& p, messages::append_reply const& answer) {
    // The hint says where to look and never what is held there: counted as held, it could commit an
    // entry that the peer does not have (rule: match-rises-by-acks; Z18).
    auto const agreed = s.log.last_at_most(answer.hint);
    // This log holds nothing before its base, so there is nothing left to ask about.
    auto const base = s.log.base().index;
    bool const asked_all = base && p.mode == peer_mode::probe && p.next == next(base);
    if (!agreed || asked_all) return p.start_snapshot();
    p.start_probe(std::min(next(agreed->index), p.next));
}

/// Handles a refusal. If several in a row have neither narrowed the search nor led to a higher
/// match, only the heartbeat timer asks again. Otherwise both nodes would exchange the same
/// messages as fast as they can (rule: refusal-needs-progress).
template <class Rules>
void on_refusal(state<Rules>& s, leader& l, peer& p, messages::append_reply const& answer) {
    // The refused request was sent before this probe, so its refusal says nothing about it (Z22).
    if (answer.number < p.probe_from) return;
    bool const was_probe = p.mode == peer_mode::probe;
    auto const asked = p.next;
    on_rejected(s, p, answer);
    if (was_probe && (p.mode == peer_mode::snapshot || p.next < asked)) return;
    if (!p.refuses()) ++p.refusals;
    if (!p.refuses()) return;
    // The member lacks entries that it acknowledged during its repair, so it has lost them again.
    if (was_probe && answer.repairs) restart_repair(s, l, p, answer.repairs);
    p.paused = true;
}

/// A peer holds the leader's log up to `answer.matched`, durably.
template <class Rules>
void on_accepted(state<Rules>& s, leader& l, peer& p, messages::append_reply const& answer,
                 effects& out) {
    if (s.log.last_index() < answer.matched) return;  // this leader asked for no such entry
    // Acknowledgements may come in any order (rule: match-rises-by-acks; Z18).
    if (p.receives.at && p.match < answer.matched) {
        // It has the snapshot, and not yet all behind it that this log could lose by the next one.
        p.receives.at = std::max(p.receives.at, answer.matched);
        p.receives.moved = s.now;
    }
    if (p.match < answer.matched) p.refusals = 0;
    p.match = std::max(p.match, answer.matched);
    s.voters.note_rise(l.match_gate, position_of(l, p), p.match.value);
    if (p.receives.at && s.snapshot.at.index <= p.match) p.receives = {};
    p.inflight.release(p.match);
    if constexpr (can_rest<Rules>) p.is_lazy = answer.hint == messages::append_reply::lazy_hint;
    p.arrived = p.arrived || answer.arrived;
    p.repairs = p.repairs && answer.repairs;
    bool const agrees = p.mode == peer_mode::snapshot ? s.log.base().index <= p.match
                                                      : answer.number >= p.probe_from;
    if (p.mode != peer_mode::replicate && agrees) {
        p.start_replicate();
        if (p.match == s.log.last_index()) p.refusals = 0;  // no progress is left to make
    }
    if (p.next <= p.match) p.next = next(p.match);
    if (advance_commit(s, l)) release_reads(s, l, out);
    maybe_hand_over(s, l, out);
}

/// The peer that a reply is from, and notes that it was heard of. Null unless the reply belongs to
/// this term, this start of the node and the peer's current session: what it says of another one is
/// not true of this one, so it is dropped whole (rule: answer-names-its-request; Z19, Z43).
template <class Rules, class Reply>
peer* peer_of(state<Rules>& s, leader* l, message const& m, Reply const& answer) {
    if (!l || m.term != s.ballot.term || m.start != s.start) return nullptr;
    auto const at = s.voters.position(m.from);
    if (!at || l->peers[*at].session != answer.session) return nullptr;
    l->peers[*at].active = l->peers[*at].heard = true;
    l->peers[*at].is_down = false;
    return &l->peers[*at];
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::append_reply const& answer, effects& out) {
    learn_term(s, answer.follower_term, out);
    auto* l = std::get_if<leader>(&s.office);
    auto* p = peer_of(s, l, m, answer);
    if (!p || begin_repair(s, *l, *p, answer.repairs)) return;
    p->answered = true;
    if (answer.accepted) on_accepted(s, *l, *p, answer, out);
    else if (p->mode != peer_mode::snapshot) on_refusal(s, *l, *p, answer);
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::heartbeat_reply const& answer, effects& out) {
    learn_term(s, answer.follower_term, out);
    auto* l = std::get_if<leader>(&s.office);
    auto* p = peer_of(s, l, m, answer);
    // Only this round confirms the reads before it (rule: read-round-comes-after).
    if (!p || l->round < answer.round) return;
    begin_repair(s, *l, *p, answer.repairs);
    auto const round_before = p->round;
    p->round = std::max(p->round, answer.round);
    s.voters.note_rise(l->round_gate, position_of(*l, *p), p->round);
    lean_if_answered(s, *l);
    p->replay.on_answer(answer.applied, p->applied != answer.applied, l->apply_deadline);
    p->applied = answer.applied;
    p->declines = answer.declines;
    if (answer.state.at && p->saved != answer.state.at) {
        p->saved = answer.state.at;
        out.saved = {m.from, answer.state};
    }
    release_reads(s, *l, out);
    release_follower_reads(s, *l, round_before, p->round, out);
}

/// A peer says how far it is with a snapshot. It gets on as long as that rises, and it may be one
/// that an earlier leader sends (rule: receiving-is-progress).
template <class Rules>
void on(state<Rules>& s, message const& m, messages::snapshot_reply const& answer, effects& out) {
    learn_term(s, answer.follower_term, out);
    auto* l = std::get_if<leader>(&s.office);
    auto* p = peer_of(s, l, m, answer);
    if (!p) return;
    p->answered = true;
    note_received_bytes(*l, *p, answer, s.now);
}

/// Steps down unless a commit quorum was heard of since the last check. A smaller set may do for
/// reads, but not here: a leader that hears only such a set can commit nothing, and would keep its
/// office (rule: check-quorum-by-commit; thesis 6.2, Z61).
template <class Rules>
void check_quorum(state<Rules>& s, leader& l, effects& out) {
    auto const heard = [&](std::size_t at) { return s.is_self(at) || l.peers[at].active; };
    if (!s.can_commit(heard)) return become_follower(s, {}, out);
    for (auto& p : l.peers) {
        p.was_active = std::exchange(p.active, false);
        p.replay.on_quorum_check();
    }
    l.apply_deadline.on_quorum_check(s.commit);
    l.check_at = s.now + s.options.election_timeout;
}

}  // namespace quorate::inline v1::core

#endif
