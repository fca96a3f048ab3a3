// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_DURABILITY_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_DURABILITY_HPP

#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>

namespace quorate::inline v1::driver {

template <class Store>
concept may_be_volatile = requires(Store const& s) { bool{s.is_volatile()}; } ||
                          requires { requires Store::is_volatile; };

/// Fails if a `Log` with these options would outlive these snapshots
/// (rule: durable-logs-need-durable-snapshots).
template <class Log, class Snapshots>
failure check_durability([[maybe_unused]] typename Log::options const& log,
                         [[maybe_unused]] Snapshots const& snapshots) {
    bool is_volatile = may_be_volatile<Snapshots>;
    if constexpr (requires { bool{snapshots.is_volatile()}; })
        is_volatile = snapshots.is_volatile();
    if (!is_volatile || log_stores::volatile_log<Log>) return {};
    if constexpr (requires { log.directory.empty(); })
        if (log.directory.empty())
            return {errc::option_invalid,
                    "the log store needs a directory: set options.store.directory"};
    return {errc::option_invalid,
            "snapshots.directory: the log is durable, but a restart would lose the snapshots; "
            "name a directory for this node alone, and use a snapshot store that writes there, "
            "such as the default one; if the log does not outlive its node, declare static "
            "constexpr bool is_volatile = true in the log store instead"};
}

}  // namespace quorate::inline v1::driver

#endif
