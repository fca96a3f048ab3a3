// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SPACE_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SPACE_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/driver/detail/snapshots/copy_cost.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::driver {

/// What a replica holds of its disk's `space_monitor`, and when it asks again after a refusal
/// (rule: copies-reserve-their-bytes). The replica reports its work in each batch, and whatever it
/// no longer reports is released. Everything fits on a disk that is not measured. Pure.
///
/// These are the amounts on a disk with the reserve R and the room S for snapshots (doc/repair.md).
/// All groups of a host share one account.
///
/// - A transfer of at least 1 MiB to a new replica reserves twice the snapshot, and must leave
///   R + S free.
/// - Any other transfer reserves the snapshot, or twice that for a durable machine. A database's
///   save, for a member or a backup, reserves the result of `sync_commits`. Both must leave R / 4.
/// - Any other save, or an import, reserves the last snapshot and the entries since, or else all
///   that is left. It must leave R / 4, or an eighth of the free space if that is less. So must a
///   save that links files.
/// - If a regular snapshot would leave a host low on space, the replica deletes its previous
///   snapshot, and the log between the two, as soon as it has verified the new one.
///
/// These rules cover concurrent copies, and the exceptions:
///
/// - Copies that together exceed S run at the same time only if they leave 2 R free. A save waits
///   for the others for five election timeouts. Then a database's save fails. Any other waits on
///   while it needs their bytes, or for up to 120 timeouts while old snapshots are being replaced.
/// - A lagging replica needs no second copy if it shares files with its snapshots, and only room
///   for its growth if it loads in place. A state in memory needs none if its snapshots are outside
///   the log's directory.
/// - A refused transfer sends no data, and is retried after 3 to 48 election timeouts. A running
///   one ends if other writers take its space, and counts as stalled after ten timeouts.
/// - A single node does not know whether a durable machine's files are on the log's disk. So it
///   accepts a transfer that has no room for the second copy, and stops the load if less than R / 4
///   is left. From then until it restarts, it asks for both copies beforehand. This does not apply
///   to a load in place, or to a new replica whose snapshots are in the log's directory.
/// - A save ends before less than R / 4 is left, whatever has taken the space since it began.
/// - Nothing is reserved for a save that makes hard links, a host's regular snapshot below 1 MiB
///   and R / 16, or a load at the start: an estimate must not keep stored data from opening.
class snapshot_space {
public:
    struct verdict {
        bool must_wait = false;                       ///< until `save_at()`
        std::uint64_t missing = 0;                    ///< if not 0, the save is refused
        std::uint64_t bytes_max = ~std::uint64_t{0};  ///< that the save may write
    };
    struct transfer {
        std::uint64_t bytes = 0;  ///< that receiving and loading will still write
        copy_kind kind = copy_kind::temporary;
        std::uint64_t uncertain = 0;  ///< the part of `bytes` that may go to another file system
    };

    /// How a replica stores its state; see `copy_target`.
    struct storage {
        bool is_hosted = false;
        bool is_durable = false;
        bool shares_files = false;
        bool loads_in_place = false;
        bool has_separate_snapshots = false;
    };
    /// What a received snapshot would replace.
    struct contents {
        bool is_new_replica = false;
        std::uint64_t state_bytes = 0;
    };

    explicit snapshot_space(duration election_timeout) : timeout_{election_timeout} {}
    snapshot_space(duration election_timeout, storage s)
        : timeout_{election_timeout}, storage_{s} {}

    /// What remains of the transfer of a snapshot of `bytes`. `done` counts the bytes that were
    /// received, and those that were loaded.
    static transfer remaining_transfer(std::uint64_t bytes, std::uint64_t done, copy_target to,
                                       bool is_hosted) {
        // The reserve covers a small state, such as the catalog's (rule: catalog-passes-limits).
        if (bytes < (1U << 20U)) to.is_new_replica = false;
        auto const kind = to.is_new_replica        ? copy_kind::added
                          : bytes < to.state_bytes ? copy_kind::shrinking
                                                   : copy_kind::temporary;
        auto const all = copy_cost(bytes, to);
        auto const rest = all - std::min(all, done);
        // Only a host knows where a machine keeps its files. A load in place cannot be stopped.
        bool const is_certain =
            is_hosted || to.loads_in_place || (to.is_new_replica && !to.has_separate_snapshots);
        return {rest, kind, is_certain ? 0 : std::min(rest, all - bytes)};
    }
    /// The rest of such a transfer to this replica.
    transfer remaining_transfer(std::uint64_t bytes, std::uint64_t done, contents replica) const {
        copy_target const to{.is_new_replica = replica.is_new_replica,
                             .state_bytes = replica.state_bytes,
                             .is_durable = storage_.is_durable,
                             .shares_files = storage_.shares_files,
                             .loads_in_place = storage_.loads_in_place,
                             .has_separate_snapshots = storage_.has_separate_snapshots};
        return remaining_transfer(bytes, done, to, storage_.is_hosted);
    }

    /// The monitor must live as long as this object is used.
    void attach(space_monitor& disk) { disk_ = &disk; }
    void release() {
        on_save_ended();
        on_transfer_ended();
        set_copies(0);
    }
    /// The bytes of this replica's snapshots that will be deleted once they have been used.
    void set_copies(std::uint64_t bytes) {
        if (disk_) disk_->set_copies(copies_, bytes);
    }
    std::uint64_t copies() const { return copies_; }
    bool is_small(std::uint64_t bytes) const { return !is_measured() || disk_->is_small(bytes); }
    bool would_be_low(std::uint64_t bytes) const {
        return is_measured() && disk_->would_be_low(bytes);
    }
    /// When a replica at rest must report its progress, or ask again.
    instant deadline(instant now) const {
        if (now < save_at()) return save_at();
        bool const reserves =
            (save_ && save_->reserved != 0) || (transfer_ && transfer_->reserved != 0);
        return reserves ? now + timeout_ / 5 : instant::max();
    }

    /// Reserves the estimated bytes of a save. If they do not fit, it first waits for other
    /// copies and a new measurement. A save that `compacts` the log then gets all that is left,
    /// because the state may be smaller than the estimate.
    verdict reserve_save(std::uint64_t bytes, bool compacts, instant now) {
        // Nobody knows beforehand which files can be linked, so such a save is only limited.
        if (storage_.shares_files) bytes = 0;
        // A host's reserve covers its small regular snapshots.
        if (!is_measured() || (storage_.is_hosted && compacts && is_small(bytes))) return {};
        save_.get_or_make();
        auto const missing = disk_->missing(bytes, copy_kind::temporary);
        if (missing != 0 && must_wait(bytes, compacts, now)) {
            save_->retry_at = now + timeout_ / 5;
            return {.must_wait = true};
        }
        save_->retry_at = instant::min();
        is_save_refused_ = missing != 0 && !compacts;
        if (is_save_refused_) return {.missing = missing};
        begin_save(bytes);
        return {.bytes_max = save_->bytes_max};
    }
    /// An import has no estimate, and no other copy runs beside it, so it gets all that is left.
    verdict reserve_import() {
        if (!is_measured()) return {.must_wait = disk_ && disk_->awaits_first_measurement()};
        if (!save_.get_or_make().is_limited) begin_save(0);
        return {.bytes_max = save_bytes_max()};
    }
    /// What the running save may write in all. It shrinks as the log or other files grow.
    std::uint64_t save_bytes_max() const {
        if (!save_ || !save_->is_limited) return ~std::uint64_t{0};
        if (!is_measured()) return save_->bytes_max;
        return std::min(save_->bytes_max,
                        save_->written + disk_->usable(save_->reserved, save_->margin));
    }
    instant save_at() const { return save_ ? save_->retry_at : instant::min(); }
    bool is_save_refused() const { return is_save_refused_; }
    /// The running save has written so many bytes in all.
    void on_saved(std::uint64_t bytes) {
        if (!save_ || !save_->is_limited) return;
        auto const counted = std::max(save_->bytes, save_->written);
        if (counted < bytes) disk_->add_unreserved(bytes - counted);
        save_->written = bytes;
        disk_->set_reserved(save_->reserved, save_->bytes - std::min(save_->bytes, bytes));
    }
    void on_save_ended() {
        if (!save_) return;
        save_->is_limited = false;
        disk_->set_reserved(save_->reserved, 0);
    }

    /// Reserves the rest of an open transfer. Returns the missing bytes if it must end. A transfer
    /// that stalls, as after the loss of its sender, holds nothing until it is active again.
    std::uint64_t reserve_transfer(transfer rest, bool is_active, instant now) {
        if (!is_measured()) return 0;
        transfer_.get_or_make();
        if (is_active || rest.bytes != transfer_->bytes) transfer_->active_at = now;
        transfer_->bytes = rest.bytes;
        if (transfer_->active_at + 10 * timeout_ <= now) rest = {};
        bool const is_new = transfer_->reserved == 0;
        bool const is_loading = !is_new && rest.uncertain != 0 && rest.uncertain == rest.bytes;
        if (is_loading && disk_->room() == 0) has_run_out_ = true;
        auto const missing =
            is_new ? disk_->missing(charged(rest), rest.kind) : disk_->overrun(charged(rest));
        is_transfer_refused_ = is_new && missing != 0;
        if (is_transfer_refused_) disk_->measure_soon();
        else disk_->set_reserved(transfer_->reserved, rest.bytes);
        return missing;
    }
    /// Adjusts the reservation to the receiver's progress. If the rest does not fit, it ends the
    /// transfer and returns the missing bytes. Call it in each batch.
    template <class Receiver>
    std::uint64_t update_transfer(Receiver& receiver, contents replica, instant now) {
        if (receiver.is_finishing()) return 0;
        std::uint64_t missing = 0;
        if (auto const bytes = receiver.open_bytes(); bytes != 0) {
            auto const rest = remaining_transfer(bytes, receiver.done(), replica);
            missing = reserve_transfer(rest, receiver.is_busy(), now);
            // A load that had room when it began runs to its end.
            if (missing == 0 || (receiver.has_machine() && rest.uncertain == 0)) return 0;
            if (receiver.has_machine()) receiver.stop();
            else receiver.settled();
        }
        on_transfer_ended();
        return missing;
    }
    bool is_transfer_refused() const { return is_transfer_refused_; }
    bool is_disk_contended() const { return disk_->reserved() != 0; }
    void on_transfer_ended() {
        if (!transfer_) return;
        transfer_->bytes = 0;
        if (disk_) disk_->set_reserved(transfer_->reserved, 0);
    }
    /// A transfer has lacked space. Returns the time until the next one, which doubles. The core
    /// asks for a transfer once per `interval`.
    duration pause_transfers(duration interval, instant now) {
        transfer_.get_or_make();
        transfer_->pause = std::clamp(2 * transfer_->pause, interval, 16 * interval);
        transfer_->retry_at = now + transfer_->pause - interval;
        return transfer_->pause;
    }
    /// A refused transfer has cost nothing, so its pause ends as soon as there is room.
    bool may_fetch(transfer whole, instant now) const {
        return !transfer_ || transfer_->retry_at <= now ||
               (is_transfer_refused_ && disk_->missing(charged(whole), whole.kind) == 0);
    }
    void on_installed() {
        if (!transfer_) return;
        transfer_->pause = {};
        transfer_->retry_at = instant::min();
    }

private:
    // A host's small replicas usually need neither. `reserved` is a share of the monitor's sum.
    struct save_state {
        std::uint64_t reserved = 0;
        std::uint64_t bytes = 0;      ///< that the running save has reserved at first
        std::uint64_t bytes_max = 0;  ///< its limit at first
        std::uint64_t margin = 0;     ///< that it leaves free
        std::uint64_t written = 0;
        bool is_limited = false;    ///< whether such a save is running
        std::uint64_t awaited = 0;  ///< the first measurement after the other copies have gone
        instant waits_since{};
        instant retry_at = instant::min();
    };
    struct transfer_state {
        std::uint64_t reserved = 0;
        std::uint64_t bytes = 0;  ///< as last reported
        instant active_at{};
        instant retry_at = instant::min();
        duration pause{};
    };

    bool is_measured() const { return disk_ && disk_->capacity() != 0; }
    std::uint64_t charged(transfer t) const { return t.bytes - (has_run_out_ ? 0 : t.uncertain); }
    void begin_save(std::uint64_t estimate) {
        save_->bytes_max = disk_->usable();
        save_->bytes = std::min(estimate, save_->bytes_max);
        save_->margin = disk_->log_margin();
        save_->written = 0;
        save_->is_limited = true;
        on_saved(0);
    }
    /// Other copies may take minutes, so the wait is bounded unless a compaction needs their space.
    bool must_wait(std::uint64_t bytes, bool compacts, instant now) {
        if (save_->retry_at + 5 * timeout_ < now) {
            save_->waits_since = now;
            save_->awaited = 0;
        }
        auto const next = disk_->measure_soon();
        if (disk_->reserved() + disk_->copies() != 0) {
            save_->awaited = 0;
            bool const is_blocked = compacts && disk_->reserved() != 0 && disk_->usable() < bytes;
            // Other replicas are about to delete the snapshots that they have replaced.
            bool const expects_room = compacts && copies_ < disk_->copies() &&
                                      disk_->missing(bytes, copy_kind::added) != 0;
            return is_blocked || now < save_->waits_since + (expects_room ? 120 : 5) * timeout_;
        }
        if (save_->awaited == 0) save_->awaited = next;
        return disk_->measurements() < save_->awaited;
    }

    space_monitor* disk_ = nullptr;
    duration timeout_;
    std::uint64_t copies_ = 0;  ///< its share of the monitor's sum
    core::on_demand<save_state> save_;
    core::on_demand<transfer_state> transfer_;
    storage storage_;
    bool is_save_refused_ = false;
    bool is_transfer_refused_ = false;
    bool has_run_out_ = false;  ///< of space during a load, so uncertain bytes come here
};

}  // namespace quorate::inline v1::driver

#endif
