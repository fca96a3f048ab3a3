// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_RESTART_HPP
#define QUORATE_CORE_DETAIL_RESTART_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/failover.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <variant>

/// After a restart of all nodes, there is no leader to wait for. So a restarted node asks for
/// pre-votes soon after a peer has answered. That pre-vote passes only if every data voter grants
/// it, which a leader never does (rule: restart-needs-every-voter).
namespace quorate::inline v1::core {

/// Call at the start, after the election timer is set. The replicas of a host pause instead.
template <class Rules>
void allow_restart_vote(state<Rules>& s) {
    if (!can_rest<Rules> && s.options.fast_failover && s.may_campaign())
        s.restart_vote_at = instant::max();
}

/// Call when a peer has answered. Voters ask in the same order as after a leader's death.
template <class Rules>
void plan_restart_vote(state<Rules>& s) {
    if (s.restart_vote_at == instant::max())
        s.restart_vote_at = s.now + s.options.heartbeat_interval / 4 + campaign_delay(s, {});
}

template <class Rules>
bool have_all_granted(state<Rules> const& s, candidate const& c) {
    for (std::size_t at = 0; at < c.answers.size(); ++at)
        if (s.voters.is_data_voter(at) && c.answers[at] != candidate::answer::granted) return false;
    return true;
}

/// Call when this node grants a pre-vote to a rival whose log ends at `last`. Of two restarted
/// nodes, one gives up before the other can pass, so they never split the vote.
template <class Rules>
void yield_restart_vote(state<Rules>& s, member_id rival, log_id last, effects& out) {
    if (takes_precedence(s, rival, last)) return;
    s.restart_vote_at.reset();
    if (auto const* const c = std::get_if<candidate>(&s.office); c && c->is_restart)
        become_follower(s, {}, out);
}

}  // namespace quorate::inline v1::core

#endif
