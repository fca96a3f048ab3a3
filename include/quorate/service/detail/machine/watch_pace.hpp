// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_WATCH_PACE_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_WATCH_PACE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <quorate/service/detail/machine/watch_schedule.hpp>

namespace quorate::inline v1::service {

/// Gives the watches of a port about a tenth of the state machines' time, in short slices. It
/// covers all groups, because a host runs them on one strand (rule: watches-are-paced). Pure.
class watch_pace {
public:
    using time_point = watch_schedule::time_point;
    using duration = watch_schedule::duration;
    /// Queries that a stalled replica does not answer delay those of other groups only this long.
    static constexpr std::chrono::milliseconds patience{50};
    /// One query pauses the other watches at most this long. Its time may include a stall of the
    /// whole process. A query that stays slow pays for the rest with `own_pause`.
    static constexpr std::chrono::milliseconds charge_max{50};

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
    void answered(duration took, time_point now) {
        if (unanswered_ != 0) --unanswered_;
        pause_until_ = std::max(pause_until_, now - watch_budget::credit_max) +
                       std::min<duration>(10 * took, charge_max);
    }
    /// How long a watch must not be asked after its last two queries took these times. A stall
    /// hits only one of them, and so costs nothing. The watch shares the tenth with the `paused`
    /// others, unless that would silence it for over a minute.
    static duration own_pause(duration last, duration previous, std::size_t paused) {
        auto const alone = 10 * std::min(last, previous);
        if (alone <= charge_max) return {};
        auto const shared = alone * static_cast<duration::rep>(paused + 1);
        return std::max(alone, std::min<duration>(shared, std::chrono::minutes{1}));
    }

private:
    bool is_full() const { return watch_schedule::slice_max <= unanswered_; }

    std::size_t unanswered_ = 0;
    time_point asked_at_;
    time_point pause_until_ = time_point::min();
};

}  // namespace quorate::inline v1::service

#endif
