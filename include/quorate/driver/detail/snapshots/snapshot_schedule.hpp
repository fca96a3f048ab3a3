// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SCHEDULE_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SCHEDULE_HPP

#include <algorithm>
#include <bit>
#include <chrono>
#include <cstdint>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// When this node takes its next snapshot, and which two it keeps. A value: time and sizes come in.
class snapshot_schedule {
public:
    /// `log_bytes`: see node_options::snapshot_log_bytes.
    explicit snapshot_schedule(std::uint64_t log_bytes) : log_bytes_{log_bytes} {}

    /// The log must stay below this many bytes, whatever the size of the state. Two intervals then
    /// take half of that, which leaves room for the writes during a save.
    void bound_log(std::uint64_t bytes) { interval_max_ = std::max<std::uint64_t>(bytes / 4, 1); }

    /// The node began with these two, or none.
    void begin(snapshot_id const& newest, snapshot_id const& older) {
        newest_ = newest;
        older_ = older;
    }
    /// It also began with this log, which is applied anew first. No caller gets a snapshot until
    /// then: it would lack what he had written before. A log of two intervals lacks one. Otherwise
    /// a node might be restarted ever anew before one is due: what is applied a second time counts
    /// without its marks. A durable machine does not apply the entries up to `held` again, so they
    /// would never count.
    void found_log(std::uint64_t bytes, log_index last, log_index held = {}) {
        replays_to_ = last;
        is_long_ = 2 * interval() <= bytes;
        if (is_long_ && newest_.at.index < held) hurry();
    }
    /// The machine has applied the log up to `at`, and the log ends there: a new leader may have
    /// cut what was found.
    void applied(log_index at, log_index log_end) {
        if (std::min(replays_to_, log_end) <= at) replays_to_ = {};
    }

    /// One was received and took the place of the log. Those of the old log are of no use any more.
    void replace(snapshot_id const& received, std::uint64_t applied_bytes) {
        begin(received, {});
        counted_ = applied_bytes;
    }

    /// This one cannot be read any more. It counts as never taken
    /// (rule: damaged-snapshot-is-replaced). If it was the newest, another one is due: a member may
    /// wait for it, without which the log that was found is never committed. False if it did not
    /// count before.
    bool lose(snapshot_id const& unreadable) {
        if (newest_.at.index <= unreadable.at.index) asked_ = is_owed_ = true;
        if (keeps_only_newest()) older_ = {};
        if (unreadable == newest_) newest_ = std::exchange(older_, {});
        else if (unreadable == older_) older_ = {};
        else return false;
        return true;
    }

    /// Not for a while behind one that failed, or that a member still receives.
    bool may_begin(instant now) const { return not_before_ <= now; }
    instant not_before() const { return not_before_; }
    /// Between two points, where all nodes save the same states, there are so many bytes of
    /// commands. It is a power of two, so that states of about one size have the same points. To
    /// write a snapshot costs at most twice as much as to write the log behind the last one did.
    std::uint64_t spacing() const { return std::bit_floor(std::max<std::uint64_t>(interval(), 1)); }
    /// A caller wants one, as of now.
    void ask() { asked_ = true; }
    /// Space is short or no snapshot is left, so one is due, even before the log that was found is
    /// applied.
    void hurry() { is_owed_ = true; }
    /// The same while `is_needed`. Otherwise not even one that has failed is repeated.
    void set_needed(bool is_needed) { is_owed_ = is_needed; }
    /// Is one due? It comes when the log has grown by an interval, and by so many quarters more:
    /// mostly one comes earlier, at a point (spacing). `applied_bytes`: all that the machine has
    /// applied since the node started, in bytes of the log.
    bool is_due(std::uint64_t applied_bytes, instant now, unsigned quarters = 0) const {
        if (!may_begin(now)) return false;
        return is_owed_ || ((asked_ || is_long_) && !replays_to_) ||
               bytes_until_due(applied_bytes, quarters) == 0;
    }
    std::uint64_t bytes_until_due(std::uint64_t applied_bytes, unsigned quarters) const {
        auto const most = interval() + quarters * (interval() / 4);
        return most - std::min(most, new_bytes(applied_bytes));
    }
    bool is_replaying() const { return static_cast<bool>(replays_to_); }
    /// A member may hold the log back while it receives a snapshot. Has the log grown by two
    /// intervals since? Then it waits no longer (rule: receiving-is-progress). It always waits for
    /// `held_bytes_min`: a log goes file by file, so that to cut it sooner would free no space.
    bool is_held_too_long(bool is_held, std::uint64_t applied_bytes) {
        if (!is_held) free_at_ = applied_bytes;
        return std::max(held_bytes_min, 2 * interval()) < applied_bytes - free_at_;
    }
    static constexpr std::uint64_t held_bytes_min = 32U << 20U;
    /// One begins, of what the machine has applied now. Is it what callers asked for?
    bool begun(std::uint64_t applied_bytes) {
        begun_at_ = applied_bytes;
        is_long_ = is_owed_ = false;
        if (replays_to_) return false;
        asked_ = false;
        return true;
    }
    /// A member receives this one. If it is the older one, no other begins before `until`: the disk
    /// would hold ever more of them (rule: receiving-is-progress).
    void sends(snapshot_id const& what, instant until) {
        if (what == older_ && what != newest_) not_before_ = std::max(not_before_, until);
    }
    /// The log is full, so the next one no longer waits for such a member. False if it did not.
    bool end_sending_pause(instant now) {
        if (may_begin(now) || pause_ != duration{}) return false;
        not_before_ = now;
        return true;
    }
    /// It is durable. False if the node has a newer one by now.
    bool taken(snapshot_id const& id) {
        pause_ = {};
        counted_ = std::max(counted_, begun_at_);
        if (id.at.index <= newest_.at.index) return false;
        older_ = newest_;
        newest_ = id;
        return true;
    }
    /// It failed: the next try comes after a pause, which grows, since a full disk stays full for a
    /// while.
    void failed(instant now) {
        using namespace std::chrono_literals;
        pause_ = std::clamp<duration>(2 * pause_, 1s, 64s);
        not_before_ = now + pause_;
        is_owed_ = true;
    }

    /// The next one need not wait for the pause after a failure.
    void end_pause() { not_before_ = instant::min(); }

    /// This one was read and found intact. If it is still the newest, the node gives up the older
    /// one and the entries between the two.
    void keep_only(snapshot_id const& verified) {
        if (verified == newest_) older_ = newest_;
    }
    bool keeps_only_newest() const { return older_ == newest_; }
    /// The part of `applied_bytes` that the newest one does not cover.
    std::uint64_t new_bytes(std::uint64_t applied_bytes) const { return applied_bytes - counted_; }

    snapshot_id const& newest() const { return newest_; }
    snapshot_id const& older() const { return older_; }
    /// The log may be cut up to here. If the newest snapshot turns out to be damaged, the one
    /// before it and the log behind it give the same state.
    log_index cut_to() const { return older_.at.index; }
    duration pause() const { return pause_; }

private:
    /// So many bytes of the log lie between two snapshots.
    std::uint64_t interval() const {
        return std::min(std::max(log_bytes_, newest_.digest.bytes), interval_max_);
    }

    std::uint64_t log_bytes_;
    std::uint64_t interval_max_ = ~std::uint64_t{0};
    snapshot_id newest_;
    snapshot_id older_;
    std::uint64_t counted_ = 0;  ///< what was applied up to the newest one
    std::uint64_t begun_at_ = 0;
    std::uint64_t free_at_ = 0;  ///< what was applied when nobody held the log back
    log_index replays_to_;       ///< none: what was found is applied
    bool is_long_ = false;       ///< what was found, and no snapshot was begun since
    bool asked_ = false;
    bool is_owed_ = false;  ///< the last one has failed or is lost, or space is short
    instant not_before_ = instant::min();
    duration pause_{};
};

}  // namespace quorate::inline v1::driver

#endif
