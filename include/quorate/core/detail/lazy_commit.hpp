// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_LAZY_COMMIT_HPP
#define QUORATE_CORE_DETAIL_LAZY_COMMIT_HPP

#include <algorithm>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/rest_state.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <variant>

/// A follower without readers is *lazy*: it learns the commit index only from the next append or
/// heartbeat, which halves the messages of a write. Each acknowledgement says whether its sender is
/// lazy (rule: readers-get-commits-at-once). Only groups that can rest do this.
namespace quorate::inline v1::core {

/// For how many election timeouts after a local read a follower expects another one.
inline constexpr int reader_timeouts = 60;

// ---- the follower

/// Marks the acknowledgements in `out` if this node is lazy. Call it when they leave, because a
/// reader may have arrived while they waited for the disk.
template <class Rules>
void mark_if_lazy(state<Rules>& s, effects& out) {
    if (s.now < s.rest.readers_until || !s.asked_reads.empty()) return;
    for (message& m : out.messages) {
        auto* const answer = std::get_if<messages::append_reply>(&m.body);
        if (!answer || !answer->accepted) continue;
        answer->hint = messages::append_reply::lazy_hint;
        s.rest.was_lazy = true;
    }
}

/// See raft::want_commits().
template <class Rules>
void want_commits(state<Rules>& s, instant until, effects& out) {
    s.rest.readers_until = std::max(s.rest.readers_until, until);
    auto const* const f = s.following();
    if (f && f->leader && std::exchange(s.rest.was_lazy, false))
        out.messages.push_back(request(s, f->leader, messages::append_reply{}));
}

// ---- the leader

/// Whether `want_commits` has sent this message.
inline bool is_commit_request(message const& m) {
    auto const* const answer = std::get_if<messages::append_reply>(&m.body);
    return answer && !answer->session;
}

/// Call with each message: notes a follower that is no longer lazy.
template <class Rules>
void note_reader(state<Rules>& s, message const& m) {
    if (!is_commit_request(m) && !std::holds_alternative<messages::read_index>(m.body)) return;
    auto* const l = std::get_if<leader>(&s.office);
    if (auto const at = s.voters.position(m.from); l && at) l->peers[*at].is_lazy = false;
}

/// Whether this member's commit index may wait for the next append or heartbeat. Members act on the
/// commit of a configuration or of a term's first entry, so those never wait.
template <class Rules>
bool defers_commit(state<Rules> const& s, leader const& l, peer const& p) {
    if constexpr (can_rest<Rules>)
        return p.is_lazy && s.rest.phase == rest_phase::awake && !s.transfer && !p.has_slow_disk &&
               std::max(l.blank, s.voters_from) <= p.told_commit;
    else return false;
}

}  // namespace quorate::inline v1::core

#endif
