// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_DISK_WATCH_HPP
#define QUORATE_HOSTING_DETAIL_DISK_WATCH_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

enum class disk_health : std::uint8_t {
    good,
    slow,  ///< groups rest without waiting for this host (rule: rest-skips-slow-disks)
    hung,  ///< the host keeps its links down (rule: hung-host-withdraws)
};

/// The bit of a pulse's `round` that reports a slow disk.
inline constexpr std::uint64_t slow_disk_bit = 1U << 8U;
/// A disk is hung once a call has lasted this many election timeouts.
inline constexpr int hung_disk_timeouts = 10;

/// Judges a host's disk by the duration of its log's calls, of which one runs at a time.
class disk_watch {
public:
    explicit disk_watch(duration election_timeout)
        : timeout_{std::min(election_timeout, clocks::timeout_max / hung_disk_timeouts)} {}

    void begin_call(instant now) {
        began_ = checked_at_ = now;
        watched_ = {};
    }
    void end_call(instant now) {
        note_duration(now);
        began_.reset();
        if (calls_to_recover_ != 0) --calls_to_recover_;
    }
    /// Replaces `begin_call` and `end_call` for calls that may overlap, and are only counted. The
    /// time between two ends counts as one call. Call it before each `check`.
    void count_calls(std::uint64_t begun, std::uint64_t ended, instant now) {
        if (std::exchange(ended_, ended) != ended && began_) end_call(now);
        if (ended < begun && !began_) begin_call(now);
    }

    /// Call it at least once per heartbeat interval.
    ///
    /// A call that lasts a quarter of an election timeout makes the disk slow, until three timeouts
    /// after its end. A hung disk recovers when it has also synced what was staged meanwhile. Each
    /// hang doubles the limit until the disk is good again. Otherwise hosts whose syncs all exceed
    /// the limit would never keep their links up for long enough to commit.
    ///
    /// A gap between two checks counts as at most one timeout toward a hang. The process was paused
    /// or busy then, and may not have seen the end of the call yet.
    disk_health check(instant now) {
        note_duration(now);
        watched_ += std::min(now - std::exchange(checked_at_, now), timeout_);
        if (!began_) {
            calls_to_recover_ = 0;
        } else if (calls_to_recover_ == 0 && hung_after_ <= watched_) {
            calls_to_recover_ = 2;
            hung_after_ = clocks::capped(2 * hung_after_);
        }
        if (calls_to_recover_ != 0) return disk_health::hung;
        if (now < slow_until_) return disk_health::slow;
        hung_after_ = hung_disk_timeouts * timeout_;
        return disk_health::good;
    }

private:
    void note_duration(instant now) {
        if (began_ && timeout_ / 4 <= now - *began_)
            slow_until_ = clocks::saturating_add(now, 3 * timeout_);
    }

    duration timeout_;
    duration hung_after_ = hung_disk_timeouts * timeout_;
    std::optional<instant> began_;  ///< of the call in flight
    instant checked_at_{};
    duration watched_{};  ///< the time of that call that counts toward a hang
    instant slow_until_ = instant::min();
    int calls_to_recover_ = 0;
    std::uint64_t ended_ = 0;  ///< as of the last `count_calls`
};

}  // namespace quorate::inline v1::hosting

#endif
