// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_LOAD_GUARD_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_LOAD_GUARD_HPP

#include <atomic>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/state_checksum.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Protects a running machine from a second one that loads a received snapshot
/// (rule: second-loads-are-guarded). The running machine is paused as long as the guard exists.
/// `remember` and `release` block, and belong to the receiver's jobs.
class load_guard {
public:
    /// For a load, if the two machines may share a store.
    load_guard() = default;
    /// For a second database that has committed a state which was then rejected: its digest need
    /// not see a load before the commit. The arguments describe the running machine.
    load_guard(log_id applied, std::uint64_t payload_bytes)
        : undo_{std::in_place, applied, payload_bytes} {}

    /// That `remember` has read, so that the sender sees progress.
    std::uint64_t bytes() const { return progress_.bytes.load(std::memory_order_relaxed); }

    /// Call it before the load. A machine that cannot be saved is not checked.
    [[gnu::cold]] void remember(hosted_machine& machine) {
        auto const [sum, bad] = state_checksum(machine, &progress_);
        before_ = bad ? std::nullopt : std::optional{sum};
    }
    /// Call it if the running machine is to continue. A failure must stop the node.
    [[gnu::cold]] failure release(hosted_machine& machine) const {
        if (undo_) return machine.commit_again(undo_->first, undo_->second);
        auto const [sum, bad] = state_checksum(machine);
        if (bad || !before_ || sum == *before_) return {};
        return {errc::machine_failed,
                "loading a snapshot into a second state machine has changed the running one, so "
                "they share a store; declare static constexpr bool loads_in_place = true "
                "(doc/existing_programs.md)"};
    }

private:
    work_progress progress_;
    std::optional<std::uint32_t> before_;
    std::optional<std::pair<log_id, std::uint64_t>> undo_;
};

}  // namespace quorate::inline v1::driver

#endif
