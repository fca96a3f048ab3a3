// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_STANDARD_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_STANDARD_FLAGS_HPP

#include <algorithm>
#include <boost/asio/ip/host_name.hpp>
#include <boost/system/error_code.hpp>
#include <cstdint>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/process/autopilot_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/port_flags.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/members.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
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

/// Reads `--id hostname`: the number that ends the first label of the host name, plus one, because
/// a StatefulSet counts its pods from 0. Returns one line that says what is wrong, or an empty
/// string.
inline std::string read_host_id(std::string_view host, node_id& id) {
    auto const label = host.substr(0, host.find('.'));
    auto const digits = label.substr(label.find_last_not_of("0123456789") + 1);
    auto const number = parse_digits<std::uint32_t>(digits);
    id = number ? node_id{*number + std::uint64_t{1}} : node_id{};
    if (id) return "";
    return "--id hostname: the host name " + in_quotes(label) +
           " does not end in a usable number, as stock-0 does: rename the host, or give --id N";
}

inline flag_reader id_into(node_id& out) {
    return [&out](std::string const& name, std::string const& value) {
        out = parse_id(value).value_or(node_id{});
        return out ? "" : name + ": " + in_quotes(value) + " is not a number of 1 or more";
    };
}

/// Which node this is, and how it starts.
inline void add_start_flags(flag_table& t, process_options& o, program_names const& names) {
    std::string const once = start_flags_conflict;
    auto const read_id = [&o](std::string const& name, std::string const& value) {
        boost::system::error_code ignored;
        if (value == "hostname") return read_host_id(boost::asio::ip::host_name(ignored), o.id);
        return id_into(o.id)(name, value);
    };
    // `complete_options` decides whether --join or an offline command may come with --found.
    auto const read_members = [&o](std::string const& name, std::string const& value) {
        if (!o.members.empty()) return std::string{start_flags_conflict};
        if (o.mode == start_mode::open) o.mode = start_mode::bootstrap;
        o.may_have_data = name == "--found";
        return parse_members(name, value, o.members);
    };
    auto const read_backup = [&o](std::string const& name, std::string const& value) {
        o.mode = start_mode::restore;
        return text_into(o.backup)(name, value);
    };
    t.add({"--id", "N",
           "this node's ID in the cluster: a number of 1 or more. With --id hostname, it is the "
           "number at the end of the host name plus one: 1 on stock-0.example.com",
           read_id});
    t.add({"--dir", "PATH", "this node's own data directory, which is created if it is missing",
           text_into(o.directory)});
    t.add({"--bootstrap", "LIST",
           "creates a cluster with these members and peer addresses: "
           "1=127.0.0.1:7479,2=127.0.0.1:7480,... Use it on one node, at its first start. That "
           "node must be in the list, and may be the only member. Fails if --dir has data. Append "
           "/witness to the address of a witness, and /spare to that of a spare",
           read_members, once});
    t.add({"--found", "LIST",
           "like --bootstrap, but opens --dir if it has data, so that every start can use the same "
           "command. With --autopilot, give all servers the same list",
           read_members});
    t.add({"--nobody-else", "",
           "bootstraps a single-node cluster immediately. By default the node first waits 3 s, in "
           "case it is a member that has lost its disk and its cluster contacts it",
           assign_to(o.nobody_else, true)});
    t.add({"--join", "",
           "waits to be added to a cluster, by the node that bootstraps it or by " + names.tool +
               " add or replace. At later starts, omit --bootstrap and --join: the node then opens "
               "the data in --dir",
           assign_to(o.mode, start_mode::join), once});
    t.add({"--witness", "",
           "runs this node as a witness, which votes, but stores no data, never leads and serves "
           "no clients (doc/witnesses.md). Give it at every start: --dir keeps its role",
           assign_to(o.witness, true)});
    t.add({"--restore", "FILE",
           "restores a file from " + names.tool +
               " backup (- for standard input) into --dir, and exits. That directory must be new "
               "or empty, and may be a mount point. At its next start, the node is the only member "
               "of a new cluster",
           read_backup, once});
    t.add({"--skip-ahead", "N",
           "with --restore, continues N log entries and N terms after the backup, so that fencing "
           "tokens do not repeat. Choose more than the old cluster can have written since, such as "
           "1000000000",
           large_number_into(o.skip_ahead)});
    t.add({"--recover-lost-quorum", "",
           "as a last resort, creates a new single-node cluster from this node's data, and exits. "
           "Without --yes-lose-data it only reports what may be lost",
           assign_to(o.mode, start_mode::recover), once});
    t.add({"--yes-lose-data", "",
           "confirms --recover-lost-quorum, which may lose acknowledged writes",
           assign_to(o.yes_lose_data, true)});
}

/// Where peers and clients connect.
inline void add_address_flags(flag_table& t, process_options& o, program_names const& names) {
    t.add({"--peer", "ADDR",
           "the address to listen on for other nodes; default: this node's address in --bootstrap "
           "or --found, or 127.0.0.1:7479. For a host name, the node listens on the address of "
           "that name, or else on all interfaces",
           text_into(o.peer)});
    t.add({"--advertise", "ADDR",
           "the address that other nodes connect to, if it differs from --peer (doc/addresses.md)",
           text_into(o.advertise)});
    t.add({"--peers", "LIST",
           "new addresses of members that have moved: 2=10.0.0.2:7479,3=... The node tries them in "
           "addition to the addresses in the cluster's configuration. To use them at every start, "
           "put them in a file named peers in --dir",
           [&o](auto const& name, auto const& value) {
               return parse_members(name, value, o.peers);
           }});
    t.add({"--client", "ADDR",
           "the address to listen on for " + names.clients + "; default " + o.client,
           text_into(o.client)});
    t.add({"--advertise-client", "ADDR",
           "the client address that this node advertises, if it differs from --client",
           text_into(o.advertise_client)});
    t.add({"--maxclients", "N",
           "the maximum number of connected " + names.clients +
               ". The default and upper bound is the limit of open files (ulimit -n), minus the "
               "files that the node needs",
           number_into(o.clients_max)});
}

/// TLS for clients and peers. Only for a program that has TLS.
inline void add_tls_flags(flag_table& t, process_options& o) {
    t.add({"--client-tls", "CERTIFICATE,KEY[,AUTHORITIES]",
           "requires TLS from clients. SIGHUP reloads these PEM files. With AUTHORITIES, each "
           "client needs a certificate that one of those authorities has signed",
           files_into(o.client_tls, false)});
    t.add({"--peer-tls", "CERTIFICATE,KEY,AUTHORITIES",
           "uses mutual TLS between the nodes. SIGHUP reloads these PEM files",
           files_into(o.peer_tls, true)});
    t.add({"--plain-peers", "",
           "with --peer-tls, also allows connections without TLS. Use it while you enable TLS in a "
           "running cluster",
           assign_to(o.plain_peers, true)});
}

/// A separate port for operators. The program must have TLS.
inline void add_admin_port_flags(flag_table& t, process_options& o) {
    t.add({"--admin", "[HOST:]PORT",
           "an HTTP port for quoratectl, with a status page and metrics (doc/admin.md). HOST "
           "defaults to 127.0.0.1. An address that other hosts can reach requires --admin-tls and "
           "--access, or --trust-network",
           text_into(o.admin)});
    t.add({"--advertise-admin", "ADDR",
           "the address that tools connect to, if it differs from --admin",
           text_into(o.advertise_admin)});
    t.add({"--admin-tls", "CERTIFICATE,KEY[,AUTHORITIES]",
           "the same as --client-tls, for the admin port", files_into(o.admin_tls, false)});
    t.add(unknown_status_flag(o.unknown_status));
    add_connection_flags(t, o.limits);
}

/// Who may use the HTTP port that has the operator's routes. `port` is the flag of that port.
inline void add_access_flags(flag_table& t, process_options& o, std::string const& port) {
    auto const read_host = [&o](std::string const& name, std::string const& value) {
        if (!is_host(value))
            return name + ": " + in_quotes(value) + " is not a host name without a port";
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
           "an additional host name under which " + port +
               " may be reached without --access; may be repeated",
           read_host});
    t.add({"--trust-network", "",
           "lets other hosts reach " + port + " without TLS or without --access",
           assign_to(o.trust_network, true)});
}

/// The `admin_options` or `server_options` of that port, as far as both get them from the same
/// flags. `port` is its own flag, which the hints name.
template <class Options>
Options port_options_of(process_options const& o, program_names const& names,
                        std::string const& port) {
    Options out;
    out.access = o.access;
    out.trust_network = o.trust_network;
    out.hosts = o.hosts;
    out.unknown_status = o.unknown_status;
    out.outlive_node = true;
    out.hints.program = names.program;
    out.hints.join = "--join";
    out.hints.client_port = out.hints.listen_option = port;
    out.hints.peer_port = "--peer";
    return out;
}

/// The options of the `admin_server` that the flags describe, with hints that name those flags.
/// `Tls` is `with_tls`; the program names it, so that this header needs no OpenSSL.
template <class Tls>
admin_options admin_options_of(process_options const& o, program_names const& names) {
    auto a = port_options_of<admin_options>(o, names, "--admin");
    a.listen = o.admin;
    a.advertise = o.advertise_admin;
    a.limits = {.head_bytes_max = o.limits.head_bytes_max,
                .head_time = o.limits.head_time,
                .idle_time = o.limits.idle_time,
                .strangers_max = o.limits.new_connections_max};
    if (auto const& f = o.admin_tls; !f.certificate.empty())
        a.tls = Tls{f.certificate, f.key, f.authorities};
    a.hints.open_port_remedy =
        "give --admin-tls and --access, or --trust-network if every host that can reach it may "
        "administer the cluster";
    return a;
}

/// Timeouts, the disk, and monitoring.
inline void add_tuning_flags(flag_table& t, process_options& o) {
    t.add({"--election-timeout", "MS",
           "a node starts an election after MS to twice MS milliseconds without a message from a "
           "leader; default " +
               std::to_string(o.election_timeout) +
               ". Use the same value on all nodes. A lower value replaces a leader that hangs or "
               "is cut off sooner, but lets short pauses of a host or the network cause elections",
           number_into(o.election_timeout)});
    t.add({"--no-fast-failover", "",
           "waits for the election timeout even if the leader's process has died. Use it on all "
           "nodes if a proxy or firewall sometimes resets all connections of a node",
           assign_to(o.fast_failover, false)});
    t.add({"--heartbeat", "MS",
           "the interval between the leader's heartbeats; default: a tenth of --election-timeout",
           number_into(o.heartbeat)});
    t.add({"--election-wait", "MS",
           "how long a request waits for a leader before it is rejected; default: twice "
           "--election-timeout, which covers most elections. 0 rejects it immediately, unless the "
           "leader has just died or changed",
           number_into(o.election_wait)});
    t.add({"--snapshot-log", "MIB",
           "takes a snapshot whenever the log has grown by MIB mebibytes, or by the size of the "
           "state if that is larger. The entries that the previous snapshot covers are then "
           "removed; default " +
               std::to_string(o.snapshot_log),
           number_into(o.snapshot_log)});
    t.add({"--disk-reserve", "MIB",
           "this node stores no new writes while its disk has less free space than MIB "
           "mebibytes plus a snapshot. With 0, the node stops when its disk is full; default " +
               std::to_string(o.disk_reserve) + ", and for a witness " +
               std::to_string(process_options::witness_disk_reserve),
           [&o](auto const& name, auto const& value) {
               o.has_disk_reserve = true;
               return number_into(o.disk_reserve)(name, value);
           }});
    t.add({"--no-direct-writes", "",
           "writes the log through the page cache, and syncs it on a separate thread",
           assign_to(o.direct_writes, false)});
    t.add({"--metrics", "[HOST:]PORT",
           "serves Prometheus metrics at http://HOST:PORT/metrics, and a readiness check at "
           "/ready; HOST defaults to 127.0.0.1",
           text_into(o.metrics)});
    t.add(log_format_flag(o.logs_json));
    t.add({"--trace", "FILE", "appends one line of JSON to FILE for each event of the node",
           text_into(o.trace)});
    add_stop_flags(t, o.stop);
}

/// The part of `--help` between a program's summary and its own closing remarks.
inline std::string usage_text(flag_table const& flags, program_names const& names) {
    auto const start = "  " + names.program + " --id N --dir PATH ";
    return start + "[--client ADDR] [--peer ADDR] [--advertise ADDR]\n" +
           "      at the first start of a node, add --bootstrap LIST or --join\n" + start +
           "--autopilot --found LIST [--zone NAME] [--peer ADDR]\n" +
           "      the same command for all servers, at every start\n" + start +
           "--restore FILE [--skip-ahead N] [--peer ADDR] [--advertise ADDR]\n" + start +
           "--recover-lost-quorum [--yes-lose-data]\n\n" + flags.help() +
           "\nExit codes:\n"
           "  0  stopped by SIGINT or SIGTERM, or the restore or recovery succeeded\n"
           "  1  the start, restore or recovery failed, or the node had failed before the signal\n"
           "  2  invalid options\n"
           "  3  --recover-lost-quorum was given without --yes-lose-data\n\n";
}

}  // namespace quorate::inline v1::service

#endif
