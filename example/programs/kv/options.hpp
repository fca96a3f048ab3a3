// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPTIONS_HPP
#define QUORATE_EXAMPLE_KV_OPTIONS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/flags/server_help.hpp>
#include <quorate/service/detail/flags/standard_flags.hpp>
#include <quorate/service/detail/port/exposure.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <span>
#include <string>
#include "service_layer.hpp"

namespace kv {

inline program_names const kv_names{.program = "kv", .tool = "kv_ctl", .clients = "Redis clients"};

struct server_options : process_options {
    std::string users;                 ///< the file; empty if there are none
    std::uint32_t client_timeout = 0;  ///< in seconds; 0: none

    /// The flag that makes clients log in; empty if it was not given.
    std::string login_flag() const { return users.empty() ? "" : "--users"; }
};

inline flag_table flags_of(server_options& o) {
    auto t = flag_headings::table();
    add_start_flags(t, o, kv_names);
    add_autopilot_flags(t, o);
    add_address_flags(t, o, kv_names);
    t.add("--timeout", "TIME",
          "closes the connection of a Redis client that is idle for this long. A number without a "
          "unit counts seconds; default 0: never",
          duration_into<std::chrono::seconds>(o.client_timeout, 0, process_number_max));
    t.group(flag_headings::security);
    t.add("--users", "FILE",
          "requires clients to log in (AUTH) as one of the users in FILE. kv_ctl user prints a "
          "line for the file, which is read again when it changes. Without it, anybody who can "
          "reach the port may read and write, and the server's own user and root may administer",
          text_into(o.users));
    add_tls_flags(t, o);
    add_admin_port_flags(t, o);
    add_access_flags(t, o, "--admin");
    add_tuning_flags(t, o);
    return t;
}

inline std::string usage(server_settings const& settings) {
    auto const* const lines =
        "    autopilot = true\n"
        "    admin = 0.0.0.0:7579                    # for quoratectl\n"
        "    admin-tls = node.crt,node.key\n"
        "    users = users.txt                       # kv_ctl user prints its lines\n";
    return "kv: a replicated key-value server that speaks the Redis protocol\n\n" +
           example_help(settings, kv_names, lines, true) + node_replacement_help +
           usage_text(settings.flags()) + sources_help + credentials_help +
           "Connect with redis-cli -p 7379 (with --tls if the server has --client-tls), and try\n"
           "INFO, SET, GET, INCR, MGET or CLUSTER.MEMBERS. Operators: see kv_ctl --help.\n"
           "The error -TRYAGAIN means that the command was not executed, for example because no\n"
           "leader was elected within --election-wait. After the error -UNKNOWN, read the key to\n"
           "see whether the write took effect.\n";
}

/// Returns one line that says what is wrong with the options, or an empty string.
inline std::string complete_server_options(server_options& o) {
    auto const error = complete_options(o);
    return error.empty() ? refuse_admin_flags(o, o.login_flag()) : error;
}

/// `--client` was resolved to `all` (rule: open-ports-need-consent).
inline quorate::failure check_client_port(server_options const& o,
                                          std::span<boost::asio::ip::tcp::endpoint const> all) {
    bool const has_logins = !o.users.empty() || !o.client_tls.authorities.empty();
    return check_exposure(o.client, all,
                          {!o.client_tls.certificate.empty(), has_logins, o.trust_network},
                          open_port_remedy("--client-tls and --users", true));
}

}  // namespace kv

#endif
