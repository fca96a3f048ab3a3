// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SPACE_MONITOR_HPP
#define QUORATE_DRIVER_SPACE_MONITOR_HPP

#include <algorithm>
#include <boost/core/no_exceptions_support.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/driver/calls/compaction_need.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <string>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Decides when to measure the free space of a disk, and what the result means
/// (rule: limits-reject-before-the-append). Only `measure` runs outside the owner's strand.
class space_monitor {
public:
    /// See `node_options::disk_reserve_bytes`.
    explicit space_monitor(std::uint64_t reserve_bytes)
        : reserve_max_{reserve_bytes}, reserve_{reserve_bytes} {}

    /// Whether to measure now. `written` counts all bytes that were given to the log.
    bool is_due(instant now, std::uint64_t written) const {
        if (reserve_max_ == 0 || is_measuring_) return false;
        return due_at_ <= now || std::max(reserve_ / 8, mebibyte) <= written - written_;
    }
    /// When an idle node must measure again, to notice that space was freed.
    instant deadline(instant now) const {
        return disk_level::low <= status_.level && now < due_at_ ? due_at_ : instant::max();
    }
    bool is_measuring() const { return is_measuring_; }

    /// A measurement begins. `snapshot_bytes` is the space that snapshots will still take.
    void begin(instant now, std::uint64_t written, std::uint64_t snapshot_bytes) {
        is_measuring_ = true;
        due_at_ = now + std::chrono::seconds{1};
        written_ = written;
        snapshot_bytes_ = snapshot_bytes;
    }
    /// Call between `begin` and `end`. `free_space()` may block; if it throws, the space is
    /// unknown.
    template <class FreeSpace>
    void measure(FreeSpace free_space) {
        found_.reset();
        BOOST_TRY { found_ = free_space(); }
        BOOST_CATCH(...) {}
        BOOST_CATCH_END
    }
    /// Takes the result, and returns a line for the operator if there is news. A snapshot may have
    /// been written or removed meanwhile. The smaller `snapshot_bytes` counts, so that its space is
    /// not counted both as used and as needed.
    std::string end(std::uint64_t snapshot_bytes) {
        is_measuring_ = false;
        auto const before = status_.level;
        status_ = {};
        capacity_ = found_ ? found_->capacity : 0;
        if (found_) {
            reserve_ = std::min(reserve_max_, found_->capacity / 4);
            auto const snapshots = std::min(snapshot_bytes_, snapshot_bytes);
            status_ = {level_of(found_->available, snapshots), found_->available,
                       reserve_ + snapshots};
        }
        auto const reported = [](disk_level l) { return std::max(l, disk_level::tight); };
        return reported(before) == reported(status_.level) ? std::string{} : text();
    }

    disk_status const& status() const { return status_; }
    /// The size of the disk in bytes; 0 if it is unknown.
    std::uint64_t capacity() const { return capacity_; }
    /// The free bytes above the level `low`, or the missing ones as a negative number; 0 if the
    /// space is unknown. Copies in flight count only as far as they are written.
    std::int64_t headroom() const {
        if (capacity_ == 0) return 0;
        return static_cast<std::int64_t>(status_.available_bytes - status_.needed_bytes - reserve_);
    }
    /// The bytes that snapshots may take without endangering the log.
    std::uint64_t room() const {
        if (status_ == disk_status{}) return ~std::uint64_t{0};
        return status_.available_bytes - std::min(status_.available_bytes, reserve_ / 4);
    }
    /// `log_bytes` counts entries that the needed space does not include. Compacting a tiny log
    /// and state would free nothing, because a log is removed file by file.
    compaction_need need(std::uint64_t log_bytes = 0) const {
        if (disk_level::full <= status_.level) return compaction_need::urgent;
        bool const is_useful = disk_level::tight <= status_.level &&
                               reserve_ + mebibyte <= status_.needed_bytes + log_bytes;
        return is_useful ? compaction_need::soon : compaction_need::none;
    }

private:
    static constexpr std::uint64_t mebibyte = 1U << 20U;

    disk_level level_of(std::uint64_t available, std::uint64_t snapshots) const {
        if (available < reserve_ / 4) return disk_level::exhausted;
        if (available < reserve_ + snapshots) return disk_level::full;
        if (available < 2 * reserve_ + snapshots) return disk_level::low;
        return available < 2 * (reserve_ + snapshots) ? disk_level::tight : disk_level::ample;
    }
    std::string text() const {
        auto const level = status_.level;
        if (level < disk_level::low) return "the disk has enough free space again";
        char const* const effect = level == disk_level::low    ? "it will soon reject writes"
                                   : level == disk_level::full ? "it rejects writes"
                                                               : "it rejects even deletions";
        return codecs::concat({"the disk has ", status_.available_bytes / mebibyte,
                               " MiB free and needs ", status_.needed_bytes / mebibyte,
                               " MiB for the disk reserve and snapshots; ", effect,
                               " unless you free space or enlarge the disk"});
    }

    std::uint64_t reserve_max_;
    std::uint64_t reserve_;  ///< less than `reserve_max_` on a small disk
    // As of the last `begin`.
    std::uint64_t written_ = 0;
    std::uint64_t snapshot_bytes_ = 0;
    instant due_at_ = instant::min();
    std::optional<disk_space> found_;  ///< belongs to `measure` until `end`
    disk_status status_;
    std::uint64_t capacity_ = 0;
    bool is_measuring_ = false;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
