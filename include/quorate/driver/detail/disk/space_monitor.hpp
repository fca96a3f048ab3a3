// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_SPACE_MONITOR_HPP
#define QUORATE_DRIVER_DETAIL_DISK_SPACE_MONITOR_HPP

#include <algorithm>
#include <atomic>
#include <boost/core/no_exceptions_support.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/divide_up.hpp>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// What a copy of a whole state does to the used space in the end.
enum class copy_kind : std::uint8_t {
    shrinking,  ///< it replaces a larger state
    temporary,  ///< it is deleted after use, or replaces another copy
    added,      ///< it is the first state of a replica
};

[[gnu::cold]] inline failure lack_of_space(std::uint64_t missing_bytes) {
    return {errc::store_full,
            codecs::concat({"the disk lacks ", codecs::divide_up(missing_bytes, 1U << 20U),
                            " MiB for a copy of the state; free space or enlarge the disk"})};
}

/// The sums of several monitors of one disk, which run on different threads.
struct shared_reservations {
    std::atomic<std::uint64_t> reserved{0};
    std::atomic<std::uint64_t> copies{0};
    std::atomic<std::uint64_t> released{0};
    std::atomic<std::uint64_t> snapshot_room{0};
};

/// Decides when to measure the free space of a disk, what the result means
/// (rule: limits-reject-before-the-append), and which copies of states fit
/// (rule: copies-reserve-their-bytes). Only `measure` runs outside the owner's strand.
class space_monitor {
public:
    /// See `node_options::disk_reserve_bytes`. `shared` must outlive the monitor.
    explicit space_monitor(std::uint64_t reserve_bytes, shared_reservations* shared = nullptr)
        : reserve_max_{reserve_bytes}, reserve_{reserve_bytes}, shared_{shared} {}

    /// Whether to measure now. `written` counts all bytes that were given to the log.
    bool is_due(instant now, std::uint64_t written) const {
        if (reserve_max_ == 0 || is_measuring_) return false;
        return due_at_ <= now ||
               std::max(reserve_ / 8, mebibyte) <= written - written_ + unmeasured();
    }
    /// Returns what `measurements` will be once the disk was measured after this call.
    std::uint64_t measure_soon() {
        due_at_ = instant::min();
        return measurements_ + (is_measuring_ ? 2 : 1);
    }
    std::uint64_t measurements() const { return measurements_; }
    bool awaits_first_measurement() const { return reserve_max_ != 0 && measurements_ == 0; }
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
        copies_before_ = copies();
        released_before_ = released();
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
        ++measurements_;
        auto const before = status_.level;
        status_ = {};
        measured_ = released_before_;
        capacity_ = found_ ? found_->capacity : 0;
        if (found_) {
            reserve_ = std::min(reserve_max_, found_->capacity / 4);
            snapshot_bytes_ = std::min(snapshot_bytes_, snapshot_bytes);
            measured_room_ = snapshot_bytes_;
            // Temporary copies occupy the room that is kept for them.
            auto const snapshots = excess(snapshot_bytes_, std::max(copies_before_, copies()));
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
        return excess(status_.available_bytes, reserve_ / 4);
    }
    /// `log_bytes` counts entries that the needed space does not include. Compacting a tiny log
    /// and state would free nothing, because a log is removed file by file.
    compaction_need need(std::uint64_t log_bytes = 0) const {
        if (disk_level::full <= status_.level) return compaction_need::urgent;
        bool const is_useful = disk_level::tight <= status_.level &&
                               reserve_ + mebibyte <= status_.needed_bytes + log_bytes;
        return is_useful ? compaction_need::soon : compaction_need::none;
    }

    // ---- reservations

    /// How much more space another copy of this size needs; 0 if it fits, or the space is unknown.
    std::uint64_t missing(std::uint64_t bytes, copy_kind kind) const {
        if (capacity_ == 0 || bytes == 0) return 0;
        return excess(bytes + reserved() + unmeasured() + kept_free(bytes, kind),
                      status_.available_bytes);
    }
    /// Whether the disk would be low if these bytes and all reserved ones were written.
    bool would_be_low(std::uint64_t bytes) const {
        auto const growth =
            excess(shared_ ? shared_->snapshot_room.load() : snapshot_room_, measured_room_);
        return headroom() < static_cast<std::int64_t>(bytes + reserved() + unmeasured() + growth);
    }
    /// The `snapshot_bytes` that the next measurement is likely to get.
    void expect_snapshots(std::uint64_t bytes) {
        if (shared_) shared_->snapshot_room = bytes;
        snapshot_room_ = bytes;
    }
    /// Whether the reserve covers many copies of this size.
    bool is_small(std::uint64_t bytes) const { return bytes < std::min(mebibyte, reserve_ / 16); }
    /// The most that another copy can write, whatever its estimate.
    std::uint64_t usable() const { return excess(writable(), reserved() + unmeasured()); }
    /// The bytes that a copy which begins now must leave free.
    std::uint64_t log_margin() const { return excess(status_.available_bytes, writable()); }
    /// How much more a running copy can write. It holds `share`, and began with this `log_margin`.
    std::uint64_t usable(std::uint64_t share, std::uint64_t margin) const {
        return excess(status_.available_bytes, margin + excess(reserved(), share) + unmeasured());
    }
    /// A copy has written more than it had reserved. That counts as used until the next
    /// measurement, and brings it forward.
    void add_unreserved(std::uint64_t bytes) {
        if (shared_) shared_->released += bytes;
        released_ += bytes;
    }
    /// How many of these reserved bytes the log or other programs have taken since.
    std::uint64_t overrun(std::uint64_t bytes) const { return excess(bytes, writable()); }
    /// Changes the caller's `share` of the bytes that will still be written. What it gives up may
    /// have been written, and so counts as used until the next measurement.
    void set_reserved(std::uint64_t& share, std::uint64_t bytes) {
        if (shared_ && share != bytes) {
            shared_->released += excess(share, bytes);
            shared_->reserved += bytes - share;
        }
        released_ += excess(share, bytes);
        reserved_ = reserved_ - share + bytes;
        share = bytes;
    }
    /// Changes the caller's `share` of the written bytes that will be deleted after use.
    void set_copies(std::uint64_t& share, std::uint64_t bytes) {
        if (shared_ && share != bytes) shared_->copies += bytes - share;
        copies_ = copies_ - share + bytes;
        share = bytes;
    }
    std::uint64_t reserved() const { return shared_ ? shared_->reserved.load() : reserved_; }
    std::uint64_t copies() const { return shared_ ? shared_->copies.load() : copies_; }

private:
    static constexpr std::uint64_t mebibyte = 1U << 20U;

    static std::uint64_t excess(std::uint64_t a, std::uint64_t b) { return a < b ? 0 : a - b; }
    std::uint64_t released() const { return shared_ ? shared_->released.load() : released_; }
    /// The bytes of copies that `status_` may not include.
    std::uint64_t unmeasured() const { return released() - measured_; }
    /// Even an exhausted disk has some room, or it could never compact its log.
    std::uint64_t writable() const { return std::max(room(), status_.available_bytes / 8 * 7); }
    /// A few copies at a time may use the reserve, so that a full disk can be backed up and
    /// drained. Further ones must not make the disk low, nor a new replica make it full.
    std::uint64_t kept_free(std::uint64_t bytes, copy_kind kind) const {
        if (kind == copy_kind::added) return status_.needed_bytes;
        auto const others = reserved() + copies();
        bool const is_among_few =
            others == 0 || others + bytes <= std::max(snapshot_bytes_, reserve_ / 8);
        return kind == copy_kind::shrinking || is_among_few ? reserve_ / 4 : 2 * reserve_;
    }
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
                               " MiB free, and is full below ", status_.needed_bytes / mebibyte,
                               " MiB (the disk reserve and snapshots); ", effect,
                               " unless you free space or enlarge the disk"});
    }

    std::uint64_t reserve_max_;
    std::uint64_t reserve_;  ///< less than `reserve_max_` on a small disk
    shared_reservations* shared_;
    std::uint64_t measurements_ = 0;
    std::uint64_t reserved_ = 0;
    std::uint64_t copies_ = 0;
    std::uint64_t released_ = 0;  ///< all reserved bytes that were given up
    std::uint64_t measured_ = 0;  ///< the part of `released()` that `status_` includes
    std::uint64_t snapshot_room_ = 0;
    std::uint64_t measured_room_ = 0;  ///< the room for snapshots that `status_` includes
    // As of the last `begin`.
    std::uint64_t copies_before_ = 0;
    std::uint64_t released_before_ = 0;
    std::uint64_t written_ = 0;
    std::uint64_t snapshot_bytes_ = 0;
    instant due_at_ = instant::min();
    std::optional<disk_space> found_;  ///< belongs to `measure` until `end`
    disk_status status_;
    std::uint64_t capacity_ = 0;
    bool is_measuring_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
