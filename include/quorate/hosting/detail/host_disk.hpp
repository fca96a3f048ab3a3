// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_HOST_DISK_HPP
#define QUORATE_HOSTING_DETAIL_HOST_DISK_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/hosting/detail/thread_team.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::hosting {

/// Measures the free space of a host's disk, and knows how much of it the snapshots of the replicas
/// need. `begin` and `end` are called on the strand, and `measure` between them; it may block.
template <class Files>
class host_disk {
public:
    host_disk(Files const& files, std::string directory, std::uint64_t reserve_bytes,
              thread_share thread = {})
        : files_{files},
          directory_{std::move(directory)},
          watch_{reserve_bytes, thread.team ? &thread.team->reservations : nullptr},
          thread_{thread} {}

    driver::space_monitor const& watch() const { return watch_; }
    driver::space_monitor& watch() { return watch_; }

    /// The replica's next snapshot will take about so many bytes. The reserve covers small ones.
    void expect_snapshot(group_id group, std::uint64_t bytes) {
        if (bytes < (1U << 20U)) return void(large_snapshots_.erase(group));
        large_snapshots_[group] = bytes;
        if (watch_.capacity() != 0 && covered_ < bytes) update_largest();
    }
    std::uint64_t snapshot_bytes(group_id group) const {
        auto const at = large_snapshots_.find(group);
        return at == large_snapshots_.end() ? 0 : at->second;
    }
    /// The smallest of the snapshots for which the last measurement has kept room.
    std::uint64_t covered_snapshot() const { return covered_; }

    /// The temporary snapshots of a stopped replica still occupy the room that is kept for them.
    void keep_copies(group_id group, std::uint64_t bytes) {
        watch_.set_copies(left_copies_[group], bytes);
    }
    /// Call it when their files are gone, or will not be deleted.
    void forget_copies(group_id group) {
        if (auto left = left_copies_.extract(group)) watch_.set_copies(left.mapped(), 0);
    }

    /// False if no measurement is due. `written` counts all bytes that were given to the log.
    bool begin(instant now, std::uint64_t written) {
        written *= thread_.count;  // the other threads may write as much
        if (!log_stores::measuring_files<Files> || !watch_.is_due(now, written)) return false;
        watch_.begin(now, written, snapshot_room());
        return true;
    }
    void measure() {
        if constexpr (log_stores::measuring_files<Files>)
            watch_.measure([this] { return files_.free_space(directory_); });
    }
    /// Returns a line for the operator if there is news.
    std::string end() { return watch_.end(snapshot_room()); }

private:
    /// Each new snapshot replaces an old one, so only those that are written at once need room.
    largest_snapshots update_largest() {
        largest_snapshots largest;
        for (auto const& each : large_snapshots_) largest.add(each.second);
        if (thread_.team) largest = thread_.team->combine(thread_.index, largest);
        watch_.expect_snapshots(largest.sum());
        return largest;
    }
    std::uint64_t snapshot_room() {
        auto const largest = update_largest();
        covered_ = *std::ranges::min_element(largest.sizes);
        return largest.sum();
    }

    Files files_;
    std::string directory_;
    driver::space_monitor watch_;
    thread_share thread_;
    std::map<group_id, std::uint64_t> large_snapshots_;
    std::map<group_id, std::uint64_t> left_copies_;
    std::uint64_t covered_ = 0;
};

}  // namespace quorate::inline v1::hosting

#endif
