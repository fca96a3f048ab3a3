// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_IN_PLACE_LOAD_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_IN_PLACE_LOAD_HPP

#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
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

}  // namespace quorate::inline v1::driver

#endif
