// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_WAKE_BUDGET_HPP
#define QUORATE_HOSTING_DETAIL_WAKE_BUDGET_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdint>
#include <quorate/machines/detail/time/rate_limiter.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::hosting {

/// Decides how many groups may wake, by how many are awake and by how late the host's timer fires.
/// A host cannot run the timers of all its groups at once: heartbeats would be late, and the
/// resulting elections would add to the load.
class wake_budget {
public:
    /// How often `on_tick` should be called while groups wait for `take`.
    static constexpr duration period = std::chrono::milliseconds{10};

    wake_budget(std::uint32_t per_second, std::uint32_t awake_max, duration heartbeat_interval)
        : per_period_{std::max(1U, per_second / 100)},
          awake_max_{awake_max},
          heartbeat_interval_{heartbeat_interval},
          urgent_interval_{duration{std::chrono::seconds{1}} / std::max(1U, per_second)},
          left_{per_period_} {}

    std::uint32_t awake() const { return awake_; }
    void on_woken() { ++awake_; }
    void on_resting() { --awake_; }

    /// The host's timer has fired this late. A strained host wakes groups at a twentieth of the
    /// usual rate, and leaves a quarter of `awake_max` to callers (rule: wakes-are-paced).
    void on_tick(duration delay) {
        delay_ = delay;
        left_ = is_strained(delay) ? std::max(1U, per_period_ / 20) : per_period_;
    }
    /// Whether the host may start or notify one more group before the next tick.
    bool has_room() const { return left_ != 0; }
    /// Precondition: `has_room()`.
    void take() {
        assert(has_room());
        --left_;
    }

    /// Whether a caller may wake one more group (rule: overload-is-refused). `overdue`: for how
    /// long the next tick has been due. A host that is a heartbeat late admits a sixteenth. So does
    /// one with a full `write_backlog`: its timer may be on time while messages queue in its links.
    bool admits_caller(duration overdue, bool has_backlog = false) const {
        bool const is_late = is_timer_late(overdue);
        return awake_ < (is_late || has_backlog ? std::max(1U, awake_max_ / 16) : awake_max_);
    }
    /// Whether a busy group may stay awake for its next write. It must not crowd out callers.
    bool admits_lingering() const { return awake_ <= awake_max_ / 2; }
    bool is_timer_late(duration overdue) const {
        return heartbeat_interval_ < std::max(delay_, overdue);
    }

    /// Whether a group may write although the host refuses callers. Such turns come at the rate of
    /// wakes, in bursts of a heartbeat interval. Stamps leave as many again to the renewals, which
    /// they would otherwise expire (rule: renewals-pass-limits).
    ///
    /// Every stamp that wakes a group needs a turn, and a strained host with many awake groups
    /// gives a twentieth as many (rule: stamps-are-paced). `overdue` is as above.
    bool take_urgent_turn(instant now, bool is_stamp, duration overdue = {}) {
        bool const is_slow =
            is_stamp && awake_max_ / 16 < awake_ && is_strained(std::max(delay_, overdue));
        return urgent_.take(now, (is_slow ? 20 : 1) * urgent_interval_,
                            (is_stamp ? 1 : 2) * heartbeat_interval_);
    }
    /// When a group whose stamp got no turn should ask again. These times follow each other at the
    /// rate of wakes, so that thousands of waiting groups do not keep the host busy.
    instant take_retry_time(instant now) {
        return last_retry_ = std::max(last_retry_, now) + urgent_interval_;
    }

private:
    bool is_strained(duration delay) const {
        return period < delay || awake_max_ - awake_max_ / 4 <= awake_;
    }

    std::uint32_t per_period_;
    std::uint32_t awake_max_;
    duration heartbeat_interval_;
    duration urgent_interval_;
    timing::rate_limiter urgent_;
    instant last_retry_ = instant::min();
    std::uint32_t left_;
    std::uint32_t awake_ = 0;
    duration delay_{};
};

}  // namespace quorate::inline v1::hosting

#endif
