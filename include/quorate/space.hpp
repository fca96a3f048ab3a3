// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SPACE_HPP
#define QUORATE_SPACE_HPP

#include <cstdint>

namespace quorate::inline v1 {

/// The size of a file system, in bytes, as a log store or file policy reports it.
struct disk_space {
    std::uint64_t available = 0;  ///< to this process
    std::uint64_t capacity = 0;
};

/// How little space is left on a disk, in ascending order. doc/repair.md has the thresholds.
///
/// A node measures its disk every second, and more often under heavy load. A custom file policy is
/// measured only if it has `free_space`. For a custom log store without that function, the node
/// measures the disk of its `directory`, or else that of the snapshots. Copies of the state count
/// against the log's disk; if that is too small for them, set the reserve to 0. A database's
/// temporary snapshots occupy the room for the next snapshot, so they lower the thresholds.
///
/// To compact early, a node verifies its newest snapshot, and removes the older one and the entries
/// in between. If a new snapshot fits, it takes one and does so again. Until the disk or host is
/// full, that needs a log that has an eighth of the state's size, or nears `group_log_bytes_max`.
/// Members and watchers that lag then need a snapshot sooner. A transfer that was refused for lack
/// of space is retried within three election timeouts once there is room.
///
/// A full member forwards writes, and rejects reads with `queue_full` if they need entries that it
/// lacks. A full leader rejects writes with `transfer_in_progress` until it has handed over. A
/// member that has lagged for long may use up its reserve when an election or a membership change
/// needs it. Writes in flight that need an exhausted member wait until it has room.
///
/// While the members with room form a quorum, a full one gets no entries, not even deletions. It
/// gets the leader's snapshot if all of these hold:
///
/// - The leader has compacted the entries that the member lacks. In an idle cluster, make that
///   happen with two snapshots at the leader, and a write between them.
/// - The snapshot is at least an eighth smaller than the member's own.
/// - It takes at most half of the member's free space above a quarter of the reserve, or an eighth
///   on a host.
enum class disk_level : std::uint8_t {
    ample,      ///< also if the space is unknown
    tight,      ///< logs are compacted early
    low,        ///< the operator is warned
    full,       ///< it stores only writes that free space, and only if a quorum needs it
    exhausted,  ///< it takes no writes
};

/// Returns the name of a `disk_level`.
inline char const* to_string(disk_level level) {
    switch (level) {
        case disk_level::ample: return "ample";
        case disk_level::tight: return "tight";
        case disk_level::low: return "low";
        case disk_level::full: return "full";
        case disk_level::exhausted: return "exhausted";
    }
    return "unknown";
}

/// The last measurement of a log's disk; part of `node_status` and `host_status`. All fields are
/// zero if there is none.
struct disk_status {
    disk_level level = disk_level::ample;
    std::uint64_t available_bytes = 0;
    /// The disk is `full` below this: the reserve, and room for the next snapshot.
    std::uint64_t needed_bytes = 0;
    friend bool operator==(disk_status const&, disk_status const&) = default;
};

/// The size and the limit of a log, in bytes of its entries, as a log store reports them.
struct log_quota {
    std::uint64_t used = 0;
    std::uint64_t limit = ~std::uint64_t{0};

    /// Whether the node compacts its log before the next regular snapshot.
    bool is_nearly_reached() const { return bytes_until_near() == 0; }
    /// How many more bytes that takes.
    std::uint64_t bytes_until_near() const {
        auto const mark = limit - limit / 4;
        return used < mark ? mark - used : 0;
    }
    /// Whether a leader rejects writes.
    bool is_reached() const { return limit <= used; }
    /// Whether a follower holds much more than its leader would accept, so it is lagging.
    bool is_far_exceeded() const { return is_reached() && limit / 2 <= used - limit; }
};

}  // namespace quorate::inline v1

#endif
