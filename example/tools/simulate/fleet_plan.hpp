// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_PLAN_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_PLAN_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/sim/detail/plan.hpp>
#include <quorate/sim/detail/strike.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/time.hpp>
#include <string>
#include "fleet_options.hpp"

namespace quorate::inline v1::sim {

/// What a seed decides of a fleet, besides its `plan`.
struct fleet_plan {
    /// The faults strike in two periods of this length, with an idle one between them.
    static constexpr duration busy = std::chrono::seconds{4};

    fleet_options options;  ///< without `cluster`, which the plan has
    std::size_t hosts = 3;
    std::size_t groups = 1;  ///< at first
    duration idle{};
    std::uint32_t changes = 0;             ///< of 100 turns of the operator, so many change a group
    std::uint32_t chunk_bytes_per_ms = 0;  ///< during the faults; see `network_faults`

    static fleet_plan draw(std::uint64_t seed) {
        using std::chrono::seconds;
        random dice{seed ^ 0xF1EE7U};
        fleet_plan p;
        p.hosts = pick(dice, 3U, 3U, 4U, 5U, 5U);
        p.groups = pick(dice, 4U, 8U, 8U, 12U, 30U);
        p.idle = pick(dice, seconds{1}, seconds{2}, seconds{2}, seconds{20}, seconds{50});
        p.changes = pick(dice, 0U, 15U, 50U);
        p.options.log_slack_bytes = pick(dice, 1U, 16U) << 10U;
        p.options.awake_groups_max = pick(dice, 4U, 4096U, 4096U, 4096U);
        p.options.wakes_per_second = pick(dice, 100U, 2000U);
        p.options.snapshot_transfers_max = pick(dice, 1U, 8U);
        // A state has about 50 bytes and the filler of its last command, so it grows and shrinks.
        p.options.small_state_bytes_max = pick(dice, 0U, 100U, 300U, 1200U, 65536U);
        p.options.disk_threads = pick(dice, 0U, 0U, 1U, 4U);
        p.chunk_bytes_per_ms = pick(dice, 0U, 0U, 3U, 30U);
        p.options.queue_bytes_max = pick(dice, 8U, 65536U, 65536U) << 10U;
        return p;
    }
};

/// The `planner` of fleets. It takes the speeds and bounds of the seed's single cluster.
inline plan draw_fleet(std::uint64_t seed, std::size_t = 0) {
    using std::chrono::milliseconds;
    auto const f = fleet_plan::draw(seed);
    auto p = plan::draw(seed);
    random dice{seed ^ 0xFA175U};
    p.cluster.nodes = p.cluster.members = f.hosts;
    p.cluster.snapshot_log_bytes = pick(dice, 256U, 1024U, 4096U);
    p.cluster.segment_bytes = pick(dice, 8U, 32U) << 10U;
    p.cluster.disk.most = std::min<duration>(p.cluster.disk.most, milliseconds{10});
    p.cluster.proposals_max = cluster_options{}.proposals_max;
    p.filler_most = std::min<std::size_t>(p.filler_most, 1500);
    if (dice.chance(1, 3)) p.network.loss = p.network.duplicate = p.network.straggle = 0;
    p.chaos = 2 * fleet_plan::busy + f.idle;
    p.weights = {};
    for (auto const what :
         {fault::disconnect, fault::isolate, fault::mute, fault::deafen, fault::halve,
          fault::scatter, fault::stall, fault::slow_name, fault::kill, fault::lose_power,
          fault::die_at_disk, fault::fail_at_disk, fault::pause, fault::reject_link})
        p.weights[static_cast<std::size_t>(what)] = pick(dice, 0U, 0U, 1U, 3U);
    for (auto const what :
         {fault::black_out, fault::slow_cpu, fault::slow_disk, fault::hang_disk, fault::fill_disk,
          fault::break_sync, fault::break_reads, fault::run_short, fault::expire})
        p.weights[static_cast<std::size_t>(what)] = pick(dice, 0U, 0U, 1U);
    duration const first = pick(dice, milliseconds{1}, milliseconds{1000});
    duration const every = pick(dice, milliseconds{500}, milliseconds{1000}, milliseconds{2000});
    p.strikes = draw_strikes(dice, p.weights, f.hosts, first, 2 * fleet_plan::busy, every);
    for (auto& s : p.strikes) {
        if (fleet_plan::busy <= s.at) s.at += f.idle;
        // Some partitions last through the idle period.
        else if (s.what <= fault::scatter && dice.chance(1, 8)) s.lasts += f.idle;
    }
    return p;
}

/// One line for people.
inline std::string describe(fleet_plan const& p) {
    auto const n = [](auto v) { return std::to_string(v); };
    return "settings of this run: " + n(p.groups) + " groups at first; " + n(p.changes) +
           " % of the operator's steps create, move or destroy one; no requests for " +
           n(p.idle / std::chrono::seconds{1}) + " s; at most " + n(p.options.awake_groups_max) +
           " groups active at once, " + n(p.options.wakes_per_second) +
           " idle groups woken a second, log space reclaimed above an excess of " +
           n(p.options.log_slack_bytes >> 10U) + " KiB, snapshots kept in the log up to " +
           n(p.options.small_state_bytes_max) + " bytes, link queues of " +
           n(p.options.queue_bytes_max >> 10U) + " KiB, " + n(p.options.disk_threads) +
           " disk threads and " + n(p.chunk_bytes_per_ms) +
           " snapshot bytes sent per ms (0: no bound)";
}

}  // namespace quorate::inline v1::sim

#endif
