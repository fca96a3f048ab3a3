// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_SCHEDULE_HPP
#define QUORATE_TEST_BENCH_SCHEDULE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

namespace quorate_bench {

/// An open-loop load: requests are due at a fixed rate, whatever the answers do.
struct offered_load {
    std::uint32_t per_second = 1;
    std::chrono::milliseconds warm_up{500};  ///< requests are due, but not measured
    std::chrono::milliseconds measured{2000};
    std::chrono::milliseconds grace{1000};  ///< for the last answers
};

/// The result of an offered load.
struct offered_point {
    /// The latency of a request that failed or was never answered.
    static constexpr double never = std::numeric_limits<double>::infinity();

    double p50 = never;  ///< microseconds, as are the next three
    double p99 = never;
    double p999 = never;
    double most = never;
    std::uint64_t failed = 0;      ///< requests that completed with an error, such as queue_full
    std::uint64_t unanswered = 0;  ///< by the end of the grace period, whether sent or not
    std::uint64_t snapshots = 0;   ///< at the leader while measuring, as are the compactions
    std::uint64_t compactions = 0;
    /// A request was lost, or over a tenth of them were waiting when the last one was due.
    bool is_overloaded = true;
};

/// Decides when requests are due, and measures each from that time. A stall of the sender or of the
/// server is therefore charged to every request that was due during it. Times are durations since
/// the start of the load; this class reads no clock.
class schedule {
public:
    using duration = std::chrono::nanoseconds;
    /// The sender wakes up at most this often, so that it does not occupy a CPU at high rates. The
    /// delay is part of the latency.
    static constexpr duration tick = std::chrono::microseconds{50};

    explicit schedule(offered_load const& load)
        : load_{load},
          first_{count_in(load.warm_up)},
          end_{count_in(load.warm_up + load.measured)},
          latencies_(end_ - first_, offered_point::never) {}

    /// Returns the number of the next request if it is due. The caller then sends that request.
    std::optional<std::uint64_t> take_due(duration now) {
        if (sent_ == end_ || now < due_at(sent_)) return std::nullopt;
        return sent_++;
    }
    /// When to call `take_due` and `is_over` again.
    duration next_wake(duration now) const {
        if (sent_ == end_) return now + std::chrono::milliseconds{10};
        return std::max(due_at(sent_), now + tick);
    }
    /// Records the outcome of a request that `take_due` returned.
    void complete(std::uint64_t request, bool succeeded, duration now) {
        if (request < first_ || deadline() < now) return;
        ++completed_;
        if (!succeeded) return static_cast<void>(++failed_);
        if (now <= due_at(end_)) ++in_time_;
        latencies_[request - first_] =
            std::chrono::duration<double, std::micro>{now - due_at(request)}.count();
    }
    /// Records the index of the leader's newest snapshot and the start of its log.
    void observe(std::uint64_t snapshot, std::uint64_t log_start, duration now) {
        if (due_at(first_) <= now && now <= due_at(end_)) {
            if (snapshot != snapshot_) ++snapshots_;
            if (log_start != log_start_) ++compactions_;
        }
        snapshot_ = snapshot;
        log_start_ = log_start;
    }
    bool is_over(duration now) const {
        return completed_ == latencies_.size() || deadline() <= now;
    }

    /// The percentiles cover all measured requests, including those that were never sent.
    offered_point result() const {
        if (latencies_.empty()) return {};
        auto sorted = latencies_;
        std::ranges::sort(sorted);
        auto const count = sorted.size();
        auto const per_mille = [&](std::size_t n) { return sorted[(count * n + 999) / 1000 - 1]; };
        return {.p50 = per_mille(500),
                .p99 = per_mille(990),
                .p999 = per_mille(999),
                .most = sorted.back(),
                .failed = failed_,
                .unanswered = count - completed_,
                .snapshots = snapshots_,
                .compactions = compactions_,
                .is_overloaded = completed_ - failed_ < count || 10 * in_time_ < 9 * count};
    }

private:
    std::uint64_t count_in(std::chrono::milliseconds time) const {
        return static_cast<std::uint64_t>(time.count()) * load_.per_second / 1000;
    }
    duration due_at(std::uint64_t request) const {
        return duration{static_cast<duration::rep>(request * 1'000'000'000 / load_.per_second)};
    }
    duration deadline() const { return due_at(end_) + load_.grace; }

    offered_load load_;
    std::uint64_t first_;  ///< the first measured request
    std::uint64_t end_;
    std::vector<double> latencies_;
    std::uint64_t sent_ = 0;
    std::uint64_t completed_ = 0;  ///< of the measured requests, as are the next two
    std::uint64_t failed_ = 0;
    std::uint64_t in_time_ = 0;
    std::uint64_t snapshot_ = 0;
    std::uint64_t log_start_ = 0;
    std::uint64_t snapshots_ = 0;
    std::uint64_t compactions_ = 0;
};

}  // namespace quorate_bench

#endif
