// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_COMMIT_HPP
#define QUORATE_CORE_DETAIL_COMMIT_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/state.hpp>
#include <utility>
#include <variant>

/// What the disk of this node holds, and what a quorum holds.
namespace quorate::inline v1::core {

/// Commits the entries that a commit quorum of the newest configuration holds durably. True if the
/// commit index rose.
///
/// The leader counts only entries of its own term; the entries before them commit along. An older
/// entry can stand on a commit quorum and still be replaced by a later leader
/// (rule: own-term-commits; Raft 5.4.2, Z23). The leader counts its own copy by what its disk
/// holds, as it counts any other: a crash would take back a copy in memory
/// (rule: promise-after-durable; Z05). It counts itself only if it is a member
/// (rule: only-members-count; Z34).
template <class Rules>
bool advance_commit(state<Rules>& s, leader& l) {
    if (!l.match_gate.is_open) return false;
    auto const match = [&](std::size_t at) { return l.peers[at].match.value; };
    log_index const held{s.committable(match)};
    if (!may_commit(s)) return false;  // the gate stays open: `held` commits after the wait
    if (!s.is_falling_back()) s.voters.close(l.match_gate, held.value, match);
    if (held < l.blank || held <= s.commit) return false;
    s.commit = held;
    note_committed(s);
    return true;
}

/// Notes that the leader's log grew and the disk was asked to keep it: the leader counts its own
/// copy when that write is durable.
template <class Rules>
void note_own_append(state<Rules>& s) {
    s.unsynced.push_back({s.ledger.last_issued(), s.log.last_index()});
    note_made(s);
}

/// Appends an entry without a command to this leader's log.
template <class Rules>
void append_blank(state<Rules>& s, effects& out) {
    s.log.append(s.ballot.term, 1);
    ask_write(s, out, writes::append_blank{s.log.last_id()});
    note_own_append(s);
}

/// The disk of this leader holds everything up to the write `durable`: counts the leader's own copy
/// of the entries in it.
template <class Rules>
void note_own_durable(state<Rules>& s, leader& l, sequence durable) {
    auto const own = s.voters.position(s.self);
    for (; !s.unsynced.empty() && s.unsynced.front().after <= durable; s.unsynced.pop_front())
        if (own) l.peers[*own].match = s.unsynced.front().last;
    if (own) s.voters.note_rise(l.match_gate, *own, l.peers[*own].match.value);
    advance_commit(s, l);
}

/// The disk holds everything up to the write `durable`: notes how much of the log that is.
template <class Rules>
void note_stored(state<Rules>& s, sequence durable) {
    if (durable < s.stored.next.after) return;
    s.stored.last = s.ledger.all_durable() ? s.log.last_index() : s.stored.next.last;
    s.stored.next = {s.ledger.last_issued(), s.log.last_index()};
}

/// A snapshot may be of this entry or of one before it: it is committed, and this disk holds it. A
/// snapshot of a later one would stand beside a log with a gap if the power were lost
/// (rule: snapshot-within-the-log; Z91).
template <class Rules>
log_index stable_index(state<Rules> const& s) {
    return std::min(s.commit, s.stored.last);
}

/// The disk has finished a sync. A vote of this node, asked for or given, leaves only now, and the
/// others need as long to write theirs. Otherwise the next pre-vote would throw the campaign away
/// before the answers come, again and again, as long as the disks are slow
/// (rule: no-campaign-during-a-sync; Z87).
template <class Rules>
void on_disk_moved(state<Rules>& s) {
    auto const was = std::exchange(s.disk, std::nullopt);
    if (!s.ledger.all_durable()) s.disk = work{s.now, s.log.last_index()};
    if (was && was->since != s.now && !std::holds_alternative<leader>(s.office))
        reset_election_timer(s, 2 * (s.now - was->since));
    // The first configuration of a cluster is durable, and nobody else can campaign yet. If this
    // node asked before, its disk could lose the configuration, and the others would be bound to a
    // cluster that nobody can begin (rule: one-first-configuration).
    bool const has_bootstrapped = s.campaigns == 0 && s.ballot.voted_for == s.self;
    if (!s.disk && has_bootstrapped && s.log.last_index() == log_index{1}) s.election_at = s.now;
}

/// Raises a follower's commit index to `leaders`, that of its leader, but not beyond `checked`, the
/// end of what was just compared with the leader's log. Behind that, this log may hold entries that
/// no leader committed (rule: commit-covers-what-was-checked; Z16). The index never falls: a late
/// message may name an older one (rule: commit-never-falls; Z24).
template <class Rules>
void follow_commit(state<Rules>& s, log_index leaders, log_index checked) {
    s.commit = std::max(s.commit, std::min(leaders, checked));
}

}  // namespace quorate::inline v1::core

#endif
