// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_STUCK_LOG_HPP
#define QUORATE_DRIVER_DETAIL_DISK_STUCK_LOG_HPP

#include <cstdint>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Notices that a log stays at its limit because no snapshot gets saved. A leader with such a log
/// would reject writes forever, so it hands over (rule: stuck-snapshots-lose-their-turn).
class stuck_log {
public:
    /// `progress` changes while the node applies, saves or compacts. The log is stuck once that has
    /// not happened for `patience`, and until it has room. Returns true if `is_stuck` has changed.
    bool update(bool is_at_limit, std::uint64_t progress, instant now, duration patience) {
        auto const low_bits = static_cast<std::uint32_t>(progress);
        bool const has_progress = std::exchange(progress_, low_bits) != low_bits;
        if (!std::exchange(is_at_limit_, is_at_limit) || has_progress) since_ = now;
        bool const is_stuck = is_at_limit && (is_stuck_ || patience <= now - since_);
        return std::exchange(is_stuck_, is_stuck) != is_stuck;
    }
    bool is_stuck() const { return is_stuck_; }

private:
    instant since_{};
    std::uint32_t progress_ = 0;
    bool is_at_limit_ = false;
    bool is_stuck_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
