// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_SLOW_SYNCS_HPP
#define QUORATE_TEST_BENCH_SLOW_SYNCS_HPP

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <string_view>
#include <thread>
#include "measure.hpp"

/// Makes the disk slower for the programs that include costs.hpp: each sync starts late.
namespace quorate_bench::slow_syncs {

inline std::chrono::microseconds delay{0};

/// Takes the value of a flag. Call it before the nodes start.
inline void set_delay(std::string_view flag, std::string_view value) {
    delay = std::chrono::microseconds{parse_counts(flag, value).front()};
}

/// For a call that waits for its sync.
inline void wait() {
    if (delay.count() != 0) std::this_thread::sleep_for(delay);
}
/// For a call that only starts a sync: another thread calls `start` after the delay.
template <class Start>
void start_later(Start start) {
    static boost::asio::thread_pool device{1};
    boost::asio::post(device, [start, due = steady::now() + delay] {
        std::this_thread::sleep_until(due);
        start();
    });
}

}  // namespace quorate_bench::slow_syncs

#endif
