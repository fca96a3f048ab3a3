// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_STATE_FEED_HPP
#define QUORATE_RAW_DETAIL_STATE_FEED_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/raw/detail/import.hpp>
#include <quorate/raw/detail/io.hpp>
#include <quorate/raw/detail/protocol.hpp>
#include <quorate/raw/detail/record.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::raw {

/// Gives committed commands and snapshots to the caller's state, and compacts the log.
///
/// It applies only what is durable here. So whatever the caller saves, and whenever it does, its
/// state is never ahead of the log (rule: snapshot-within-the-log).
template <class Rules>
class state_feed {
public:
    /// A snapshot that is ahead of the log replaces it (rule: installation-is-resumed).
    [[gnu::cold]] state_feed(protocol<Rules>& p, stored_log const& found)
        : applied_{found.applied}, must_restore_{applied_ < found.snapshot.base.at.index} {
        unsaved_bytes_ = p.log().keys().bytes(found.snapshot.base.at.index, applied_);
        if (!p.error() && found.snapshot.cluster)
            if (auto bad = adopt(p, found.snapshot)) p.fail(std::move(bad));
        wants_save_ = p.is_importing();
    }

    log_index applied() const { return applied_; }
    log_index snapshot() const { return snapshot_.index; }
    /// The entry that must be loaded before `run` can continue; or none.
    log_index missing() const { return missing_; }
    void pause(bool is_paused) { is_paused_ = is_paused; }
    void request_snapshot() { wants_save_ = true; }

    /// Why this snapshot is of no use here.
    [[gnu::cold]] failure check(protocol<Rules> const& p, snapshot_header const& header) const {
        auto const& own = p.log().state();
        bool const is_first =
            p.is_importing() && header.cluster == imported_cluster(own.self.store, own.cluster);
        if (header.cluster != own.cluster && !is_first)
            return {errc::store_foreign,
                    "the snapshot does not belong to the cluster of this node's log; delete it"};
        if (header.base.at.index < snapshot_.index)
            return {errc::log_cut, "this node has a newer snapshot; delete this one"};
        return {};
    }

    /// Takes a durable snapshot, whichever member has saved it.
    [[gnu::cold]] failure adopt(protocol<Rules>& p, snapshot_header const& header) {
        auto bad = check(p, header);
        auto members = driver::decode_configurations<Rules>(header.base.configurations, bad);
        if (bad) return bad;
        auto const at = header.base.at;
        auto const& s = p.raft().state();
        bool const must_hold =
            at.index <= s.known_commit() || (p.leads() && header.term <= s.ballot.term);
        if (must_hold && !s.log.holds(at)) {  // (rule: contradiction-stops-the-node)
            p.fail({errc::log_conflict,
                    codecs::concat({"the snapshot of entry ", at.index.value,
                                    " contradicts this node's log, so a member has lost data; "
                                    "check that the storage keeps what it reports as durable"})});
            return p.error();
        }
        // One record ends an import, so a crash leaves the old cluster or the new one.
        if (header.cluster != p.log().state().cluster) p.log().bind(header.cluster);
        p.step([&](auto& raft, auto& out) {
            // The snapshot may be newer than the offer, and unknown to the leader that made it
            // (rule: snapshots-bring-their-term).
            raft.note_term(header.term, p.now(), out);
            raft.installed({at, {}}, std::move(members), p.now(), out);
        });
        snapshot_ = at;
        must_restore_ = must_restore_ || applied_ < p.raft().base().index;
        if (applied_ < at.index) p.end_fetch();
        compact_at_ = p.now();
        return {};
    }

    /// Called in each flush. A callback may change anything, so each step looks again.
    template <class Io>
    void run(protocol<Rules>& p, Io& io) {
        missing_ = {};
        failure const success;
        auto const before = applied_;
        for (int steps = 0; !is_paused_ && !p.error();) {
            if (auto const tag = p.requests().take_applied(applied_)) {
                io.completed(*tag, success);
            } else if (++steps == steps_max) {
                p.wake();
                break;
            } else if (!advance(p, io)) {
                break;
            }
        }
        if (p.error() || must_restore_) return;
        if (before != applied_) p.applied(applied_);
        p.log().cache().release(std::min(applied_, p.raft().held_by_all()));
        if (compact_at_ <= p.now() && snapshot_.index <= applied_) compact(p);
    }

private:
    /// So that a long catch-up leaves time for heartbeats.
    static constexpr int steps_max = 2048;
    static constexpr std::uint64_t retained_bytes_default = 64U << 20U;

    /// Makes one call that concerns the state. False if there is none to make.
    template <class Io>
    bool advance(protocol<Rules>& p, Io& io) {
        // Without the term in which an entry was committed, a restarted node could follow a
        // deposed leader, which contradicts the state (rule: committed-entries-stay).
        if (!p.log().is_ballot_durable()) return false;
        auto const stable = p.raft().stable_index();
        if (must_restore_ || (wants_save_ && may_save(p))) {
            if (must_restore_ && stable < snapshot_.index) return false;
            if constexpr (!with_snapshots<Io>) p.fail(no_snapshots());
            else if (must_restore_) restore(p, io);
            else save(p, io);
            return true;
        }
        if (offset_ == run_.size() && !read_next(p, stable)) return false;
        auto const header = codecs::load_entry_header(run_.data() + offset_);
        auto const command = run_.view().subspan(offset_ + entry_header_size, header.length);
        offset_ += header.encoded_size();
        applied_ = header.index;
        if constexpr (with_snapshots<Io>) {
            unsaved_bytes_ += header.encoded_size();
            auto const limit = p.options().snapshot_bytes;
            if (limit != 0 && limit <= unsaved_bytes_) wants_save_ = true;
        }
        if (header.kind == entry_kind::command) io.apply(header.index, command);
        return true;
    }

    bool may_save(protocol<Rules>& p) const {
        if (p.is_importing())
            return !p.first_snapshot().configuration.empty() && p.raft().last_index() <= applied_;
        // The caller could store an older snapshot over the one on which the log relies.
        return applied_ && snapshot_.index <= applied_;
    }

    bool read_next(protocol<Rules>& p, log_index stable) {
        if (std::exchange(offset_, 0) != 0) run_ = {};
        if (stable <= applied_) return false;
        if (next_run_ == runs_.size()) {
            auto const count = std::min<std::uint64_t>(stable - applied_, steps_max);
            p.read(next(applied_), static_cast<std::uint32_t>(count), 1U << 20U, runs_);
            next_run_ = 0;
        }
        if (runs_.empty()) missing_ = next(applied_);
        else run_ = std::move(runs_[next_run_++].bytes);
        return !run_.empty();
    }

    template <class Io>
    void save(protocol<Rules>& p, Io& io) {
        wants_save_ = false;
        unsaved_bytes_ = 0;
        writer header;
        write_snapshot_header(header, next_header(p));
        io.save_snapshot(applied(), header.view());
    }

    /// An import takes the next index, so the program's indexes and snapshots keep rising.
    [[gnu::cold]] snapshot_header next_header(protocol<Rules>& p) {
        auto const& raft = p.raft();
        if (!p.is_importing())
            return {p.envelope().cluster, raft.current_term(), raft.base_at(applied_)};
        auto& [at, configuration] = p.first_snapshot();
        if (!at.index) at.index = applied_ = next(applied_);
        auto const& own = p.log().state();
        snapshot_header first{imported_cluster(own.self.store, own.cluster), at.term, {at, {}}};
        first.base.configurations.push_back({at, configuration});
        return first;
    }

    template <class Io>
    void restore(protocol<Rules>& p, Io& io) {
        auto const at = snapshot_;
        p.requests().end_writes(at.index);
        must_restore_ = false;
        applied_ = at.index;
        offset_ = run_.size();
        next_run_ = runs_.size();
        unsaved_bytes_ = 0;
        auto const& bytes = io.restore_snapshot(at.index);
        snapshot_header header;
        auto const bad =
            read_snapshot_header(std::as_bytes(std::span{bytes.data(), bytes.size()}), header);
        if (bad || header.cluster != p.log().state().cluster || header.base.at != at)
            p.fail({errc::store_corrupt,
                    codecs::concat({"restore_snapshot did not return the header of snapshot ",
                                    at.index.value,
                                    "; keep each snapshot until snapshot_saved has accepted a "
                                    "newer one"})});
    }

    /// Only `adopt` sets the snapshot, so it is durable (rule: whole-or-no-snapshot).
    [[gnu::cold]] void compact(protocol<Rules>& p) {
        auto const index = snapshot_.index;
        auto const interval = p.options().snapshot_bytes;
        auto const bytes = interval != 0 ? interval : retained_bytes_default;
        // Entry 1 always goes, so that a new member gets the snapshot, and with it any data that
        // the state had before the log.
        auto const by_count = index - std::min(index.value - 1, p.options().retained_entries);
        auto const upto = std::max(by_count, p.log().keys().start_of_last(bytes, index));
        p.step([&](auto& raft, auto& out) {
            raft.snapshot_taken({snapshot_, {}}, upto, p.now(), out);
            // A member that receives a snapshot holds the log back (rule: receiving-is-progress).
            if (p.options().held_bytes_max < p.log().keys().bytes(raft.base().index, upto))
                raft.leave_slowest(p.now());
        });
        bool const is_done = upto <= p.raft().base().index;
        compact_at_ = is_done ? instant::max() : p.now() + p.options().core.heartbeat_interval;
    }

    log_index applied_;
    bool must_restore_;  // the state must be replaced by snapshot_
    log_id snapshot_;    // the newest durable one
    shared_bytes run_;   // committed entries; the one after applied_ is at offset_
    std::size_t offset_ = 0;
    entry_runs runs_;  // those from next_run_ on follow run_
    std::size_t next_run_ = 0;
    log_index missing_;
    std::uint64_t unsaved_bytes_ = 0;
    bool is_paused_ = false;
    bool wants_save_ = false;
    instant compact_at_ = instant::max();
};

}  // namespace quorate::inline v1::raw

#endif
