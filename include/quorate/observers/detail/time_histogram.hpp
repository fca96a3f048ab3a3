// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_DETAIL_TIME_HISTOGRAM_HPP
#define QUORATE_OBSERVERS_DETAIL_TIME_HISTOGRAM_HPP

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <quorate/time.hpp>

namespace quorate::inline v1::observers {

/// One thread at a time may add; any thread may read at any time. So it costs no more than a plain
/// number. The order of memory is relaxed, as nobody concludes from one of them what another is.
class counter {
public:
    void add(std::uint64_t n = 1) { value_.store(value() + n, std::memory_order_relaxed); }
    std::uint64_t value() const { return value_.load(std::memory_order_relaxed); }

private:
    std::atomic<std::uint64_t> value_{0};
};

/// Sums the time for which it has run, by the steady clock. Thread-safe. The clock is read under
/// the lock, because Prometheus would treat a total that falls as a restart.
class stopwatch {
public:
    void run(bool is_running) {
        std::lock_guard const lock{guard_};
        auto const now = std::chrono::steady_clock::now();
        if (is_running_) total_ += now - since_;
        since_ = now;
        is_running_ = is_running;
    }
    duration total() const {
        std::lock_guard const lock{guard_};
        return is_running_ ? total_ + (std::chrono::steady_clock::now() - since_) : total_;
    }

private:
    mutable std::mutex guard_;
    duration total_{};
    std::chrono::steady_clock::time_point since_;
    bool is_running_ = false;
};

/// Counts durations by their length. One thread at a time may add; any thread may read at any time.
class time_histogram {
public:
    /// The upper ends of the buckets; one more bucket has what is longer than all of them. Each is
    /// about three times the one before: from a sync of a good disk to the snapshot of a large
    /// state.
    static constexpr std::array<duration, 13> bounds{
        std::chrono::microseconds{100}, std::chrono::microseconds{300},
        std::chrono::milliseconds{1},   std::chrono::milliseconds{3},
        std::chrono::milliseconds{10},  std::chrono::milliseconds{30},
        std::chrono::milliseconds{100}, std::chrono::milliseconds{300},
        std::chrono::seconds{1},        std::chrono::seconds{3},
        std::chrono::seconds{10},       std::chrono::seconds{30},
        std::chrono::seconds{100}};

    void add(duration d) {
        auto const at = std::ranges::lower_bound(bounds, d) - bounds.begin();
        counts_[static_cast<std::size_t>(at)].add(1);
        nanoseconds_.add(static_cast<std::uint64_t>(std::max(d, duration{}).count()));
    }

    /// How many are in this bucket, and not in one before it.
    std::uint64_t count(std::size_t bucket) const { return counts_[bucket].value(); }
    /// How many there are.
    std::uint64_t count() const {
        std::uint64_t all = 0;
        for (auto const& c : counts_) all += c.value();
        return all;
    }
    duration sum() const { return duration{static_cast<duration::rep>(nanoseconds_.value())}; }

private:
    std::array<counter, bounds.size() + 1> counts_{};
    counter nanoseconds_;
};

}  // namespace quorate::inline v1::observers

#endif
