// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_REGULAR_COMPACTION_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_REGULAR_COMPACTION_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/driver/detail/snapshots/compaction_facts.hpp>
#include <quorate/driver/detail/snapshots/early_compaction.hpp>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// The strategy of a node that saves snapshots at regular intervals, and compacts its log up to the
/// second newest. `compaction_strategy` documents the functions that all strategies have. Pure.
class regular_compaction {
public:
    static void start(snapshot_schedule& schedule, log_index base, bool has_found_damage) {
        // A member that needs the compacted entries gets a snapshot, so there must be one.
        if (base && !schedule.newest().at.index) schedule.hurry();
        if (has_found_damage) schedule.ask();
    }
    void ask(compaction_need need) { early_.ask(need); }
    static void set_log_limit(snapshot_schedule& schedule, log_quota log) {
        schedule.bound_log(log.limit);
    }
    bool on_log_nearly_full(snapshot_schedule& schedule, log_quota log, log_progress const& at) {
        // While the machine lags, each snapshot would delay it and free next to nothing.
        early_.ask(at.applied < at.stable ? compaction_need::trim : compaction_need::forced);
        // A member that receives a snapshot slowly must not stop the writes.
        return log.is_reached() && (schedule.end_sending_pause(at.now) ||
                                    at.base < compaction_index(schedule, at.applied));
    }
    /// A durable machine may lag behind the snapshots at a start, and then still needs the log.
    static log_index compaction_index(snapshot_schedule const& schedule, log_index applied) {
        auto const index = schedule.cut_to();
        return index <= applied ? index : log_index{};
    }
    static bool relies_on(snapshot_schedule const&, snapshot_id const&) { return true; }
    static snapshot_id predecessor(snapshot_schedule const& schedule) { return schedule.newest(); }
    static kept_snapshots kept(snapshot_schedule const& schedule, log_index stable, bool) {
        return scheduled_snapshots(schedule, stable);
    }
    static std::uint64_t state_bytes(snapshot_schedule const& schedule) {
        return schedule.newest().digest.bytes;
    }
    static bool has_large_state(snapshot_schedule const& schedule, std::uint32_t) {
        return 1 < schedule.newest().digest.chunks;
    }
    std::uint64_t bytes_needed(snapshot_schedule const& schedule, snapshot_activity const& activity,
                               std::uint64_t applied_bytes) const {
        if (is_replacing_) return state_bytes(schedule);
        if (!activity.is_tidy) return 0;  // an old snapshot is being removed
        auto const next = state_bytes(schedule) + schedule.new_bytes(applied_bytes);
        if (!activity.is_saving) return next;
        auto const covered =
            activity.is_verifying ? schedule.older().digest.bytes : activity.saved_bytes;
        return next - std::min(next, covered);
    }
    bool has_copies() const { return is_replacing_; }
    /// Precondition: `has_copies()`.
    std::uint64_t count_copies(snapshot_schedule const& schedule, snapshot_activity const& activity,
                               unlisted_snapshots const& others) {
        assert(has_copies());
        is_replacing_ = activity.is_saving || others.is_sent || !activity.is_tidy ||
                        (early_.is_asked() && !schedule.keeps_only_newest());
        auto const bytes = is_replacing_ ? state_bytes(schedule) : 0;
        bool const is_writing = activity.is_saving && !activity.is_verifying;
        return is_writing ? std::min(bytes, activity.saved_bytes) : bytes;
    }
    std::uint64_t idle_bytes(snapshot_schedule const& schedule, log_progress const& at,
                             bool has_points) const {
        if (is_replacing_ || early_.is_asked() || schedule.is_replaying() ||
            !schedule.may_begin(at.now) || at.base < schedule.cut_to() ||
            at.stable < schedule.newest().at.index)
            return 0;
        return schedule.bytes_until_due(at.applied_bytes, has_points);
    }
    void on_save_begun(bool is_space_short) { is_replacing_ = is_replacing_ || is_space_short; }
    void on_saved(instant now, duration took) {
        if (is_replacing_) early_.ask(compaction_need::trim);
        early_.on_saved(now, took);
    }

    // ---- early compaction, when space is short (rule: compaction-comes-first)

    bool has_early_step() const { return early_.is_asked(); }
    /// Makes a snapshot due if that helps. Returns true if the newest one must be verified first.
    /// Call it while no snapshot is due or in progress. Precondition: `has_early_step()`.
    bool take_early_step(snapshot_schedule& schedule, log_progress const& at) {
        assert(has_early_step());
        if (!schedule.may_begin(at.now)) return false;
        auto const& newest = schedule.newest();
        auto const step = early_.next({.keeps_only_newest = schedule.keeps_only_newest(),
                                       .is_held = at.base < newest.at.index,
                                       .has_new_entries = newest.at.index < at.applied,
                                       .new_bytes = schedule.new_bytes(at.applied_bytes),
                                       .state_bytes = newest.digest.bytes},
                                      at.now);
        if (step == early_compaction::step::save) schedule.hurry();
        return step == early_compaction::step::verify;
    }
    /// When a postponed step is due.
    instant early_step_at(snapshot_schedule const& schedule, instant now) const {
        bool const is_paused = has_early_step() && !schedule.may_begin(now);
        return std::min(early_.deadline(now), is_paused ? schedule.not_before() : instant::max());
    }

private:
    early_compaction early_;
    /// The host is short of space, so the last snapshot is deleted as soon as the new one has been
    /// verified. Otherwise a backup of all groups could double the used space.
    bool is_replacing_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
