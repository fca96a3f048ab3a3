// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_OPTIONS_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_OPTIONS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::sim {

/// The settings of a fleet. Those that `host_options` has too mean the same here.
struct fleet_options {
    /// `nodes` is the number of hosts, and `witnesses` are the hosts in that role.
    cluster_options cluster{};
    std::uint64_t log_slack_bytes = 16U << 10U;
    std::uint64_t small_state_bytes_max = 64U << 10U;
    std::uint32_t awake_groups_max = 4096;
    std::uint32_t wakes_per_second = 2000;
    std::uint32_t snapshot_transfers_max = 1;
    duration leader_wait = std::chrono::milliseconds{600};
    duration cost_per_look{};  ///< see `process`
    /// The threads of each host's `disk` executor. 0: each job has a thread of its own.
    std::uint32_t disk_threads = 0;
    std::uint32_t pending_writes_max = 0;
    std::uint64_t live_bytes_max = std::uint64_t{4} << 30U;
    std::uint64_t queue_bytes_max = 64U << 20U;  ///< of the transport; sets the budget of a link
};

}  // namespace quorate::inline v1::sim

#endif
