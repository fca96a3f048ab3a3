// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPTIONS_HPP
#define QUORATE_EXAMPLE_KV_OPTIONS_HPP

#include <cstdint>
#include <quorate/service/process/complete_options.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/standard_flags.hpp>
#include <string>
#include <vector>
#include "service_layer.hpp"

namespace kv {

inline program_names const kv_names{.program = "kv", .tool = "kv_ctl", .clients = "Redis clients"};

struct server_options : process_options {
    std::string users;                 ///< the file; empty if there are none
    std::uint32_t client_timeout = 0;  ///< in seconds; 0: none
};

inline flag_table flags_of(server_options& o) {
    flag_table t;
    add_start_flags(t, o, kv_names);
    add_autopilot_flags(t, o);
    add_address_flags(t, o, kv_names);
    t.add({"--timeout", "SECONDS",
           "closes the connection of a Redis client that is idle for this long; default 0: never",
           number_into(o.client_timeout)});
    t.add({"--users", "FILE",
           "requires clients to log in (AUTH) as one of the users in FILE. kv_ctl user prints a "
           "line for the file, and SIGHUP reloads it. Without it, anybody who can reach the port "
           "has every right",
           text_into(o.users)});
    add_tls_flags(t, o);
    add_admin_port_flags(t, o);
    add_access_flags(t, o, "--admin");
    t.add({"--trust-network", "",
           "lets other hosts reach --admin without TLS or without --access, and with --autopilot "
           "also --peer without TLS",
           assign_to(o.trust_network, true)});
    add_tuning_flags(t, o);
    return t;
}

inline std::string usage() {
    server_options defaults;
    return "kv: a replicated key-value server that speaks the Redis protocol\n\n" +
           usage_text(flags_of(defaults), kv_names) +
           "Connect with redis-cli -p 7379 (with --tls if the server has --client-tls), and try\n"
           "INFO, SET, GET, INCR, MGET or CLUSTER.MEMBERS. Operators: see kv_ctl --help.\n"
           "The error -TRYAGAIN means that the command was not executed, for example because no\n"
           "leader was elected within --election-wait. After the error -UNKNOWN, read the key to\n"
           "see whether the write took effect.\n";
}

/// Returns one line that says what is wrong with the arguments, or an empty string.
inline std::string parse_options(std::vector<std::string> const& arguments, server_options& o) {
    auto error = flags_of(o).parse(arguments, o.help);
    if (!error.empty() || o.help) return error;
    error = complete_options(o);
    return error.empty() ? refuse_admin_flags(o, o.users.empty() ? "" : "--users") : error;
}

}  // namespace kv

#endif
