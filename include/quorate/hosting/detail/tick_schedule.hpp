// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_TICK_SCHEDULE_HPP
#define QUORATE_HOSTING_DETAIL_TICK_SCHEDULE_HPP

#include <algorithm>
#include <cassert>
#include <optional>
#include <quorate/hosting/detail/wake_budget.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// Decides when a host's timer ticks and when its pulses are due, and measures how late the timer
/// is. Pure.
class tick_schedule {
public:
    struct tick {
        duration delay;    ///< since the time for which it was scheduled
        duration elapsed;  ///< how far to advance the time of the `link_table`
    };

    explicit tick_schedule(duration heartbeat_interval) : interval_{heartbeat_interval} {}

    /// The first pulse is due at once.
    void start(instant now) { last_tick_ = next_pulse_ = now; }

    /// The time at which a tick is needed, unless one is already scheduled by then. Ticks are more
    /// frequent while groups wait for the `wake_budget`.
    std::optional<instant> needed_tick(bool has_waiting_groups) const {
        auto const at = has_waiting_groups ? std::min(next_pulse_, last_tick_ + wake_budget::period)
                                           : next_pulse_;
        return at < next_tick_ ? std::optional{at} : std::nullopt;
    }
    /// Returns the time to set the timer to. It is never in the past, or the tick would count as
    /// late. Precondition: `at` is the result of `needed_tick`.
    instant schedule(instant at, instant now) {
        assert(at < next_tick_);
        return next_tick_ = std::max(at, now);
    }
    /// The timer has fired. Its delay does not count as elapsed time, because the host could not
    /// receive pulses meanwhile (rule: pulses-are-not-delayed).
    tick on_tick(instant now) {
        auto const planned = std::exchange(next_tick_, instant::max());
        return {now - planned, std::min(planned - std::exchange(last_tick_, now), interval_)};
    }
    /// For how long the next tick has been due; negative if it is not due.
    duration overdue(instant now) const { return now - next_tick_; }

    instant next_pulse() const { return next_pulse_; }
    void on_pulse_sent(instant now) { next_pulse_ = now + interval_; }

private:
    duration interval_;
    instant next_tick_ = instant::max();
    instant last_tick_{};
    instant next_pulse_{};
};

}  // namespace quorate::inline v1::hosting

#endif
