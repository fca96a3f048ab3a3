// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_FAILOVER_HPP
#define QUORATE_CORE_DETAIL_FAILOVER_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/witness.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

/// Fast failover: a follower with evidence that its leader is dead does not wait for the election
/// timeout (rule: dead-leader-is-not-awaited). This decides only when a node asks for pre-votes and
/// which ones it grants. Quorums, votes and leases are unaffected, so wrong evidence costs at most
/// an election.
namespace quorate::inline v1::core {

/// Failed connections make a node help to depose one run of a leader at most once in this many
/// election timeouts (rule: flapping-is-bounded).
inline constexpr int suspicion_timeouts = 10;

/// Whether this node suspects the leader of its current term. That lasts for one election timeout.
template <class Rules>
bool is_failing_over(state<Rules> const& s) {
    return s.failover && s.failover->term == s.ballot.term && s.now < s.failover->until;
}

/// Whether voter `a` campaigns before voter `b`: the higher priority first, then the lower id.
///
/// The groups of a host use their replicas' random store UUIDs before the id, or else one host
/// would get all leaders of a dead one (rule: ties-differ-by-group). Hosts of quorate 0.4 let the
/// id decide again soon. All must agree, or two rivals that each come first block each other.
template <class Rules>
bool campaigns_before(state<Rules> const& s, member_id a, member_id b) {
    auto const priority = [&](member_id who) {
        auto const at = s.voters.position(who);
        return at && !s.voters.is_witness(*at) ? int{s.priority(*at)} : -1;
    };
    if constexpr (can_rest<Rules>)
        if (s.failover && s.now < s.failover->since + 2 * s.options.heartbeat_interval)
            return std::tuple{priority(b), a.store, a.id} < std::tuple{priority(a), b.store, b.id};
    return std::pair{priority(b), a.id} < std::pair{priority(a), b.id};
}

/// How long this node lets others go first: a quarter of a heartbeat interval for each surviving
/// voter before it.
template <class Rules>
duration campaign_delay(state<Rules> const& s, member_id dead) {
    duration delay{};
    for (std::size_t at = 0; at < s.voters.members().size(); ++at) {
        auto const other = s.voters.members()[at];
        if (s.voters.is_voter(at) && other != dead && campaigns_before(s, other, s.self))
            delay += s.options.heartbeat_interval / 4;
    }
    return delay;
}

/// When this node starts its early pre-vote; instant::max() if it starts none. A running sync
/// postpones it (rule: no-campaign-during-a-sync).
template <class Rules>
instant early_campaign_at(state<Rules> const& s) {
    bool const is_waiting = is_failing_over(s) && std::holds_alternative<follower>(s.office);
    if (!is_waiting || s.disk || !s.may_campaign()) return instant::max();
    auto const& f = *s.failover;
    return std::max(f.since, f.supports_until) + campaign_delay(s, f.leader);
}

/// When an early pre-vote asks again. Voters that refused usually notice the loss a moment later,
/// so the pause starts short and doubles.
template <class Rules>
instant early_retry_at(state<Rules> const& s) {
    auto const least = std::max(s.options.heartbeat_interval / 64, duration{1});
    return s.now + std::clamp(s.now - s.failover->since, least, 8 * least);
}

/// Whether this node has a leader with this id, and does not suspect it yet.
template <class Rules>
bool trusts_leader(state<Rules> const& s, node_id id) {
    auto const* f = s.following();
    return s.options.fast_failover && f && f->heard && f->leader.id == id;
}

/// Stops counting the leader as alive, until its next append, heartbeat or snapshot offer. The
/// status still names it. A pre-vote for a transfer ends, since it needs that leader's approval.
template <class Rules>
void suspect_leader(state<Rules>& s, effects& out) {
    stop_asking(s, out);
    auto& f = std::get<follower>(s.office);
    f.heard.reset();
    end_rest(s);
    s.failover.get_or_make() = failover{.leader = f.leader,
                                        .term = s.ballot.term,
                                        .since = s.now,
                                        .until = s.now + s.options.election_timeout};
}

/// See raft::peer_hung_up().
template <class Rules>
void on_peer_hung_up(state<Rules>& s, node_id id) {
    if (trusts_leader(s, id)) s.leader_link.has_ended = true;
}

/// See raft::peer_down(). While the leader's own connection is intact, only its listener is
/// unreachable.
template <class Rules>
void on_peer_down(state<Rules>& s, node_id id, effects& out) {
    if (auto* const l = std::get_if<leader>(&s.office))
        if (auto const at = s.voters.position_of(id)) note_down(s, *l, *at);
    if (!trusts_leader(s, id) || !s.leader_link.has_ended) return;
    // A process dies only once, so suspecting the same run again means that the network is at
    // fault. A leader that has restarted has a new start number, and is not affected.
    suspicion const latest{s.following()->leader, s.leader_link.start, s.now};
    std::erase_if(s.suspicions, [&](suspicion const& old) {
        bool const has_restarted = old.leader == latest.leader && old.start != latest.start;
        return has_restarted || s.options.election_timeout <= (s.now - old.at) / suspicion_timeouts;
    });
    if (std::ranges::count(s.suspicions, latest.leader, &suspicion::leader) != 0) return;
    s.suspicions.push_back(latest);
    suspect_leader(s, out);
}

/// Whether this node's latest suspicion cannot have deposed the leader: the term is the same, and
/// no pre-vote that this node granted can still start an election.
template <class Rules>
bool is_suspicion_harmless(state<Rules> const& s) {
    return s.failover && s.failover->term == s.ballot.term && !s.failover->supports;
}

/// Call when a leader is heard. A harmless false alarm must not delay a later, real failover
/// (rule: flapping-is-bounded).
template <class Rules>
void forget_harmless_suspicion(state<Rules>& s) {
    if (!is_suspicion_harmless(s)) return;
    std::erase_if(s.suspicions,
                  [&](suspicion const& old) { return old.leader == s.failover->leader; });
}

/// See raft::peer_answered(). A node always restarts as a follower.
template <class Rules>
void on_peer_answered(state<Rules>& s, member_id who, start_number start, effects& out) {
    if (trusts_leader(s, who.id) && s.following()->leader == who && s.leader_link.start < start)
        suspect_leader(s, out);
}

/// Whether this node goes before a rival whose log ends at `last`, and is at least as new.
template <class Rules>
bool takes_precedence(state<Rules> const& s, member_id rival, log_id last) {
    return last == s.log.last_id() && campaigns_before(s, s.self, rival);
}

/// Whether a pre-candidate gives up for a rival whose log ends at `last`, and is at least as new.
/// It keeps going while it may still win without the rival, because its supporters would refuse the
/// rival. It also gives up once the rival has answered, because other voters may never answer.
template <class Rules>
bool yields_to(state<Rules> const& s, candidate const& c, member_id rival, log_id last) {
    if (takes_precedence(s, rival, last)) return false;
    auto const at = s.voters.position(rival);
    if (at && c.answers[*at] != candidate::answer::none) return true;
    return !s.voters.elects([&](std::size_t i) {
        auto const voter = s.voters.members()[i];
        return voter != rival && voter != s.failover->leader &&
               c.answers[i] != candidate::answer::refused;
    });
}

/// Decides on a pre-vote that this node would otherwise grant. During a failover, all survivors
/// campaign at nearly the same time. Each supports one pre-candidate at a time, itself included, so
/// that two of them do not both pass and then split the vote (rule: one-early-candidate).
/// A supporter switches to a newer log, because its candidate may have given up for that log.
/// Asking again does not extend the support, or a candidate that cannot win would block the others.
/// A witness needs no support, because it never campaigns.
template <class Rules>
bool support_pre_vote(state<Rules>& s, member_id asker, log_id last, effects& out) {
    if (!is_failing_over(s) || is_witness(asker.store)) return true;
    auto& f = *s.failover;
    if (auto const* c = std::get_if<candidate>(&s.office)) {
        if (!yields_to(s, *c, asker, last)) return false;
        become_follower(s, {}, out);
    } else if (f.supports == asker) {
        return true;
    } else if (s.now < f.supports_until && last <= f.supported_last) {
        return false;
    }
    f.supports = asker;
    f.supported_last = last;
    f.supports_until = s.now + 2 * s.options.heartbeat_interval;
    return true;
}

}  // namespace quorate::inline v1::core

#endif
