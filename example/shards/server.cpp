// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A host whose groups are served over HTTP and to quorate::client (doc/serve.md). It starts without
// groups; quoratectl creates, moves and backs them up.

// The only server here is for a host with the default policies, which quorate::hosted has compiled.
#define QUORATE_SEPARATE_HOST_SERVER

#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <iostream>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/salvage_group.hpp>
#include <quorate/host.hpp>
#include <quorate/hosting/lost_groups.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/server.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/log_line.hpp>
#include <quorate/service/process/own_process.hpp>
#include <quorate/service/process/port_flags.hpp>
#include <quorate/service/text/group_set.hpp>
#include <quorate/service/text/members.hpp>
#include <string>
#include <vector>
#include "shard.hpp"

namespace shard_server {

namespace asio = boost::asio;
namespace service = quorate::service;
using quorate::error_code;
using machine = quorate::sessions<shard>;

struct settings {
    std::uint32_t id = 0;
    std::string directory, peer, listen, backup;
    std::string name = "shards";
    std::vector<quorate::first_member> peers;
    std::vector<quorate::node_id> lost;
    std::vector<quorate::group_id> except;
    bool recovers = false;
    bool logs_json = false;
    bool is_witness = false;
    quorate::backups::restore_host_options restore;  ///< its groups are also those of --salvage
    std::string salvage;
    std::vector<quorate::log_index> skipped_commands;
    quorate::server_options port;
    service::stop_options stop;
};

/// Reads a list such as "7,41-45".
service::flag_reader groups_into(std::vector<quorate::group_id>& out) {
    return [&out](std::string const& name, std::string const& value) {
        auto const set = service::group_set::parse(value);
        if (!set || set->count() > 1'000'000 - out.size())
            return name + ": give at most a million groups, in a list such as 7,41-45";
        for (auto group = set->next({}); group; group = set->next(group)) out.push_back(group);
        return std::string{};
    };
}

service::flag_table flags_of(settings& s) {
    using service::text_into;
    service::flag_table t;
    t.add({"--id", "N", "this host's ID: a number of 1 or more", service::number_into(s.id)});
    t.add({"--dir", "DIR", "this host's own data directory", text_into(s.directory)});
    t.add({"--peer", "HOST:PORT", "the address to listen on for other hosts, without TLS",
           text_into(s.peer)});
    t.add({"--peers", "LIST", "new addresses of hosts that have moved: 2=10.0.0.2:7479,3=...",
           [&s](std::string const& name, std::string const& value) {
               return service::parse_members(name, value, s.peers);
           }});
    t.add({"--listen", "HOST:PORT", "the address to listen on for clients and quoratectl",
           text_into(s.listen)});
    t.add({"--name", "NAME",
           "the name of the cluster of hosts, which must be the same on all; default: shards",
           text_into(s.name)});
    t.add({"--witness", "",
           "this host votes, but stores no data and never leads (doc/witnesses.md); DIR keeps its "
           "role for life",
           service::assign_to(s.is_witness, true)});
    t.add(service::log_format_flag(s.logs_json));
    t.add({"--restore", "BACKUP",
           "first restores a directory from quoratectl backup into an empty DIR",
           text_into(s.backup)});
    t.add({"--groups", "LIST",
           "the groups to --restore or --salvage, such as 7,41-45. Do not restore a group that "
           "still runs",
           groups_into(s.restore.groups)});
    t.add({"--skip-ahead", "N",
           "with --restore: continues N log entries and N terms after the backup, so that fencing "
           "tokens do not repeat",
           service::large_number_into(s.restore.skip_ahead)});
    t.add({"--salvage", "BACKUP",
           "writes the one group of --groups to a new backup, without the commands that stop it, "
           "and exits (doc/repair.md)",
           text_into(s.salvage)});
    t.add({"--skip-command", "LIST",
           "with --salvage: the log indexes of the failing commands to leave out, such as 12,15",
           service::indexes_into(s.skipped_commands)});
    t.add({"--lost", "N",
           "a host that is gone forever; may be repeated. Lists the groups that have no quorum "
           "without these hosts, and exits",
           [&s](std::string const& name, std::string const& value) {
               return service::bounded_into(s.lost.emplace_back().value, 0)(name, value);
           }});
    t.add({"--except", "LIST",
           "with --lost: leaves out groups that were destroyed, or that another host serves or "
           "recovers; may be repeated",
           groups_into(s.except)});
    t.add({"--recover", "",
           "with --lost: also makes this host the only member of those groups. Committed writes "
           "may be lost; read doc/groups.md first",
           service::assign_to(s.recovers, true)});
    t.add({"--host", "NAME", "a host name under which --listen may be reached; may be repeated",
           [&s](std::string const& name, std::string const& value) {
               return text_into(s.port.hosts.emplace_back())(name, value);
           }});
    service::add_limit_flag(t, "--maxclients", "N",
                            "the maximum number of connections; 0 derives it from ulimit -n",
                            s.port.limits.connections_max, 0);
    service::add_http_flags(t, s.port);
    service::add_stop_flags(t, s.stop);
    return t;
}

quorate::failure recover(settings const& s, quorate::host_options<> const& options) {
    auto [groups, not_found] = quorate::find_lost_groups(options, s.lost);
    if (not_found.code == quorate::errc::store_locked) not_found.text += "; stop the host first";
    if (not_found) return not_found;
    for (auto const group : s.except)  // a mistyped number must not let the intended group through
        if (std::erase(groups, group) == 0)
            return {quorate::errc::wrong_group,
                    "--except " + std::to_string(group.value) +
                        ": this group is named twice, or is not lost on this host; --lost alone "
                        "lists the lost groups"};
    if (s.recovers && groups.empty())
        return {quorate::errc::wrong_group,
                "there is no group to recover: check that --lost names every lost host"};
    quorate::majority const alone{options.id};
    auto const [reports, bad] = s.recovers ? quorate::recover_lost_groups(options, groups, alone)
                                           : quorate::look_at_lost_groups(options, groups, alone);
    for (auto const& [group, report] : reports)
        if (!bad || s.is_witness)
            std::cout << "group " << group.value << ": the log ends at index "
                      << report.last.index.value << " of term " << report.last.term.value << '\n';
    if (bad) return bad;
    if (!s.recovers && !reports.empty())
        std::cout << "Nothing was changed. Run this on each surviving host, and add --recover only "
                     "on the one whose log\nends in the highest term, and then at the highest "
                     "index. Read doc/groups.md first.\n";
    std::cout << reports.size() << (s.recovers ? " groups recovered\n" : " groups to recover\n");
    return {};
}

quorate::failure restore(settings const& s, quorate::host_options<> const& options) {
    quorate::work_progress progress;
    auto const [groups, bad] = quorate::backups::restore_host<machine>(
        s.backup, options, quorate::majority{options.id}, s.peer, progress, s.restore,
        [](quorate::group_id) { return machine{}; });
    if (bad) return bad;
    for (auto const& [group, report] : groups)
        std::cout << "group " << group.value << ": restored as of entry "
                  << report.from.at.index.value << "; its quorum system was "
                  << report.old_quorum_system << '\n';
    std::cout << "This host is now the only voter of these groups. To add members, run "
                 "quoratectl add GROUPS HOSTS\n";
    return {};
}

quorate::failure salvage(settings const& s, quorate::host_options<> const& options) {
    quorate::work_progress progress;
    auto const [report, bad] = quorate::backups::salvage_group<machine>(
        options, s.restore.groups.front(), s.salvage, s.skipped_commands, progress,
        [] { return machine{}; });
    if (!bad) std::cout << to_text(report);
    return bad;
}

/// Runs until SIGINT or SIGTERM, or until the host fails.
quorate::failure run(settings const& s, service::server_log& log) {
    asio::io_context context{1};
    asio::thread_pool disk{4};
    quorate::host_options<> options{.id = {s.id},
                                    .name = s.name,
                                    .directory = s.directory,
                                    .transport = {.listen = s.peer},
                                    .disk = disk.get_executor()};
    options.witness = s.is_witness;
    options.node.drain_before_transfer = true;
    for (auto const& peer : s.peers) options.addresses[peer.id] = peer.address;
    options.observer = quorate::observers::hints::writing_to(log);
    if (!s.lost.empty()) return recover(s, options);
    if (!s.salvage.empty()) return salvage(s, options);
    if (!s.backup.empty())
        if (auto bad = restore(s, options)) return bad;
    std::cout.flush();
    quorate::host<machine> host{context.get_executor(), options};
    auto port = s.port;
    port.listen = s.listen;
    port.log = service::port_log::writing_to(log);
    port.hints.listen_option = "--listen";
    port.hints.open_port_remedy = "this example has no TLS, so listen on 127.0.0.1";
    quorate::server server{host, port};  // it closes when the host stops
    server.stop_on_signal(host, s.stop);
    host.async_open([&](error_code ec) {
        if (!ec) log.info("listening on " + server.local_address());
    });
    for (; !context.stopped(); log.flush()) context.run_for(std::chrono::seconds{1});
    return host.status().failure;
}

/// Returns one line that says what is wrong, or an empty string.
std::string check_flags(settings const& s) {
    bool const restores = !s.backup.empty();
    bool const salvages = !s.salvage.empty();
    if (s.id == 0 || s.directory.empty() || s.peer.empty() || s.listen.empty())
        return "give --id (1 or more), --dir, --peer and --listen; --help explains them";
    if (s.recovers && s.lost.empty()) return "--recover needs --lost";
    if (!s.except.empty() && s.lost.empty()) return "--except needs --lost";
    if (s.restore.skip_ahead != 0 && !restores) return "--skip-ahead needs --restore";
    if (!s.skipped_commands.empty() && !salvages) return "--skip-command needs --salvage";
    if (!s.restore.groups.empty() && !restores && !salvages)
        return "--groups needs --restore or --salvage";
    if (salvages && (restores || !s.lost.empty() || s.restore.groups.size() != 1))
        return "--salvage needs --groups with one group, and neither --restore nor --lost";
    return {};
}

int run_and_log(settings const& s, service::server_log& log) try {
    auto const bad = run(s, log);
    if (bad) log.error(bad.text);
    return bad ? 1 : 0;
} catch (std::exception const& e) {
    log.error(e.what());
    return 1;
}

}  // namespace shard_server

int main(int argc, char** argv) try {
    using namespace shard_server;
    service::keep_standard_streams();
    service::outlive_signals();
    settings s;
    auto const flags = flags_of(s);
    bool wants_help = false;
    auto bad = flags.parse(service::words_as_typed(argc, argv), wants_help);
    if (wants_help) {
        std::cout << "shard_server serves the groups of one host.\n\n" << flags.help();
        return 0;
    }
    if (bad.empty()) bad = check_flags(s);
    if (!bad.empty()) {
        service::print_error("shard_server", bad);
        return 2;
    }
    service::server_log log{"shard_server"};
    log.use_json(s.logs_json);
    return run_and_log(s, log);
} catch (std::exception const& e) {
    return quorate::service::print_error("shard_server", e.what());
}
