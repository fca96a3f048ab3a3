// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_RECEIVER_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_RECEIVER_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <iterator>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/snapshots/chunk_window.hpp>
#include <quorate/driver/detail/snapshots/load_guard.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/node/status.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Fetches a snapshot from another node, chunk by chunk, and loads a fresh machine from it. One at
/// a time: another request of the core replaces the one under way.
///
/// What blocks is a job: `begin` on the node's strand, `run` where it may block, `end` on the
/// strand, which does not touch what the job uses meanwhile. A failure ends the transfer and not
/// the node. What was received stays, and the core asks again.
template <class Policies>
class snapshot_receiver {
    using store_type = typename Policies::snapshot_store;

public:
    /// A witness fetches only the head, and stores it with an empty state
    /// (rule: witness-keeps-positions).
    explicit snapshot_receiver(snapshot_shelf<Policies>& shelf, bool is_witness = false)
        : shelf_{shelf}, is_witness_{is_witness} {}

    /// What the core asks for. The same again: it has not moved for a while.
    void fetch(core::fetch_request const& r) {
        if (is_wanted() && *wanted_ == r) now_->window.again(), now_->is_head_asked = false;
        wanted_.get_or_make() = r;
    }
    bool is_busy() const { return job_ != job::none; }
    /// Whether a second machine exists, or is being loaded.
    bool has_machine() const { return job_ == job::load || has_leftovers_; }
    /// Whether the job constructs, loads or destroys a second machine.
    bool calls_machine() const { return job_ == job::load || job_ == job::discard; }
    /// Whether the next job would load a second machine.
    bool is_load_next() const { return !is_busy() && is_wanted() && next_job() == job::load; }
    /// Whether it would destroy a second database that has committed a rejected state.
    bool is_undo_next() const { return !is_busy() && has_leftovers_ && must_undo_; }
    /// One of these two jobs has begun, and the running machine is paused. See `load_guard`.
    void guard(auto const&... arguments) { guard_.get_or_make(arguments...); }
    /// Whether that machine must stay paused.
    bool is_guarding() const { return guard_.has_value(); }
    /// The loaded machine has replaced it.
    void end_guard() { guard_.reset(); }
    /// Whether the last removal of old snapshots has left some, and no other one is due.
    bool has_unremoved() const { return is_tidy_ && has_unremoved_; }
    /// The size of the snapshots that remain besides the kept ones. Precondition: `is_tidy`.
    std::uint64_t unremoved_bytes() const {
        assert(is_tidy_);
        return unremoved_bytes_;
    }
    /// Whether the job loads a state of several chunks.
    bool loads_large_state() const { return job_ == job::load && 1 < now_->stored.digest.chunks; }
    /// Counts a job that waits for other groups' jobs as one more byte per `interval`, so that the
    /// leader does not time out (rule: waiting-is-not-a-timeout). Call it in each batch.
    void note_queued(bool is_queued, instant now, duration interval) {
        if (!is_wanted()) return;
        auto& since = now_->queued_at;
        if (!is_queued) {
            since.reset();
        } else if (!since) {
            since = now;
        } else if (interval <= now - *since) {
            since = now;
            ++now_->signs_of_life;
        }
    }
    /// To be added to the bytes that the core reports.
    std::uint64_t other_progress() const {
        return is_wanted() ? now_->signs_of_life + (guard_ ? guard_->bytes() : 0) : 0;
    }
    /// Ends the transfer. A load that is running fails soon.
    void stop() {
        wanted_.reset();
        loading_.must_end = true;
    }
    /// The disk is full. What was received of a snapshot that nobody asks for any more goes.
    void make_room() { lacks_room_ = true; }
    /// No snapshot may be saved meanwhile, because it could be taken for a received one.
    bool removes_uninstalled() const { return job_ == job::make_room && log_end_; }
    /// A member has fetched a snapshot from this node, which need not stay for it any more.
    void tidy() { is_tidy_ = false; }
    /// Is none left that is older than those of `kept`?
    bool is_tidy(kept_snapshots const& kept) const { return is_tidy_ && kept == kept_; }
    core::on_demand<core::fetch_request> const& wanted() const { return wanted_; }
    work_progress const& progress() const { return loading_; }
    /// Bytes received and bytes loaded. While they rise, up to twice the size of the snapshot, the
    /// core waits.
    std::uint64_t done() const {
        return is_wanted() ? now_->received + loading_.bytes.load(std::memory_order_relaxed) : 0;
    }
    void describe(snapshot_status& status) const {
        status.from = wanted_ ? wanted_->from.id : node_id{};
        status.done = done();
        status.of = wanted_ ? 2 * wanted_->what.digest.bytes : 0;
    }

    /// The size of the snapshot that is being written or loaded; 0 before the store has told how
    /// much of it is there already.
    std::uint64_t open_bytes() const {
        bool const is_open = now_ && now_->is_open && !now_->is_loaded;
        return is_open && is_wanted() ? now_->stored.digest.bytes : 0;
    }
    /// Whether a job still runs for a transfer that has ended.
    bool is_finishing() const { return now_ && is_busy() && !is_wanted(); }

    /// Asks for what is missing.
    template <class Raft, class Network>
    void ask(Raft const& raft, Network& network, instant now) {
        if (!is_wanted()) return;
        auto const& [from, what] = now_->of;
        auto const request = [&](std::uint32_t number) {
            messages::chunk_request const body{what, number};
            network.send(
                parcel{{raft.self(), from, raft.current_term(), raft.start(), body}, {}, {}});
        };
        if (!now_->head && !std::exchange(now_->is_head_asked, true)) request(what.digest.chunks);
        while (auto const number = now_->window.next(now)) request(*number);
    }

    /// An answer. Drops what was not asked for (rule: answer-names-its-request; Z47).
    /// `latency_max`: see `chunk_window::take`.
    void take(parcel&& p, start_number own_start, instant now, duration latency_max) {
        auto const& m = std::get<messages::chunk_reply>(p.message.body);
        if (!is_wanted() || p.message.from != now_->of.from || p.message.start != own_start ||
            m.snapshot != now_->of.what)
            return;
        if (m.error != errc::ok) return wanted_.reset();  // gone there; another one will be offered
        if (m.number == m.snapshot.digest.chunks) return take_head(p.body.view());
        if (now_->window.take(m.number, now, latency_max))
            now_->arrived.push_back({m.number, m.checksum, std::move(p.body)});
        else ++now_->signs_of_life;  // the wanted ones follow (rule: only-real-progress-counts)
    }

    /// Prepares the next job; false if there is nothing to do. First of all the snapshots go that
    /// are older than those of `kept`. With `log_end`, making room also removes the snapshots that
    /// were received but never installed, which could otherwise block all later ones.
    bool begin(kept_snapshots const& kept, std::optional<log_index> log_end = {}) {
        if (is_busy()) return false;
        log_end_ = log_end;
        if (kept != std::exchange(kept_, kept)) is_tidy_ = false;
        if (!is_wanted()) {
            now_.reset();  // the part that was received stays on the disk
            loading_.bytes = 0;
            loading_.must_end = false;
            if (wanted_)
                now_.get_or_make(*wanted_,
                                 is_witness_ ? snapshot_id{wanted_->what.at, {}} : wanted_->what);
        }
        job_ = next_job();
        if (job_ == job::write) now_->take_ready();
        return is_busy();
    }
    /// Blocks.
    void run(hosted_machine& machine) {
        auto bad = guarded("the snapshot store", [&]() -> failure {
            switch (job_) {
                case job::none: return {};
                case job::open: return open(*now_, machine);
                case job::write: return write(*now_);
                case job::load: return load(*now_, machine);
                case job::discard: return discard(machine);
                case job::tidy:
                    has_unremoved_ = !shelf_.remove_before(kept_);
                    unremoved_bytes_ = shelf_.bytes_besides(kept_);
                    return {};
                case job::make_room:
                    shelf_.remove_parts();
                    if (log_end_) shelf_.remove_after(std::max(*log_end_, committed_));
                    return {};
            }
            return {};
        });
        if (bad) failed_.get_or_make(std::move(bad));
    }
    /// Takes what the job gave. Gives the failure that ended the transfer; if `is_guarding` then
    /// and no machine is left, the failure must stop the node.
    failure end() {
        if (removes_uninstalled() && unremoved_bytes_ != 0) tidy();  // to count them again
        auto const done = std::exchange(job_, job::none);
        if (done == job::make_room) lacks_room_ = false;
        if (done == job::tidy) is_tidy_ = true;
        if (done == job::discard || done == job::load) has_leftovers_ = done == job::load;
        auto bad = failed_ ? std::move(*failed_) : failure{};
        failed_.reset();
        if (done == job::discard && guard_) {
            if (!bad) guard_.reset();
            return bad;
        }
        if (!is_wanted()) return {};
        if (done == job::write && bad.code == errc::store_corrupt &&
            now_->damaged != now_->draft.chunks()) {
            // A chunk was damaged on its way. The draft takes the right one. A second damaged copy
            // ends the transfer, and the core asks again later (rule: refusal-needs-progress).
            now_->damaged = now_->draft.chunks();
            now_->arrived.clear();
            now_->window.refuse(now_->draft.chunks());
        } else if (bad) {
            wanted_.reset();
            return bad;
        }
        if (done == job::open) now_->begin_pulling();
        if (done == job::write) now_->count();
        now_->is_loaded = done == job::load;
        return {};
    }

    /// The head of the snapshot from which a machine was loaded; null if none is ready.
    snapshot_head const* loaded() const {
        return is_wanted() && now_->is_loaded ? &*now_->head : nullptr;
    }
    /// That snapshot, as this node's store has it. Precondition: `loaded()`.
    snapshot_id stored() const {
        assert(loaded());
        return now_->stored;
    }
    /// The last snapshot whose state had another digest after its load. It is not in the store.
    snapshot_id rejected() const { return !is_busy() && rejected_ ? *rejected_ : snapshot_id{}; }
    /// The core has decided about that machine.
    void settled() { wanted_.reset(); }

private:
    enum class job : std::uint8_t { none, open, write, load, discard, tidy, make_room };
    struct chunk {
        std::uint32_t number = 0;
        std::uint32_t checksum = 0;
        shared_bytes bytes;
    };
    /// What is known of the snapshot that comes. A job uses the draft and what is written to it;
    /// the rest is the strand's.
    struct transfer {
        core::fetch_request of;
        snapshot_id stored;
        std::optional<snapshot_head> head{};
        chunk_window window{};
        std::vector<chunk> arrived{};
        std::vector<chunk> writing{};
        typename store_type::draft draft{};
        std::uint64_t received = 0;              ///< bytes
        std::optional<std::uint32_t> damaged{};  ///< the last chunk that arrived damaged
        std::optional<instant> queued_at{};      ///< when the current interval in the queue began
        std::uint64_t signs_of_life = 0;         ///< such intervals, and duplicates of chunks
        std::uint32_t unwritten_max = chunk_window::ahead_min;  ///< chunks; the job `open` sets it
        bool is_head_asked = false;
        bool is_open = false;
        bool is_whole = false;  ///< it was in the store before
        bool is_loaded = false;

        void begin_pulling() {
            is_open = true;
            auto const count = stored.digest.chunks;
            window = {is_whole ? count : draft.chunks(), count, unwritten_max, head->chunk_bytes};
            count_bytes();
        }
        /// What can be written now, in its order.
        void take_ready() {
            auto const ready = [&](chunk const& c) { return window.is_ready(c.number); };
            std::ranges::copy_if(arrived, std::back_inserter(writing), ready);
            std::erase_if(arrived, ready);
            std::ranges::sort(writing, {}, &chunk::number);
        }
        void count() {
            window.written(draft.chunks());
            count_bytes();
        }
        void count_bytes() {
            auto const chunks = is_whole ? stored.digest.chunks : draft.chunks();
            received = std::min(of.what.digest.bytes, std::uint64_t{head->chunk_bytes} * chunks);
        }
    };

    /// Whether the core still wants the transfer in progress. A stopped one must begin again.
    bool is_wanted() const { return now_ && wanted_ && now_->of == *wanted_ && !loading_.must_end; }

    job next_job() const {
        if (now_ && now_->is_loaded) return job::none;
        if (has_leftovers_) return job::discard;
        if (!is_tidy_) return job::tidy;
        if (!now_ && lacks_room_) return job::make_room;
        if (!now_ || !now_->head) return job::none;
        if (!now_->is_open) return job::open;
        if (now_->window.has_ready()) return job::write;
        return now_->window.is_whole() ? job::load : job::none;
    }
    void take_head(bytes_view bytes) {
        if (now_->head) return;
        reader in{bytes};
        auto head = snapshot_head::decode(in);
        if (!head || !in.done() || head->base.at != now_->of.what.at) return wanted_.reset();
        now_->head = std::move(head);
    }

    /// A snapshot that is here already need not come again: the process may have died between its
    /// last byte and its installation.
    failure open(transfer& t, hosted_machine const& machine) {
        if (auto f = check_state_types(machine.traits(), *t.head)) return f;
        if (machine.traits().loads_in_place)
            if (auto f = machine.traits().check_state_version(t.head->version)) return f;
        // Without a load that copies, the transfer is all that takes time. Buffering more chunks
        // keeps the network busy during each sync.
        if (machine.traits().linking) t.unwritten_max = 4 * chunk_window::ahead_min;
        auto const whole = shelf_.use([](store_type& s) { return s.list(); });
        t.is_whole = std::ranges::find(whole, t.stored) != whole.end();
        return t.is_whole ? failure{} : shelf_.receive(*t.head, t.stored, t.draft);
    }
    failure write(transfer& t) {
        auto const chunks = std::exchange(t.writing, {});
        for (auto const& c : chunks)
            if (auto f = t.draft.write({c.number, c.checksum, c.bytes.view()})) return f;
        return {};
    }
    failure discard(hosted_machine& machine) {
        must_undo_ = false;
        auto bad = guard_ ? guard_->release(machine) : failure{};
        machine.discard();
        return bad;
    }
    failure load(transfer& t, hosted_machine& machine) {
        if (guard_) guard_->remember(machine);
        if (!t.is_whole)
            if (auto f = shelf_.use([&](store_type& s) { return s.finish(t.draft).second; }))
                return f;
        // A machine that loads in place does so after the installation. New chunks are verified.
        bool const is_in_place = machine.traits().loads_in_place;
        std::string difference;
        auto bad = !is_in_place ? shelf_.load_and_compare(t.stored, machine, loading_, difference)
                   : t.is_whole ? shelf_.verify(t.stored, loading_, true)
                                : failure{};
        if (!bad && is_in_place) bad = shelf_.note_received(*t.head, machine.traits());
        if (!difference.empty()) rejected_.get_or_make() = t.stored;
        must_undo_ = !difference.empty() && machine.traits().is_durable;
        if (machine.traits().is_durable && t.stored.digest.bytes <= loading_.bytes)
            committed_ = std::max(committed_, t.stored.at.index);
        // One that was here before and is damaged would be found again. It must come anew.
        if (bad.code == errc::store_corrupt || !difference.empty())
            static_cast<void>(shelf_.use([&](store_type& s) { return s.remove(t.stored); }));
        return bad;
    }

    snapshot_shelf<Policies>& shelf_;
    core::on_demand<core::fetch_request> wanted_;
    core::on_demand<transfer> now_;
    core::on_demand<failure> failed_;
    core::on_demand<snapshot_id> rejected_;  ///< belongs to the job
    work_progress loading_;
    core::on_demand<load_guard> guard_;
    kept_snapshots kept_;
    std::uint64_t unremoved_bytes_ = 0;  ///< belongs to the job while `is_tidy_` is false
    std::optional<log_index> log_end_;
    /// A database may have committed this snapshot (rule: installation-is-resumed).
    log_index committed_;
    bool is_tidy_ = true;  ///< none was left that is older than these
    job job_ = job::none;
    bool has_leftovers_ = false;  ///< a machine stands beside the one at work
    bool must_undo_ = false;      ///< belongs to the job
    bool lacks_room_ = false;
    bool has_unremoved_ = false;  ///< belongs to the job while `is_tidy_` is false
    bool is_witness_;
};

}  // namespace quorate::inline v1::driver

#endif
