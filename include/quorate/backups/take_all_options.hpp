// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_TAKE_ALL_OPTIONS_HPP
#define QUORATE_BACKUPS_TAKE_ALL_OPTIONS_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/node/retry.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::backups {

/// The options of `async_take_all`.
struct take_all_options {
    /// How many groups are woken and save their states at a time. At least 1. Fewer do if the
    /// disk lacks the space.
    std::uint32_t groups_at_once = 8;
    /// How long one group is retried while it has no leader, is overloaded or does not run. It is
    /// checked between attempts, each of which may wait for `leader_wait`, and for as long as the
    /// state machine needs to catch up and to save its state.
    retries::time_limit patience = std::chrono::seconds{30};
    /// Groups to leave out, such as orphans and those that have lost their quorum.
    std::vector<group_id> except{};
};

/// The result of `async_take_all`.
struct host_backup_report {
    std::size_t groups = 0;   ///< whose files were written
    std::uint64_t bytes = 0;  ///< of their states
    /// Left out, because they were destroyed or moved to another host before their turn. Ascending.
    std::vector<group_id> dropped;
    group_id failed;   ///< the group that caused the error; none if no group did
    std::string text;  ///< one line about the error; empty after success
};

}  // namespace quorate::inline v1::backups

#endif
