// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_COMPLETED_OPTIONS_HPP
#define QUORATE_DRIVER_COMPLETED_OPTIONS_HPP

#include <algorithm>
#include <quorate/node/options.hpp>
#include <quorate/time.hpp>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// The options with what follows from others, and with timeouts that cannot overflow a time.
template <class Policies>
node_options<Policies> completed(node_options<Policies> o) {
    if constexpr (requires { o.snapshots.directory.assign(o.store.directory); })
        if (o.snapshots.directory.empty() && !o.store.directory.empty())
            o.snapshots.directory = o.store.directory + "/snapshots";
    o.core.election_timeout = clocks::capped(o.core.election_timeout);
    o.core.heartbeat_interval = std::min(o.core.heartbeat_interval, clocks::timeout_max / 3);
    o.forward_timeout = clocks::capped(o.forward_timeout);
    o.leader_wait = clocks::capped(o.leader_wait);
    return o;
}

/// Whether these completed options put the snapshots outside the log's directory.
template <class Options>
bool has_separate_snapshots([[maybe_unused]] Options const& o) {
    if constexpr (requires { o.snapshots.directory.starts_with(o.store.directory + "/"); })
        return !o.store.directory.empty() &&
               !o.snapshots.directory.starts_with(o.store.directory + "/");
    else return false;
}

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
