// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_COMMON_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_COMMON_FLAGS_HPP

#include <algorithm>
#include <boost/asio/ip/host_name.hpp>
#include <boost/system/error_code.hpp>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/members.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/flags/flag_headings.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/detail/process/data_directory.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <string_view>

/// The sets of flags from which nodes, hosts and witnesses compose their tables. Where a flag means
/// something else to each, the caller gives its help. A table refers to `o`, which must outlive it.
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
        return check_path(name, value);
    };
}

/// Reads `--id hostname`: the number that ends the first label of the host name, plus one, because
/// a StatefulSet counts its pods from 0. Returns one line that says what is wrong, or an empty
/// string.
[[gnu::cold]] inline std::string read_host_id(std::string_view host, node_id& id) {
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

/// Refuses an empty name: an unset variable in a script must not turn the flag off.
inline flag_reader file_name_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        return value.empty() ? name + " needs a value" : path_into(out)(name, value);
    };
}

/// The `flag_row::choice` of the flags that say what to do with `--dir`.
inline constexpr std::string_view start_choice = "start";
/// Of the times in milliseconds and the sizes in MiB that `process_options` has as integers.
inline constexpr std::uint64_t process_number_max = 100'000'000;

/// Reads `--found` or `--bootstrap`. `complete_options` decides whether `--join` or an offline
/// command may come with `--found`.
inline flag_reader first_members_into(process_options& o) {
    return [&o](std::string const& name, std::string const& value) {
        if (!o.members.empty()) return std::string{start_flags_conflict};
        if (o.mode == start_mode::open) o.mode = start_mode::bootstrap;
        o.may_have_data = name == "--found";
        return parse_members(name, value, o.members);
    };
}

[[gnu::cold]] inline void add_identity_flags(flag_table& t, process_options& o) {
    auto const read_id = [&o](std::string const& name, std::string const& value) {
        boost::system::error_code ignored;
        if (value == "hostname") return read_host_id(boost::asio::ip::host_name(ignored), o.id);
        return id_into(o.id)(name, value);
    };
    t.group(flag_headings::basics);
    t.add("--id", "N",
          "this node's ID in the cluster: a number of 1 or more. With --id hostname, it is the "
          "number at the end of the host name plus one: 1 on stock-0.example.com",
          read_id);
    t.add("--dir", "PATH", "this node's own data directory, which is created if it is missing",
          directory_into(o.directory))
        .is_directory = true;
}

/// `--found` for a node or a witness, which combines with another start only under an autopilot.
[[gnu::cold]] inline flag_row& add_found_flag(flag_table& t, process_options& o, char const* help) {
    t.group(flag_headings::basics);
    auto& row = t.add("--found", "LIST", help, first_members_into(o));
    row.choice = start_choice;
    row.combines_with = "--autopilot";
    return row;
}

inline void make_start_mode(flag_row& row) {
    row.conflict = start_flags_conflict;
    row.choice = start_choice;
}

[[gnu::cold]] inline void add_witness_flag(flag_table& t, process_options& o) {
    t.group(flag_headings::start);
    t.add("--witness", "",
          "runs this node as a witness, which votes, but stores no data, never leads and serves "
          "no clients (doc/witnesses.md). Give it at every start: --dir keeps its role",
          assign_to(o.witness, true));
}

[[gnu::cold]] inline void add_restore_flags(flag_table& t, process_options& o, char const* backup,
                                            std::string_view help) {
    auto const read_backup = [&o](std::string const& name, std::string const& value) {
        o.mode = start_mode::restore;
        return path_into(o.backup)(name, value);
    };
    t.group(flag_headings::actions);
    make_start_mode(t.add("--restore", backup, help, read_backup, flag_kind::action));
    t.add("--skip-ahead", "N",
          "with --restore, continues at least N log entries and N terms after the backup. A "
          "restore skips ahead by the clock anyway, so this is needed only if that was wrong",
          large_number_into(o.skip_ahead), flag_kind::action);
}

[[gnu::cold]] inline void add_peer_flags(flag_table& t, process_options& o, char const* help) {
    t.group(flag_headings::basics);
    t.add("--peer", "ADDR", help, text_into(o.peer)).completed = completed_text(o.peer);
    t.group(flag_headings::addresses);
    t.add("--advertise", "ADDR",
          "the address that other nodes connect to, if it differs from --peer (doc/autopilot.md)",
          text_into(o.advertise))
        .completed = completed_text(o.advertise);
    t.add(
        "--peers", "LIST",
        "new addresses of members that have moved: 2=10.0.0.2:7479,3=... The node tries them in "
        "addition to the addresses in the cluster's configuration. To use them at every start, "
        "put them in a file named peers in --dir",
        [&o](auto const& name, auto const& value) { return parse_members(name, value, o.peers); },
        flag_kind::list);
}

[[gnu::cold]] inline void add_client_flags(flag_table& t, process_options& o,
                                           program_names const& names) {
    t.group(flag_headings::basics);
    auto& client = t.add(
        "--client", "ADDR",
        codecs::concat({"the address to listen on for ", names.clients, "; default ", o.client}),
        text_into(o.client));
    client.choice = "--client";
    client.completed = completed_text(o.client);
    t.group(flag_headings::addresses);
    t.add("--advertise-client", "ADDR",
          "the client address that this node advertises, if it differs from --client",
          text_into(o.advertise_client));
    t.group(flag_headings::clients);
    t.add("--maxclients", "N",
          "the maximum number of connected " + names.clients +
              ". The default and upper bound is the limit of open files (ulimit -n), minus the "
              "files that the node needs",
          number_into(o.clients_max));
}

[[gnu::cold]] inline void add_peer_tls_flags(flag_table& t, process_options& o) {
    t.group(flag_headings::security);
    t.add("--peer-tls", "CERTIFICATE,KEY,AUTHORITIES",
          "uses mutual TLS between the nodes, with these PEM files, which are read again when they "
          "change. The certificate of node N needs the subjectAltName URI:quorate://any/N",
          files_into(o.peer_tls, true));
    t.add("--plain-peers", "",
          "with --peer-tls, also allows connections without TLS. Use it while you enable TLS in a "
          "running cluster",
          assign_to(o.plain_peers, true));
}

inline constexpr char const* port_tls_help =
    "requires TLS at that port, with these PEM files, which are read again when they change. With "
    "AUTHORITIES, each client needs a certificate that one of those authorities has signed";

/// TLS for peers and clients. Only for a program that has TLS.
[[gnu::cold]] inline void add_tls_flags(flag_table& t, process_options& o) {
    add_peer_tls_flags(t, o);
    t.add("--client-tls", "CERTIFICATE,KEY[,AUTHORITIES]", port_tls_help,
          files_into(o.client_tls, false));
}

/// A separate port for operators. The program must have TLS.
[[gnu::cold]] inline void add_admin_port_flags(flag_table& t, process_options& o) {
    t.group(flag_headings::basics);
    t.add("--admin", "[HOST:]PORT",
          "an HTTP port for quoratectl, with a status page and metrics (doc/applications.md). HOST "
          "defaults to 127.0.0.1. An address that other hosts can reach requires --admin-tls and "
          "--access, or --trust-network",
          text_into(o.admin));
    t.group(flag_headings::addresses);
    t.add("--advertise-admin", "ADDR",
          "the address that tools connect to, if it differs from --admin",
          text_into(o.advertise_admin));
    t.group(flag_headings::security);
    t.add("--admin-tls", "CERTIFICATE,KEY[,AUTHORITIES]", port_tls_help,
          files_into(o.admin_tls, false));
    add_connection_flags(t, o.limits);
    t.add(unknown_status_flag(o.unknown_status));
}

/// Who may use the HTTP port that has the operator's routes. `port` is the flag of that port.
[[gnu::cold]] inline void add_access_flags(flag_table& t, process_options& o,
                                           std::string const& port) {
    auto const read_host = [&o](std::string const& name, std::string const& value) {
        if (!is_host(value))
            return codecs::concat(
                {name, ": ", in_quotes(value), " is not a host name without a port"});
        o.hosts.push_back(value);
        return std::string{};
    };
    t.group(flag_headings::security);
    t.add("--access", "FILE",
          "the tokens and certificates that may use " + port +
              ", with their rights; quoratectl token prints its lines. It is read again when it "
              "changes. Without it, only the server's own user and root may change the cluster or "
              "take backups, and anybody who reaches the port may do everything else",
          file_name_into(o.access));
    t.add("--host", "NAME",
          "an additional host name under which " + port +
              " may be reached without --access; may be repeated",
          read_host, flag_kind::list);
    t.add("--trust-network", "",
          "declares that everybody who can reach the server's ports is trusted. Other hosts may "
          "then reach them without TLS or credentials, and --peer needs no TLS beside --access. "
          "Without --access, every client may then administer the cluster",
          assign_to(o.trust_network, true));
}

/// Elections, the disk and monitoring, for every voter.
[[gnu::cold]] inline void add_voter_flags(flag_table& t, process_options& o) {
    t.group(flag_headings::timing);
    add_time_flag(
        t, "--election-timeout",
        "a node starts an election after TIME to twice TIME without a message from a leader. Use "
        "the same value on all nodes. A lower value replaces a leader that hangs or is cut off "
        "sooner, but lets short pauses of a host or the network cause elections",
        o.election_timeout, 0, process_number_max);
    t.add("--no-fast-failover", "",
          "waits for the election timeout even if the leader's process has died. Use it on all "
          "nodes if a proxy or firewall sometimes resets all connections of a node",
          assign_to(o.fast_failover, false));
    t.group(flag_headings::disk);
    auto const* const reserve =
        "this node stores no new writes while its disk has less free space than SIZE plus a "
        "snapshot. With 0, the node stops when its disk is full. A number without a unit counts "
        "MiB";
    t.add("--disk-reserve", "SIZE",
          codecs::concat({reserve, "; default ", o.disk_reserve, ", and for a witness ",
                          process_options::witness_disk_reserve}),
          amount_reader{{dimension::bytes, 0, process_number_max, 1U << 20U, 1U << 20U},
                        [&o](std::uint64_t mib) {
                            o.has_disk_reserve = true;
                            o.disk_reserve = static_cast<std::uint32_t>(mib);
                        }})
        .completed = completed_mib(o.disk_reserve);
    t.add("--no-direct-writes", "",
          "writes the log through the page cache, and syncs it on a separate thread",
          assign_to(o.direct_writes, false));
    t.add("--inline-writes", "",
          "starts direct writes on the server's own thread. That can be faster, but a stalled file "
          "system may then block the whole server",
          assign_to(o.inline_writes, true));
    t.group(flag_headings::monitoring);
    t.add("--metrics", "[HOST:]PORT",
          "serves Prometheus metrics at http://HOST:PORT/metrics, and a readiness check at "
          "/ready; HOST defaults to 127.0.0.1",
          text_into(o.metrics));
    t.add(log_format_flag(o.logs_json));
    t.add("--trace", "FILE", "appends one line of JSON to FILE for each event of the node",
          path_into(o.trace));
}

/// The times of a server that can lead and has clients.
[[gnu::cold]] inline void add_leader_flags(flag_table& t, process_options& o,
                                           char const* wait_help) {
    t.group(flag_headings::timing);
    t.add("--heartbeat", "TIME",
          "the interval between the leader's heartbeats; default: a tenth of --election-timeout",
          duration_into(o.heartbeat, 0, process_number_max))
        .completed = completed_time(o.heartbeat);
    t.add("--election-wait", "TIME", wait_help,
          duration_into(o.election_wait, 0, process_number_max))
        .completed = completed_time(o.election_wait);
    add_stop_flags(t, o.stop);
}

}  // namespace quorate::inline v1::service

#endif
