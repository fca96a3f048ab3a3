// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_CHANGES_HPP
#define QUORATE_NODE_CHANGES_HPP

#include <chrono>
#include <cstdint>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1 {

/// A command that a node has applied.
template <class Command>
struct change {
    entry_place at;
    std::uint32_t level = 0;  ///< of the cluster then: what state_machine's use_level is told
    Command what;
};

/// `async_changes(after, confirm_after{5s}, token)`: if no command arrives within `wait`, the node
/// asks the leader whether that is really so. Zero asks at once, and more than a year counts as one
/// year. The call also fails when the node loses its leader.
struct confirm_after {
    template <class Rep, class Period>
    constexpr explicit confirm_after(std::chrono::duration<Rep, Period> time)
        : wait{clocks::capped(time)} {}

    duration wait;
};

/// What `node::async_changes` gives: commands, and not what they did. Who keeps a copy of the state
/// applies them to a machine of the same type, which began with the state that was read. Otherwise
/// a write that a machine refuses, or knows again, counts in the copy.
template <class Machine>
struct changes {
    log_position upto;  ///< go on from here, also if there is no command
    std::vector<change<typename Machine::command>> commands;
};

}  // namespace quorate::inline v1

#endif
