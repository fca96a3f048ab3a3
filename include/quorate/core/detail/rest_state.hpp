// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_REST_STATE_HPP
#define QUORATE_CORE_DETAIL_REST_STATE_HPP

#include <cstdint>
#include <quorate/time.hpp>
#include <type_traits>

/// The state of rest, and what the other parts of the core need of it. The logic is in rest.hpp.
namespace quorate::inline v1::core {

enum class rest_phase : std::uint8_t {
    awake,
    announced,  ///< a leader has announced rest, and waits for the answers
    resting,    ///< a leader or a follower
    woken,      ///< a follower rested, and has not heard from its leader since
    paused,     ///< a node without a leader waits before its next pre-vote
};

struct rest_state {
    rest_phase phase = rest_phase::awake;
    std::uint8_t pre_votes = 0;  ///< begun since the node was last woken
    bool has_retried = false;    ///< a leader has repeated its requests to slow members
    bool is_busy = false;        ///< a leader's last two writes were close together (linger.hpp)
    bool was_lazy = false;       ///< the leader may take this follower for lazy (lazy_commit.hpp)
    std::uint64_t round = 0;     ///< of the heartbeats that announce rest; 0 if they do not
    /// When the long timer expires, if the node is resting or paused.
    instant until = instant::min();
    instant written_at = instant::min();  ///< when a leader last appended commands
    /// When a leader last woke, announced rest, or made a write that all members have acknowledged.
    instant contact_at = instant::min();
    instant readers_until = instant::min();  ///< a follower is not lazy before this time
    friend bool operator==(rest_state const&, rest_state const&) = default;
};
/// Takes its place in a node that never rests.
struct no_rest_state {
    friend bool operator==(no_rest_state, no_rest_state) = default;
};

template <class Rules>
inline constexpr bool can_rest = Rules::rests;
template <class Rules>
using rest_state_of = std::conditional_t<can_rest<Rules>, rest_state, no_rest_state>;

template <class Rules>
struct state;

template <class Rules>
bool is_resting(state<Rules> const& s) {
    if constexpr (can_rest<Rules>) return s.rest.phase == rest_phase::resting;
    else return false;
}

/// Returns to the short timers. The caller sets them.
template <class Rules>
void end_rest(state<Rules>& s) {
    if constexpr (can_rest<Rules>) {
        s.rest.phase = rest_phase::awake;
        s.rest.pre_votes = 0;
        s.rest.has_retried = false;
        s.rest.round = 0;
        s.rest.until = instant::min();
    }
}

}  // namespace quorate::inline v1::core

#endif
