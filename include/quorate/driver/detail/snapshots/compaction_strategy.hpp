// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_COMPACTION_STRATEGY_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_COMPACTION_STRATEGY_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/own_store/database_compaction.hpp>
#include <quorate/driver/detail/snapshots/compaction_facts.hpp>
#include <quorate/driver/detail/snapshots/regular_compaction.hpp>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/node/options.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// Decides when a node saves snapshots, which ones it keeps, and how far it compacts its log.
/// `choose` selects `regular_compaction` or `database_compaction`. That happens at run time,
/// because an engine does not know the type of its state machine.
class compaction_strategy {
    // These come first, because their return types are deduced.
    template <class F>
    auto visit(F f) {
        return database_ ? f(*database_) : f(regular_);
    }
    template <class F>
    auto visit(F f) const {
        return database_ ? f(*database_) : f(regular_);
    }

public:
    /// `log_bytes`: see node_options::snapshot_log_bytes.
    explicit compaction_strategy(std::uint64_t log_bytes) : schedule_{log_bytes} {}
    /// No log is long enough to make a snapshot of a database due.
    explicit compaction_strategy(database_compaction::settings const& database)
        : schedule_{std::uint64_t{1} << 60U} {
        database_.get_or_make(database);
    }
    /// The strategy for a node with these options and this state machine.
    template <class Policies, class Machine>
    [[gnu::cold]] static compaction_strategy choose(node_options<Policies> const& options,
                                                    Machine& machine) {
        auto const& traits = machine.traits();
        auto const log_bytes = options.snapshot_log_bytes;
        if ((is_hosted<Policies> || options.snapshots_on_demand) && machine.syncs())
            return compaction_strategy{
                database_compaction::settings{log_bytes, options.core.election_timeout,
                                              is_hosted<Policies>, traits.linking != nullptr}};
        // The entries of a witness are small, and its snapshots are empty.
        return compaction_strategy{options.witness ? log_bytes / 32 + 1 : log_bytes};
    }

    snapshot_schedule& schedule() { return schedule_; }
    snapshot_schedule const& schedule() const { return schedule_; }
    /// For the steps that only one strategy has. With a database, `regular()` is inactive.
    regular_compaction& regular() { return regular_; }
    /// Null unless a database replaces regular snapshots.
    database_compaction* database() const { return database_ ? &*database_ : nullptr; }
    bool has_regular_snapshots() const { return !database_; }
    bool is_syncing() const { return database_ && database_->is_syncing(); }

    /// Call it once the schedule has the restored snapshots. The log begins after `base`.
    void start(log_index base, bool has_found_damage) {
        visit([&](auto& s) { s.start(schedule_, base, has_found_damage); });
    }
    /// Asks to free space before that would be due.
    void ask(compaction_need need) {
        visit([&](auto& s) { s.ask(need); });
    }
    void set_log_limit(log_quota log) {
        visit([&](auto& s) { s.set_log_limit(schedule_, log); });
    }
    /// Returns whether the leader must stop waiting for its slowest receiver of a snapshot.
    bool on_log_nearly_full(log_quota log, log_progress const& at) {
        return visit([&](auto& s) { return s.on_log_nearly_full(schedule_, log, at); });
    }
    /// How far the snapshots allow the log to be compacted.
    log_index compaction_index(log_index applied) const {
        return visit([&](auto& s) { return s.compaction_index(schedule_, applied); });
    }
    /// Forgets an unreadable snapshot. Returns whether the node has relied on it.
    bool lose(snapshot_id const& id) {
        return visit([&](auto& s) { return s.relies_on(schedule_, id); }) && schedule_.lose(id);
    }
    /// The snapshot that the next save verifies, and with which it shares files, if any.
    snapshot_id predecessor() const {
        return visit([&](auto& s) { return s.predecessor(schedule_); });
    }
    /// Snapshots that are older than these may be removed.
    kept_snapshots kept(log_index stable, bool is_saving) const {
        return visit([&](auto& s) { return s.kept(schedule_, stable, is_saving); });
    }
    std::uint64_t state_bytes() const {
        return visit([&](auto& s) { return s.state_bytes(schedule_); });
    }
    /// Whether a snapshot has several chunks.
    bool has_large_state(std::uint32_t chunk_bytes) const {
        return visit([&](auto& s) { return s.has_large_state(schedule_, chunk_bytes); });
    }
    /// The disk space that snapshots will still take, if the state grows as fast as the log.
    std::uint64_t bytes_needed(snapshot_activity const& activity,
                               std::uint64_t applied_bytes) const {
        return visit([&](auto& s) { return s.bytes_needed(schedule_, activity, applied_bytes); });
    }
    /// Whether there may be snapshots that take space only until they have been used.
    bool has_copies() const {
        return visit([](auto& s) { return s.has_copies(); });
    }
    /// Their bytes. Call it in each batch while `has_copies()`.
    std::uint64_t count_copies(snapshot_activity const& activity,
                               unlisted_snapshots const& others) {
        return visit([&](auto& s) { return s.count_copies(schedule_, activity, others); });
    }
    /// How many more bytes can be applied before the strategy has work.
    std::uint64_t idle_bytes(log_progress const& at, bool has_points) const {
        return visit([&](auto& s) { return s.idle_bytes(schedule_, at, has_points); });
    }
    /// `is_space_short`: the disk cannot keep the previous snapshot beside the new one.
    void on_save_begun(bool is_space_short) {
        visit([&](auto& s) { s.on_save_begun(is_space_short); });
    }
    void on_saved(instant now, duration took) {
        visit([&](auto& s) { s.on_saved(now, took); });
    }
    /// A caller may soon open the newest snapshot.
    void hold_snapshot(instant now) {
        if (database_) database_->hold_snapshot(now);
    }
    /// A received snapshot has replaced the state and the log.
    void on_installed(snapshot_id const& id, std::uint64_t applied_bytes) {
        schedule_.replace(id, applied_bytes);
        if (database_) database_->on_installed();
    }
    /// When a postponed snapshot or step is due. At rest, no heartbeat starts a batch for it.
    instant postponed_until(instant now, std::uint64_t applied_bytes) const {
        auto const retry_at = schedule_.not_before();
        bool const is_postponed = now < retry_at && schedule_.is_due(applied_bytes, retry_at);
        return std::min(regular_.early_step_at(schedule_, now),
                        is_postponed ? retry_at : instant::max());
    }

private:
    snapshot_schedule schedule_;
    regular_compaction regular_;
    core::on_demand<database_compaction> database_;
};

}  // namespace quorate::inline v1::driver

#endif
