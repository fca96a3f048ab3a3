// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_MAIN_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_MAIN_HPP

#include <quorate/service/detail/flags/check_config.hpp>
#include <quorate/service/detail/groups/process/flags.hpp>
#include <quorate/service/detail/groups/process/offline_commands.hpp>
#include <quorate/service/detail/groups/process/program.hpp>
#include <quorate/service/detail/groups/process/rehearse.hpp>
#include <quorate/service/detail/groups/process/served_host.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Does what the flags say, and returns the exit code.
template <class Policies>
int run_host_program(host_program<Policies> const& program, program_names const& names,
                     host_flags const& flags, host_options<Policies> const& limits,
                     server_log& log) {
    auto const& o = flags.process;
    offline_host<Policies> offline{program, names, flags, service::host_options_of(flags, limits)};
    if (!flags.lost.empty()) return service::recover_groups_command(offline);
    if (!o.salvage.empty()) return service::salvage_group_command(offline);
    if (o.rehearse) return service::rehearse_groups_command(offline);
    if (o.mode == start_mode::restore) {
        // A command line with --found serves every start. If --restore could stay in it, a host
        // that has lost its disk would serve old copies (rule: shared-restore-exits).
        auto const code = service::restore_groups_command(offline);
        if (code != 0 || !o.members.empty()) return code;
    }
    if (program.is_durable) raise_open_files_limit();  // each replica has a database
    // Twice what the links need, because clients get at least half of all.
    else raise_open_files_limit(2 * link_descriptors(cataloging::hosts_max) * flags.threads);
    auto const place = place_of(o);
    auto const disk_threads = (2 * limits.snapshot_jobs_max + 1) * flags.threads + 1;
    host_threads threads{flags.threads};
    return serving_process<served_host<Policies>>{names,   o,     place,  log,     disk_threads,
                                                  program, flags, limits, &threads}
        .run();
}

/// Why the program cannot run with several threads; empty if it can.
template <class Policies>
std::string refuse_threads(host_program<Policies> const& program) {
    if (program.uses_host)
        return "--threads: this program uses its host directly (use_host), which needs a single "
               "thread; omit the flag";
    if (hosting::allows_threads<Policies> && hosting::can_share_port<typename Policies::transport>)
        return "";
    return "--threads: this program's own transport cannot share its port among threads; omit the "
           "flag";
}

template <class Policies>
int serve_groups_main(int argc, char** argv, host_program<Policies> const& program) {
    program_names const names{
        .program = program.name.empty() ? program_name(argc > 0 ? argv[0] : "") : program.name,
        .clients = "clients and operators",
        .server = "host"};
    host_flags flags;
    if (program.is_durable) flags.machine_threads = 4;
    host_options<Policies> limits;
    auto table = serve_groups_flags(flags, names, serves_tls<Policies>);
    service::add_host_limit_flags(table, limits);
    add_own_flags(table, program.flags);
    server_settings settings{std::move(table)};
    auto const complete = [&] {
        service::fit_host_limits(settings, limits, flags.process.limits, program.is_durable);
        auto error = complete_host_flags(flags);
        if (error.empty() && flags.threads != 1) error = service::refuse_threads(program);
        return error.empty() ? service::refuse_limits(limits) : error;
    };
    auto const check = [&] {
        return check_service<host_options<Policies>, serves_tls<Policies>>(
            flags.process, settings, static_cast<bool>(program.configure));
    };
    auto const run = [&](server_log& log) {
        return service::run_host_program(program, names, flags, limits, log);
    };
    return run_program(argc, argv, flags.process,
                       {.names = names,
                        .help = serve_groups_help(settings, names, program.summary,
                                                  program.defaults, serves_tls<Policies>),
                        .versions = program.versions,
                        .run = run,
                        .settings = &settings,
                        .complete = complete,
                        .check = check,
                        .version = service_version_line(names.program, program.version),
                        .defaults = program.defaults});
}

}  // namespace quorate::inline v1::service

#endif
