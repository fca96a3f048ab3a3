// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_LOAD_METER_HPP
#define QUORATE_RAW_DETAIL_LOAD_METER_HPP

#include <cstdint>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::raw {

/// Decides when a node frees its spare buffers. Under a steady load it never does, because it would
/// allocate them again at once.
class load_meter {
public:
    explicit load_meter(instant now) : period_end_{now} {}

    /// Counts bytes that have passed through a buffer.
    void add(std::uint64_t bytes) { bytes_ += bytes; }

    /// True once for each period with less than a quarter of the peak load. Each such period halves
    /// the peak, so the node retries a few times for buffers that were in use, and then stops.
    bool take_quiet_period(instant now, duration election_timeout) {
        if (now < period_end_) return false;
        period_end_ = now + period_timeouts * election_timeout;
        if (peak_ < bytes_) peak_ = bytes_;
        bool const is_quiet = std::exchange(bytes_, 0) < peak_ / 4;
        if (is_quiet) peak_ /= 2;
        return is_quiet;
    }

private:
    static constexpr int period_timeouts = 10;

    instant period_end_;
    std::uint64_t bytes_ = 0;  // in this period
    std::uint64_t peak_ = 0;
};

}  // namespace quorate::inline v1::raw

#endif
