// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SNAPSHOTS_LOAD_GUARD_HPP
#define QUORATE_DRIVER_SNAPSHOTS_LOAD_GUARD_HPP

#include <cstdint>
#include <optional>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/machine/state_checksum.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Protects a running machine while a second one loads a received snapshot, unless the program has
/// declared that the two share nothing (rule: second-loads-are-guarded). The running machine is
/// paused from `begin` until `end`. The other functions block, and belong to the receiver's jobs.
class load_guard {
public:
    void begin() { is_active_ = true; }
    void end() { is_active_ = false; }
    bool is_active() const { return is_active_; }

    /// Call it before the load. A machine that cannot be saved is not checked.
    [[gnu::cold]] void remember(hosted_machine& machine) {
        auto const [sum, bad] = state_checksum(machine);
        before_ = bad ? std::nullopt : std::optional{sum};
    }
    /// Call it if the running machine is to continue. Fails if the load has changed its state.
    [[gnu::cold]] failure check(hosted_machine& machine) const {
        auto const [sum, bad] = state_checksum(machine);
        if (bad || !before_ || sum == *before_) return {};
        return {errc::machine_failed,
                "loading a snapshot into a second state machine has changed the running one, so "
                "they share a store; declare static constexpr bool loads_in_place = true "
                "(doc/existing_programs.md)"};
    }

private:
    std::optional<std::uint32_t> before_;
    bool is_active_ = false;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
