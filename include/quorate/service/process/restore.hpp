// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_RESTORE_HPP
#define QUORATE_SERVICE_PROCESS_RESTORE_HPP

#include <cstdio>
#include <quorate/backups/restore.hpp>
#include <quorate/node/options.hpp>
#include <quorate/service/process/complete_options.hpp>
#include <quorate/service/process/first_quorum.hpp>
#include <quorate/service/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/piped_backup.hpp>
#include <quorate/service/process/progress_line.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#ifndef _WIN32
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// Whether the directory exists and belongs to another user. A server that runs as that user could
/// not read what this process writes. On Windows, files inherit the directory's permissions.
inline bool belongs_to_other_user([[maybe_unused]] std::string const& path) {
#ifdef _WIN32
    return false;
#else
    struct ::stat there {};
    return ::stat(path.c_str(), &there) == 0 && there.st_uid != ::geteuid();
#endif
}

/// Executes `--restore`, prints the result, and returns the exit code: 0, or 1 after an error.
/// Blocks.
template <class Policies>
int restore_command(process_options const& o, program_names const& names,
                    backups::state_versions versions, quorum_of<Policies> const& alone) {
    auto const address = o.advertise.empty() ? o.peer : o.advertise;
    if (is_everywhere(address))
        return print_error(names.program,
                           "others cannot dial " + address + ": say --advertise, too");
    if (belongs_to_other_user(o.directory))
        return print_error(names.program,
                           o.directory + " belongs to another user: do this as that user");
    node_options<Policies> options;
    options.id = o.id;
    options.store.directory = o.directory;
    work_progress progress;
    auto const [report, bad] = [&] {
        progress_line const line{progress};
        auto pipe = piped_backup(o.backup);
        return pipe ? backups::restore(versions, *pipe, options, alone, address, progress)
                    : backups::restore(versions, o.backup, options, alone, address, progress);
    }();
    if (bad) return print_error(names.program, bad.text);
    std::printf(
        "%snext: start it, without --restore. Others become members like new ones: start "
        "them with %s --join, and name\nthem to %s add\n",
        backups::to_text(report).c_str(), names.program.c_str(), names.tool.c_str());
    std::fputs(first_quorum_warning(names.tool).c_str(), stdout);
    return 0;
}

}  // namespace quorate::inline v1::service

#endif
