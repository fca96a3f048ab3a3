// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_STANDARD_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_STANDARD_FLAGS_HPP

#include <algorithm>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/member_list.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <utility>

/// The flags that all servers share, in groups. The table refers to `o`, which must outlive it.
namespace quorate::inline v1::service {

/// Reads "certificate,key,authorities". An empty part is refused: "a,b," was meant to name
/// authorities, and without them every client would be accepted.
inline flag_reader files_into(certificate_files& out, bool needs_authorities) {
    return [&out, needs_authorities](std::string const& name, std::string const& value) {
        auto const parts = split_list(value);
        bool const is_whole = parts.size() == 3 || (!needs_authorities && parts.size() == 2);
        if (!is_whole || std::ranges::any_of(parts, [](auto part) { return part.empty(); }))
            return name + ": give " + (needs_authorities ? "" : "CERTIFICATE,KEY or ") +
                   "CERTIFICATE,KEY,AUTHORITIES";
        out = {std::string{parts[0]}, std::string{parts[1]}, {}};
        if (parts.size() == 3) out.authorities = parts[2];
        return std::string{};
    };
}

/// Which node this is, and how it starts.
inline void add_start_flags(flag_table& t, process_options& o, program_names const& names) {
    std::string const once =
        "give --bootstrap or --join or --restore or --recover-lost-quorum, once";
    auto const read_id = [&o](std::string const& name, std::string const& value) {
        o.id = parse_id(value).value_or(node_id{});
        return o.id ? "" : name + ": " + in_quotes(value) + " is no number from 1";
    };
    auto const read_members = [&o](bool may_have_data) {
        return [&o, may_have_data](std::string const& name, std::string const& value) {
            o.mode = start_mode::bootstrap;
            o.may_have_data = may_have_data;
            return parse_members(name, value, o.members);
        };
    };
    auto const read_backup = [&o](std::string const& name, std::string const& value) {
        o.mode = start_mode::restore;
        return text_into(o.backup)(name, value);
    };
    t.add({"--id", "N", "this node's number in the cluster, from 1", read_id});
    t.add({"--dir", "PATH", "its data directory; created if missing, used by this node alone",
           text_into(o.directory)});
    t.add({"--bootstrap", "LIST",
           "starts a cluster of these first members: 1=127.0.0.1:7479,2=127.0.0.1:7480,... One "
           "node does this, once; it must be in the list, and may be alone in it. Refused if PATH "
           "has data",
           read_members(false), once});
    t.add({"--found", "LIST",
           "the same, but opens PATH if it has data: for a start command that never changes",
           read_members(true), once});
    t.add({"--nobody-else", "",
           "with --bootstrap of this node alone: start at once. Otherwise it first listens for 3 s "
           "for an older cluster that calls it as a member that has lost its disk",
           assign_to(o.nobody_else, true)});
    t.add({"--join", "",
           "waits to be made a member: by the node that bootstraps, or by " + names.tool +
               " add or replace. Without --bootstrap, --found or --join, the node in PATH is "
               "opened, as at each later start",
           assign_to(o.mode, start_mode::join), once});
    t.add({"--restore", "FILE",
           "fills PATH, which must be new or empty (it may be a mount point), from a backup (" +
               names.tool +
               " backup), and exits; - is the standard input. Then start the node as usual: it is "
               "the only member of a new cluster",
           read_backup, once});
    t.add({"--recover-lost-quorum", "",
           "the last resort: makes this node the only member of a new cluster with its data, and "
           "exits. Without --yes-lose-data it only reports what may be lost",
           assign_to(o.mode, start_mode::recover), once});
    t.add({"--yes-lose-data", "", "with --recover-lost-quorum: make the change",
           assign_to(o.yes_lose_data, true)});
}

/// Where peers and clients connect.
inline void add_address_flags(flag_table& t, process_options& o, program_names const& names) {
    t.add({"--peer", "ADDR",
           "where the other nodes connect; default: the address in LIST, else 127.0.0.1:7479. With "
           "a host name, the node listens at its address, or on every interface",
           text_into(o.peer)});
    t.add({"--advertise", "ADDR",
           "what the other nodes dial, if that is not --peer (doc/addresses.md)",
           text_into(o.advertise)});
    t.add({"--peers", "LIST",
           "where other members are, if they have moved: 2=10.0.0.2:7479,3=... These are tried in "
           "addition to the addresses that the cluster has. The file PATH/peers does the same for "
           "every start",
           [&o](auto const& name, auto const& value) {
               return parse_members(name, value, o.peers);
           }});
    t.add({"--client", "ADDR", "where " + names.clients + " connect; default " + o.client,
           text_into(o.client)});
    t.add({"--advertise-client", "ADDR",
           "the client address that this node announces to the others, if that is not --client",
           text_into(o.advertise_client)});
    t.add({"--maxclients", "N",
           "how many " + names.clients +
               " may be connected; by default, and at most, as many as the limit of open files "
               "(ulimit -n) leaves beside what the node needs",
           number_into(o.clients_max)});
}

/// TLS for clients and peers. Only for a program that has TLS.
inline void add_tls_flags(flag_table& t, process_options& o) {
    t.add({"--client-tls", "CERTIFICATE,KEY[,AUTHORITIES]",
           "clients must use TLS. These are PEM files, which SIGHUP reloads. With AUTHORITIES, a "
           "client needs a certificate from one of them",
           files_into(o.client_tls, false)});
    t.add({"--peer-tls", "CERTIFICATE,KEY,AUTHORITIES",
           "the nodes use TLS with each other, and prove who they are by certificates. These are "
           "PEM files, which SIGHUP reloads",
           files_into(o.peer_tls, true)});
    t.add({"--plain-peers", "",
           "with --peer-tls: nodes may also connect without TLS, until all of them have it",
           assign_to(o.plain_peers, true)});
}

/// A separate port for operators. The program must have TLS.
inline void add_admin_port_flags(flag_table& t, process_options& o) {
    t.add({"--admin", "[HOST:]PORT",
           "an HTTP port for quoratectl, with a status page and metrics (doc/admin.md). HOST is "
           "127.0.0.1 unless given; one that other hosts can reach needs --admin-tls and --access, "
           "or --trust-network",
           text_into(o.admin)});
    t.add({"--advertise-admin", "ADDR", "what tools dial, if that is not --admin",
           text_into(o.advertise_admin)});
    t.add({"--admin-tls", "CERTIFICATE,KEY[,AUTHORITIES]",
           "the same as --client-tls, for the admin port", files_into(o.admin_tls, false)});
}

/// Who may use the HTTP port that has the operator's routes. `port` is the flag of that port.
inline void add_access_flags(flag_table& t, process_options& o, std::string const& port) {
    auto const read_host = [&o](std::string const& name, std::string const& value) {
        if (!is_host(value))
            return name + ": " + in_quotes(value) + " is no host name without a port";
        o.hosts.push_back(value);
        return std::string{};
    };
    auto const read_access_path = [&o](std::string const& name, std::string const& value) {
        // An unset variable in a start script must not open the port to everybody.
        return value.empty() ? name + " needs a value" : text_into(o.access)(name, value);
    };
    t.add({"--access", "FILE",
           "the tokens and certificates that may use " + port +
               ", with their rights; quoratectl token prints its lines, and SIGHUP reloads it. "
               "Without it, anybody who reaches the port may do everything",
           read_access_path});
    t.add({"--host", "NAME",
           "one more host name by which " + port +
               " may be reached without --access; may be repeated",
           read_host});
    t.add({"--trust-network", "",
           "lets other hosts reach " + port + " without TLS or without --access",
           assign_to(o.trust_network, true)});
}

/// Timeouts, the disk, and monitoring.
inline void add_tuning_flags(flag_table& t, process_options& o) {
    t.add({"--election-timeout", "MS",
           "a node that hears from no leader for this long, or up to twice as long, starts an "
           "election; default " +
               std::to_string(o.election_timeout) +
               ". Give all nodes the same. If it is shorter, a dead leader is "
               "replaced sooner, but a pause of a host or network deposes a live one",
           number_into(o.election_timeout)});
    t.add({"--heartbeat", "MS",
           "how often a leader shows that it is alive; default: a tenth of --election-timeout",
           number_into(o.heartbeat)});
    t.add({"--election-wait", "MS",
           "how long a request waits for a leader before it is rejected; 0: not at all; default: "
           "twice --election-timeout, as most elections take less",
           number_into(o.election_wait)});
    t.add({"--snapshot-log", "MIB",
           "takes a snapshot, and removes the entries that the previous one covers, whenever the "
           "log has grown by this much, or by the size of the state if that is more; default " +
               std::to_string(o.snapshot_log),
           number_into(o.snapshot_log)});
    t.add({"--no-direct-writes", "",
           "the log is written through the system's cache, and synced by a thread",
           assign_to(o.direct_writes, false)});
    t.add({"--metrics", "[HOST:]PORT",
           "serves Prometheus at http://HOST:PORT/metrics, and tells a load balancer at /ready "
           "whether this node takes requests; HOST is 127.0.0.1 unless given",
           text_into(o.metrics)});
    t.add({"--trace", "FILE", "appends a line of JSON for each event of the node",
           text_into(o.trace)});
}

/// The part of `--help` between a program's summary and its own closing remarks.
inline std::string usage_text(flag_table const& flags, program_names const& names) {
    auto const start = "  " + names.program + " --id N --dir PATH ";
    return start + "[--client ADDR] [--peer ADDR] [--advertise ADDR]\n" +
           "  the same with --bootstrap LIST, or with --join: once, for a new node\n" + start +
           "--restore FILE [--peer ADDR] [--advertise ADDR]\n" + start +
           "--recover-lost-quorum [--yes-lose-data]\n\n" + flags.help() +
           "\nExit code: 0 stopped by SIGINT or SIGTERM, or restored, or recovered; 1 could not "
           "start or\nrestore, or its node had stopped by itself before the signal, or there is "
           "nothing to recover, with\nthe reason in one line; 2 wrong options; 3 "
           "--recover-lost-quorum without --yes-lose-data.\n";
}

}  // namespace quorate::inline v1::service

#endif
