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

/// One applied command and its position in the log.
template <class Command>
struct change {
    entry_place at;
    std::uint32_t level = 0;  ///< the cluster's level then, as `use_level` receives it
    Command what;
};

/// Makes `node::async_changes` check with the leader if no command arrives within a given time. In
/// `async_changes(after, confirm_after{5s}, token)`, if no command arrives within `wait`, the node
/// asks the leader whether that is really so. Zero asks at once, and more than a year counts as one
/// year. The call also fails when the node loses its leader.
struct confirm_after {
    template <class Rep, class Period>
    constexpr explicit confirm_after(std::chrono::duration<Rep, Period> time)
        : wait{clocks::capped(time)} {}

    duration wait;
};

/// The result of `node::async_changes`: applied commands, and the position from which to continue.
/// It has the commands, not their effects. To keep a copy of the state, apply them to a machine of
/// the same type that began with the state that was read. Otherwise the copy would include writes
/// that the machine rejects or deduplicates.
///
/// With sessions, a retried write can appear twice, so let the copy be a `sessions<M>`, which skips
/// duplicates. Otherwise use an `adapted<M>`. If `M` has markers or `use_level`, call
/// `copy.use_level(c.level)` before each command, so that the copy is upgraded when the cluster is.
/// To copy a timed machine, run a `node<adapted<M>>` and copy the adapter, which includes the time.
template <class Machine>
struct changes {
    log_position upto;  ///< pass it to the next call, even if there is no command
    std::vector<change<typename Machine::command>> commands;
};

}  // namespace quorate::inline v1

#endif
