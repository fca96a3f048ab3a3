// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_WRITE_LIMITS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_WRITE_LIMITS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/space.hpp>

/// Decides whether a write may enter the log. Pure.
namespace quorate::inline v1::driver {

/// Why a write may pass a limit. An ordinary write has neither reason.
struct write_kind {
    bool is_urgent = false;  ///< (rule: renewals-pass-limits)
    bool frees_space = false;
};
/// A stamp of the replicated clock keeps leases alive, and expires what takes up space.
inline constexpr write_kind stamp_kind{true, true};

/// Whether a limit stops no writes, ordinary ones, or all.
enum class write_pressure : std::uint8_t { none, ordinary, all };

/// All that can keep a write out of the log, at one moment.
struct write_limits {
    /// From writes that wait for this node's disk, or from an overloaded host.
    write_pressure backlog = write_pressure::none;
    disk_level own_disk = disk_level::ample;
    /// The fullest disk that a commit quorum needs (rule: full-disks-are-spared).
    disk_level needed_disk = disk_level::ample;
    bool has_full_member = false;  ///< by the transport's report
    bool is_hosted = false;
    log_quota log{};

    constexpr disk_level disk() const {
        return std::max({own_disk, needed_disk, has_full_member ? disk_level::full : own_disk});
    }
    constexpr errc disk_error() const {
        if (has_full_member) return errc::host_full;
        if (needed_disk < own_disk) return errc::transfer_in_progress;  // to a leader with room
        return is_hosted ? errc::host_full : errc::store_full;
    }
    /// Whether a write that passes does so only at the limited rate of a full disk's reserve.
    constexpr bool is_rationed(write_kind kind) const {
        return disk() == disk_level::full && !kind.frees_space;
    }
};

/// The error with which a write is rejected, or `ok` (rule: limits-reject-before-the-append).
inline errc refusal_of(write_limits const& limits, write_kind kind) {
    if (limits.backlog == write_pressure::all) return errc::queue_full;
    if (limits.backlog == write_pressure::ordinary && !kind.is_urgent) return errc::queue_full;
    if (limits.disk() == disk_level::exhausted || (limits.is_rationed(kind) && !kind.is_urgent))
        return limits.disk_error();
    // Compaction makes room, so the caller may retry.
    if (limits.log.is_far_exceeded() || (limits.log.is_reached() && !kind.is_urgent))
        return errc::queue_full;
    return errc::ok;
}

inline write_pressure pressure_of(write_limits const& limits) {
    if (refusal_of(limits, {}) == errc::ok) return write_pressure::none;
    return refusal_of(limits, stamp_kind) == errc::ok ? write_pressure::ordinary
                                                      : write_pressure::all;
}

}  // namespace quorate::inline v1::driver

#endif
