// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_FOLLOWING_HPP
#define QUORATE_CORE_DETAIL_FOLLOWING_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/failover.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/repair.hpp>
#include <quorate/core/detail/state.hpp>
#include <vector>

/// The follower's half of log replication (Raft 5.3).
namespace quorate::inline v1::core {

/// May a node enter every term that this message could make it enter? Behind the highest lawful
/// term terms would begin anew (rule: impossible-messages-are-dropped).
inline bool has_lawful_terms(message const& m) {
    auto repliers = m.term;
    if (auto const* v = std::get_if<messages::vote_reply>(&m.body)) repliers = v->voter_term;
    if (auto const* a = std::get_if<messages::append_reply>(&m.body)) repliers = a->follower_term;
    if (auto const* h = std::get_if<messages::heartbeat_reply>(&m.body))
        repliers = h->follower_term;
    if (auto const* r = std::get_if<messages::snapshot_reply>(&m.body)) repliers = r->follower_term;
    return std::max(m.term, repliers) <= term_max;
}

/// The entries of an append as the core sees them: their terms as runs, and the configurations
/// among them, decoded.
template <class Quorum>
struct received_entries {
    std::vector<term_run> terms;  ///< ascending from the first entry; empty if there is none
    std::vector<logged_configuration<Quorum>> configurations;
};

/// Follows the sender of an append or heartbeat, which is the leader of its term. False if that
/// term is over. Also false if this node knows another leader in that term: then a voter has
/// forgotten its vote, and this node stops (rule: contradiction-stops-the-node).
template <class Rules>
bool follow(state<Rules>& s, message const& m, effects& out) {
    if (m.term < s.ballot.term) return false;
    if (s.ballot.term < m.term) adopt_term(s, m.term, out);
    auto const* f = s.following();
    bool const second_leader =
        std::holds_alternative<leader>(s.office) || (f && f->leader && f->leader != m.from);
    if (second_leader) {
        out.stop({contradiction::kind::two_leaders, m.from, {}});
        return false;
    }
    if (!f || !f->leader) become_follower(s, m.from, out);
    s.leader_link = {m.start};
    s.removed = {};
    forget_harmless_suspicion(s);
    s.failover.reset();
    end_rest(s);
    if (auto* c = std::get_if<candidate>(&s.office)) {
        // The leader wanted this pre-vote and goes on leading meanwhile. If its heartbeats ended
        // the pre-vote, the answers would be thrown away (rule: preferred-asks-first).
        c->follows->heard = s.now;
        return true;
    }
    std::get<follower>(s.office).heard = s.now;
    reset_election_timer(s);
    return true;
}

/// Can a log hold these entries behind `a.prev`? They must begin right behind it and not be more
/// than `a.count`; their terms must not fall, nor exceed the sender's. No correct node sends
/// anything else (rule: impossible-messages-are-dropped).
template <class Quorum>
bool is_plausible(message const& m, messages::append const& a,
                  received_entries<Quorum> const& entries) {
    if (a.count == 0) return entries.terms.empty();
    if (entries.terms.empty() || entries.terms.front().first != next(a.prev.index)) return false;
    term_run before{a.prev.term, a.prev.index};
    for (auto const& run : entries.terms) {
        if (run.first <= before.first || run.term < before.term || m.term < run.term) return false;
        before = run;
    }
    return before.first <= a.prev.index + a.count;
}

/// The index of the first received entry that this log does not hold; one past the last received
/// entry if it holds them all. Nothing before it may be cut or written again: those entries may be
/// acknowledged, and a crash between cutting and writing would lose them
/// (rule: cut-at-first-conflict; Z15).
template <class Rules>
log_index first_missing(state<Rules> const& s, messages::append const& a,
                        received_entries<typename Rules::quorum> const& entries) {
    auto const end = next(a.prev.index + a.count);
    for (std::size_t r = 0; r < entries.terms.size(); ++r) {
        auto const run_end = r + 1 < entries.terms.size() ? entries.terms[r + 1].first : end;
        for (auto i = entries.terms[r].first; i < run_end; i = next(i)) {
            if (i <= s.log.base().index) continue;  // compacted, so committed, so the same
            if (!s.log.holds({entries.terms[r].term, i})) return i;
        }
    }
    return end;
}

/// Drops the entries behind `last`, and the configurations among them.
template <class Rules>
void cut(state<Rules>& s, log_index last, effects& out) {
    ask_write(s, out, writes::truncate_after{last});
    s.log.truncate_after(last);
    s.stored.last = std::min(s.stored.last, last);
    s.stored.next.last = std::min(s.stored.next.last, last);
    refresh_voters(s, out);
}

/// Appends the received entries from index `from` on, after cutting the entries that contradict
/// them.
template <class Rules>
void store_entries(state<Rules>& s, messages::append const& a,
                   received_entries<typename Rules::quorum> const& entries, log_index from,
                   effects& out) {
    auto const end = next(a.prev.index + a.count);
    note_received(s);
    if (from <= s.log.last_index()) cut(s, from - 1, out);
    for (std::size_t r = 0; r < entries.terms.size(); ++r) {
        auto const run_end = r + 1 < entries.terms.size() ? entries.terms[r + 1].first : end;
        auto const begin = std::max(entries.terms[r].first, from);
        if (begin < run_end) s.log.append(entries.terms[r].term, run_end - begin);
    }
    for (auto const& c : entries.configurations)
        if (from <= c.at.index) s.log.add_configuration(c);
    refresh_voters(s, out);
    ask_write(s, out,
              writes::append_entries{from, static_cast<std::uint32_t>(end - from),
                                     s.log.last_id().term, writes::entry_source::message});
}

/// Refuses an append. The hint tells the leader where to look next, and nothing about what is held.
template <class Rules>
void reject_append(state<Rules>& s, message const& m, messages::append const& a, effects& out) {
    std::optional<log_id> const agreed = s.log.last_at_most(a.prev);
    // All logs agree up to the commit index, so the leader need not look before it.
    bool const is_committed = !agreed || agreed->index < s.commit;
    auto const hint = is_committed ? log_id{*s.log.term_at(s.commit), s.commit} : *agreed;
    out.messages.push_back(
        reply(s, m,
              messages::append_reply{
                  a.session, a.number, s.ballot.term, false, {}, hint, false, s.repairs()}));
}

/// Notes that this node has arrived. Precondition: up to `last` this log is the leader's, and the
/// leader knows nothing to be committed behind it. If the entry at `last` is of the leader's own
/// term, this log also holds whatever was committed before the leader was elected. A node of the
/// first configuration in its log has arrived without being told (rule: arrived-before-campaign).
template <class Rules>
void note_joined(state<Rules>& s, log_index last, effects& out) {
    assert(s.following() && last <= s.log.last_index());
    if (s.joined || s.log.term_at(last) != s.ballot.term) return;
    if (!s.log.configuration() || s.began) return;
    s.joined = last;
    ask_write(s, out, writes::save_joined{last});
}

/// Answers a leader's request when the disk holds all that was asked of it: this log agrees with
/// the leader's up to `matched`.
template <class Rules, class Request>
void acknowledge(state<Rules>& s, message const& m, Request const& asked, log_index matched,
                 effects& out) {
    messages::append_reply const yes{asked.session, asked.number, s.ballot.term,   true,
                                     matched,       {},           s.has_arrived(), s.repairs()};
    promise(s, reply(s, m, yes), out);
}

/// Handles an append: follows its sender, stores what is missing, and answers once that is durable.
template <class Rules>
void on_append(state<Rules>& s, message const& m, messages::append const& a,
               received_entries<typename Rules::quorum> const& entries, effects& out) {
    if (!is_plausible(m, a, entries)) return;
    if (!follow(s, m, out)) {
        if (out.fatal == errc::ok) reject_append(s, m, a, out);  // tells a deposed leader the term
        return;
    }
    s.leaders_commit = std::max(s.leaders_commit, a.commit);
    bool const agrees = a.prev.index < s.log.base().index || s.log.holds(a.prev);
    if (!agrees) {
        if (a.prev.index <= s.known_commit())
            out.stop({contradiction::kind::committed_entry, m.from, a.prev.index});
        else reject_append(s, m, a, out);
        return;
    }
    auto const last = a.prev.index + a.count;
    auto const from = first_missing(s, a, entries);
    if (from <= s.known_commit() && from <= last)
        return out.stop({contradiction::kind::committed_entry, m.from, from});  // (Z15)
    if (from <= last) {
        // A leader that hands over appends nothing, so it has given up.
        if (std::holds_alternative<candidate>(s.office)) stop_asking(s, out);
        store_entries(s, a, entries, from, out);
    }
    follow_commit(s, a.commit, last);
    if (a.commit <= last) note_joined(s, last, out);
    end_repair(s, a.repair, last, out);
    // The answer waits for the disk although the entries are in memory. Otherwise a power loss
    // could take the entries after the leader has counted this copy
    // (rule: promise-after-durable; Z04). The answer says what *this* request proves and not where
    // this log ends: behind that may be entries of an earlier leader
    // (rule: ack-counts-this-request; Z17).
    acknowledge(s, m, a, last, out);
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::heartbeat const& beat, effects& out) {
    bool const followed = follow(s, m, out);
    if (out.fatal != errc::ok) return;
    // While it repairs its log it knows that, and says it (rule: lost-log-has-no-vote). What the
    // leader takes for held is that of before the loss: other entries may stand there now. Appends
    // tell what is committed of these.
    if (followed && !s.is_repairing()) {
        // The leader says that this store has acknowledged more than it holds, so this store has
        // lost data (rule: contradiction-stops-the-node; Z19b).
        if (s.log.last_index() < beat.commit)
            return out.stop({contradiction::kind::lost_entries, m.from, beat.commit});
        follow_commit(s, beat.commit, s.log.last_index());
    }
    out.messages.push_back(reply(
        s, m,
        messages::heartbeat_reply{beat.session, beat.round, s.ballot.term, s.applied,
                                  s.declines || has_backoff(s, s.self), s.repairs(), s.saved}));
}

}  // namespace quorate::inline v1::core

#endif
