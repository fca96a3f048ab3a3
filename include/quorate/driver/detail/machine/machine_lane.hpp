// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_LANE_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_LANE_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/replica_clock.hpp>
#include <quorate/driver/detail/machine/turn_size.hpp>
#include <quorate/driver/detail/own_store/result_checker.hpp>
#include <quorate/driver/detail/waiters/read_waiters.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/options.hpp>
#include <quorate/time.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// How far the state machine has applied the log. Each committed entry is applied once, in the
/// order of the log (rule: commit-never-falls).
class apply_cursor {
public:
    explicit apply_cursor(std::uint64_t retain_bytes_max) : retain_bytes_max_{retain_bytes_max} {}

    void start_at(log_index base) { applied_ = base; }
    void restart_at(log_index at) {
        applied_ = at;
        retained_.reset();
        retained_bytes_ = 0;
    }
    log_index applied() const { return applied_; }

    /// The entries up to `upto`, so many bytes of the log, were applied.
    void advance(log_index upto, std::uint64_t bytes) {
        assert(applied_ <= upto);
        applied_ = upto;
        if (bytes != 0)
            retained_.get_or_make().push_back({applied_, bytes}), retained_bytes_ += bytes;
    }

    /// The index up to which the store may drop entries from memory; none if nothing new can be
    /// dropped. The newest applied entries, up to `retain_bytes_max` bytes, are kept for followers
    /// and watchers that are a little late: otherwise each of them would make this node read its
    /// disk. Entries up to `unneeded` go sooner, so that new entries reuse memory that is still in
    /// the processor's cache.
    log_index releasable(log_index unneeded = {}) {
        log_index upto;
        while (retained_bytes_ > retain_bytes_max_ ||
               (retained_bytes_ > reserve_bytes && retained_->front().last <= unneeded)) {
            upto = retained_->front().last;
            retained_bytes_ -= retained_->front().bytes;
            retained_->pop_front();
        }
        return upto;
    }
    void release_memory() {
        if (retained_bytes_ == 0) retained_.reset();
    }

private:
    /// Kept even if it is unneeded: this node may become the leader of a follower that lacks it.
    static constexpr std::uint64_t reserve_bytes = 512U << 10U;

    struct slice {
        log_index last;
        std::uint64_t bytes = 0;
    };

    log_index applied_;
    std::uint64_t retain_bytes_max_;
    core::on_demand<core::ring<slice>> retained_;  ///< applied and still in memory, oldest first
    std::uint64_t retained_bytes_ = 0;
};

/// Owns the state machine, and gives it its work turn by turn: committed entries, and the reads
/// that wait for them.
///
/// A turn goes like a call of the disk: `begin` on the strand, `run` where the machine may be slow,
/// `end` on the strand, which does not touch the turn meanwhile, except to cancel a read.
template <class Policies>
class machine_lane {
    using store_type = typename Policies::log_store;
    using clock_type = typename Policies::clock;

public:
    machine_lane(hosted_machine machine, store_lane<store_type>& disk,
                 node_options<Policies> const& options)
        : hosted_{in_role(std::move(machine), options.witness)},
          time_{hosted_.traits().time},
          checker_{hosted_.traits().result_calls},
          clock_{options.clock},
          disk_{disk},
          cursor_{options.core.inflight_bytes_max},
          // Without an executor for the machine, heartbeats and timers run between two turns.
          turn_length_{options.core.heartbeat_interval / 10} {}

    machine_traits const& traits() const { return hosted_.traits(); }
    /// For the jobs that save and load the state.
    hosted_machine& hosted() { return hosted_; }
    hosted_machine const& hosted() const { return hosted_; }
    replica_clock& time() { return time_; }
    replica_clock const& time() const { return time_; }
    auto& checker() { return checker_; }
    auto const& checker() const { return checker_; }

    /// The log was applied up to `base`, and said `past` up to there.
    void start_at(log_index base, log_past const& past) {
        cursor_.start_at(base);
        time_.on_loaded(base);
        past_ = past;
        tell_level();
    }
    log_index applied() const { return cursor_.applied(); }
    /// What the log says up to there. Precondition: not busy.
    log_past const& past() const {
        assert(!busy_);
        return past_;
    }
    seen_index& seen() { return seen_; }
    seen_index const& seen() const { return seen_; }
    /// All that was applied since the node started, in bytes of the log, with its marks.
    std::uint64_t applied_bytes() const { return applied_bytes_; }
    /// The log has a mark more.
    void count_mark() {
        if constexpr (requires { store_type::mark_bytes; })
            applied_bytes_ += store_type::mark_bytes;
    }
    bool is_busy() const { return busy_; }
    /// Whether no turn, save or load has the machine to itself.
    bool is_free() const { return !busy_ && !rests_ && !awaits_state_; }
    /// While its storage is being checked, the machine must not be replaced or destroyed.
    bool is_checking() const { return is_checking_; }
    void set_checking(bool is_checking) { is_checking_ = is_checking; }
    /// Whether the next turn only resets fields of the state, and may block.
    bool is_reset_next() const { return !busy_ && turn_ && turn_->is_reset_next; }

    /// Pauses the machine for a save, a load or a sync: no turn begins.
    void rest(bool must) { rests_ = must; }
    /// No turn begins either while the machine does not have the state of the log: before its data
    /// is imported or replaced, and after `replace` if it loads in place.
    void await_state(bool must) { awaits_state_ = must; }

    /// The next turn that applies an entry ends with `sync_commits`, which the machine must have.
    void sync_next_commit() { must_sync_ = true; }

    /// After `run`: the end of a deferred `apply` that is still to come, or null.
    machines::apply_signal* pending_apply() const { return turn_->pending.get(); }
    /// After `run`: whether the turn needs another `run` once that has come.
    bool is_suspended() const { return turn_->is_suspended; }
    /// True once for a turn that began before this time.
    bool take_overdue(instant limit) {
        return began() < limit && !std::exchange(is_overdue_, true);
    }

    /// The commands reach a multiple of this many bytes now and then. There the machine rests until
    /// `pass_point`, so that its state can be saved. The next point was chosen before the size of
    /// the newest snapshot was known, so it moves on to a multiple of a new spacing.
    void save_each(std::uint64_t bytes) {
        if (std::exchange(spacing_, bytes) != bytes && has_points())
            point_ = (point_ + bytes - 1) / bytes * bytes;
    }
    bool is_at_point() const { return !busy_ && point_ <= past_.payload_bytes; }
    bool has_points() const { return point_ != never; }
    void pass_point() { point_ = next_point(); }
    /// A snapshot is due. It may hold only what this disk holds, so nothing more is applied.
    void stay_within_disk(bool must) { within_disk_ = must; }
    /// The machine that was loaded takes the place of this one: it has applied the log up to `at`.
    /// What was fetched for the old one is dropped. Precondition: not busy.
    void replace(log_index at, log_past const& past) {
        assert(!busy_);
        hosted_.replace();
        skip_to(at);
        past_ = past;
        point_ = never;
        awaits_state_ = traits().loads_in_place;
        tell_level();
    }
    /// The machine's state counts as that after `at`. Precondition: not busy.
    void skip_to(log_index at) {
        assert(!busy_);
        cursor_.restart_at(at);
        time_.on_loaded(at);
        if (turn_) {
            turn_->is_reset_next = false;
            turn_->entries = {};
        }
        read_.reset();
    }

    /// Makes the next turn. False if nothing is due, or a turn is in flight. `has_callers`: writes
    /// wait for their results. `reads` is null, here and in `end`, only if no read is pending.
    template <class Raft>
    bool begin(Raft const& raft, read_waiters* reads, bool has_callers, cluster_id cluster,
               instant now) {
        reached_point_ = false;
        if (!is_free()) return false;
        if (point_ == never && past_.payload_bytes != 0) pass_point();
        if (is_at_point()) return false;
        if (!reads && due(raft) <= applied() && (!turn_ || turn_->last <= applied())) return false;
        if (!turn_) make_turn();
        if (turn_->entries.empty()) {
            fetch(raft, has_callers);
            turn_->last = turn_->entries.empty()
                              ? cursor_.applied()
                              : std::min(turn_->entries.back().last(), due(raft));
        }
        if (reads) reads->take_ready(turn_->last, turn_->reads);
        if (turn_->entries.empty() && turn_->reads.empty()) return false;
        turn_->runs = {turn_->entries.data(), turn_->entries.size()};
        turn_->since = now;
        turn_->until = now + turn_length_;
        turn_->applied = cursor_.applied();
        turn_->past = past_;
        turn_->save_at = point_;
        turn_->has_callers = has_callers || static_cast<bool>(checker_);
        turn_->cluster = cluster;
        turn_->time = time_.begin_turn();
        return busy_ = true;
    }
    /// Blocks for as long as the machine takes.
    void run() {
        if (auto bad = hosted_.use_postponed_level()) return void(turn_->bad = std::move(bad));
        hosted_.run(*turn_,
                    {&clock_, [](void* clock) { return static_cast<clock_type*>(clock)->now(); }});
        if (!must_sync_ || turn_->bad || turn_->is_suspended || turn_->applied == applied()) return;
        must_sync_ = false;
        turn_->bad = call_machine([] { return "synced its database"; },
                                  [this] { static_cast<void>(hosted_.sync_commits()); });
    }
    /// Times a job that has the machine for itself. The simulator's `now` may inject a fault,
    /// which a measurement for the log must not do.
    hosts_clock stopwatch() {
        return {&clock_, [](void* clock) -> instant {
                    auto& c = *static_cast<clock_type*>(clock);
                    if constexpr (requires { instant{c.peek()}; }) return instant{c.peek()};
                    else return c.now();
                }};
    }
    /// What the commands of the turn gave. Valid between `run` and `end`.
    turn_results results() { return hosted_.results(); }
    /// When the last turn was made. Valid from `begin` until `release_memory`.
    instant began() const { return turn_->since; }
    /// Cancels a read of the turn that has not begun to run.
    void cancel(std::uint64_t id) {
        if (turn_) turn_->cancel(id);
    }

    /// Takes what the turn gave. Its failure ends the node. No follower or watcher is expected to
    /// ask for the entries up to `unneeded`.
    failure end(read_waiters* reads, log_index unneeded = {}) {
        assert(busy_);
        hosted_.forget_results();
        busy_ = false;
        past_ = turn_->past;
        reached_point_ = is_at_point();
        applied_bytes_ += turn_->bytes;
        // A shared log keeps all entries in memory, so it has none to release.
        cursor_.advance(turn_->applied, shares_log<Policies> ? 0 : turn_->bytes);
        turn_->bytes = 0;
        if (!turn_->bad) time_.end_turn(turn_->applied);
        if (turn_->applied == turn_->last) turn_->entries.clear();
        was_cut_ = false;
        is_overdue_ = false;
        if (!turn_->reads.empty()) end_reads(*reads);
        if (auto const upto = cursor_.releasable(unneeded)) disk_.store().release(upto);
        if (turn_->bad.code == errc::machine_failed && turn_->applied < turn_->last)
            turn_->bad.text += "; if all replicas stop here, see --salvage in doc/repair.md";
        return std::exchange(turn_->bad, {});
    }
    /// Could another turn begin at once?
    template <class Raft>
    bool has_more(Raft const& raft) const {
        if (is_at_point()) return reached_point_;  // the next batch may begin a snapshot
        return !busy_ && !rests_ && (was_cut_ || (cursor_.applied() < due(raft) && !asked_for_));
    }

    /// What the disk has read from `first` on. A failure ends the node.
    failure on_read(log_index first, entry_runs runs) {
        if (runs.empty() && applied() < first)
            return {errc::store_corrupt,
                    codecs::concat(
                        {"entry ", first.value,
                         " is committed, but is missing from this node's log; see doc/repair.md"})};
        asked_for_ = false;
        if (!runs.empty()) read_.get_or_make() = std::move(runs);
        return {};
    }

    void release_memory() {
        if (busy_) return;
        hosted_.release_memory();
        cursor_.release_memory();
        if (!turn_ || !turn_->entries.empty()) return;
        if (turn_->pending) turn_->entries = {};
        else turn_.reset();
    }
    /// The execution context is gone, and no turn is under way: destroys all handlers uncalled.
    void drop() {
        if (!turn_) return;
        auto const dropped = std::exchange(turn_->reads, {});
    }

private:
    /// At most this many entries and bytes are given in one turn. Without a disk, turns are small,
    /// so that the next writes of some callers travel while others still get their results.
    static constexpr std::uint32_t entries_max =
        store_type::blocking ? turn_size::entries_max : turn_size::entries_min;
    static constexpr std::uint64_t bytes_max = 1U << 20U;

    struct turn_with_entries : machine_turn {
        entry_runs entries{};  ///< owns what `runs` refers to
    };

    static hosted_machine in_role(hosted_machine machine, bool is_witness) {
        if (is_witness) machine.make_witness();
        return machine;
    }

    void make_turn() {
        auto& turn = turn_.get_or_make();
        turn.seen = &seen_;
        turn.isolates_resets = turn.may_suspend = true;
    }

    /// A lower level before an import would erase the fields of later releases.
    void tell_level() {
        auto const level = past_.era.level;
        if (traits().loads_in_place || awaits_state_) hosted_.postpone_level(level);
        else hosted_.use_level(level);
    }

    static constexpr std::uint64_t never = ~std::uint64_t{0};
    std::uint64_t next_point() const {
        return past_.payload_bytes == 0 ? never : (past_.payload_bytes / spacing_ + 1) * spacing_;
    }

    /// Up to here the log may be applied now. A machine that keeps its state itself gets only what
    /// this disk holds: otherwise a crash could leave a state of entries that the log may still
    /// replace (rule: snapshot-within-the-log).
    template <class Raft>
    log_index due(Raft const& raft) const {
        return within_disk_ || traits().is_durable ? raft.stable_index() : raft.commit();
    }

    void end_reads(read_waiters& reads) {
        auto const ran = std::exchange(turn_->answered, 0);
        reads.ended(ran);
        turn_->reads.erase(turn_->reads.begin(),
                           turn_->reads.begin() + static_cast<std::ptrdiff_t>(ran));
        was_cut_ = !turn_->reads.empty();
        reads.give_back(turn_->last, turn_->reads);
    }

    /// Gives the turn the entries that are next. If they are not in memory they are asked for from
    /// the disk, and come in a later batch.
    template <class Raft>
    void fetch(Raft const& raft, bool has_callers) {
        // This comes first, because `due` may have fallen during a read. A turn that ended before
        // the applied entry would never finish.
        if (due(raft) <= cursor_.applied()) return;
        if (read_) {
            turn_->entries = still_in_log(*read_, raft, raft.last_index());
            return read_.reset();
        }
        if (asked_for_) return;
        auto const first = next(cursor_.applied());
        auto count = entries_max;
        if (store_type::blocking && has_callers && !traits().prefers_large_turns)
            count = disk_.turns().entries(due(raft) - cursor_.applied());
        if (disk_.load(first, count, bytes_max, turn_->entries) != 0) return;
        asked_for_ = true;
        disk_.want({std::nullopt, first, entries_max, bytes_max});
    }

    hosted_machine hosted_;
    replica_clock time_;
    [[no_unique_address]] std::conditional_t<shares_log<Policies>, no_result_checker,
                                             result_checker>
        checker_;
    clock_type clock_;  ///< a copy, because the machine may run in another thread
    store_lane<store_type>& disk_;
    apply_cursor cursor_;
    duration turn_length_;
    log_past past_;
    seen_index seen_;
    core::on_demand<turn_with_entries> turn_;
    std::uint64_t spacing_ = std::uint64_t{1} << 26U;
    std::uint64_t point_ = never;  ///< machine_turn::save_at
    std::uint64_t applied_bytes_ = 0;
    bool busy_ = false;
    bool rests_ = false;
    bool awaits_state_ = false;
    bool is_overdue_ = false;
    bool is_checking_ = false;
    bool within_disk_ = false;
    bool must_sync_ = false;
    bool reached_point_ = false;  ///< by the last turn
    bool was_cut_ = false;        ///< the time of the last turn was over before its reads had run
    bool asked_for_ = false;      ///< the next entries, of the disk
    core::on_demand<entry_runs> read_;  ///< what it gave
};

}  // namespace quorate::inline v1::driver

#endif
