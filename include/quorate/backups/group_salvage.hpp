// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_GROUP_SALVAGE_HPP
#define QUORATE_BACKUPS_GROUP_SALVAGE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/backups/detail/log_salvager.hpp>
#include <quorate/backups/host_backup.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/hosting/detail/group_snapshot_store.hpp>
#include <quorate/hosting/detail/stopped_log.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/snapshot_stores/detail/small_states.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// See salvage_group.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_salvage_hpp")]] auto salvage_replica(
    driver::hosted_machine& machine, host_options<Policies>& options, group_id group,
    std::string const& directory, std::vector<log_index> const& skip, work_progress& progress)
    -> std::pair<salvaged, failure> {
    if (options.witness)
        return {{},
                {errc::option_invalid,
                 "salvage: this host is a witness, which has no data; use one of the servers"}};
    hosting::stopped_log<Policies> log{options};
    if (auto f = log.open(open_mode::must_exist)) return {{}, std::move(f)};
    auto types = driver::type_record_in(options.directory, options.store.files, machine.traits());
    if (auto f = types.open(log.store())) return {{}, std::move(f)};
    auto const image = log.find(group);
    if (!image)
        return {{},
                {errc::wrong_group, codecs::concat({"salvage: this host has no replica of group ",
                                                    group.value, "; use another host"})}};
    hosting::group_snapshot_store<Policies> snapshots{log.snapshots_of(*image)};
    auto const contents = log.contents_of(*image);
    log_salvager salvager{machine, image->log, contents, snapshots, progress};

    host_backup_writer out;
    auto bad = out.open(directory);
    if (!bad && machine.syncs()) bad = machine.open({});
    if (!bad && machine.position().at.index && !contents.configurations.empty())
        bad = salvager.run_from_database(skip, out.file_of(group), out.file_of({}));
    else if (!bad) bad = salvager.run(skip, out.file_of(group));
    if (bad) return {salvager.report(), std::move(bad)};
    out.add_written({group, salvager.report().cluster, salvager.report().state});
    return {salvager.report(), out.finish()};
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
