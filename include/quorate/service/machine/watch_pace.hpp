// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_WATCH_PACE_HPP
#define QUORATE_SERVICE_MACHINE_WATCH_PACE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <quorate/service/machine/watch_schedule.hpp>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Gives the watches of a port at most a tenth of the state machines' time, in short slices. It
/// covers all groups, because a host runs them on one strand (rule: watches-are-paced). Pure.
class watch_pace {
public:
    using time_point = watch_schedule::time_point;
    /// Queries that a stalled replica does not answer delay those of other groups only this long.
    static constexpr std::chrono::milliseconds patience{50};

    /// The earliest time at which further queries may be asked.
    time_point next_turn() const {
        return is_full() ? std::max(pause_until_, asked_at_ + patience) : pause_until_;
    }
    /// Precondition: `next_turn() <= now`.
    void asked(std::size_t count, time_point now) {
        if (count == 0) return;
        unanswered_ = (is_full() ? 0 : unanswered_) + count;
        asked_at_ = now;
    }
    /// One of those queries has ended, after it kept its machine busy for so long.
    void answered(watch_schedule::duration took, time_point now) {
        if (unanswered_ != 0) --unanswered_;
        pause_until_ = std::max(pause_until_, now - watch_budget::credit_max) + 10 * took;
    }

private:
    bool is_full() const { return watch_schedule::slice_max <= unanswered_; }

    std::size_t unanswered_ = 0;
    time_point asked_at_;
    time_point pause_until_ = time_point::min();
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
