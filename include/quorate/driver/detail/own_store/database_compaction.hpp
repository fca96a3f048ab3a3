// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_DATABASE_COMPACTION_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_DATABASE_COMPACTION_HPP

#include <algorithm>
#include <atomic>
#include <cassert>
#include <cstdint>
#include <quorate/core/detail/compaction.hpp>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/own_store/sync_schedule.hpp>
#include <quorate/driver/detail/snapshots/compaction_facts.hpp>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/failure.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// The strategy of a node whose database replaces regular snapshots. It syncs the database, and
/// then compacts the log (rule: sync-precedes-compaction). A snapshot exists only while a member or
/// a caller needs it. `compaction_strategy` documents the functions that all strategies have.
class database_compaction {
public:
    struct settings {
        std::uint64_t log_bytes = 0;  ///< see node_options::snapshot_log_bytes
        duration election_timeout{};
        bool is_hosted = false;
        bool shares_files = false;  ///< with its snapshots, as hard links
    };
    /// The readers of this node's snapshots.
    struct readers {
        bool has_member = false;
        bool has_caller = false;
    };
    struct decision {
        bool leaves_slowest = false;  ///< first stop waiting for the slowest receiver
        log_index compact_to;
    };

    explicit database_compaction(settings const& s)
        : syncs_{s.log_bytes},
          timeout_{s.election_timeout},
          uncommitted_{s.is_hosted ? 0U : 1U},
          is_hosted_{s.is_hosted},
          shares_files_{s.shares_files} {}

    static void start(snapshot_schedule&, log_index, bool) {}
    void ask(compaction_need need) { syncs_.ask(need); }
    void set_log_limit(snapshot_schedule&, log_quota log) { syncs_.set_log(log); }
    static bool on_log_nearly_full(snapshot_schedule&, log_quota, log_progress const&) {
        return false;
    }
    static log_index compaction_index(snapshot_schedule const&, log_index) { return {}; }
    /// Any other snapshot was deleted on purpose.
    static bool relies_on(snapshot_schedule const& schedule, snapshot_id const& id) {
        return id == schedule.newest();
    }
    static snapshot_id predecessor(snapshot_schedule const&) { return {}; }
    kept_snapshots kept(snapshot_schedule const& schedule, log_index stable, bool is_saving) const {
        // The snapshot that is being saved may be of the very entry that was synced.
        if (!schedule.newest().at.index) return {{is_saving ? log_id{} : syncs_.synced(), {}}, {}};
        return scheduled_snapshots(schedule, stable);
    }
    std::uint64_t state_bytes(snapshot_schedule const& schedule) const {
        auto const& newest = schedule.newest();
        return newest.at.index ? newest.digest.bytes : syncs_.state_bytes();
    }
    bool has_large_state(snapshot_schedule const& schedule, std::uint32_t chunk_bytes) const {
        return chunk_bytes < state_bytes(schedule);
    }
    std::uint64_t bytes_needed(snapshot_schedule const& schedule, snapshot_activity const&,
                               std::uint64_t) const {
        return state_bytes(schedule);
    }
    bool has_copies() const { return !shares_files_; }
    /// A backup or a member may still read old snapshots.
    static std::uint64_t count_copies(snapshot_schedule const& schedule,
                                      snapshot_activity const& activity,
                                      unlisted_snapshots const& others) {
        auto bytes = activity.saved_bytes + schedule.newest().digest.bytes + others.received_bytes;
        if (!schedule.keeps_only_newest()) bytes += schedule.older().digest.bytes;
        return activity.is_tidy ? bytes + others.unremoved_bytes
                                : std::max(bytes, others.last_count);
    }
    static std::uint64_t idle_bytes(snapshot_schedule const&, log_progress const&, bool) {
        return 0;
    }
    static void on_save_begun(bool) {}
    static void on_saved(instant, duration) {}

    // ---- the sync, a job of the lane that also saves snapshots

    bool is_syncing() const { return is_syncing_; }
    bool is_sync_due(snapshot_schedule const& schedule, log_progress const& at) const {
        if (at.applied <= uncommitted_ || at.stable < at.applied) return false;
        return syncs_.is_due(at.applied, at.applied_bytes, schedule.newest().at.index);
    }
    /// Precondition: no sync is running.
    void begin_sync(log_id applied, std::uint64_t applied_bytes) {
        assert(!is_syncing_);
        syncs_.begun(applied, applied_bytes);
        is_syncing_ = true;
    }
    /// Returns whether a sync has begun. A machine that defers its `apply` cannot be shared with
    /// the sync, so it must be idle, and is then paused.
    template <class Log, class Lane>
    bool begin_sync_if_due(snapshot_schedule const& schedule, log_progress const& at,
                           Log const& log, Lane& machine) {
        bool const defers = machine.traits().defers;
        if ((defers && machine.is_busy()) || !is_sync_due(schedule, at)) return false;
        begin_sync({*log.term_at(at.applied), at.applied}, at.applied_bytes);
        machine.rest(defers);
        return true;
    }
    /// Blocks, outside the strand. The first sync also calls `sync_directories`.
    /// Precondition: a sync has begun.
    template <class Machine, class SyncDirectories>
    void run_sync(Machine& machine, SyncDirectories sync_directories) {
        assert(is_syncing_);
        sync_failure_ = call_machine([] { return "synced its database"; },
                                     [&] { synced_bytes_ = machine.sync_commits(); });
        if (!sync_failure_ && !std::exchange(are_directories_synced_, true))
            sync_failure_ = sync_directories();
    }
    /// A failure must stop the node, because a later sync would not prove anything
    /// (rule: failed-sync-is-final). Precondition: a sync has begun.
    failure end_sync() {
        assert(is_syncing_);
        is_syncing_ = false;
        if (!sync_failure_) syncs_.ended(synced_bytes_);
        return std::move(sync_failure_);
    }
    /// Whether the lane's job waits in a host's queue. It may be called on any thread.
    void set_queued(bool is_queued) { is_queued_ = is_queued; }
    /// A received state has replaced the database that was synced.
    void on_installed() { syncs_.restart(); }
    /// The state counts as that after this entry, but the database still has an earlier position.
    void on_skipped(log_index to) { uncommitted_ = to; }

    // ---- in each batch, in this order

    /// `fetched` is the index of the snapshot that the node is receiving, if any.
    void observe(log_progress const& at, log_index fetched, bool has_stranded_member) {
        if (!is_hosted_) syncs_.bound_held_entries(at.base, at.applied_bytes);
        if (fetched) syncs_.on_fetch(fetched);
        if (has_stranded_member) syncs_.ask(compaction_need::soon);
    }
    /// Also drops the snapshot from the schedule, once a sync covers it and nobody needs it.
    decision compact(snapshot_schedule& schedule, log_progress const& at,
                     core::member_needs const& members, readers reading) {
        auto const newest = schedule.newest().at.index;
        bool const leaves_slowest = syncs_.must_leave_members(at.base, members);
        bool const is_sent = (members.wants_snapshot || reading.has_member) && !leaves_slowest &&
                             !syncs_.is_held_in_vain(newest, members);
        bool const is_lent = reading.has_caller || at.now < held_until_;
        if (newest && newest <= syncs_.synced().index && !is_sent && !is_lent) {
            syncs_.measured(schedule.newest().digest.bytes);
            schedule.begin({}, {});
        }
        return {leaves_slowest, syncs_.take_limit(at.base, at.applied, members)};
    }
    /// Makes a snapshot due if a member needs one. Returns whether that member's wait counts as
    /// progress. Unlike a caller's snapshot, this one does not wait until the log that was found at
    /// the start is applied: committing those entries may need that very member.
    bool save_for(core::member_needs const& members, snapshot_schedule& schedule,
                  snapshot_activity const& activity, bool waits_for_space) {
        bool const is_needed = members.wants_snapshot && !schedule.newest().at.index;
        schedule.set_needed(is_needed && !activity.is_saving);
        if (!is_needed) return false;
        return std::exchange(saved_bytes_, activity.saved_bytes) < activity.saved_bytes ||
               is_queued_ || waits_for_space;
    }
    /// Whether to try again to remove the old snapshots that were still being read.
    bool take_removal(bool has_unremoved, instant now) {
        bool const is_due = removal_at_ <= now;
        removal_at_ =
            has_unremoved && !is_due ? std::min(removal_at_, now + 3 * timeout_) : instant::max();
        return is_due;
    }

    /// Keeps the snapshot for a while: a backup asks for it in one call, and opens it in the next.
    void hold_snapshot(instant now) { held_until_ = now + timeout_; }
    /// The next time at which a snapshot may go, or else `other` if that is earlier. Times in the
    /// past do not count.
    instant deadline(instant now, instant other) const {
        auto first = instant::max();
        for (instant const due : {held_until_, removal_at_, other})
            if (now < due) first = std::min(first, due);
        return first;
    }

private:
    sync_schedule syncs_;
    duration timeout_;
    instant held_until_ = instant::min();
    instant removal_at_ = instant::max();
    std::uint64_t saved_bytes_ = 0;  ///< when the progress of a save was last examined
    log_index uncommitted_;          ///< an importer or a recovered node gets here without a commit
    bool is_hosted_;
    bool shares_files_;
    bool is_syncing_ = false;
    std::atomic<bool> is_queued_{false};
    // These belong to the job while it runs.
    bool are_directories_synced_ = false;
    std::uint64_t synced_bytes_ = 0;
    failure sync_failure_;
};

}  // namespace quorate::inline v1::driver

#endif
