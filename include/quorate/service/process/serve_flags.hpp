// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVE_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_SERVE_FLAGS_HPP

#include <quorate/service/machine/options.hpp>
#include <quorate/service/port/exposure.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/port_flags.hpp>
#include <quorate/service/process/standard_flags.hpp>
#include <span>
#include <string>
#include <string_view>

/// The command line of a program that calls `serve`. Pure.
namespace quorate::inline v1::service {

/// The file name of `argv[0]`.
inline std::string program_name(std::string_view path) {
    path.remove_prefix(path.find_last_of("/\\") + 1);
    return path.empty() ? "server" : std::string{path};
}

/// Refuses an empty name: an unset variable in a script must not turn the flag off.
inline flag_reader file_name_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        return value.empty() ? name + " needs a value" : text_into(out)(name, value);
    };
}

/// The standard flags, and then the program's own, which may replace them.
inline flag_table serve_flags(process_options& o, program_names const& names, bool has_tls,
                              std::span<flag const> own) {
    flag_table t;
    add_start_flags(t, o, names);
    t.add({"--import-from", "N",
           "starts a new cluster with the data that the program of node N already has. Give it to "
           "all servers; only node N then bootstraps (doc/existing_programs.md)",
           id_into(o.import_from)});
    t.add({"--replace-data", "",
           "lets the cluster's state replace the data that this program has before it joins",
           assign_to(o.replace_data, true)});
    t.add({"--salvage", "FILE",
           "if a command stops every node, writes this node's data to the new backup FILE without "
           "that command, and exits. Restore FILE afterwards (doc/repair.md)",
           file_name_into(o.salvage)});
    t.add({"--skip-command", "LIST",
           "the log indexes of the commands that --salvage leaves out: 12 or 12,15. It refuses to "
           "skip a command that does not fail",
           indexes_into(o.skipped_commands)});
    t.add({"--rehearse", "",
           "checks whether this program can take over --dir, and exits with 0 if so, or else 1. It "
           "replays the log in a copy below TMPDIR, and compares the state with the newest "
           "snapshot. --dir does not change, and its server may be running (doc/upgrading.md)",
           assign_to(o.rehearse, true)});
    t.add({"--save-results", "FILE",
           "with --rehearse, writes checksums of the results and states to the new file FILE",
           file_name_into(o.save_results)});
    t.add({"--compare-results", "FILE",
           "with --rehearse, compares the results and states with those that the old program "
           "wrote with --save-results",
           file_name_into(o.compare_results)});
    add_autopilot_flags(t, o);
    add_address_flags(t, o, names);
    if (has_tls) add_tls_flags(t, o);
    add_access_flags(t, o, "--client");
    t.add({"--trust-network", "",
           "lets other hosts reach --client without TLS or without --access, and --peer without "
           "TLS. Every such host can then read, change and administer everything",
           assign_to(o.trust_network, true)});
    add_http_flags(t, o);
    add_tuning_flags(t, o);
    for (auto const& f : own) t.add(f);
    return t;
}

inline std::string serve_help(flag_table const& flags, program_names const& names,
                              std::string const& summary) {
    return names.program + ": " + (summary.empty() ? "a replicated service" : summary) + "\n\n" +
           usage_text(flags, names) +
           "Try: curl localhost:7379/v1/openapi.json\n"
           "     quoratectl --at localhost:7379 members\n"
           "The status page is at http://localhost:7379/\n";
}

/// What to do about an unprotected port. `flags` would protect it.
inline std::string open_port_remedy(std::string const& flags, bool has_tls) {
    return (has_tls ? "pass "
                    : "rebuild this program with TLS (with_tls in doc/serve.md) and pass ") +
           flags + ", or pass --trust-network if you trust every host that can reach the port";
}

/// A peer may forward any command, whatever the access file says (rule: open-ports-need-consent).
/// `listen` is numeric. Returns one line that says what is wrong, or an empty string.
inline std::string refuse_open_peer_port(process_options const& o, std::string const& listen,
                                         bool has_tls) {
    bool const is_protected = !o.peer_tls.certificate.empty() && !o.plain_peers;
    if (is_protected || o.trust_network || is_loopback(listen)) return "";
    return "other hosts can reach --peer " + listen + " without TLS: " +
           open_port_remedy(o.plain_peers ? "--peer-tls without --plain-peers" : "--peer-tls",
                            has_tls);
}

/// The options of the port of `--client`, without its TLS and its limit of connections.
inline server_options server_options_of(process_options const& o, program_names const& names,
                                        bool has_tls) {
    auto s = port_options_of<server_options>(o, names, "--client");
    s.listen = o.client;
    s.advertise = o.advertise_client;
    s.limits = o.limits;
    s.origins = o.origins;
    s.hints.open_port_remedy = open_port_remedy("--client-tls and --access", has_tls);
    return s;
}

}  // namespace quorate::inline v1::service

#endif
