// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_CLUSTER_OPTIONS_HPP
#define QUORATE_SIM_DETAIL_CLUSTER_OPTIONS_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/options.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/time_law.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::sim {

struct cluster_options {
    std::size_t nodes = 3;
    std::size_t members = 0;  ///< so many of the nodes are the first members; 0: all
    core_options core{};
    std::uint64_t segment_bytes = 32U << 10U;
    /// Bytes of durable entries in memory; older ones are read from the disk again.
    std::uint64_t memory_bytes_max = 64U << 20U;
    std::uint64_t snapshot_log_bytes = 64U << 20U;  ///< as in node_options
    latency cpu{};                                  ///< of each job of a node
    latency disk{std::chrono::microseconds{100}, std::chrono::milliseconds{3}};
    /// The state machine has an executor of its own, whose jobs take so long.
    std::optional<latency> machine{};
    duration forward_timeout = std::chrono::milliseconds{800};
    std::uint32_t proposals_max = 1024;
    std::uint64_t proposal_bytes_max = 64U << 20U;
    /// How much faster or slower than the world's time a clock may run, in millionths.
    std::int32_t drift_ppm_most = 100;
    duration clock_step{};  ///< clocks show the time in such steps; 0: they do not
    /// At one of so many looks at a clock the process stops for a while; 0: at none.
    std::uint64_t looks_per_stop = 0;
    bool direct_writes = false;  ///< syncs are submitted, if the store can (log_submitter)
    /// False: nodes have no `disk` executor. Their blocking jobs then take the latency of `cpu`.
    bool has_disk_executor = true;
    bool drain_before_transfer = false;  ///< as in node_options
    /// The nodes that start as witnesses; node n has slot n - 1. Node 1 bootstraps, so it must be a
    /// server, and the servers among the first members must commit and elect alone.
    slot_set witnesses{};
    /// As in node_options, for a `stored_machine`. The importer bootstraps in place of node 1.
    node_id import_from{};
    bool replace_data = false;
    bool snapshots_on_demand = false;
    /// As in node_options. With 0, nodes do not measure their free space.
    std::uint64_t disk_reserve_bytes = 0;
    bool keeps_records = false;  ///< of command types and of a restore, in files beside the log
};

inline clock_errors clock_errors_of(cluster_options const& o) {
    return {o.drift_ppm_most, o.clock_step, o.looks_per_stop != 0};
}

/// The ids of the first nodes of a cluster: 1, 2, 3, ...
inline std::vector<node_id> first_ids(std::size_t nodes) {
    std::vector<node_id> all;
    for (std::size_t n = 1; n <= nodes; ++n) all.push_back(node_id{n});
    return all;
}

}  // namespace quorate::inline v1::sim

#endif
