// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOST_SRC_HPP
#define QUORATE_HOST_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/driver/engine.hpp>
#include <quorate/hosting/detail/hosted_policies.hpp>
#include <quorate/node/detail/default_parts.hpp>

#ifdef QUORATE_SEPARATE_HOST
#include <quorate/backups/group_salvage.hpp>
#include <quorate/backups/host_restorer.hpp>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/salvage_group.hpp>
#include <quorate/hosting/group_recovery.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <quorate/hosting/lost_groups.hpp>
#include <quorate/service/detail/groups/routes/make_host_handle.hpp>
#include <quorate/service/detail/groups/routes/open_host_server.hpp>
#endif

/// Compiles all hosts with the default policies, for one file of a program that defines
/// QUORATE_SEPARATE_COMPILATION and QUORATE_SEPARATE_HOST everywhere. The CMake target
/// `quorate::hosted` does that (doc/vendoring.md). With only the first macro, this file compiles
/// the engine of the hosts' nodes, and each file that has a host compiles the rest.
///
/// For a `quorate::host<M, my::policies>`, write this in place of `quorate::hosted`:
///
///     quorate_add_engine(TARGET main POLICIES "quorate::hosting::hosted_policies<my::policies>"
///         HEADER quorate/host.hpp policies.hpp)
///     target_compile_definitions(main PUBLIC QUORATE_SEPARATE_HOST)
///
/// Without CMake, define both macros everywhere. In one file, include `quorate/driver/engine.hpp`
/// and `quorate/hosting/host_engine.hpp`, and instantiate `hosting::host_engine<P>` and
/// `driver::engine<hosting::hosted_policies<P>>`. An undefined reference with
/// `[abi:if_undefined_link_quorate_hosted_or_add_engine]` means that this file is missing.
///
/// With QUORATE_SEPARATE_HOST, these uses need one more header:
///
/// - `restore_host` with custom policies: `quorate/backups/host_restorer.hpp`
/// - `salvage_group` with custom policies: `quorate/backups/group_salvage.hpp`
/// - recovering groups with custom policies: `quorate/hosting/group_recovery.hpp`
/// - the policies of a node that uses `host::transport_for`: `quorate/hosting/links.hpp`
///
/// A file whose only `server` is for a host with the default policies can also define
/// QUORATE_SEPARATE_HOST_SERVER before its includes. It then skips the code for operators'
/// requests, which `quorate::hosted` contains. An undefined reference with
/// `[abi:if_undefined_remove_quorate_separate_host_server]` means that the file has another kind
/// of server.
namespace quorate::inline v1 {

template class driver::engine<hosting::hosted_policies<default_policies>>;

#ifdef QUORATE_SEPARATE_HOST
template class hosting::host_engine<default_policies>;

template auto backups::restore_groups(backups::state_versions, std::string const&, host_options<>,
                                      driver::lone_start<majority> const&, std::string const&,
                                      work_progress&, backups::restore_host_options const&,
                                      backups::trial_load const&)
    -> std::pair<backups::restored_groups, failure>;
template auto backups::salvage_replica(driver::hosted_machine&, host_options<>&, group_id,
                                       std::string const&, std::vector<log_index> const&,
                                       work_progress&) -> std::pair<backups::salvaged, failure>;
template auto hosting::find_groups_without_quorum(host_options<>&, std::vector<node_id> const&)
    -> std::pair<std::vector<group_id>, failure>;
template auto hosting::recover_groups(host_options<>&, std::vector<group_id> const&,
                                      driver::lone_start<majority> const&, bool)
    -> std::pair<lost_groups_report, failure>;

// These parts of a host's ports need neither HTTP nor JSON. service/src.hpp cannot compile them,
// because every service would then have to link a host.
template service::host_handle service::make_host_handle(
    std::shared_ptr<hosting::host_engine<default_policies>> const&, admin_hints);
template failure service::open_host_port(
    service::port_opener<service::host_handle>,
    std::shared_ptr<hosting::host_engine<default_policies>> const&,
    service::replica_lookup<hosting::host_engine<default_policies>::node_engine>,
    service::machine_table const&, server_options, service::opened_port&);
#endif

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
