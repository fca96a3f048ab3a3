// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_WITNESS_HPP
#define QUORATE_CORE_DETAIL_WITNESS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/state.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/types.hpp>
#include <variant>

/// To Raft, a witness is a slow follower that never campaigns, so safety needs no new rule. These
/// functions only decide how far a leader sends its log to one. The leader *leans* on its witnesses
/// while the other voters, the *data voters*, cannot commit alone.
namespace quorate::inline v1::core {

/// What would be committed if every witness held the log up to `held`.
template <class Rules>
log_index commit_with(state<Rules> const& s, leader const& l, log_index held) {
    return {s.committable([&](std::size_t at) {
        return (s.voters.is_witness(at) ? held : l.peers[at].match).value;
    })};
}

/// Whether the leader expects this member to store entries.
template <class Rules>
bool may_store(state<Rules> const& s, leader const& l, std::size_t at) {
    auto const& p = l.peers[at];
    return s.is_self(at) || (!p.is_down && !p.is_spared && p.reachable() != reachability::no);
}

/// Whether the data voters that can still store entries hold `upto`, and form a commit quorum.
template <class Rules>
bool data_commits(state<Rules> const& s, leader const& l, log_index upto) {
    return s.can_commit([&](std::size_t at) {
        return !s.voters.is_witness(at) && may_store(s, l, at) && upto <= l.peers[at].match;
    });
}

/// Whether dead nodes, full disks and vacant seats leave too few data voters to commit. Silence is
/// no proof: a resting group takes a member for unreachable as soon as its link breaks.
template <class Rules>
bool lacks_data_voters(state<Rules> const& s, leader const& l) {
    return !s.can_commit([&](std::size_t at) {
        auto const& p = l.peers[at];
        return !s.voters.is_witness(at) && (s.is_self(at) || (!p.is_down && !p.is_spared));
    });
}

/// Begins to lean, unless the witnesses would not complete a quorum, for example as learners.
template <class Rules>
void lean(state<Rules> const& s, leader& l) {
    auto const helps = [&](std::size_t at) {
        return s.voters.is_witness(at) || may_store(s, l, at);
    };
    if (s.can_commit(helps)) l.leaning->is_on = true;
}

/// The last entry that this witness gets now (rule: witness-trails; rule: lean-only-to-commit).
template <class Rules>
log_index witness_limit(state<Rules> const& s, leader& l, peer const& p) {
    auto& k = *l.leaning;
    if (k.is_on) k.sent = std::max(k.sent, commit_with(s, l, s.log.last_index()));
    bool const is_due = p.next <= std::max(l.commit_before, k.sent) || k.is_on ||
                        p.next + membership::witness_batch <= next(s.commit);
    return is_due ? std::max(s.commit, k.sent) : log_index{};
}

/// Call with each heartbeat. Measures in rounds how long the data voters take to store what a
/// witness would help to commit (rule: lean-after-proof-or-timeout).
template <class Rules>
void review_leaning(state<Rules> const& s, leader& l) {
    if (!l.leaning) return;
    auto& k = *l.leaning;
    auto const took = s.now - k.began;
    if (data_commits(s, l, k.goal)) {
        k.is_on = k.is_on && s.options.election_timeout / 2 < took;
        k.goal = commit_with(s, l, s.log.last_index());
        k.began = s.now;
        k.asked = 0;
    } else if (lacks_data_voters(s, l)) {
        lean(s, l);
    } else if (s.options.election_timeout <= took && !k.is_on && k.asked == 0) {
        k.asked = l.round + 1;
        l.round_wanted = true;
    }
}

/// Call with each reply to a heartbeat. The data voters may only seem late because this leader
/// hears nobody, so it first needs a commit quorum's answers (rule: deaf-leader-never-leans).
template <class Rules>
void lean_if_answered(state<Rules> const& s, leader& l) {
    if (!l.leaning || l.leaning->asked == 0) return;
    auto const has_answered = [&](std::size_t at) {
        return s.is_self(at) || l.leaning->asked <= l.peers[at].round;
    };
    if (s.can_commit(has_answered)) lean(s, l);
}

/// This member is dead, or has not answered the campaign (rule: lean-after-proof-or-timeout).
template <class Rules>
void note_down(state<Rules> const& s, leader& l, std::size_t at) {
    if (!l.leaning) return;
    l.peers[at].is_down = true;
    if (!data_commits(s, l, {})) lean(s, l);
}

/// Whether the cluster survives all that it would survive with data on every voter
/// (rule: protected-is-proven).
template <class Rules>
bool is_protected(state<Rules> const& s, leader const& l) {
    if (!l.leaning) return true;
    auto const needed = std::max({l.blank, s.commit, l.leaning->sent});
    return !l.leaning->is_on && needed <= commit_with(s, l, {});
}

/// Whether the next heartbeats will end the leaning, because the data voters have caught up.
template <class Rules>
bool is_about_to_be_protected(state<Rules> const& s, leader const& l) {
    return l.leaning && l.leaning->is_on && data_commits(s, l, s.log.last_index());
}

/// Whether the next heartbeat may release entries to a witness. They would follow an announcement
/// of rest, and so end the rest of that witness alone.
template <class Rules>
bool holds_back_entries(state<Rules> const& s, leader const& l) {
    return l.leaning && l.commit_before < s.commit;
}

/// Call when a leader is elected, and at the end of each batch.
template <class Rules>
void note_exposure(state<Rules> const& s, leader& l) {
    if (!l.leaning) return;
    auto& since = l.leaning->exposed_since;
    if (is_protected(s, l)) since.reset();
    else if (!since) since = s.now;
}

}  // namespace quorate::inline v1::core

#endif
