// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_LOAD_STRATEGY_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_LOAD_STRATEGY_HPP

#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/failure.hpp>
#include <quorate/observer.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::driver {

/// Loads a received snapshot into the machine at work (rule: loads-in-place-restart). It is a job
/// of the lane `save`, so no save runs beside it.
class in_place_load {
public:
    in_place_load(snapshot_id const& what, member_id from, log_index applied)
        : what_{what}, from_{from}, applied_{applied} {}

    /// How far the machine had come before.
    log_index applied() const { return applied_; }
    bool runs() const { return runs_; }
    /// After `run`: the sender and the snapshot, if the loaded state has another digest.
    std::optional<core::fetch_request> rejected() const {
        if (difference_.empty()) return std::nullopt;
        return core::fetch_request{from_, what_};
    }

    /// True once. The store is not touched until a start would load this snapshot, too.
    bool begin(log_index stable) { return what_.at.index <= stable && !std::exchange(runs_, true); }
    /// Blocks. A stop waits for it, so that the program is not left with half a store.
    template <class Shelf>
    [[gnu::cold]] void run(Shelf& shelf, hosted_machine& machine) {
        work_progress unstoppable;
        failed_ = guarded("the snapshot store", [&] {
            return shelf.load_and_compare(what_, machine, unstoppable, difference_);
        });
    }
    /// Lets the machine continue, or stops the node.
    template <class Pump, class Lane, class Announcer>
    [[gnu::cold]] void end(Pump& pump, Lane& machine, Announcer& announcer) const {
        if (failed_)
            return pump.fail(
                {failed_.code, failed_.text + "; the next start loads the snapshot again"});
        machine.await_state(false);
        announcer.tell(events::snapshot_installed{what_.at, from_.id});
    }

private:
    snapshot_id what_;
    member_id from_;
    log_index applied_;
    bool runs_ = false;
    // These belong to the job.
    failure failed_;
    std::string difference_;
};

/// How a received snapshot becomes the state of the node. The constructor chooses one method:
///
/// - The receiver loads a second machine beside the running one, and the installation swaps them.
/// - The same with the running machine paused, because the two may share a store
///   (rule: second-loads-are-guarded).
/// - The installation comes first, and then an `in_place_load` overwrites the running machine.
///
/// This choice is independent of the `compaction_strategy`.
template <class Policies>
class load_strategy {
public:
    /// Why a job of the receiver needs the running machine to be paused. `for_undo`: the job
    /// destroys a second database that has committed a rejected state.
    enum class pause : std::uint8_t { none, for_load, for_undo };
    struct fetch_result {
        failure error;          ///< has ended the transfer
        bool is_fatal = false;  ///< the running machine cannot continue, so the node must stop
    };

    explicit load_strategy(machine_traits const& machine)
        : method_{machine.loads_in_place     ? method::in_place
                  : machine.pauses_for_loads ? method::beside_paused
                                             : method::beside} {}

    // ---- around each job of the receiver

    /// Call it before the job begins. A job with a pause must wait until the machine is idle.
    template <class Receiver>
    pause next_pause(Receiver const& receiver) const {
        if (receiver.is_undo_next()) return pause::for_undo;
        return method_ == method::beside_paused && receiver.is_load_next() ? pause::for_load
                                                                           : pause::none;
    }
    /// The job has begun. `why` is the result of `next_pause`.
    template <class Receiver, class Lane, class Raft>
    static void begin_fetch(pause why, Receiver& receiver, Lane& machine, Raft const& raft) {
        if (why == pause::none || !receiver.has_machine()) return;
        auto const at = machine.applied();
        if (why == pause::for_undo)
            receiver.guard(log_id{raft.term_at(at).value_or(term{}), at},
                           machine.past().payload_bytes);
        else receiver.guard();
        machine.rest(true);
    }
    /// Ends the job, and also the pause if the second machine is gone.
    template <class Receiver, class Lane>
    static fetch_result end_fetch(Receiver& receiver, Lane& machine) {
        bool const was_paused = receiver.is_guarding();
        auto error = receiver.end();
        if (was_paused && !receiver.is_guarding()) machine.rest(false);
        bool const is_fatal = error && was_paused && !receiver.has_machine();
        return {std::move(error), is_fatal};
    }

    // ---- the installation

    /// A load in place must not overwrite a state that is being saved.
    bool may_install(bool is_saving) const {
        return !is_loading() && !(is_in_place() && is_saving);
    }
    /// The receiver's snapshot has replaced the log, and now replaces the state. If `is_loading`
    /// afterwards, that is not complete yet. Precondition: no load in place is pending.
    template <class Receiver, class Lane, class Past>
    void install(Receiver& receiver, Lane& machine, Past const& past) {
        assert(!is_loading());
        auto const what = receiver.stored();
        if constexpr (can_load_in_place)
            if (is_in_place()) load_.get_or_make(what, receiver.wanted()->from, machine.applied());
        machine.replace(what.at.index, past);
        if (receiver.is_guarding()) machine.rest(false);
        receiver.end_guard();
    }

    // ---- the load in place, a job of the lane that also saves snapshots

    /// Whether such a load is pending or running.
    bool is_loading() const { return can_load_in_place && load_; }
    /// Precondition: `is_loading`.
    in_place_load& load() const {
        assert(is_loading());
        return *load_;
    }
    /// Hands over the load after its job, so that the caller can report the result.
    /// Precondition: `is_loading`.
    core::on_demand<in_place_load> take_load() {
        assert(is_loading());
        return std::move(load_);
    }

private:
    enum class method : std::uint8_t { beside, beside_paused, in_place };
    /// The engine of a host has no code for loads in place.
    static constexpr bool can_load_in_place = !is_hosted<Policies>;

    bool is_in_place() const { return can_load_in_place && method_ == method::in_place; }

    core::on_demand<in_place_load> load_;
    method method_;
};

}  // namespace quorate::inline v1::driver

#endif
