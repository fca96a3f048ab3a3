// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_COMPACTION_FACTS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_COMPACTION_FACTS_HPP

#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// The state of a node's log and state machine, as a `compaction_strategy` sees it.
struct log_progress {
    instant now{};
    log_index base{};    ///< the log is compacted up to here
    log_index stable{};  ///< the last committed entry on this node's disk
    log_index applied{};
    std::uint64_t applied_bytes = 0;  ///< since the node started
};

/// What happens to the snapshots in a node's store.
struct snapshot_activity {
    bool is_saving = false;
    bool is_verifying = false;  ///< the job of the saving lane only reads a snapshot
    std::uint64_t saved_bytes = 0;
    bool is_tidy = true;  ///< no old snapshot waits for an attempt to remove it
};

/// The snapshots on a node's disk that its schedule does not list.
struct unlisted_snapshots {
    std::uint64_t received_bytes = 0;   ///< of the transfer in progress
    std::uint64_t unremoved_bytes = 0;  ///< of old ones that are being read; 0 unless `is_tidy`
    bool is_sent = false;               ///< a member may still be receiving an old one
    std::uint64_t last_count = 0;       ///< the previous result of `count_copies`
};

/// The snapshots of the schedule. Lists nothing until the log that follows the newest one is
/// durable, because the disk may still hold a log that needs an older one.
inline kept_snapshots scheduled_snapshots(snapshot_schedule const& schedule, log_index stable) {
    if (stable < schedule.newest().at.index) return {};
    return {schedule.newest(), schedule.older()};
}

}  // namespace quorate::inline v1::driver

#endif
