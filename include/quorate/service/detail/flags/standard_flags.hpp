// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_STANDARD_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_STANDARD_FLAGS_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/detail/flags/autopilot_flags.hpp>
#include <quorate/service/detail/flags/common_flags.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>

/// The flags of a node that has data. The table refers to `o`, which must outlive it.
namespace quorate::inline v1::service {

/// Which node this is, and how it starts.
[[gnu::cold]] inline void add_start_flags(flag_table& t, process_options& o,
                                          program_names const& names) {
    add_identity_flags(t, o);
    add_found_flag(t, o,
                   "the first members and their peer addresses: 1=10.0.0.1:7479,2=... Like "
                   "--bootstrap, but opens --dir if it has data, so that every start can use the "
                   "same command. With --autopilot, give all servers the same list");
    t.group(flag_headings::start);
    make_start_mode(
        t.add("--bootstrap", "LIST",
              "creates a cluster with these members and peer addresses: "
              "1=127.0.0.1:7479,2=127.0.0.1:7480,... Use it on one node, at its first start. That "
              "node must be in the list, and may be the only member. Fails if --dir has data. "
              "Append /witness to the address of a witness, and /spare to that of a spare",
              first_members_into(o), flag_kind::action));
    t.add("--nobody-else", "",
          "bootstraps a single-node cluster immediately. By default the node first waits 3 s, in "
          "case it is a member that has lost its disk and its cluster contacts it",
          assign_to(o.nobody_else, true), flag_kind::action);
    make_start_mode(t.add("--join", "",
                          "waits to be added to a cluster, by the node that bootstraps it or by " +
                              names.tool +
                              " add or replace. At later starts, omit --bootstrap; --join may "
                              "stay. The node then opens the data in --dir",
                          assign_to(o.mode, start_mode::join)));
    add_witness_flag(t, o);
    add_restore_flags(t, o, "FILE",
                      "restores a file from " + names.tool +
                          " backup (- for standard input) into --dir, and exits. That directory "
                          "must be new or empty, and may be a mount point. At its next start, the "
                          "node is the only member of a new cluster");
    make_start_mode(
        t.add("--recover-lost-quorum", "",
              "as a last resort, creates a new single-node cluster from this node's data, and "
              "exits. Without --yes-lose-data it only reports what may be lost",
              assign_to(o.mode, start_mode::recover), flag_kind::action));
    t.add("--yes-lose-data", "",
          "confirms --recover-lost-quorum, which may lose acknowledged writes",
          assign_to(o.yes_lose_data, true), flag_kind::action);
}

/// Where peers and clients connect.
[[gnu::cold]] inline void add_address_flags(flag_table& t, process_options& o,
                                            program_names const& names) {
    add_peer_flags(t, o,
                   "the address to listen on for other nodes; default: this node's address in "
                   "--bootstrap or --found, or 127.0.0.1:7479. For a host name, the node listens "
                   "on the address of that name, or else on all interfaces");
    add_client_flags(t, o, names);
}

/// Timeouts, the disk, and monitoring.
[[gnu::cold]] inline void add_tuning_flags(flag_table& t, process_options& o) {
    add_voter_flags(t, o);
    add_leader_flags(t, o,
                     "how long a request waits for a leader before it is rejected; default: twice "
                     "--election-timeout, which covers most elections. 0 rejects it immediately, "
                     "unless the leader has just died or changed");
    t.group(flag_headings::disk);
    auto const* const help =
        "takes a snapshot whenever the log has grown by SIZE, or by the size of the state if that "
        "is larger. The entries that the previous snapshot covers are then removed. A number "
        "without a unit counts MiB; default ";
    t.add("--snapshot-log", "SIZE", codecs::concat({help, o.snapshot_log}),
          size_into(o.snapshot_log, 0, process_number_max, 1U << 20U))
        .completed = completed_mib(o.snapshot_log);
    add_size_flag(
        t, "--snapshot-rate",
        "the bytes per second at which this node sends snapshots, to all members together",
        o.snapshot_rate, 1024);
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

/// The flags and exit codes in a node's `--help`.
inline std::string usage_text(flag_table const& flags) {
    return flags.help() +
           "\nExit codes:\n"
           "  0  stopped by SIGINT or SIGTERM, or the restore or recovery succeeded\n"
           "  1  the start, restore or recovery failed, or the node had failed before the signal\n"
           "  2  invalid options\n"
           "  3  --recover-lost-quorum was given without --yes-lose-data\n\n";
}

}  // namespace quorate::inline v1::service

#endif
