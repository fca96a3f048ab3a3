// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_FLAGS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/cataloging/options.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/groups/process/limit_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <utility>
#include <vector>

/// The command line of a program that calls `serve_groups`. Pure.
namespace quorate::inline v1::service {

/// The values of those flags, except the limits of `host_options`.
struct host_flags {
    process_options process;
    catalog_options catalog;
    std::string name = "shards";
    std::vector<group_id> groups;  ///< to restore, salvage or rehearse; empty for all
    std::vector<node_id> lost;
    std::vector<group_id> except;
    bool recovers = false;
    std::uint32_t machine_threads = 0;
    std::uint32_t threads = 1;
};

/// Reads a list such as "7,41-45", and appends its groups.
inline flag_reader groups_into(std::vector<group_id>& out) {
    return [&out](std::string const& name, std::string const& value) {
        auto const set = group_set::parse(value);
        if (!set || set->count() > 1'000'000 - out.size())
            return name + ": give at most a million groups, in a list such as 7,41-45";
        for (auto group = set->next({}); group; group = set->next(group)) out.push_back(group);
        return std::string{};
    };
}

[[gnu::cold]] inline void add_host_placement_flags(flag_table& t, host_flags& f) {
    add_placement_flags(
        t, f.process,
        {.autopilot = "may be omitted: the autopilot runs whenever the hosts have a catalog, from "
                      "--found or from quoratectl catalog adopt",
         .zone = "where this host runs, such as a data center or a rack. The autopilot spreads "
                 "each group over the zones",
         .stable_after =
             "how long a host must respond before replicas move to it. It must be longer than "
             "--election-timeout; default: 10s, or three election timeouts if that is longer",
         .dead_after =
             "how long a host must fail before its replicas are made elsewhere. Choose more than a "
             "restart takes; default: 5m, or --stable-after if that is longer",
         .remove_after = "how long a host without replicas must be silent before it counts as "
                         "gone; at least --dead-after. Default 0: never"});
    t.add("--name", "NAME",
          "the name of the cluster of hosts, which must be the same on all, and which --dir keeps "
          "for life; default: " +
              f.name,
          text_into(f.name));
    add_catalog_limit_flags(t, f.catalog);
}

[[gnu::cold]] inline void add_offline_host_flags(flag_table& t, host_flags& f) {
    add_restore_flags(
        t, f.process, "BACKUP",
        "restores a directory from quoratectl backup into --dir, which must be new or empty. With "
        "--found, each listed server restores its own share of the groups, and exits. Otherwise "
        "this host restores all of them, and then serves them");
    add_replay_flags(t, f.process, "BACKUP",
                     "writes the one group of --groups to a new backup, without the commands that "
                     "stop it, and exits (doc/groups_operation.md)");
    t.add("--groups", "LIST",
          "the groups to --restore, --salvage or --rehearse, such as 7,41-45. Do not restore a "
          "group that still runs",
          groups_into(f.groups), flag_kind::action);
    t.add(
        "--lost", "N",
        "a host that is gone forever; may be repeated. Lists the groups that have no quorum "
        "without these hosts, and exits",
        [&f](std::string const& name, std::string const& value) {
            return bounded_into(f.lost.emplace_back().value, 0)(name, value);
        },
        flag_kind::action);
    t.add("--except", "LIST",
          "with --lost, leaves out groups that were destroyed, or that another host serves or "
          "recovers; may be repeated",
          groups_into(f.except), flag_kind::action);
    t.add("--recover", "",
          "with --lost, also makes this host the only member of those groups. Committed writes may "
          "be lost; read doc/groups_operation.md first",
          assign_to(f.recovers, true), flag_kind::action);
}

/// The table refers to `f`, which must outlive it.
[[gnu::cold]] inline flag_table serve_groups_flags(host_flags& f, program_names const& names,
                                                   bool has_tls) {
    auto& o = f.process;
    auto t = flag_headings::table();
    add_identity_flags(t, o);
    t.add("--found", "LIST",
          "the first hosts and their peer addresses: 1=10.0.0.1:7479,2=... They create a catalog, "
          "whose autopilot places and repairs all groups (doc/groups.md). Give the same list to "
          "all hosts at every start, also to those that are not in it. Append /witness to the "
          "address of a witness",
          first_members_into(o));
    t.add("--create", "LIST",
          "with --found, the groups that a new catalog creates once, such as 1-64",
          [&f](std::string const& name, std::string const& value) {
              auto const set = group_set::parse(value);
              f.catalog.first_groups = set.value_or(group_set{});
              return set ? "" : name + ": give groups of 1 or more, in a list such as 1-64";
          });
    add_peer_flags(t, o,
                   "the address to listen on for other hosts; default: this host's address in "
                   "--found, or 127.0.0.1:7479");
    t.add("--listen", "ADDR", "another name for --client", text_into(o.client)).choice = "--client";
    add_client_flags(t, o, names);
    add_witness_flag(t, o);
    add_host_placement_flags(t, f);
    add_service_flags(t, o, has_tls);
    add_voter_flags(t, o);
    add_leader_flags(t, o,
                     "how long a request waits for its group's leader before it is rejected; "
                     "default: 5s, or twice --election-timeout if that is longer");
    add_offline_host_flags(t, f);
    t.group(flag_headings::groups);
    add_count_flag(t, "--threads",
                   "threads that share the groups, to use that many cores. It must be the same on "
                   "all hosts, and --dir keeps it for life (doc/groups_sizing.md)",
                   f.threads, 1, hosting::threads_max);
    add_count_flag(t, "--machine-threads",
                   "threads that run the state machines. With 0 they run on their group's "
                   "thread, and must not block",
                   f.machine_threads, 0, 1024);
    return t;
}

/// Whether `--found` lists this host.
inline bool is_listed(process_options const& o) {
    return std::ranges::count(o.members, o.id, &first_member::id) != 0;
}

/// Returns one line that says what is wrong, or an empty string.
[[gnu::cold]] inline std::string refuse_offline_host_flags(host_flags const& f) {
    auto const& o = f.process;
    bool const restores = o.mode == start_mode::restore;
    bool const salvages = !o.salvage.empty();
    if (f.recovers && f.lost.empty()) return "--recover needs --lost";
    if (!f.except.empty() && f.lost.empty()) return "--except needs --lost";
    if (!f.groups.empty() && !restores && !salvages && !o.rehearse)
        return "--groups needs --restore, --salvage or --rehearse";
    if (salvages && (restores || !f.lost.empty() || f.groups.size() != 1))
        return "--salvage needs --groups with one group, and neither --restore nor --lost";
    if (o.rehearse && (restores || salvages || !f.lost.empty()))
        return "--rehearse reads the data that --dir has: give it without --restore, --salvage and "
               "--lost";
    if (restores && o.id && !o.members.empty() && !is_listed(o) && f.groups.empty())
        return "--restore: --found does not list this host, so it has no share of the backup: "
               "start it without --restore, or name lost groups with --groups";
    return "";
}

/// Checks the flags against each other, and fills in the defaults that depend on others. Returns
/// one line that says what is wrong, or an empty string.
[[gnu::cold]] inline std::string complete_host_flags(host_flags& f) {
    auto& o = f.process;
    // A start script may pass --restore with a variable that is usually empty.
    if (o.mode == start_mode::restore && o.backup.empty() && o.members.empty())
        o.mode = start_mode::open;
    if (o.mode == start_mode::restore && o.backup.empty()) return "--restore needs a value";
    if (auto error = refuse_offline_host_flags(f); !error.empty()) return error;
    if (std::ranges::any_of(o.members, &first_member::spare))
        return "--found: hosts have no spares, because each gets a share of the replicas: remove "
               "/spare";
    if (f.catalog.first_groups.count() != 0 && o.members.empty())
        return "--create needs --found; without it, use quoratectl create";
    if (o.election_wait == process_options::not_given)
        o.election_wait = std::max(5000U, 2 * o.election_timeout);
    // Any host may adopt a catalog, so the autopilot's times always count.
    bool const has_asked = std::exchange(o.autopilot, true) || !o.members.empty();
    if (auto error = complete_options(o); !error.empty()) return error;
    o.autopilot = has_asked;
    std::ranges::sort(f.groups);
    f.catalog.hosts = o.members;
    f.catalog.zone = o.zone;
    f.catalog.stable_after = o.stable_after;
    f.catalog.dead_after = o.dead_after;
    f.catalog.remove_after = o.remove_after;
    return validate(f.catalog).text;
}

[[gnu::cold]] inline std::string serve_groups_help(server_settings const& settings,
                                                   program_names const& names,
                                                   std::string const& summary,
                                                   std::vector<std::string> const& defaults,
                                                   bool has_tls) {
    std::string own_defaults = defaults.empty() ? "" : "\nThis program changes these defaults:\n";
    for (auto const& argument : defaults) own_defaults += codecs::concat({"  ", argument, "\n"});
    auto const* const replacement =
        "To replace a host, start another with --id 4 --peer 10.0.0.4:7479 and its own --client.\n"
        "It takes over after --dead-after. Without --found, a host has no catalog.\n"
        "Where a flag speaks of a node, it means a host.\n\n";
    auto const* const exit_codes =
        "\nExit codes:\n"
        "  0  stopped by SIGINT or SIGTERM, or a command on --dir succeeded\n"
        "  1  the start, the host or that command failed\n"
        "  2  invalid options\n\n";
    return codecs::concat(
        {names.program, ": ", summary.empty() ? "a host of a sharded service" : summary, "\n\n",
         example_help(settings, names, "    create = 1-64\n", has_tls), replacement,
         settings.flags().help(), own_defaults, exit_codes, sources_help,
         has_tls ? credentials_help : "", "Try: quoratectl --at localhost:7379 hosts\n",
         "The status page is at http://localhost:7379/\n"});
}

}  // namespace quorate::inline v1::service

#endif
