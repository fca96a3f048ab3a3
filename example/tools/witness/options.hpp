// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_WITNESS_OPTIONS_HPP
#define QUORATE_EXAMPLE_WITNESS_OPTIONS_HPP

#include <quorate/service/detail/flags/common_flags.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/server_help.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/term_policy.hpp>
#include <string>

namespace witness_program {

namespace service = quorate::service;

inline service::program_names const names{.program = "quorate_witness"};

struct options : service::process_options {
    bool has_distinct_terms = false;
};

inline service::flag_table flags_of(options& o) {
    auto t = service::flag_headings::table();
    add_identity_flags(t, o);
    add_found_flag(
        t, o,
        "the same list as the servers have. With --autopilot, a witness that has no data asks "
        "them to admit it. It never creates a cluster")
        .conflict = "give --found only once";
    t.add("--join", "",
          "if --dir has no data, waits to be added to a cluster, by the server that bootstraps it "
          "or by quoratectl add or replace",
          service::assign_to(o.mode, service::start_mode::join))
        .choice = service::start_choice;
    add_autopilot_flags(t, o);
    add_peer_flags(
        t, o,
        "the address to listen on for other nodes; default: this node's address in --found, or "
        "127.0.0.1:7479");
    add_peer_tls_flags(t, o);
    add_admin_port_flags(t, o);
    add_access_flags(t, o, "--admin");
    add_voter_flags(t, o);
    t.group(service::flag_headings::timing);
    t.add("--terms", "POLICY",
          "the term policy of the servers: sequential_terms, which is the default here as there, "
          "or distinct_terms",
          [&o](std::string const& name, std::string const& value) {
              o.has_distinct_terms = value == quorate::distinct_terms::name;
              if (o.has_distinct_terms || value == quorate::sequential_terms::name)
                  return std::string{};
              return name + ": " + service::in_quotes(value) +
                     " is not a term policy: give sequential_terms or distinct_terms";
          });
    return t;
}

inline std::string usage(service::flag_table const& flags) {
    return "quorate_witness: a witness for any cluster with a built-in quorum type\n\n"
           "Example: the third member of a cluster with an autopilot\n"
           "    quorate_witness --id 3 --dir data --peer-tls node.crt,node.key,ca.crt \\\n"
           "      --autopilot --found 1=10.0.0.1:7479,2=10.0.0.2:7479,3=10.0.0.3:7479/witness\n"
           "Without an autopilot, give --peer ADDR --join in place of --autopilot and "
           "--found.\n\n" +
           flags.help() +
           "\nExit codes:\n"
           "  0  stopped by SIGINT or SIGTERM\n"
           "  1  the start failed, or the node had failed before the signal\n"
           "  2  invalid options\n\n" +
           service::sources_help +
           "A witness votes, but stores no data, never leads and serves no clients. List it as\n"
           "N=ADDR/witness in a server's --bootstrap, or run: quoratectl add N ADDR witness\n"
           "See doc/witnesses.md.\n";
}

/// Returns one line that says what is wrong with the options, or an empty string.
inline std::string complete(options& o) {
    o.witness = true;
    o.client = "127.0.0.1:0";  // unused, and so it collides with no --peer
    auto const error = complete_options(o);
    return error.empty() ? refuse_admin_flags(o, "") : error;
}

}  // namespace witness_program

#endif
