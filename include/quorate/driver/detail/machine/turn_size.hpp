// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_TURN_SIZE_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_TURN_SIZE_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/time.hpp>

namespace quorate::inline v1::driver {

/// Decides how many writes complete in one turn of the state machine.
///
/// Callers that get their results together send their next writes together. On a slow disk, that
/// lets them share one sync. On a fast disk, it leaves the disk idle while the CPU works and the
/// other way round, whereas smaller groups overlap. A write takes about a microsecond of CPU time
/// in all nodes, so a group has as many writes as the shortest recent sync took microseconds.
class turn_size {
public:
    static constexpr std::uint32_t entries_min = 128;
    static constexpr std::uint32_t entries_max = 1024;
    /// The first syncs after a start can be slow on any disk.
    static constexpr unsigned samples_min = 8;

    /// A sync of entries took this long. Most syncs take longer than the disk's fixed cost, so the
    /// estimate falls at once and rises slowly.
    void on_synced(duration took) {
        using std::chrono::microseconds;
        sync_ = std::clamp<duration>(std::min(took, sync_ + sync_ / 32), microseconds{entries_min},
                                     sync_max);
        if (overlaps_for_ != 0) --overlaps_for_;
        if (samples_ < samples_min) ++samples_;
    }
    /// The estimate of the disk's fixed cost; zero until `samples_min` syncs were measured.
    duration shortest_sync() const { return samples_ < samples_min ? duration{} : sync_; }
    /// The store has had two syncs in flight. Groups then rarely wait for each other's syncs, and
    /// can be smaller, unless the disk is so slow that the CPU time hardly counts.
    void on_overlap() { overlaps_for_ = overlap_syncs; }
    /// The most entries for the next turn, when `due` are committed and not applied. It leaves no
    /// remainder that is smaller than a group, since that would cost a sync of its own.
    std::uint32_t entries(std::uint64_t due) const {
        auto group = static_cast<std::uint32_t>(sync_ / std::chrono::microseconds{1});
        if (overlaps_for_ != 0) group = std::min(group, std::max(group / 8, entries_max / 4));
        return due < std::uint64_t{2} * group ? entries_max : std::min(group, entries_max);
    }

private:
    static constexpr unsigned overlap_syncs = 4096;
    static constexpr duration sync_max = std::chrono::microseconds{8 * entries_max};

    duration sync_ = sync_max;
    unsigned overlaps_for_ = 0;  ///< for so many more syncs
    unsigned samples_ = 0;       ///< syncs measured, up to `samples_min`
};

}  // namespace quorate::inline v1::driver

#endif
