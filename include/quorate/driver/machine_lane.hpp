// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_MACHINE_LANE_HPP
#define QUORATE_DRIVER_MACHINE_LANE_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/ring.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/store_lane.hpp>
#include <quorate/driver/waiters/read_waiters.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// How far the state machine has applied the log. Each committed entry is applied once, in the
/// order of the log (rule: commit-never-falls).
class apply_cursor {
public:
    explicit apply_cursor(std::uint64_t retain_bytes_max) : retain_bytes_max_{retain_bytes_max} {}

    void start_at(log_index base) { applied_ = base; }
    void restart_at(log_index at) {
        applied_ = at;
        retained_.clear();
        retained_bytes_ = 0;
    }
    log_index applied() const { return applied_; }

    /// The entries up to `upto`, so many bytes of the log, were applied.
    void advance(log_index upto, std::uint64_t bytes) {
        assert(applied_ <= upto);
        applied_ = upto;
        if (bytes != 0) retained_.push_back({applied_, bytes}), retained_bytes_ += bytes;
    }

    /// The index up to which the store may drop entries from memory; none if nothing new can be
    /// dropped. The newest applied entries, up to `retain_bytes_max` bytes, are kept for followers
    /// that are a little late: otherwise each of these followers would make this node read its
    /// disk.
    log_index releasable() {
        log_index upto;
        while (retained_bytes_ > retain_bytes_max_ && !retained_.empty()) {
            upto = retained_.front().last;
            retained_bytes_ -= retained_.front().bytes;
            retained_.pop_front();
        }
        return upto;
    }

private:
    struct slice {
        log_index last;
        std::uint64_t bytes = 0;
    };

    log_index applied_;
    std::uint64_t retain_bytes_max_;
    core::ring<slice> retained_;  ///< applied and still in memory, oldest first
    std::uint64_t retained_bytes_ = 0;
};

/// What the state machine is given, turn by turn: committed entries, and the reads that wait for
/// them.
///
/// A turn goes like a call of the disk: `begin` on the strand, applier::run where the machine may
/// be slow, `end` on the strand, which does not touch the turn meanwhile.
template <class Store>
class machine_lane {
public:
    /// `is_durable`: the machine keeps its state itself. It gets only what this disk holds: a crash
    /// could else leave a state of entries that the log may still replace
    /// (rule: snapshot-within-the-log).
    machine_lane(store_lane<Store>& disk, std::uint64_t retain_bytes_max, bool is_durable)
        : disk_{disk}, cursor_{retain_bytes_max}, is_durable_{is_durable} {}

    /// The log was applied up to `base`, and said `past` up to there.
    void start_at(log_index base, log_past const& past) {
        cursor_.start_at(base);
        turn_.past = past;
    }
    log_index applied() const { return cursor_.applied(); }
    /// What the log says up to there. Precondition: not busy.
    log_past const& past() const {
        assert(!busy_);
        return turn_.past;
    }
    seen_index const& seen() const { return turn_.seen; }
    /// All that was applied since the node started, in bytes of the log, with its marks.
    std::uint64_t applied_bytes() const { return applied_bytes_; }
    /// The log has a mark more.
    void count_mark() {
        if constexpr (requires { Store::mark_bytes; }) applied_bytes_ += Store::mark_bytes;
    }
    bool is_busy() const { return busy_; }

    /// No turn begins while the machine must rest, since its state is being saved.
    void rest(bool must) { rests_ = must; }
    /// The commands reach a multiple of this many bytes now and then. There the machine rests until
    /// `pass_point`, so that its state can be saved.
    void save_each(std::uint64_t bytes) { spacing_ = bytes; }
    bool is_at_point() const { return !busy_ && point_ <= turn_.past.payload_bytes; }
    bool has_points() const { return point_ != never; }
    void pass_point() { point_ = next_point(); }
    /// A snapshot is due. It may hold only what this disk holds, so nothing more is applied.
    void stay_within_disk(bool must) { within_disk_ = must; }
    /// Another machine takes the place of this one: it has applied the log up to `at`. What was
    /// fetched for the old one is dropped. Precondition: not busy.
    void restart_at(log_index at, log_past const& past) {
        assert(!busy_);
        cursor_.restart_at(at);
        turn_.past = past;
        point_ = never;
        runs_.clear();
        read_.clear();
    }
    machine_turn& turn() { return turn_; }

    /// Makes a turn that lasts so long at most. False if nothing is due, or a turn is under way.
    template <class Raft>
    bool begin(Raft const& raft, read_waiters& reads, instant now, duration lasts) {
        reached_point_ = false;
        if (busy_ || rests_) return false;
        if (point_ == never && turn_.past.payload_bytes != 0) pass_point();
        if (is_at_point()) return false;
        if (runs_.empty()) {
            fetch(raft);
            turn_.last =
                runs_.empty() ? cursor_.applied() : std::min(runs_.back().last(), due(raft));
        }
        reads.take_ready(turn_.last, turn_.reads);
        if (runs_.empty() && turn_.reads.empty()) return false;
        turn_.runs = {runs_.data(), runs_.size()};
        turn_.since = now;
        turn_.until = now + lasts;
        turn_.applied = cursor_.applied();
        turn_.save_at = point_;
        return busy_ = true;
    }

    /// Takes what the turn gave. Its failure ends the node.
    failure end(read_waiters& reads) {
        assert(busy_);
        busy_ = false;
        reached_point_ = is_at_point();
        applied_bytes_ += turn_.bytes;
        cursor_.advance(turn_.applied, std::exchange(turn_.bytes, 0));
        if (turn_.applied == turn_.last) runs_.clear();
        was_cut_ = false;
        if (!turn_.reads.empty()) end_reads(reads);
        if (auto const upto = cursor_.releasable()) disk_.store().release(upto);
        return std::exchange(turn_.bad, {});
    }
    /// Could another turn begin at once?
    template <class Raft>
    bool has_more(Raft const& raft) const {
        if (is_at_point()) return reached_point_;  // the next batch may begin a snapshot
        return !busy_ && !rests_ && (was_cut_ || (cursor_.applied() < due(raft) && !asked_for_));
    }

    /// What came from the disk.
    void on_read(entry_runs runs) {
        asked_for_ = false;
        read_ = std::move(runs);
    }

    /// The execution context is gone, and no turn is under way: destroys all handlers uncalled.
    void drop() { auto const dropped = std::exchange(turn_.reads, {}); }

private:
    /// At most this many entries and bytes are given in one turn. With a disk, callers who hear of
    /// their writes together also write together, and share the next sync. Without one, the next
    /// writes of some travel while others are still being told.
    static constexpr std::uint32_t entries_max = Store::blocking ? 1024 : 128;
    static constexpr std::uint64_t bytes_max = 1U << 20U;

    static constexpr std::uint64_t never = ~std::uint64_t{0};
    std::uint64_t next_point() const {
        return turn_.past.payload_bytes == 0 ? never
                                             : (turn_.past.payload_bytes / spacing_ + 1) * spacing_;
    }

    /// Up to here the log may be applied now.
    template <class Raft>
    log_index due(Raft const& raft) const {
        return within_disk_ || is_durable_ ? raft.stable_index() : raft.commit();
    }

    void end_reads(read_waiters& reads) {
        auto const ran = std::exchange(turn_.answered, 0);
        reads.ended(ran);
        turn_.reads.erase(turn_.reads.begin(),
                          turn_.reads.begin() + static_cast<std::ptrdiff_t>(ran));
        was_cut_ = !turn_.reads.empty();
        reads.give_back(turn_.last, turn_.reads);
    }

    /// Gives the turn the entries that are next. If they are not in memory they are asked for from
    /// the disk, and come in a later batch.
    template <class Raft>
    void fetch(Raft const& raft) {
        if (!read_.empty()) return keep_what_the_log_holds(raft, std::exchange(read_, {}));
        if (asked_for_ || due(raft) <= cursor_.applied()) return;
        auto const first = next(cursor_.applied());
        if (disk_.store().load(first, entries_max, bytes_max, runs_) != 0) return;
        asked_for_ = true;
        disk_.want({std::nullopt, first, entries_max, bytes_max});
    }

    /// While the disk read, a new leader may have cut off what was read, and other entries that
    /// stand there now may be committed. So only entries whose term the core knows at their index
    /// are applied (rule: apply-what-the-log-holds).
    template <class Raft>
    void keep_what_the_log_holds(Raft const& raft, entry_runs const& read) {
        for (auto const& run : read) {
            std::uint32_t same = 0;
            bool all = true;
            for_each_entry(run, [&](entry_view const& e) {
                all = all && raft.term_at(e.header.index) == e.header.term;
                if (all) ++same;
            });
            if (same != 0) runs_.push_back(sub_run(run, 0, same));
            if (!all) break;
        }
    }

    store_lane<Store>& disk_;
    apply_cursor cursor_;
    machine_turn turn_;
    std::uint64_t spacing_ = std::uint64_t{1} << 26U;
    std::uint64_t point_ = never;  ///< machine_turn::save_at
    entry_runs runs_;              ///< that the turn is about
    std::uint64_t applied_bytes_ = 0;
    bool is_durable_;
    bool busy_ = false;
    bool rests_ = false;
    bool within_disk_ = false;
    bool reached_point_ = false;  ///< by the last turn
    bool was_cut_ = false;        ///< the time of the last turn was over before its reads had run
    bool asked_for_ = false;      ///< the next entries, of the disk
    entry_runs read_;             ///< what it gave
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
