// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_DURABILITY_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_DURABILITY_HPP

#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/node/options.hpp>
#include <utility>

namespace quorate::inline v1::driver {

template <class Store>
concept may_be_volatile = requires(Store const& s) { bool{s.is_volatile()}; } ||
                          requires { requires Store::is_volatile; };

/// Fails if the options of a log store have a `directory` that is not set.
template <class LogOptions>
failure check_log_directory([[maybe_unused]] LogOptions const& log) {
    if constexpr (requires { log.directory.empty(); })
        if (log.directory.empty())
            return {errc::option_invalid,
                    "the log store needs a directory: set options.store.directory"};
    return {};
}

/// Fails if a `Log` with these options would outlive these snapshots
/// (rule: durable-logs-need-durable-snapshots).
template <class Log, class Snapshots>
failure check_durability([[maybe_unused]] typename Log::options const& log,
                         [[maybe_unused]] Snapshots const& snapshots) {
    bool is_volatile = may_be_volatile<Snapshots>;
    if constexpr (requires { bool{snapshots.is_volatile()}; })
        is_volatile = snapshots.is_volatile();
    if (!is_volatile || log_stores::volatile_log<Log>) return {};
    if (auto f = driver::check_log_directory(log)) return f;
    return {errc::option_invalid,
            "snapshots.directory: the log is durable, but a restart would lose the snapshots; "
            "name a directory for this node alone, and use a snapshot store that writes there, "
            "such as the default one; if the log does not outlive its node, declare static "
            "constexpr bool is_volatile = true in the log store instead"};
}

/// Whether a node must have a directory for its records. A host keeps those of its replicas, and a
/// simulation chooses whether it has any.
template <class Policies>
concept needs_record_directory =
    !is_hosted<Policies> && !log_stores::volatile_log<typename Policies::log_store> &&
    !simulating_files<decltype(driver::record_files(std::declval<node_options<Policies>&>()))>;

/// Fails if a durable log would have no record of its types and its rule
/// (rule: durable-logs-need-records).
template <class Policies>
failure check_record_directory([[maybe_unused]] node_options<Policies> const& o) {
    if constexpr (needs_record_directory<Policies>) {
        if (!driver::record_directory(o).empty()) return {};
        if (auto f = driver::check_log_directory(o.store)) return f;
        return {errc::option_invalid,
                "the log is durable, but this node has no directory in which to record its types "
                "and its rule; give the options of the log store or the snapshot store a "
                "std::string directory, and set it to a directory for this node alone; the "
                "stores need not use it, and their data stays as it is; if the log does not "
                "outlive its node, declare static constexpr bool is_volatile = true in the log "
                "store instead"};
    } else return {};
}

}  // namespace quorate::inline v1::driver

#endif
