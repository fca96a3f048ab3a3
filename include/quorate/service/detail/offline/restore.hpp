// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_RESTORE_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_RESTORE_HPP

#include <cstdio>
#include <filesystem>
#include <functional>
#include <optional>
#include <quorate/backups/restore.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/node/options.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/offline/piped_backup.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>
#include <utility>
#ifndef _WIN32
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// Refuses a directory that exists and belongs to another user. A server that runs as that user
/// could not read what this process writes. On Windows, files inherit the directory's permissions.
/// Returns one line that says what is wrong, or an empty string.
inline std::string refuse_other_owner([[maybe_unused]] std::string const& path) {
#ifndef _WIN32
    struct ::stat there {};
    if (::stat(path.c_str(), &there) == 0 && there.st_uid != ::geteuid())
        return path + " belongs to another user: run this as that user";
#endif
    return "";
}

/// Makes a program's state machine from its flags, for a command that runs no node. It may throw.
using offline_machine_maker = std::function<driver::hosted_machine(process_options const&)>;

/// Makes the machine with `scratch_directory` as its data directory, so that a durable machine does
/// not open the node's database.
inline driver::hosted_machine make_offline_machine(offline_machine_maker const& make,
                                                   process_options flags,
                                                   std::string scratch_directory) {
    flags.directory = std::move(scratch_directory);
    return make(flags);
}

/// Loads a backup's state into a temporary machine of the program. If the program cannot make a
/// machine, perhaps because it lacks flags that only its server needs, there is no trial. Nor is
/// there one if a durable machine ignores the scratch directory and opens a database with data.
inline failure load_on_trial(offline_machine_maker const& make, process_options const& o,
                             backups::trial_state const& s) {
    std::error_code ec;  // the directory is not synced, because a host makes one for each group
    std::filesystem::create_directories(codecs::to_path(s.scratch_directory), ec);
    if (ec) return {errc::store_io, "cannot create " + s.scratch_directory + ": " + ec.message()};
    std::optional<driver::hosted_machine> machine;
    auto const thrown = driver::call_machine(
        [] { return ""; }, [&] { machine = make_offline_machine(make, o, s.scratch_directory); });
    if (machine && machine->traits().loads_in_place) {
        std::puts("not checked: that this program loads the backup, because it loads in place");
        return {errc::cancelled, {}};
    }
    if (thrown || !machine || machine->open({}) || machine->position().at.index)
        return {errc::cancelled, {}};
    return machine->load(s.in, s.version);
}

/// The address that a restored member gets in its configuration.
inline std::string const& restored_address(process_options const& o) {
    return o.advertise.empty() ? o.peer : o.advertise;
}

/// Returns one line that says why `--restore` cannot run, or an empty string.
inline std::string refuse_restore(process_options const& o) {
    if (!is_everywhere(restored_address(o))) return refuse_other_owner(o.directory);
    return "other nodes cannot connect to " + restored_address(o) + ": give --advertise HOST:PORT";
}

/// Executes `--restore`, prints the result, and returns the exit code: 0, or 1 after an error.
/// Blocks.
template <class Policies>
int restore_command(process_options const& o, program_names const& names,
                    backups::state_versions versions,
                    driver::lone_start<quorum_of<Policies>> const& start,
                    offline_machine_maker const& make_machine) {
    auto const& address = restored_address(o);
    if (auto const error = refuse_restore(o); !error.empty())
        return print_error(names.program, error);
    node_options<Policies> options;
    options.id = o.id;
    options.store.directory = o.directory;
    work_progress progress;
    backups::restore_options const how{o.skip_ahead};
    auto const load = [&](backups::trial_state const& s) {
        return load_on_trial(make_machine, o, s);
    };
    auto const trial = make_machine ? backups::trial_load::by(load) : backups::trial_load{};
    auto const [report, bad] = [&] {
        progress_line const line{progress};
        auto pipe = piped_backup(o.backup);
        return pipe ? backups::restore(versions, *pipe, options, start, address, progress, how,
                                       trial)
                    : backups::restore(versions, o.backup, options, start, address, progress, how,
                                       trial);
    }();
    if (bad) return print_error(names.program, bad.text);
    std::printf("%snext: start this node without --restore.\n%s", backups::to_text(report).c_str(),
                further_nodes_text(o, names, *report.is_pending).c_str());
    return 0;
}

}  // namespace quorate::inline v1::service

#endif
