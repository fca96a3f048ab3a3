// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_RESTORE_HOST_HPP
#define QUORATE_BACKUPS_RESTORE_HOST_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <map>
#include <quorate/backups/detail/restored.hpp>
#include <quorate/backups/detail/state_versions.hpp>
#include <quorate/backups/detail/trial_load.hpp>
#include <quorate/backups/restore_options.hpp>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <type_traits>
#include <utility>

// The steps of a restore. host_src.hpp compiles them for the default policies.
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/backups/host_restorer.hpp>
#endif

namespace quorate::inline v1::backups {

/// The result of `restore_host` for each group.
using restored_groups = std::map<group_id, restored>;

/// `restore_host` with the state machine as a value, so that it is compiled once for all machines.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_host_restorer_hpp")]] auto restore_groups(
    state_versions versions, std::string const& backup, host_options<Policies> options,
    driver::lone_start<quorum_of<Policies>> const& start, std::string const& address,
    work_progress& progress, restore_host_options const& how, trial_load const& trial)
    -> std::pair<restored_groups, failure>;

/// `restore_groups` for this machine, with a trial unless `make` is `nullptr`.
template <class Machine, class Policies, class Make>
std::pair<restored_groups, failure> restore_with(
    std::string const& backup, host_options<Policies> options,
    driver::lone_start<quorum_of<Policies>> const& start, std::string const& address,
    work_progress& progress, restore_host_options const& how, [[maybe_unused]] Make make) {
    // rule: durable-machines-use-files
    if constexpr (durable_machine<Machine>) options.small_state_bytes_max = 0;
    auto const restore = [&](trial_load const& trial) {
        return backups::restore_groups(state_versions::of<Machine>(), backup, std::move(options),
                                       start, address, progress, how, trial);
    };
    if constexpr (std::is_null_pointer_v<Make>) {
        return restore({});
    } else {
        auto const load = [&](trial_state const& s) {
            return backups::load_into_new([&] { return make(s.group); }, s);
        };
        return restore(trial_load::by(load));
    }
}

template <class Policies>
driver::lone_start<quorum_of<Policies>> awaiting_groups(host_options<Policies> const& options) {
    return driver::lone_start<quorum_of<Policies>>::awaiting(
        options.id, driver::awaits_voters::if_there_were_several);
}

/// Makes the directory of a host from the directory that `async_take_all` wrote. It does for each
/// group what `restore` does for a node: this host is the only member of a new cluster, which keeps
/// the state, its sessions and its level, and refuses the old members. `address` is where others
/// will dial it. Open the host with the same options, and add hosts with empty directories by
/// membership changes. A group that had several voters is pending until it has them again, a
/// catalog has replicated it, or a change orders another system.
///
/// To spread the groups over several hosts, call it on each with the same `how.hosts`. A new
/// `catalog` of these hosts then adopts and replicates the groups, and reports a missing share as
/// lost. A host with `catalog_options::hosts` serves a restored group only once it is adopted.
///
/// To restore lost groups while others still run, list them in `how.groups`. A second copy of a
/// running group would answer reads with old data, and accept writes that the group never sees.
///
/// It reads and checks the groups' files before it writes, so `progress` counts each byte twice.
/// The log, with all small states, takes one sync; each larger state takes a few more.
/// Afterwards the directory has all groups or none. A crash leaves what that of `restore` leaves.
///
/// Blocks the calling thread. Errors: option_invalid (also: a witness, or the directory is not
/// empty), configuration_invalid, wrong_group (the backup lacks a listed group), store_not_found
/// (the backup is incomplete), store_locked, store_*.
///
/// With QUORATE_SEPARATE_HOST and custom policies, also include backups/host_restorer.hpp.
template <class Machine, class Policies>
std::pair<restored_groups, failure> restore_host(std::string const& backup,
                                                 host_options<Policies> options,
                                                 std::string const& address,
                                                 work_progress& progress,
                                                 restore_host_options const& how = {}) {
    auto const start = backups::awaiting_groups(options);
    return backups::restore_with<Machine>(backup, std::move(options), start, address, progress, how,
                                          nullptr);
}

/// The same, but before it writes, it also loads each state into a temporary machine from
/// `make(group)`. If that fails, for example because the result type of `sessions<>` has changed,
/// the error is machine_failed. A durable machine from `make` must not use the group's database.
template <class Machine, class Policies, class Make>
    requires std::same_as<std::invoke_result_t<Make&, group_id>, Machine>
std::pair<restored_groups, failure> restore_host(std::string const& backup,
                                                 host_options<Policies> options,
                                                 std::string const& address,
                                                 work_progress& progress,
                                                 restore_host_options const& how, Make make) {
    auto const start = backups::awaiting_groups(options);
    return backups::restore_with<Machine>(backup, std::move(options), start, address, progress, how,
                                          std::move(make));
}

/// These order `alone`, a quorum system of this host only, so each group serves from one disk.
template <class Machine, class Policies>
std::pair<restored_groups, failure> restore_host(
    std::string const& backup, host_options<Policies> options, quorum_of<Policies> const& alone,
    std::string const& address, work_progress& progress, restore_host_options const& how = {}) {
    return backups::restore_with<Machine>(backup, std::move(options), alone, address, progress, how,
                                          nullptr);
}
template <class Machine, class Policies, class Make>
    requires std::same_as<std::invoke_result_t<Make&, group_id>, Machine>
std::pair<restored_groups, failure> restore_host(std::string const& backup,
                                                 host_options<Policies> options,
                                                 quorum_of<Policies> const& alone,
                                                 std::string const& address,
                                                 work_progress& progress,
                                                 restore_host_options const& how, Make make) {
    return backups::restore_with<Machine>(backup, std::move(options), alone, address, progress, how,
                                          std::move(make));
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
