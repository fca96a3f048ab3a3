// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_COMPLETED_OPTIONS_HPP
#define QUORATE_DRIVER_DETAIL_START_COMPLETED_OPTIONS_HPP

#include <algorithm>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/node/options.hpp>
#include <quorate/time.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// Puts snapshots that have no directory into that of the log.
template <class SnapshotOptions, class LogOptions>
void complete_directory([[maybe_unused]] SnapshotOptions& snapshots,
                        [[maybe_unused]] LogOptions const& store) {
    if constexpr (requires { snapshots.directory.assign(std::string{}); })
        if (auto const log = driver::directory_in(store); !log.empty())
            if (snapshots.directory.empty()) snapshots.directory = log + "/snapshots";
}

/// The options with what follows from others, and with timeouts that cannot overflow a time.
template <class Policies>
node_options<Policies> completed(node_options<Policies> o) {
    driver::complete_directory(o.snapshots, o.store);
    o.core.election_timeout = clocks::capped(o.core.election_timeout);
    o.core.heartbeat_interval = std::min(o.core.heartbeat_interval, clocks::timeout_max / 3);
    o.forward_timeout = clocks::capped(o.forward_timeout);
    o.leader_wait = clocks::capped(o.leader_wait);
    return o;
}

}  // namespace quorate::inline v1::driver

#endif
