// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_PAUSE_WARNING_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_PAUSE_WARNING_HPP

#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/time.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// Decides when to report that a snapshot has paused commands: at 100 ms, and then once for each
/// doubling of that limit. Pure.
class pause_warning {
public:
    /// False for the checkpoint of a database, to which neither remedy of the warning applies.
    static bool applies_to(machine_traits const& machine) {
        return !machine.freezes || !(machine.is_durable || machine.loads_in_place);
    }
    /// Empty if there is nothing new to report.
    [[gnu::cold]] std::string after(duration pause) {
        auto const ms = pause / std::chrono::milliseconds{1};
        if (ms < limit_ms()) return {};
        while (limit_ms() <= ms) ++doublings_;
        return "a snapshot paused writes for " + std::to_string(ms) +
               " ms; keep large data in a quorate::cow_map instead of a std::map, or give the "
               "state machine a fast freeze() (doc/state_machines.md#large-states)";
    }

private:
    std::int64_t limit_ms() const { return std::int64_t{100} << doublings_; }

    std::uint8_t doublings_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
