// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_SALVAGE_GROUP_HPP
#define QUORATE_BACKUPS_SALVAGE_GROUP_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/backups/detail/salvaged.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

// The steps of a salvage. host_src.hpp compiles them for the default policies.
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/backups/group_salvage.hpp>
#endif

namespace quorate::inline v1::backups {

/// `salvage_group` without the type of the state machine.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_salvage_hpp")]] auto salvage_replica(
    driver::hosted_machine& machine, host_options<Policies>& options, group_id group,
    std::string const& directory, std::vector<log_index> const& skip, work_progress& progress)
    -> std::pair<salvaged, failure>;

/// Does what `salvage` does, for one group of a stopped host. `options` are the host's. It writes
/// `directory` as a host's backup that has only this group, for `restore_host`.
///
/// A `syncing_machine` usually has no snapshot. Let `factory` open a copy of the replica's database
/// then: the salvage changes it.
///
/// Blocks the calling thread. Errors: those of `salvage`, and wrong_group (the host has no replica
/// of the group). After an error, `directory` is an incomplete backup that the next call replaces.
///
/// With QUORATE_SEPARATE_HOST and custom policies, also include backups/group_salvage.hpp.
template <class Machine, class Policies, machine_factory<Machine> Factory>
std::pair<salvaged, failure> salvage_group(host_options<Policies> options, group_id group,
                                           std::string const& directory,
                                           std::vector<log_index> const& skip,
                                           work_progress& progress, Factory factory) {
    auto machine = driver::hosted_machine::host_from<Machine>(std::move(factory));
    return backups::salvage_replica(machine, options, group, directory, skip, progress);
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
