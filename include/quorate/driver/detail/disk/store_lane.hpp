// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_STORE_LANE_HPP
#define QUORATE_DRIVER_DETAIL_DISK_STORE_LANE_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/calls/without_exception.hpp>
#include <quorate/driver/detail/disk/read_queue.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/driver/detail/machine/turn_size.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

enum class disk_call : std::uint8_t { none, open, sync, read, maintain, close };

constexpr char const* to_string(disk_call c) {
    constexpr char const* names[] = {"none", "open", "sync", "read", "maintain", "close"};
    return names[static_cast<int>(c)];
}

/// What a blocking call gave.
struct disk_answer {
    disk_call what = disk_call::none;
    instant since{};  ///< when it was asked for
    failure bad;
    recovered_log log;  ///< of an open
    failure unusable;   ///< of an open: the log is fine, but no snapshot that it needs is
    /// Of a sync: the core's writes up to here are durable; none if no new one is.
    core::sequence upto;
    bool bound = false;  ///< of a sync: the binding to a cluster is durable, too
    read_job read;       ///< of a read: what was asked for
    entry_runs runs;     ///< of a read
};

/// Makes durable what was handed to a store that no node uses, and closes it.
template <class Store>
failure sync_and_close(Store& store) {
    store.begin_sync();
    auto bad = guarded("the log store", [&] { return store.sync(); });
    if (!bad) store.end_sync();
    store.close();
    return bad;
}

/// The time between two tries of a call that finds the system short of something.
struct shortage_pause {
    instant until = instant::max();  ///< max() while no pause is under way
    duration length{};               ///< of the last one; zero if there was none

    void begin(instant now) {
        using namespace std::chrono_literals;
        length = std::clamp<duration>(2 * length, 10ms, 1s);
        until = now + length;
    }
    /// True once: the next try is due.
    bool has_passed(instant now) {
        bool const passed = until <= now;
        if (passed) until = instant::max();
        return passed;
    }
};

/// The log store and the order of its blocking calls: one at a time, reads as read_queue allows,
/// one piece of maintenance between two syncs, and after a close nothing. The lane also knows which
/// of the core's writes a sync makes durable.
///
/// A blocking call goes like this: `begin` on the strand, `run` where it may block, `end` on the
/// strand. What it asks and gives stays in here meanwhile, and the strand does not touch it. A call
/// that found the system short of something is put off before `end`, and begins once more.
template <class Store>
class store_lane {
public:
    explicit store_lane(typename Store::options const& options) : store_{options} {}

    Store& store() { return store_; }

    /// What is staged next belongs to this write of the core, and to those before it.
    void begin_write(core::sequence number) {
        assert(std::max(staged_.upto, syncing_.upto) < number);
        staged_.upto = number;
    }
    void append(entry_run r) {
        staged_.add(r);
        appended_bytes_ += r.bytes.size();
        store_.append(std::move(r));
    }
    void save_ballot(ballot const& b) {
        store_.save_ballot(b);
        staged_.has_ballot = true;
    }
    /// The store's `load`. If its answer is wrong, this finds nothing, and the next read fails.
    /// Precondition: `out` is empty.
    std::uint32_t load(log_index first, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) {
        assert(out.empty());
        auto const count = store_.load(first, entries_max, bytes_max, out);
        if constexpr (!log_stores::log_sharer<Store>)
            if (entries_max < count || !are_consecutive({out.data(), out.size()}, first, count)) {
                wrong_load_ = first;
                out.clear();
                return 0;
            }
        return count;
    }
    void bind_cluster(cluster_id c) {
        store_.bind_cluster(c);
        staged_.binding = true;
    }

    /// This entry is committed and durable. The store gets its index with the next sync, mark or
    /// close (rule: committed-entries-stay). The call is ignored until the ballot is durable.
    void note_commit(log_index i) {
        if constexpr (log_stores::commit_keeper<Store>) {
            if (i <= commit_ || has_unsynced_ballot()) return;
            commit_ = i;
            unmarked_ = true;
            if constexpr (log_stores::log_sharer<Store>) save_commit();  // which has its own marks
        }
    }

    /// The node is idle for a while: asks for a sync in which the store leaves its durable mark
    /// behind what was synced last. Without that mark, damage of the last batch would be taken for
    /// a torn tail and cut (rule: damage-is-no-torn-tail; Z12).
    void want_mark() { mark_wanted_ = unmarked_ && !log_stores::log_sharer<Store>; }
    /// Of all entries since the start.
    std::uint64_t appended_bytes() const { return appended_bytes_; }
    /// When the last sync ended.
    instant synced_at() const { return synced_at_; }
    /// The size of the state machine's turns that suits this disk.
    turn_size const& turns() const { return turns_; }

    void want_open(open_request const& r) {
        opening_.get_or_make() = r;
        open_wanted_ = true;
    }
    void want(read_job r) { reads_.get_or_make().push(std::move(r)); }
    void want_close() { closing_ = true; }

    /// Whether the entries handed to the store and not durable yet have reached either bound.
    /// Without a bound they would fill the memory while a disk stalls.
    bool is_behind(std::uint64_t entries_max, std::uint64_t bytes_max) const {
        auto const next = next_ ? next_->what : handed{};
        return entries_max <= staged_.entries + next.entries + syncing_.entries ||
               bytes_max <= staged_.bytes + next.bytes + syncing_.bytes;
    }

    /// Takes the next call, if none is under way. False if there is nothing to do. A node that
    /// has `failed` only closes its store.
    bool begin(bool failed, instant now) {
        if (pause_.until != instant::max()) {
            // Who closes does not wait any more: what was not synced is lost, as in a crash.
            if (!closing_) return !failed && pause_.has_passed(now);
            what_ = disk_call::none;
            *call_ = {};
            next_.reset();
            pause_ = {};
        }
        if (call() != disk_call::none || closed_) return false;
        what_ = next(failed, now);
        if (what_ == disk_call::none) return false;
        begun_at_ = now;
        if (!is_shared_sync()) describe_call();
        if (what_ == disk_call::open) open_wanted_ = false;
        if (what_ == disk_call::sync) begin_sync();
        if constexpr (!log_stores::log_sharer<Store>)
            if (what_ == disk_call::read && wrong_load_)
                call_->bad = other_entries("load", *wrong_load_);
        if (what_ == disk_call::close && !failed) save_commit();
        if (what_ == disk_call::maintain) staged_.maintained = true;
        return true;
    }
    /// The call that `begin` took, until `end`.
    disk_call call() const { return what_; }
    /// Whether the call that `begin` took is a sync that should be offered to `submit`. A slow disk
    /// gains nothing by that.
    bool may_submit() const {
        return call() == disk_call::sync && !is_short() && last_sync_ < quick_sync;
    }
    /// In place of `run`, on the strand (log_submitter). False if `run` must follow.
    bool submit(int signal) {
        return attempt([&] { return store_.submit_sync(signal); });
    }
    /// Submits the call if it may be. True: the caller waits for the sync_signal. False: `run` must
    /// follow. `has_executor`: there is one for the disk.
    template <class Signal, class Strand>
    bool submit_with(Signal& signal, Strand const& strand, bool has_executor) {
        if (!store_.submits() || !may_submit()) return false;
        // Without an executor for the disk, a job on the caller's own waits for the answer. Such a
        // context can count on it that `poll` leaves no sync under way.
        if (!has_executor) return static_cast<void>(submit(-1)), false;
        int const descriptor = signal.open(strand);
        return 0 <= descriptor && submit(descriptor);
    }
    /// Whether the staged entries should not wait for the submitted sync (log_overlapper). A fast
    /// disk gains too little for the smaller batches, and other calls must get their turns.
    /// Precondition: a submitted sync is in flight.
    bool wants_overlap() {
        assert(call() == disk_call::sync);
        return staged_.entries != 0 && overlap_sync <= turns_.shortest_sync() && !has_next() &&
               !closing_ && !call_->bad && (!reads_ || reads_->empty()) && !is_maintenance_due();
    }
    /// Starts the write of the next sync, if the store can. Precondition: `wants_overlap()`.
    void submit_next(int signal, instant now) {
        assert(wants_overlap());
        auto& next = next_.get_or_make();
        save_commit();
        if (!attempt([&] { return store_.submit_next_sync(signal); })) return;
        next = {std::exchange(staged_, {}), now};
        turns_.on_overlap();
    }
    /// Whether the sync that `begin` took was started by `submit_next`, and has ended already. Its
    /// signal may then have been taken for that of the previous sync.
    bool has_ended_early() const { return syncing_.is_early && has_ended(); }
    /// On the strand, after a signal. False: the signal was early, and `confirm` would wait.
    bool has_ended() const {
        if constexpr (requires { store_.has_sync_ended(); }) return store_.has_sync_ended();
        else return true;
    }
    /// On the strand, behind the signal. True: `end` follows. False: `run` must follow.
    bool confirm() {
        return !call_->bad && attempt([&] { return store_.confirm_sync(); });
    }

    /// Blocks. Called where the store may block.
    void run() {
        if (is_shared_sync()) describe_call();
        if (call_->bad && !is_short()) return;  // `submit`, `confirm` or `load` has failed
        call_->bad = guarded("the log store", [&]() -> failure {
            switch (call_->what) {
                case disk_call::open: {
                    auto opened = store_.open(*opening_);
                    call_->log = std::move(opened.first);
                    return std::move(opened.second);
                }
                case disk_call::sync: return store_.sync();
                case disk_call::read: {
                    auto const& r = call_->read;
                    return driver::checked_read(store_, r.first, r.entries_max, r.bytes_max,
                                                call_->runs);
                }
                case disk_call::maintain:
                    if constexpr (log_stores::log_maintainer<Store>) return store_.maintain();
                    break;
                case disk_call::close: store_.close(); break;
                case disk_call::none: break;
            }
            return {};
        });
    }

    /// In place of `run` for the sync of a shared log. If it has only made writes of the core
    /// durable, it returns the last one, and the call has ended. Otherwise `end` follows as usual.
    core::sequence run_shared_sync(instant now) {
        assert(is_shared_sync());
        auto bad = guarded("the log store", [&] { return store_.sync(); });
        if (bad || is_short() || syncing_.binding || !syncing_.upto) {
            describe_call();
            call_->bad = std::move(bad);
            return {};
        }
        what_ = disk_call::none;
        return end_sync(now - begun_at_, now).upto;
    }
    /// What `run` is about to open the store with; null if it makes another call.
    open_request* opening() { return call() == disk_call::open ? &*opening_ : nullptr; }
    /// What `run` gave, if the store is open now; otherwise null. Called where `run` was.
    disk_answer* opened() { return call() == disk_call::open && !call_->bad ? &*call_ : nullptr; }

    /// Closes the store that `run` has opened, so that the call fails. Called where `run` was.
    /// Precondition: `opened`.
    [[gnu::cold]] void reject_opening(failure why) {
        assert(opened());
        call_->bad = std::move(why);
        static_cast<void>(guarded("the log store", [&] {
            store_.close();
            return failure{};
        }));
    }
    /// What the log rests on is lost or lies beyond it, so it begins anew behind this base if the
    /// node can get the rest from the others (rule: lost-log-has-no-vote). Called where `run` was.
    /// Precondition: `opened`.
    void begin_anew(log_base const& base) {
        assert(opened());
        call_->bad = guarded("the log store", [&] {
            auto const& found = call_->log;
            if (found.joined != in_repair)
                if (auto const why =
                        opening_->refuse_repair(found.configurations, found.identity)) {
                    call_->unusable.text = codecs::concat(
                        {"the snapshots that the log needs are damaged: ", found.note, "; ",
                         why.text});
                    return failure{};
                }
            store_.close();
            opening_->anew = &base;
            auto [log, bad] = store_.open(*opening_);
            log.note = found.note;
            if (log.joined == in_repair && log.base == base.at) {  // not every store can do it
                log.note += codecs::concat(
                    {log.note.empty() ? "" : "; ", "the log was reset to start after entry ",
                     base.at.index.value, ", and this node will fetch the rest from the leader"});
                call_->unusable = {};
            }
            call_->log = std::move(log);
            return std::move(bad);
        });
    }

    /// Puts the call off if it found a shortage: it did nothing, and is made again after a pause,
    /// which grows. False if the call has ended. Whoever opens the store is told at once instead
    /// (rule: shortage-is-no-damage; Z71).
    bool put_off(instant now) {
        if (call_->bad.code != errc::store_shortage || call_->what == disk_call::open) return false;
        pause_.begin(now);
        return true;
    }
    /// When a call that was put off, or must wait, is due; instant::max() if there is none.
    instant deadline() const {
        if (call() != disk_call::none) return pause_.until;
        return reads_ ? reads_->deadline() : instant::max();
    }
    /// Has the call under way found a shortage before?
    bool is_short() const { return pause_.length != duration{}; }
    /// The notices for the first time that a call is put off, and for its success.
    std::string shortage_notice() const { return call_->bad.text + "; retrying until it succeeds"; }
    static constexpr char const* recovery_notice =
        "the resource shortage is over, and the log works again";

    disk_answer end(instant now) {
        assert(call_->what != disk_call::none);
        pause_ = {};
        if (call_->what == disk_call::open) {
            opening_.reset();
            commit_ = call_->log.commit;
        }
        if (call_->what == disk_call::close) closed_ = true;
        if (call_->what == disk_call::read)
            reads_->on_read(count_bytes(call_->runs), call_->since, now);
        if (call_->what == disk_call::sync && !call_->bad) {
            auto const done = end_sync(now - call_->since, now);
            call_->upto = done.upto;
            call_->bound = done.binding;
        }
        what_ = disk_call::none;
        return std::exchange(*call_, {});
    }
    void release_memory() {
        if (call() != disk_call::none) return;
        call_.reset();
        if (reads_ && reads_->empty()) reads_.reset();
    }

private:
    static constexpr duration quick_sync = std::chrono::milliseconds{10};
    static constexpr duration overlap_sync = std::chrono::microseconds{500};

    void save_commit() {
        if constexpr (log_stores::commit_keeper<Store>)
            if (commit_) store_.save_commit(commit_);
    }
    bool has_unsynced_ballot() const {
        return staged_.has_ballot || syncing_.has_ballot || (next_ && next_->what.has_ballot);
    }
    bool has_next() const { return next_ && next_->what.entries != 0; }
    template <class Call>
    bool attempt(Call call) {
        bool succeeded = false;
        call_->bad = guarded("the log store", [&] { return succeeded = call(), failure{}; });
        return succeeded;
    }
    /// Chooses the next call. A read is moved from the queue to `call_`.
    disk_call next(bool failed, instant now) {
        // Closing would wait for that write too, and could then not leave the durability mark.
        if (has_next() && !failed) return disk_call::sync;
        if (closing_) return disk_call::close;
        if (failed) return disk_call::none;
        if (open_wanted_) return disk_call::open;
        bool const is_due = is_maintenance_due();
        if (is_due && !staged_.maintained) return disk_call::maintain;
        bool const is_staged = store_.staged();
        if (auto read = reads_ ? reads_->take(now, is_staged || mark_wanted_) : std::nullopt) {
            call_.get_or_make().read = std::move(*read);
            // Without syncs, maintenance takes turns with the reads.
            if (!is_staged) staged_.maintained = false;
            return disk_call::read;
        }
        if (is_staged) return disk_call::sync;
        if (is_due) return disk_call::maintain;
        return mark_wanted_ ? disk_call::sync : disk_call::none;
    }
    bool is_maintenance_due() {
        if constexpr (log_stores::log_maintainer<Store>) return store_.is_maintenance_due();
        else return false;
    }
    void begin_sync() {
        bool const is_early = has_next();
        syncing_ = std::exchange(is_early ? next_->what : staged_, {});
        syncing_.is_early = is_early;
        if (is_early) call_->since = next_->since;
        unmarked_ = store_.staged();
        mark_wanted_ = false;
        save_commit();
        store_.begin_sync();
    }

    /// What was handed to the store, or done there, between two syncs.
    struct handed {
        core::sequence upto;  ///< the core's newest write in it; none if it holds none
        std::uint64_t entries = 0;
        std::uint64_t bytes = 0;
        bool has_ballot = false;
        bool binding = false;     ///< the store was bound to a cluster
        bool maintained = false;  ///< a piece of maintenance was done
        bool is_early = false;    ///< its write started during the previous sync
        void add(entry_run const& r) {
            entries += r.count;
            bytes += r.bytes.size();
        }
    };

    struct early_sync {
        handed what;  ///< without entries if there is none
        instant since{};
    };

    handed end_sync(duration took, instant now) {
        last_sync_ = took;
        synced_at_ = now;
        store_.end_sync();
        auto const done = std::exchange(syncing_, {});
        if constexpr (!log_stores::log_sharer<Store>)  // which has all entries in memory
            reads_.get_or_make().on_synced(done.entries, done.bytes, last_sync_);
        if (done.entries != 0) turns_.on_synced(last_sync_);
        return done;
    }
    /// Such a sync needs a `disk_answer` only if it is unusual.
    bool is_shared_sync() const {
        return log_stores::log_sharer<Store> && what_ == disk_call::sync;
    }
    void describe_call() {
        call_.get_or_make().what = what_;
        call_->since = begun_at_;
    }

    Store store_;
    std::uint64_t appended_bytes_ = 0;
    log_index commit_;
    handed staged_;   ///< since the last sync began
    handed syncing_;  ///< what the sync in flight took
    core::on_demand<early_sync> next_;
    duration last_sync_{};  ///< how long it took
    instant synced_at_{};
    instant begun_at_{};  ///< of the call in flight
    core::on_demand<read_queue> reads_;
    turn_size turns_;
    disk_call what_ = disk_call::none;  ///< of `call_`
    bool unmarked_ = false;             ///< a sync or a commit came after the last mark
    bool mark_wanted_ = false;
    core::on_demand<disk_answer> call_;  ///< the one in flight, if any
    shortage_pause pause_;               ///< before that one is made again
    core::on_demand<open_request> opening_;
    /// The first entry of a `load` whose answer was wrong.
    [[no_unique_address]] std::conditional_t<log_stores::log_sharer<Store>, std::monostate,
                                             std::optional<log_index>>
        wrong_load_;
    bool open_wanted_ = false;
    bool closing_ = false;
    bool closed_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
