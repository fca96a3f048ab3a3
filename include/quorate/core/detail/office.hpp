// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_OFFICE_HPP
#define QUORATE_CORE_DETAIL_OFFICE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/read_index.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/witness.hpp>
#include <quorate/failure.hpp>
#include <utility>

/// Changes of role and term, and what must never survive one.
namespace quorate::inline v1::core {

/// Does the backoff of this node run?
template <class Rules>
bool has_backoff(state<Rules> const& s, member_id who) {
    return std::ranges::any_of(
        s.backoffs, [&](backoff const& b) { return b.target == who && s.now < b.until; });
}

/// Ends a transfer by this node when a leader is known: with `ok` if that is the target.
template <class Rules>
void settle_transfer(state<Rules>& s, member_id leader, effects& out) {
    if (!leader) return;
    // The node can win an election, even if it was late: its backoff is over. That of this node has
    // another reason.
    if (leader != s.self)
        std::erase_if(s.backoffs, [&](backoff const& b) { return b.target == leader; });
    if (!s.transfer) return;
    out.transfer_ended = leader == s.transfer->target ? errc::ok : errc::transfer_failed;
    s.transfer.reset();
}

/// Ends the fallback order, and with it the permission to commit with election quorums.
template <class Rules>
[[gnu::cold]] void end_fallback(state<Rules>& s, failure result, effects& out) {
    s.fallback->end(std::move(result));
    out.fallback_ended = true;
}

/// Follows `leader` in the current term; none: the leader is not known yet. The vote of the term
/// stays what it is. If it were forgotten, this node could vote a second time in the term
/// (rule: vote-once-per-term; Z03).
template <class Rules>
void become_follower(state<Rules>& s, member_id leader, effects& out) {
    if (auto* l = std::get_if<core::leader>(&s.office)) {
        fail_reads(s, *l, out);
        if (s.is_removed()) s.removed = s.configuration_id();
        // The next leader goes on with the change if its log has it; this node cannot tell.
        if (l->change_asked) out.change_ended = change_end{errc::outcome_unknown};
        if (s.is_falling_back())
            end_fallback(s,
                         {errc::outcome_unknown,
                          "fall back: this node is no longer the leader, but a later one may "
                          "finish the change; check the members, and repeat the order"},
                         out);
    }
    fail_asked_reads(s, out);
    end_rest(s);
    s.office = follower{leader, leader ? std::optional{s.now} : std::nullopt};
    out.office_changed = true;
    reset_election_timer(s);
    settle_transfer(s, leader, out);
}

/// Ends a pre-vote that the leader of this node wanted: the node goes on as a follower of that
/// leader. Otherwise does nothing.
template <class Rules>
void stop_asking(state<Rules>& s, effects& out) {
    auto const* c = std::get_if<candidate>(&s.office);
    if (!c || !c->follows) return;
    s.office = follower{*c->follows};
    out.office_changed = true;
    reset_election_timer(s);
}

/// Enters a higher term, in which this node has not voted.
template <class Rules>
void adopt_term(state<Rules>& s, term t, effects& out) {
    s.ballot = {t, {}};
    ask_save_ballot(s, out);
    become_follower(s, {}, out);
}

/// Enters the term that a reply names, if it is higher. Otherwise this node would go on in a term
/// to which the others do not listen any more (rule: higher-term-is-learnt).
template <class Rules>
void learn_term(state<Rules>& s, term t, effects& out) {
    if (s.ballot.term < t) adopt_term(s, t, out);
}

/// Takes office. The blank entry is one of the leader's own term, without which nothing that an
/// earlier leader left behind could commit (rule: own-term-commits).
template <class Rules>
void become_leader(state<Rules>& s, effects& out) {
    begin_leases(s);
    end_rest(s);
    if (s.fallback) s.fallback->on_elected();
    leader l;
    l.blank = next(s.log.last_index());
    // Not at once: the first probes say who leads.
    l.heartbeat_at = s.now + s.options.heartbeat_interval;
    l.check_at = s.now + s.options.election_timeout;
    l.prefer_from = l.check_at;
    l.machine = {s.now, s.commit};
    l.apply_deadline = apply_deadline{s.log.last_index()};
    l.newest_session = {1};
    l.peers.assign(s.voters.members().size(), peer::fresh(l.newest_session, l.blank));
    if (s.voters.has_witness()) {
        l.leaning.get_or_make(s.now, l.blank);
        auto const& c = std::get<candidate>(s.office);
        for (std::size_t at = 0; at < l.peers.size() && !c.transfer; ++at)
            if (c.answers[at] == candidate::answer::none) note_down(s, l, at);
        note_exposure(s, l);
    }
    s.office = std::move(l);
    s.unsynced.clear();
    append_blank(s, out);
    out.office_changed = true;
    fail_asked_reads(s, out);
    settle_transfer(s, s.self, out);
}

}  // namespace quorate::inline v1::core

#endif
