// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_SERVE_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_SERVE_FLAGS_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/detail/flags/server_help.hpp>
#include <quorate/service/detail/flags/server_settings.hpp>
#include <quorate/service/detail/flags/standard_flags.hpp>
#include <quorate/service/detail/port/exposure.hpp>
#include <quorate/service/detail/text/loopback.hpp>
#include <quorate/service/machine/options.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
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

/// What `serve` and `serve_groups` share for the port of `--client`.
[[gnu::cold]] inline void add_service_flags(flag_table& t, process_options& o, bool has_tls) {
    if (has_tls) add_tls_flags(t, o);
    add_access_flags(t, o, "--client");
    add_http_flags(t, o);
}

/// The commands that replay the log of `--dir`. `backup` and `help` describe `--salvage`.
[[gnu::cold]] inline void add_replay_flags(flag_table& t, process_options& o, char const* backup,
                                           char const* help) {
    t.group(flag_headings::actions);
    t.add("--salvage", backup, help, file_name_into(o.salvage), flag_kind::action).choice =
        start_choice;
    t.add("--skip-command", "LIST",
          "the log indexes of the commands that --salvage leaves out: 12 or 12,15. It refuses to "
          "skip a command that does not fail",
          indexes_into(o.skipped_commands), flag_kind::action);
    t.add("--rehearse", "",
          "checks whether this program can take over --dir, and exits with 0 if so, or else 1. It "
          "replays the log in a copy below TMPDIR, and compares the state with the newest "
          "snapshot. --dir does not change, and its server may be running (doc/upgrading.md)",
          assign_to(o.rehearse, true), flag_kind::action)
        .choice = start_choice;
    t.add("--save-results", "FILE",
          "with --rehearse, writes checksums of the results and states to the new file FILE",
          file_name_into(o.save_results), flag_kind::action);
    t.add("--compare-results", "FILE",
          "with --rehearse, compares the results and states with those that the old program "
          "wrote with --save-results",
          file_name_into(o.compare_results), flag_kind::action);
}

/// Call it last, because a program's flags may replace ours.
[[gnu::cold]] inline void add_own_flags(flag_table& t, std::span<flag const> own) {
    t.group(flag_headings::own);
    for (auto const& f : own) t.add(f);
}

[[gnu::cold]] inline flag_table serve_flags(process_options& o, program_names const& names,
                                            bool has_tls, std::span<flag const> own) {
    auto t = flag_headings::table();
    add_start_flags(t, o, names);
    t.group(flag_headings::start);
    t.add("--import-from", "N",
          "starts a new cluster with the data that the program of node N already has. Give it to "
          "all servers; only node N then bootstraps (doc/existing_programs.md)",
          id_into(o.import_from));
    t.add("--replace-data", "",
          "lets the cluster's state replace the data that this program has before it joins",
          assign_to(o.replace_data, true), flag_kind::action);
    add_replay_flags(
        t, o, "FILE",
        "if a command stops every node, writes this node's data to the new backup FILE without "
        "that command, and exits. Restore FILE afterwards (doc/repair.md)");
    add_autopilot_flags(t, o);
    add_address_flags(t, o, names);
    add_service_flags(t, o, has_tls);
    add_tuning_flags(t, o);
    add_own_flags(t, own);
    return t;
}

[[gnu::cold]] inline std::string serve_help(server_settings const& settings,
                                            program_names const& names, std::string const& summary,
                                            bool has_tls) {
    return codecs::concat({names.program, ": ", summary.empty() ? "a replicated service" : summary,
                           "\n\n", example_help(settings, names, "    autopilot = true\n", has_tls),
                           node_replacement_help, usage_text(settings.flags()), sources_help,
                           has_tls ? credentials_help : "",
                           "Try: curl localhost:7379/v1/openapi.json\n",
                           "     quoratectl --at localhost:7379 members\n",
                           "The status page is at http://localhost:7379/\n"});
}

/// What to do about an unprotected port. `flags` would protect it.
inline std::string open_port_remedy(std::string const& flags, bool has_tls) {
    return (has_tls ? "pass "
                    : "rebuild this program with TLS (with_tls in doc/serve.md) and pass ") +
           flags + ", or pass --trust-network if you trust everybody who can reach the port";
}

/// A peer may forward any command, whatever the access file says (rule: open-ports-need-consent).
/// `listen` is numeric. `login_flag` names the program's own flag that makes clients log in, if it
/// was given. Returns one line that says what is wrong, or an empty string.
[[gnu::cold]] inline std::string refuse_open_peer_port(process_options const& o,
                                                       std::string const& listen, bool has_tls,
                                                       std::string const& login_flag = "") {
    bool const is_protected = !o.peer_tls.certificate.empty() && !o.plain_peers;
    if (is_protected || o.trust_network) return "";
    auto const remedy = open_port_remedy(
        o.plain_peers ? "--peer-tls without --plain-peers" : "--peer-tls", has_tls);
    if (!is_loopback(listen))
        return "other hosts can reach --peer " + listen + " without TLS: " + remedy;
    auto const bypassed = !o.access.empty()                   ? "--access"
                          : !o.client_tls.authorities.empty() ? "--client-tls"
                          : !o.admin_tls.authorities.empty()  ? "--admin-tls"
                                                              : login_flag;
    if (bypassed.empty()) return "";
    return "every user of this host could bypass " + bypassed + " through --peer " + listen +
           ", which has no TLS: " + remedy;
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
