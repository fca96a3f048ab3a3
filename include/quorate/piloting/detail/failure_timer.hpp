// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_FAILURE_TIMER_HPP
#define QUORATE_PILOTING_DETAIL_FAILURE_TIMER_HPP

#include <quorate/time.hpp>

namespace quorate::inline v1::piloting {

/// For how long a node or a host has failed. Only `stable_after` without a failure resets it, so a
/// server that keeps crashing is dead in the end (rule: half-dead-is-dead).
struct failure_timer {
    duration failed_for{};  ///< since the first failure, including short recoveries
    duration sound_for{};

    /// Adds the time since the last call. A server that answers, but has yet to show that it works,
    /// is neither failing nor sound.
    void advance(duration passed, bool is_failing, bool is_sound, duration stable_after) {
        sound_for = is_sound ? sound_for + passed : duration{};
        if (stable_after <= sound_for) failed_for = {};
        else if (is_failing || failed_for != duration{}) failed_for += passed;
    }
};

}  // namespace quorate::inline v1::piloting

#endif
