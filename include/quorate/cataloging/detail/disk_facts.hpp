// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_DISK_FACTS_HPP
#define QUORATE_CATALOGING_DETAIL_DISK_FACTS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/divide_up.hpp>
#include <quorate/driver/detail/snapshots/copy_cost.hpp>
#include <string>

namespace quorate::inline v1::cataloging {

/// What a host reports of its disk, in bytes. All is zero if it cannot measure the disk.
struct disk_facts {
    std::uint64_t capacity = 0;
    std::uint64_t available = 0;
    std::uint64_t low_mark = 0;  ///< the disk is `low` if less is available
    /// `low_mark` includes the largest snapshots. This is the smallest of them.
    std::uint64_t covered_snapshot = 0;
    bool keeps_two_copies = false;  ///< each replica has a database and a snapshot
    friend bool operator==(disk_facts const&, disk_facts const&) = default;

    bool is_known() const { return capacity != 0; }
    std::uint64_t room() const { return available - std::min(available, low_mark); }
    /// How much space it lacks to take so many bytes without being low; 0 if that is unknown.
    std::uint64_t missing(std::uint64_t bytes = 0) const {
        return is_known() ? std::max(low_mark + bytes, available) - available : 0;
    }
    /// The room that a replica of this size takes for good. A large one also raises `low_mark`.
    std::uint64_t footprint_of(std::uint64_t bytes) const {
        return (keeps_two_copies ? 2 * bytes : bytes) + (bytes - std::min(bytes, covered_snapshot));
    }
    /// The room that a replica needs while it arrives, as a snapshot and as the state loaded from
    /// that snapshot (rule: moves-fit-their-disks).
    std::uint64_t cost_of(std::uint64_t bytes) const {
        return std::max(driver::copy_cost(bytes, {.is_new_replica = true}), footprint_of(bytes));
    }
};

/// Rounds up, so that freeing this much is enough.
inline std::string missing_text(std::uint64_t bytes) {
    return codecs::concat({"lacks ", codecs::divide_up(bytes, 1U << 20U), " MiB of disk space"});
}

}  // namespace quorate::inline v1::cataloging

#endif
