// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_COPY_COST_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_COPY_COST_HPP

#include <algorithm>
#include <cstdint>

namespace quorate::inline v1::driver {

/// Where the state of a received snapshot goes.
struct copy_target {
    bool is_new_replica = false;
    std::uint64_t state_bytes = 0;  ///< of the state that the copy replaces
    bool is_durable = false;        ///< the state machine keeps its state on disk
    bool shares_files = false;      ///< with its snapshots, as hard links
    bool loads_in_place = false;
    bool has_separate_snapshots = false;  ///< they are outside the log's directory
};

/// The disk space that a replica needs to receive and load a snapshot of `bytes`. The catalog plans
/// a move with the same amount that the replica then reserves (rule: copies-reserve-their-bytes).
constexpr std::uint64_t copy_cost(std::uint64_t bytes, copy_target const& to) {
    // The log's disk has room for one snapshot, even if they are on another file system.
    if (to.has_separate_snapshots && !to.is_durable) return bytes;
    // A new replica needs the second half for its database, or else for its next snapshot.
    if (to.is_new_replica) return 2 * bytes;
    if (!to.is_durable || to.shares_files) return bytes;
    return 2 * bytes - (to.loads_in_place ? std::min(bytes, to.state_bytes) : 0);
}

}  // namespace quorate::inline v1::driver

#endif
