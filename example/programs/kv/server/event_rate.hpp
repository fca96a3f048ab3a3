// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_EVENT_RATE_HPP
#define QUORATE_EXAMPLE_KV_SERVER_EVENT_RATE_HPP

#include <chrono>
#include <cstdint>

namespace quorate::inline v1::service {

/// Derives a rate from a counter that is sampled periodically.
class event_rate {
public:
    void update(std::uint64_t so_far, std::chrono::steady_clock::time_point now) {
        auto const ms = std::chrono::duration_cast<std::chrono::milliseconds>(now - at_).count();
        if (ms > 0) per_second_ = (so_far - count_) * 1000 / static_cast<std::uint64_t>(ms);
        count_ = so_far;
        at_ = now;
    }
    /// Between the last two updates.
    std::uint64_t per_second() const { return per_second_; }

private:
    std::uint64_t count_ = 0;
    std::uint64_t per_second_ = 0;
    std::chrono::steady_clock::time_point at_{};
};

}  // namespace quorate::inline v1::service

#endif
