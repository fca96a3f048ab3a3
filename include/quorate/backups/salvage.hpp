// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_SALVAGE_HPP
#define QUORATE_BACKUPS_SALVAGE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/backups/detail/log_salvager.hpp>
#include <quorate/backups/detail/salvaged.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/options.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// `salvage` without the type of the state machine, so that it is compiled once for all machines.
template <class Policies>
std::pair<salvaged, failure> salvage_node(driver::hosted_machine& machine,
                                          node_options<Policies> const& options,
                                          std::string const& path,
                                          std::vector<log_index> const& skip,
                                          work_progress& progress) {
    if (auto f = driver::check_has_data("salvage", {}, options.witness)) return {{}, std::move(f)};
    typename Policies::log_store store{options.store};
    auto const opened = store.open({open_mode::must_exist, options.id, {}});
    if (opened.second) return {{}, opened.second};
    typename Policies::snapshot_store snapshots{driver::completed(options).snapshots};
    log_salvager salvager{machine, store, opened.first, snapshots, progress};
    // A program with other types would misread acknowledged writes, or offer to skip them.
    auto types = driver::make_type_record<Policies>(options, machine.traits());
    auto bad = types.open(opened.first.identity.store);
    if (!bad)
        bad = backups::write_new_file(
            path, [&](std::string const& part) { return salvager.run(skip, part); });
    store.close();
    return {salvager.report(), std::move(bad)};
}

/// Writes a backup of a stopped node, without the commands that stop it (doc/repair.md). It loads
/// the newest snapshot, and applies the rest of the log, including entries that were not committed.
/// `skip` must list exactly the commands on which `apply` throws or that do not decode. A skipped
/// write of a session counts as given up. `restore` then makes a new cluster from the file `path`.
///
/// `options` are the node's. Its entries and states do not change, but opening them counts as a
/// start, which converts snapshots of another file policy. `factory` makes the machines; a durable
/// one must have an empty, temporary database. The log is applied once more for each command that
/// fails.
///
/// Blocks the calling thread, and throws what `factory` throws at first. Errors: machine_failed (a
/// failing command is not in `skip`; the result's `skipped` lists those that were found),
/// option_invalid (`path` exists, `witness` is set, or a listed entry does not fail),
/// configuration_invalid, wrong_policies (the directory has other types or a higher level than this
/// program), store_locked (the node runs), store_foreign (it is a witness), store_*.
template <class Machine, class Policies, machine_factory<Machine> Factory>
std::pair<salvaged, failure> salvage(node_options<Policies> const& options, std::string const& path,
                                     std::vector<log_index> const& skip, work_progress& progress,
                                     Factory factory) {
    auto machine = driver::hosted_machine::host_from<Machine>(std::move(factory));
    return backups::salvage_node(machine, options, path, skip, progress);
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
