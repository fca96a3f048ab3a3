// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_RESTORE_HOST_HPP
#define QUORATE_BACKUPS_RESTORE_HOST_HPP

#include <map>
#include <quorate/backups/restored.hpp>
#include <quorate/backups/state_versions.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>

// The steps of a restore. host_src.hpp compiles them for the default policies.
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/backups/host_restorer.hpp>
#endif

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::backups {

/// The result of `restore_host` for each group.
using restored_groups = std::map<group_id, restored>;

/// `restore_host` with the state machine as a value, so that it is compiled once for all machines.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_host_restorer_hpp")]] auto restore_groups(
    state_versions versions, std::string const& backup, host_options<Policies> options,
    quorum_of<Policies> const& alone, std::string const& address, work_progress& progress)
    -> std::pair<restored_groups, failure>;

/// Makes the directory of a host from the directory that `async_take_all` wrote. It does for each
/// group what `restore` does for a node: this host is the only voter of a new cluster, which keeps
/// the state, its sessions and its level, and refuses the old members. `alone` is a quorum system
/// of this host only, and `address` is where others will dial it. Open the host with the same
/// options, and add hosts with empty directories by membership changes.
///
/// It reads and checks the whole backup before it writes, so `progress` counts each byte twice.
/// The log, with all small states, takes one sync; each larger state takes a few more.
/// Afterwards the directory has all groups or none. A crash leaves what that of `restore` leaves.
///
/// Blocks the calling thread. Errors: option_invalid (also: the directory is not empty),
/// configuration_invalid, store_not_found (the backup is incomplete), store_locked, store_*.
///
/// With QUORATE_SEPARATE_HOST and custom policies, also include backups/host_restorer.hpp.
template <class Machine, class Policies>
std::pair<restored_groups, failure> restore_host(std::string const& backup,
                                                 host_options<Policies> options,
                                                 quorum_of<Policies> const& alone,
                                                 std::string const& address,
                                                 work_progress& progress) {
    // rule: durable-machines-use-files
    if constexpr (durable_machine<Machine>) options.small_state_bytes_max = 0;
    return backups::restore_groups(state_versions::of<Machine>(), backup, std::move(options), alone,
                                   address, progress);
}

}  // namespace quorate::inline v1::backups

#include <quorate/macros/pop.hpp>

#endif
