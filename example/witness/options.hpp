// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_WITNESS_OPTIONS_HPP
#define QUORATE_EXAMPLE_WITNESS_OPTIONS_HPP

#include <quorate/service/process/complete_options.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/standard_flags.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <vector>

namespace witness_program {

namespace service = quorate::service;

inline service::program_names const names{.program = "quorate_witness"};

struct options : service::process_options {
    bool has_distinct_terms = false;
};

inline service::flag_table flags_of(options& o) {
    service::flag_table t;
    add_start_flags(t, o, names);
    add_autopilot_flags(t, o);
    add_address_flags(t, o, names);
    t.add({"--terms", "POLICY",
           "the term policy of the servers: sequential_terms, which is the default here as there, "
           "or distinct_terms",
           [&o](std::string const& name, std::string const& value) {
               o.has_distinct_terms = value == quorate::distinct_terms::name;
               if (o.has_distinct_terms || value == quorate::sequential_terms::name)
                   return std::string{};
               return name + ": " + service::in_quotes(value) +
                      " is not a term policy: give sequential_terms or distinct_terms";
           }});
    add_tls_flags(t, o);
    add_admin_port_flags(t, o);
    add_access_flags(t, o, "--admin");
    add_tuning_flags(t, o);
    for (auto const* const for_servers :
         {"--bootstrap", "--nobody-else", "--witness", "--restore", "--skip-ahead",
          "--recover-lost-quorum", "--yes-lose-data", "--client", "--advertise-client",
          "--maxclients", "--client-tls", "--heartbeat", "--election-wait", "--snapshot-log",
          "--stop-delay", "--stop-timeout"})
        t.remove(for_servers);
    // The help of these differs from that of a server.
    t.add({"--join", "",
           "if --dir has no data, waits to be added to a cluster, by the server that bootstraps it "
           "or by quoratectl add or replace",
           service::assign_to(o.mode, service::start_mode::join)});
    t.add({"--found", "LIST",
           "the same list as the servers have. With --autopilot, a witness that has no data asks "
           "them to admit it. It never creates a cluster",
           [&o](std::string const& name, std::string const& value) {
               if (o.mode == service::start_mode::open) o.mode = service::start_mode::bootstrap;
               o.may_have_data = true;
               return service::parse_members(name, value, o.members);
           },
           "give --found only once"});
    t.add({"--peer", "ADDR",
           "the address to listen on for other nodes; default: this node's address in --found, or "
           "127.0.0.1:7479",
           service::text_into(o.peer)});
    t.add({"--admin-tls", "CERTIFICATE,KEY[,AUTHORITIES]",
           "requires TLS at --admin. SIGHUP reloads these PEM files. With AUTHORITIES, each client "
           "needs a certificate that one of those authorities has signed",
           service::files_into(o.admin_tls, false)});
    t.add({"--trust-network", "",
           "lets other hosts reach --peer without TLS, and --admin without TLS or without --access",
           service::assign_to(o.trust_network, true)});
    return t;
}

inline std::string usage() {
    options defaults;
    return "quorate_witness: a witness for any cluster with a built-in quorum type\n\n"
           "  quorate_witness --id N --dir PATH --peer ADDR --join\n"
           "  quorate_witness --id N --dir PATH --autopilot --found LIST [--zone NAME]\n\n" +
           flags_of(defaults).help() +
           "\nExit codes:\n"
           "  0  stopped by SIGINT or SIGTERM\n"
           "  1  the start failed, or the node had failed before the signal\n"
           "  2  invalid options\n\n"
           "A witness votes, but stores no data, never leads and serves no clients. List it as\n"
           "N=ADDR/witness in a server's --bootstrap, or run: quoratectl add N ADDR witness\n"
           "See doc/witnesses.md.\n";
}

/// Returns one line that says what is wrong with the arguments, or an empty string.
inline std::string parse_options(std::vector<std::string> const& arguments, options& o) {
    o.witness = true;
    o.client = "127.0.0.1:0";  // unused, and so it collides with no --peer
    auto error = flags_of(o).parse(arguments, o.help);
    if (!error.empty() || o.help) return error;
    error = complete_options(o);
    auto for_admin_port = o;
    for_admin_port.trust_network = false;  // without --admin, it is meant for --peer
    return error.empty() ? refuse_admin_flags(for_admin_port, "") : error;
}

}  // namespace witness_program

#endif
