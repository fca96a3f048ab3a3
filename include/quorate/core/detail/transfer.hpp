// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_TRANSFER_HPP
#define QUORATE_CORE_DETAIL_TRANSFER_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <optional>
#include <quorate/core/detail/election.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/time.hpp>
#include <tuple>

/// Leadership transfer (thesis 3.10). The leader takes no new proposals, waits until the target
/// holds the whole log, and tells it to campaign. Otherwise new writes could keep the target behind
/// for ever. If the target has not taken over after an election timeout, the leader goes on;
/// otherwise a target that is down would cost the cluster its leader
/// (rule: transfer-after-catch-up; Z40b).
namespace quorate::inline v1::core {

/// The first backoff and the longest one, both in election timeouts; each is twice as long as the
/// one before. A leader that tries to hand over refuses writes, so without a backoff a preferred
/// node that cannot win would make it refuse them again and again. A node whose own work stood
/// still backs off, too; otherwise the office would come back to it at once.
inline constexpr int backoff_min = 10;
inline constexpr int backoff_max = 1000;

/// Tells the target to campaign, once it holds the whole log. Repeated with each heartbeat, since
/// the message may be lost.
template <class Rules>
void maybe_hand_over(state<Rules>& s, leader& l, effects& out) {
    if (!s.transfer) return;
    auto const at = s.voters.position(s.transfer->target);
    if (at && l.peers[*at].match == s.log.last_index())
        out.messages.push_back(
            request(s, s.transfer->target,
                    messages::timeout_now{s.transfer->ask_first, give_up_leases(s)}));
}

template <class Rules>
void end_transfer(state<Rules>& s, errc result, effects& out) {
    out.transfer_ended = result;
    s.transfer.reset();
}

/// Begins a transfer to the member at `position`. A transfer to this node itself has ended at once.
template <class Rules>
void hand_over_to(state<Rules>& s, leader& l, std::size_t position, bool ask_first, effects& out) {
    s.transfer.get_or_make() =
        transfer_order{s.voters.members()[position], s.now + s.options.election_timeout, ask_first};
    if (s.is_self(position)) end_transfer(s, errc::ok, out);
    else maybe_hand_over(s, l, out);
}

/// Can this voter take over? As far as the leader knows, it answers, may campaign, does not decline
/// (rule: stalled-leader-offers-office), and holds what was committed when the heartbeat timer ran
/// last. More cannot be asked: while writes come, no follower holds at every moment what is
/// committed at that moment.
template <class Rules>
bool is_fit_to_lead(state<Rules> const& s, leader const& l, std::size_t at) {
    auto const& p = l.peers[at];
    bool const fit = s.voters.is_data_voter(at) && p.reachable() == reachability::yes &&
                     p.arrived && !p.declines && !p.is_spared && p.mode != peer_mode::snapshot;
    return fit && std::max(l.commit_before, l.blank) <= p.match;
}

/// Whether this voter could take over, and serve at once (rule: ready-voters-lead).
template <class Rules>
bool is_ready_to_lead(state<Rules> const& s, leader const& l, std::size_t at) {
    return is_fit_to_lead(s, l, at) && l.peers[at].replay.is_ready();
}

/// The position of the other member with the highest `rank(at)`, among those for which
/// `is_eligible(at)` holds. The first position wins a tie.
template <class Rules, class IsEligible, class Rank>
std::optional<std::size_t> best_peer(state<Rules> const& s, leader const& l, IsEligible is_eligible,
                                     Rank rank) {
    std::optional<std::size_t> best;
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (!s.is_self(at) && is_eligible(at) && (!best || rank(*best) < rank(at))) best = at;
    return best;
}

/// The best voter to hand over to: one that is fit, does not replay its log and has no slow disk,
/// if there is such a voter; of these one that answers and holds what is committed; of these one
/// that does not decline (rule: stalled-leader-offers-office); of these one without a slow disk; of
/// these the one with the least left to replay; of these the one that holds most of the log; of
/// these the one with the highest priority; on a host, of these the one with the lowest store UUID
/// (rule: ties-differ-by-group). None if there is no other data voter.
template <class Rules>
std::optional<std::size_t> best_successor(state<Rules> const& s, leader const& l) {
    std::optional<std::size_t> best;
    auto const rank = [&](std::size_t at) {
        auto const& p = l.peers[at];
        return std::tuple{is_fit_to_lead(s, l, at) && !p.replay.is_lagging() && !p.has_slow_disk,
                          p.reachable() == reachability::yes && s.commit <= p.match,
                          !p.declines,
                          !p.has_slow_disk && !p.is_spared,
                          p.replay.is_ready() ? s.log.last_index() : p.applied,
                          p.match,
                          s.priority(at)};
    };
    auto const is_better = [&](std::size_t at, std::size_t than) {
        if constexpr (can_rest<Rules>)
            if (rank(at) == rank(than))
                return s.voters.members()[at].store < s.voters.members()[than].store;
        return rank(than) < rank(at);
    };
    for (std::size_t at = 0; at < l.peers.size(); ++at)
        if (s.voters.is_data_voter(at) && !s.is_self(at) && (!best || is_better(at, *best)))
            best = at;
    return best;
}

/// Does this member lack more than could be on its way to it? It would not get the rest within an
/// election timeout, and the leader would take no proposals for nothing. Of a member that is still
/// probed nobody knows it.
template <class Rules>
bool is_far_behind(state<Rules> const& s, peer const& p) {
    bool const lacks_much = s.options.inflight_entries_max < s.log.last_index() - p.match;
    return p.mode == peer_mode::snapshot || (p.mode == peer_mode::replicate && lacks_much);
}

/// See raft::transfer(). A transfer that was asked for replaces one that this leader tries on its
/// own.
template <class Rules>
errc start_transfer(state<Rules>& s, node_id to, effects& out) {
    auto* l = std::get_if<leader>(&s.office);
    if (!l) return errc::not_leader;
    if (s.is_falling_back()) return errc::transfer_failed;
    if (s.transfer && !s.transfer->ask_first) return errc::transfer_in_progress;
    auto const at = to ? s.voters.position_of(to) : best_successor(s, *l);
    if (!at || !s.voters.is_data_voter(*at)) return errc::unknown_node;
    if (s.transfer && s.is_self(*at)) return errc::transfer_in_progress;  // too late to keep it
    if (!s.is_self(*at) && is_far_behind(s, l->peers[*at])) return errc::transfer_failed;
    hand_over_to(s, *l, *at, false, out);
    return errc::ok;
}

/// How long to wait after one more failure, if the pause before was `last`.
inline duration next_pause(duration last, duration election_timeout) {
    // A thousand of the longest timeouts would overflow.
    auto const unit = std::min(election_timeout, clocks::timeout_max / backoff_min);
    return std::clamp(2 * last, backoff_min * unit, backoff_max * unit);
}

/// The backoff of this member; an expired one if it had none.
template <class Rules>
backoff& backoff_of(state<Rules>& s, member_id who) {
    std::erase_if(s.backoffs, [&](backoff const& b) { return !s.voters.position(b.target); });
    auto const b = std::ranges::find(s.backoffs, who, &backoff::target);
    return b == s.backoffs.end() ? *s.backoffs.insert(b, {who, {}, {}}) : *b;
}

/// Begins the next backoff of this node. That of another node ends early when the node leads
/// (settle_transfer).
template <class Rules>
void begin_backoff(state<Rules>& s, member_id who) {
    auto& b = backoff_of(s, who);
    b.wait = next_pause(b.wait, s.options.election_timeout);
    b.until = s.now + b.wait;
}

/// Whether this leader would hand over to the member if it had a higher priority.
/// Precondition: this leader is a member.
template <class Rules>
bool may_be_preferred(state<Rules> const& s, leader const& l, std::size_t at) {
    assert(s.voters.position(s.self));
    // Writes would wait while a slow disk stores its vote (rule: rest-skips-slow-disks).
    if (l.peers[at].has_slow_disk && !l.peers[*s.voters.position(s.self)].has_slow_disk)
        return false;
    if (l.peers[at].is_full) return false;  // (rule: full-disks-are-spared)
    return is_ready_to_lead(s, l, at) && !has_backoff(s, s.voters.members()[at]);
}

/// Hands over to a voter of a higher priority that answers and has caught up. A preferred node must
/// not depose a working leader. So before it campaigns it holds a pre-vote: the leader may reach it
/// while a quorum does not (rule: preferred-asks-first).
template <class Rules>
void maybe_prefer(state<Rules>& s, leader& l, effects& out) {
    if (s.transfer || s.now < l.prefer_from || s.commit < l.blank) return;
    if (s.is_falling_back()) return;
    auto const own = s.voters.position(s.self);
    if (!own || !s.voters.is_voter(*own)) return;  // go_on_with_change hands over for it
    auto const is_preferred = [&](std::size_t at) {
        return may_be_preferred(s, l, at) && s.priority(*own) < s.priority(at);
    };
    auto const best = best_peer(s, l, is_preferred, [&](std::size_t at) { return s.priority(at); });
    if (!best) return;
    begin_backoff(s, s.voters.members()[*best]);
    hand_over_to(s, l, *best, true, out);
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::timeout_now const& t, effects& out) {
    auto const* f = s.following();
    if (m.term != s.ballot.term || !f || f->leader != m.from || !s.may_campaign()) return;
    note_given_up(s, t.given_up);
    bool const asks = std::holds_alternative<candidate>(s.office);
    if (!t.ask_first) start_vote(s, true, out);  // the leader itself wants this campaign (Z32)
    else if (!asks) start_pre_vote(s, true, out);
}

}  // namespace quorate::inline v1::core

#endif
