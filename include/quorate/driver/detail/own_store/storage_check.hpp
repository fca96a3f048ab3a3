// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_STORAGE_CHECK_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_STORAGE_CHECK_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/failure.hpp>
#include <quorate/time.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::driver {

/// What a `damage_reporting_machine` reports; empty if it knows of no damage.
inline std::string damage_of(hosted_machine& machine) {
    std::string text;
    auto const bad = call_machine([] { return "was asked for damage"; },
                                  [&] { text = machine.storage_damage(); });
    return bad ? bad.text : text;
}

/// The bytes per second that one node may check. The replicas of a host share its rate equally.
template <class Policies, class Options>
std::uint64_t storage_check_rate(Options const& options) {
    auto rate = options.check_bytes_per_second;
    if constexpr (is_hosted<Policies>)
        rate /= std::max<std::uint64_t>(Policies::replica_count(options), 1);
    return std::max<std::uint64_t>(rate, 1);
}

/// How long a background check of so many bytes must take. `rate` is in bytes per second.
/// Precondition: `rate` is positive.
inline duration time_to_check(std::uint64_t bytes, std::uint64_t rate) {
    assert(rate != 0);
    constexpr double seconds_max = 1e8;  // far from an overflow
    return std::chrono::duration_cast<duration>(std::chrono::duration<double>{
        std::min(static_cast<double>(bytes) / static_cast<double>(rate), seconds_max)});
}

/// Paces the calls of a `self_checking_machine`. Only `run` is called outside the node's strand.
/// A rate is in bytes per second, and must be positive.
class storage_check {
public:
    /// `random` spreads the first calls of replicas that start together.
    storage_check(instant now, std::uint64_t rate, std::uint64_t random)
        : due_at_{now + time_to_check(random % first_bytes_max, rate)} {}

    instant due_at() const { return due_at_; }
    /// Blocks.
    void run(hosted_machine& machine) {
        bytes_ = 0;
        failed_ = call_machine([] { return "checked its storage"; },
                               [&] { bytes_ = machine.check_storage(); });
    }
    /// Schedules the next call, and returns a notice if the last one threw.
    std::string end(instant now, std::uint64_t rate) {
        due_at_ =
            now + (bytes_ == 0 ? pause : time_to_check(std::max(bytes_, call_bytes_min), rate));
        auto const error = std::exchange(failed_, {});
        return error ? error.text + "; retrying in an hour" : std::string{};
    }

private:
    /// Between two passes, so that a small database is not read all the time.
    static constexpr duration pause = std::chrono::hours{1};
    static constexpr std::uint64_t call_bytes_min = 64U << 10U;
    static constexpr std::uint64_t first_bytes_max = 16U << 20U;

    instant due_at_;
    // These belong to `run` until `end`.
    std::uint64_t bytes_ = 0;
    failure failed_;
};

}  // namespace quorate::inline v1::driver

#endif
