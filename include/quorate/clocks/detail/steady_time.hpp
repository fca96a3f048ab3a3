// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLOCKS_DETAIL_STEADY_TIME_HPP
#define QUORATE_CLOCKS_DETAIL_STEADY_TIME_HPP

#include <chrono>
#include <ctime>
#include <quorate/time.hpp>

namespace quorate::inline v1::clocks {

struct boottime;

/// The clock for production: std::chrono::steady_clock, and Asio's timer over it. It has no state,
/// so all copies are the same.
struct steady {
    instant now() const { return instant{std::chrono::steady_clock::now().time_since_epoch()}; }
    /// Like `now`, but it also counts while the host is suspended. Outside Linux, `now` does too.
    instant now_with_sleep() const {
#ifdef __linux__
        timespec t{};
        clock_gettime(CLOCK_BOOTTIME, &t);
        return instant{std::chrono::seconds{t.tv_sec} + std::chrono::nanoseconds{t.tv_nsec}};
#else
        return now();
#endif
    }

    template <class Executor>
    class timer;  ///< The clock's timer, which steady.hpp defines.
};

}  // namespace quorate::inline v1::clocks

#endif
