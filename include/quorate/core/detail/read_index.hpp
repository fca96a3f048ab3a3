// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_READ_INDEX_HPP
#define QUORATE_CORE_DETAIL_READ_INDEX_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/time.hpp>
#include <utility>

/// Linearizable reads without a log entry (ReadIndex, thesis 6.4).
///
/// The index of a read is the larger of the commit index and the leader's own blank entry, taken
/// when the read comes. A new leader does not know yet what earlier leaders have committed, so its
/// commit index alone could be too low. With the blank entry as the least index no read has to be
/// parked until that entry commits (rule: read-waits-for-own-term; Z41, Z46).
///
/// Then the leader makes sure that it still leads: a commit quorum must answer a heartbeat round
/// that began after the read came. Answers to an earlier round would not show that nobody has been
/// elected since. Round numbers are the leader's own and are never reused in a term. A number that
/// a client chose twice could be confirmed by answers to an earlier read
/// (rule: read-round-comes-after; Z43).
///
/// A follower's request shows what its answer to a round would show: it knew no later term after
/// the read began. So the follower counts at once, and no round is needed if it and the leader are
/// a commit quorum. The request may be of any age, and therefore confirms no read but its own.
///
/// Any set that meets every election quorum would do; as long as the newest configuration may not
/// be committed, it must also meet those of the configuration before. A change keeps that for each
/// commit quorum of the newest configuration, so a commit quorum is asked for. The dual of a
/// product may be smaller, but it does not meet them all
/// (rule: reads-meet-every-election; Z42, Z66).
namespace quorate::inline v1::core {

/// Answers a read that was asked for here, or sends the answer to the follower that asked.
template <class Rules>
void answer_read(state<Rules>& s, waiting_read const& r, errc error, effects& out) {
    if (!r.origin) {
        out.reads.push_back({r.token, error, r.index});
        return;
    }
    // The reply repeats the start number of the request. While this node leads, its term is the
    // term of the request, too.
    out.messages.push_back({s.self, r.origin, s.ballot.term, r.origin_start,
                            messages::read_index_reply{r.token, error, r.index}});
}

/// Has a blank entry committed if less than half of this leader's lease is left: the entry that was
/// made last gives the lease. At most one is under way, and there is none while the leader hands
/// over, nor for a while after one that was committed too late to be of use. Otherwise each read
/// would append one where the disks are slow (rule: one-blank-for-reads).
template <class Rules>
void keep_lease(state<Rules>& s, effects& out) {
    if (s.is_falling_back()) return;  // election quorums commit only what the fallback needs
    auto const lease = s.voters.leases().first;
    auto const& n = s.leases;
    bool const wanted = lease != duration{} && lease_end(s) < s.now + lease / 2;
    if (wanted && n.made.empty() && n.blank_from <= s.now && !s.transfer) append_blank(s, out);
}

/// May this leader answer a read at once? Nobody else has committed anything since the read came
/// (lease.hpp). That is as of the clock, so the driver reads the clock behind the read
/// (rule: clock-behind-the-mail).
template <class Rules>
bool reads_alone(state<Rules>& s, effects& out) {
    if constexpr (has_leases<Rules>) {
        bool const alone = s.now < lease_end(s);
        keep_lease(s, out);
        return alone;
    } else {
        return false;
    }
}

/// Whether the follower that asked for this read completes a commit quorum with the leader and the
/// members that have answered the read's round. A member in repair counts: it has kept its term.
template <class Rules>
bool is_confirmed_with_origin(state<Rules> const& s, leader const& l, waiting_read const& r) {
    auto const confirms = [&](std::size_t at) {
        return s.is_self(at) || s.voters.members()[at] == r.origin || r.round <= l.peers[at].round;
    };
    return r.origin && s.voters.commits(confirms);
}

/// Gives a read its index and its round, or refuses it if too many wait.
template <class Rules>
void take_read(state<Rules>& s, leader& l, waiting_read r, effects& out) {
    r.index = std::max(s.commit, l.blank);
    r.round = l.round + 1;
    if (reads_alone(s, out) || is_confirmed_with_origin(s, l, r))
        return answer_read(s, r, errc::ok, out);
    if (l.reads.size() >= s.options.pending_reads_max)
        return answer_read(s, r, errc::queue_full, out);
    l.round_wanted = true;
    l.reads.push_back(std::move(r));
}

/// A function from a position to the newest round that this member has answered. The leader itself
/// counts as having answered each round.
template <class Rules>
auto answered_rounds(state<Rules> const& s, leader const& l) {
    return [&s, &l](std::size_t at) { return s.is_self(at) ? l.round : l.peers[at].round; };
}

/// The newest round that a commit quorum has answered.
template <class Rules>
std::uint64_t confirmed_round(state<Rules> const& s, leader const& l) {
    auto const round_of = answered_rounds(s, l);
    return s.voters.commit_value(round_of);
}

/// Answers the reads whose round a commit quorum has confirmed.
template <class Rules>
void release_reads(state<Rules>& s, leader& l, effects& out) {
    if (l.reads.empty() || !l.round_gate.is_open) return;
    auto const confirmed = confirmed_round(s, l);
    s.voters.close(l.round_gate, confirmed, answered_rounds(s, l));
    while (!l.reads.empty() && l.reads.front().round <= confirmed) {
        answer_read(s, l.reads.front(), errc::ok, out);
        l.reads.pop_front();
    }
}

/// A member has answered the rounds in (after, upto]. Answers those of their reads that lack only
/// the answer of the follower that asked, which may be far away.
template <class Rules>
void release_follower_reads(state<Rules>& s, leader& l, std::uint64_t after, std::uint64_t upto,
                            effects& out) {
    for (std::size_t i = 0; i < l.reads.size() && l.reads[i].round <= upto;) {
        if (after < l.reads[i].round && is_confirmed_with_origin(s, l, l.reads[i]))
            answer_read(s, l.reads.take(i), errc::ok, out);
        else ++i;
    }
}

/// The time is over in which a new leader may not commit.
template <class Rules>
void go_on_after_wait(state<Rules>& s, effects& out) {
    if constexpr (has_leases<Rules>)
        if (auto* l = std::get_if<leader>(&s.office); l && s.commit < l->blank)
            if (advance_commit(s, *l)) release_reads(s, *l, out);
}

/// Fails the reads of a leader that steps down. It could not confirm them, and another leader may
/// have committed entries that they would miss (rule: read-waits-for-own-term; Z46).
template <class Rules>
void fail_reads(state<Rules>& s, leader& l, effects& out) {
    for (; !l.reads.empty(); l.reads.pop_front())
        answer_read(s, l.reads.front(), errc::leadership_lost, out);
}

/// Fails the reads that were asked of a leader which will not answer them any more.
template <class Rules>
void fail_asked_reads(state<Rules>& s, effects& out) {
    for (; !s.asked_reads.empty(); s.asked_reads.pop_front())
        out.reads.push_back({s.asked_reads.front().token, errc::leadership_lost, {}});
}

/// Fails the reads that were asked of a leader an election timeout ago: question or answer was
/// lost.
template <class Rules>
void expire_asked_reads(state<Rules>& s, effects& out) {
    for (; !s.asked_reads.empty() && s.asked_reads.front().expires <= s.now;
         s.asked_reads.pop_front())
        out.reads.push_back({s.asked_reads.front().token, errc::leadership_lost, {}});
}

/// Asks the leader of this follower for a read index.
template <class Rules>
void ask_leader(state<Rules>& s, member_id leader, std::uint64_t token, effects& out) {
    if (s.asked_reads.size() >= s.options.pending_reads_max) {
        out.reads.push_back({token, errc::queue_full, {}});
        return;
    }
    s.asked_reads.push_back({token, s.now + s.options.election_timeout});
    out.messages.push_back(request(s, leader, messages::read_index{token}));
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::read_index const& ask, effects& out) {
    auto* l = std::get_if<leader>(&s.office);
    auto const at = s.voters.position(m.from);
    // The question is for a leader of another term, or from a node that is no member.
    if (!l || m.term != s.ballot.term || !at) return;
    if (!l->peers[*at].reads.take(m.start, ask.number)) return;
    take_read(s, *l, {ask.number, 0, {}, m.from, m.start}, out);
}

/// Commits up to a read index if this log shows that it is the leader's commit index. The append
/// with that commit index may be queued after large entries (rule: commit-covers-what-was-checked).
template <class Rules>
void commit_read_index(state<Rules>& s, log_index index) {
    auto const is_from_leader = [&](log_index i) { return s.log.term_at(i) == s.ballot.term; };
    // The leader's first entry is a read index even before it commits.
    if (index && is_from_leader(index) && is_from_leader(index - 1)) follow_commit(s, index, index);
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::read_index_reply const& answer, effects& out) {
    // The answer is to an earlier start of this node, or from another leader
    // (rule: answer-names-its-request; Z65).
    if (m.start != s.start || m.term != s.ballot.term) return;
    // The answers of one leader come in any order. A read that has expired is not here any more.
    for (std::size_t i = 0; i < s.asked_reads.size(); ++i) {
        if (s.asked_reads[i].token != answer.number) continue;
        if (answer.error == errc::ok) commit_read_index(s, answer.index);
        out.reads.push_back({s.asked_reads.take(i).token, answer.error, answer.index});
        return;
    }
}

}  // namespace quorate::inline v1::core

#endif
