// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_PORT_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_PORT_FLAGS_HPP

#include <cstdint>
#include <quorate/service/http/options.hpp>
#include <quorate/service/machine/limits.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <type_traits>
#include <utility>

/// The flags for the limits, the HTTP options and the planned stop of a port. The table refers to
/// the options, which must outlive it.
namespace quorate::inline v1::service {

/// Adds a flag for a count, a size or a time in milliseconds. Its help gets the default.
template <class Limit>
void add_limit_flag(flag_table& t, char const* name, char const* unit, std::string help, Limit& out,
                    std::uint64_t min, std::uint64_t max = INT32_MAX) {
    if constexpr (std::is_integral_v<Limit>) help += "; default " + std::to_string(out);
    else help += "; default " + std::to_string(out.count());
    t.add({name, unit, std::move(help), bounded_into(out, min, max)});
}

/// The limits that every HTTP port has.
inline void add_connection_flags(flag_table& t, server_limits& limits) {
    add_limit_flag(t, "--max-headers", "BYTES",
                   "the maximum size of an HTTP request's first line and headers together",
                   limits.head_bytes_max, 1024, 1 << 20);
    add_limit_flag(
        t, "--max-new-connections", "N",
        "the maximum number of HTTP connections that have not sent an authorized request yet",
        limits.new_connections_max, 1);
    add_limit_flag(t, "--header-timeout", "MS",
                   "how long a client may take to send an HTTP request's headers", limits.head_time,
                   100);
    add_limit_flag(
        t, "--idle-timeout", "MS",
        "closes a connection to the HTTP port that is idle or stalled for this long. Keep it above "
        "the time for which a proxy keeps idle connections",
        limits.idle_time, 100);
}

/// The limits of a state machine's commands, queries and watches.
inline void add_request_flags(flag_table& t, server_limits& limits) {
    add_limit_flag(t, "--max-body", "BYTES",
                   "the maximum size of a request's JSON body, or of a C++ client's query",
                   limits.body_bytes_max, 1024);
    add_limit_flag(t, "--max-command", "BYTES",
                   "the maximum size of a C++ client's encoded command", limits.command_bytes_max,
                   1024);
    add_limit_flag(t, "--max-json-tokens", "N",
                   "the maximum number of values, keys and brackets in a JSON body",
                   limits.json_tokens_max, 16);
    add_limit_flag(t, "--max-json-memory", "BYTES",
                   "the memory that a JSON body may take once it is decoded",
                   limits.json_value_bytes_max, 1024);
    add_limit_flag(
        t, "--max-client-memory", "BYTES",
        "the memory that the large requests and responses of all clients may take together",
        limits.memory_bytes_max, 1 << 20, PTRDIFF_MAX);
    add_limit_flag(t, "--max-watches", "N",
                   "the maximum number of watches: queries that wait for their answer to change",
                   limits.watches_max, 0);
    add_limit_flag(t, "--request-timeout", "MS",
                   "how long a read or write may take before it ends with an error",
                   limits.request_time, 1);
}

/// `--unknown-status`. `status` must outlive the flag.
inline flag unknown_status_flag(unsigned& status) {
    return {"--unknown-status", "STATUS",
            "the HTTP status for a write whose outcome is unknown: 520 (the default), or 424, 500, "
            "502 or 504 for clients that accept only registered statuses (doc/http.md)",
            [&status](std::string const& name, std::string const& value) {
                status = parse_digits<unsigned>(value).value_or(0);
                auto const bad = refuse_unknown_status(status);
                return bad.empty() ? bad : name + " " + in_quotes(value) + ": " + bad;
            }};
}

/// All flags of a `server` but `--maxclients`. `Options` is `server_options` or `process_options`.
template <class Options>
void add_http_flags(flag_table& t, Options& o) {
    t.add({"--allow-origin", "ORIGIN",
           "lets web pages of this origin, such as https://shop.example, send commands and "
           "queries; may be repeated",
           [&o](std::string const& name, std::string const& value) {
               auto const bad = refuse_origin(o.origins.emplace_back(value));
               return bad.empty() ? bad : name + ": " + bad;
           }});
    t.add(unknown_status_flag(o.unknown_status));
    add_connection_flags(t, o.limits);
    add_request_flags(t, o.limits);
}

inline void add_stop_flags(flag_table& t, stop_options& o) {
    add_limit_flag(
        t, "--stop-delay", "MS",
        "after SIGTERM or SIGINT, keeps serving for MS milliseconds while /ready fails, so that "
        "load balancers stop sending requests (doc/proxies.md)",
        o.delay, 0);
    add_limit_flag(
        t, "--stop-timeout", "MS",
        "after --stop-delay, rejects new requests, and waits up to MS milliseconds for the "
        "accepted ones. A second signal ends both waits",
        o.timeout, 0);
}

}  // namespace quorate::inline v1::service

#endif
