// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_HTTP_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_HTTP_FLAGS_HPP

#include <cstdint>
#include <quorate/service/http/options.hpp>
#include <quorate/service/machine/limits.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <type_traits>
#include <utility>

/// The flags for the limits and the HTTP options of a `server`. The table refers to the options,
/// which must outlive it.
namespace quorate::inline v1::service {

/// Adds a flag for a count, a size or a time in milliseconds. Its help gets the default.
template <class Limit>
void add_limit_flag(flag_table& t, flag f, Limit& out, std::int64_t least,
                    std::int64_t most = INT32_MAX) {
    if constexpr (std::is_integral_v<Limit>) f.help += "; default " + std::to_string(out);
    else f.help += "; default " + std::to_string(out.count());
    f.read = [&out, least, most](std::string const& name, std::string const& value) {
        auto const number = parse_integer(value);
        if (!number || *number < least || most < *number)
            return name + ": " + in_quotes(value) + " is not a number from " +
                   std::to_string(least) + " to " + std::to_string(most);
        out = static_cast<Limit>(*number);
        return std::string{};
    };
    t.add(std::move(f));
}

/// All but `connections_max`, which is `--maxclients`.
inline void add_limit_flags(flag_table& t, server_limits& limits) {
    auto const add = [&t](char const* name, char const* unit, char const* help, auto& limit,
                          auto... range) {
        add_limit_flag(t, {name, unit, help, {}}, limit, range...);
    };
    add("--max-body", "BYTES", "the largest JSON body or encoded query", limits.body_bytes_max,
        1024);
    add("--max-command", "BYTES", "the largest encoded command of a C++ client",
        limits.command_bytes_max, 1024);
    add("--max-headers", "BYTES", "the largest size of a request's line and headers together",
        limits.head_bytes_max, 1024, 1 << 20);
    add("--max-json-tokens", "N", "the maximum number of values, keys and brackets in a JSON body",
        limits.json_tokens_max, 16);
    add("--max-json-memory", "BYTES", "the memory that a JSON body may take once it is decoded",
        limits.json_value_bytes_max, 1024);
    add("--max-client-memory", "BYTES", "the memory for large requests and responses",
        limits.memory_bytes_max, 1 << 20, PTRDIFF_MAX);
    add("--max-watches", "N", "the maximum number of waiting watches", limits.watches_max, 0);
    add("--max-new-connections", "N",
        "the maximum number of connections that have not sent an authorized request yet",
        limits.new_connections_max, 1);
    add("--request-timeout", "MS", "how long the server works on a read or write",
        limits.request_time, 1);
    add("--header-timeout", "MS", "how long a client may take to send a request's headers",
        limits.head_time, 100);
    add("--idle-timeout", "MS",
        "closes a connection that is idle or stalled for this long. Keep it above the time for "
        "which a proxy keeps idle connections",
        limits.idle_time, 100);
}

/// `Options` is `server_options` or `process_options`.
template <class Options>
void add_http_flags(flag_table& t, Options& o) {
    t.add({"--allow-origin", "ORIGIN",
           "lets web pages of this origin, such as https://shop.example, send commands and "
           "queries; may be repeated",
           [&o](std::string const& name, std::string const& value) {
               auto const bad = refuse_origin(o.origins.emplace_back(value));
               return bad.empty() ? bad : name + ": " + bad;
           }});
    t.add({"--unknown-status", "STATUS",
           "the HTTP status for a write whose outcome is unknown: 520 (the default), or 424, 500, "
           "502 or 504 for clients that accept only registered statuses (doc/http.md)",
           [&o](std::string const& name, std::string const& value) {
               auto const status = value.size() == 3 ? parse_integer(value).value_or(0) : 0;
               o.unknown_status = static_cast<unsigned>(status);
               auto const bad = refuse_unknown_status(o.unknown_status);
               return bad.empty() ? bad : name + " " + in_quotes(value) + ": " + bad;
           }});
    add_limit_flags(t, o.limits);
}

}  // namespace quorate::inline v1::service

#endif
