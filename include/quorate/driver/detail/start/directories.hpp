// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_DIRECTORIES_HPP
#define QUORATE_DRIVER_DETAIL_START_DIRECTORIES_HPP

#include <quorate/node/detail/file_policies.hpp>
#include <string>

/// Where a node keeps its files. `Options` are `node_options`. An empty string means that there is
/// no such directory.
namespace quorate::inline v1::driver {

template <class StoreOptions>
std::string directory_in([[maybe_unused]] StoreOptions const& o) {
    if constexpr (requires { std::string{o.directory}; }) return std::string{o.directory};
    else return {};
}

/// The directory of the node's records: of its types, its rule, its restore and its last run.
template <class Options>
std::string record_directory(Options const& o) {
    auto of_log = driver::directory_in(o.store);
    return of_log.empty() ? driver::directory_in(o.snapshots) : of_log;
}
/// The file policy of those records.
template <class Options>
auto record_files(Options const& o) {
    return option_checks::first_file_policy(o.store, o.snapshots);
}

/// Whether the snapshots have a directory outside the log's, where the log's lock does not guard
/// them. The options must be completed.
template <class Options>
bool has_unguarded_snapshots(Options const& o) {
    auto const log = driver::directory_in(o.store);
    auto const snapshots = driver::directory_in(o.snapshots);
    return !snapshots.empty() && (log.empty() || !snapshots.starts_with(log + "/"));
}
/// Whether they may even be on another disk. A log without a directory counts as on theirs.
template <class Options>
bool has_separate_snapshots(Options const& o) {
    return !driver::directory_in(o.store).empty() && driver::has_unguarded_snapshots(o);
}

/// In the simulator, each start stands for a new process, and each node has a disk of its own.
template <class Files>
concept simulating_files = requires { requires Files::simulates_processes; };

}  // namespace quorate::inline v1::driver

#endif
