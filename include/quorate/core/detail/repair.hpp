// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_REPAIR_HPP
#define QUORATE_CORE_DETAIL_REPAIR_HPP

#include <cassert>
#include <quorate/core/detail/state.hpp>
#include <quorate/message.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/types.hpp>

/// A node whose disk has lost a part of its log gets it back from its leader, after the idea of
/// protocol-aware recovery (Alagappan et al., FAST 2018).
///
/// It may lack entries that it has acknowledged, and a commit may rest on these. So it has no vote
/// until its durable log agrees with that of a leader, up to where the leader's log ended when it
/// heard of the repair. Until then every election quorum must do without it, and each of them still
/// has a node that holds what is committed (rule: lost-log-has-no-vote).
namespace quorate::inline v1::core {

/// Ends the repair if this log has come to its goal. Precondition: it agrees with the leader's up
/// to `last`. A goal that was told to an earlier run does not count: the disk may have lost more
/// since. The end stands in the stream behind those entries and before any vote, so a power loss
/// takes the vote before it takes an entry.
template <class Rules>
void end_repair(state<Rules>& s, messages::repair_goal const& goal, log_index last, effects& out) {
    assert(last <= s.log.last_index());
    if (!s.is_repairing() || goal.of != s.start || last < goal.upto) return;
    s.joined = last;
    ask_write(s, out, writes::save_joined{last});
}

/// Forgets what a member held, and tells this run of it how far its repair has to come.
template <class Rules>
void restart_repair(state<Rules>& s, leader& l, peer& p, start_number run) {
    p = new_peer(s, l);
    p.heard = p.repairs = true;
    p.repair = {run, s.log.last_index()};
}

/// A member reports, in its current session, the start number of a run that repairs its log, or no
/// number. Returns true if that begins a repair. The run need not be a later one: an older copy of
/// a directory repeats a start number, and would never get a goal.
template <class Rules>
bool begin_repair(state<Rules>& s, leader& l, peer& p, start_number run) {
    if (!run || (p.repairs && run == p.repair.of)) return false;
    restart_repair(s, l, p, run);
    return true;
}

/// Could these voters elect a leader while some of them repair their logs? One of which this leader
/// has not heard yet may be one of those. One that is down may be, too, but then nobody can know.
template <class Rules>
bool can_elect(state<Rules> const& s, leader const& l,
               membership::electorate<typename Rules::quorum> const& voters) {
    auto const has_vote = [&](node_id id) {
        auto const* m = voters.find(id);
        auto const at = m ? s.voters.position(m->who) : std::nullopt;
        if (!at || s.is_self(*at)) return true;
        auto const& p = l.peers[*at];
        return !p.repairs && p.reachable() != reachability::unknown;
    };
    return voters.is_quorum(question::elects, has_vote);
}

}  // namespace quorate::inline v1::core

#endif
