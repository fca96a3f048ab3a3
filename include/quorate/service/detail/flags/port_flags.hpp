// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_PORT_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_PORT_FLAGS_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/flags/flag_headings.hpp>
#include <quorate/service/detail/http/options.hpp>
#include <quorate/service/machine/limits.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

/// The flags for the limits, the HTTP options and the planned stop of a port. The table refers to
/// the options, which must outlive it.
namespace quorate::inline v1::service {

[[gnu::cold]] inline void add_with_default(flag_table& t, char const* name, char const* value,
                                           char const* help, std::string const& usual,
                                           flag_reader read) {
    t.add(name, value, codecs::concat({help, "; default ", usual}), std::move(read)).usual = usual;
}

/// The text of a duration, or of a number of milliseconds, as a flag accepts it.
template <class Time>
std::string time_setting(Time time) {
    auto const ms = static_cast<std::uint64_t>(std::chrono::milliseconds{time}.count());
    return amount_text(ms * 1'000'000, dimension::nanoseconds);
}

// These add a flag whose help ends with the present value of `out` as the default.

template <class Number>
[[gnu::cold]] void add_count_flag(flag_table& t, char const* name, char const* help, Number& out,
                                  std::uint64_t least, std::uint64_t most = INT32_MAX) {
    add_with_default(t, name, "N", help, codecs::concat({out}), bounded_into(out, least, most));
}
/// In bytes.
template <class Number>
[[gnu::cold]] void add_size_flag(flag_table& t, char const* name, char const* help, Number& out,
                                 std::uint64_t least,
                                 std::uint64_t most = std::uint64_t{1} << 50U) {
    add_with_default(t, name, "SIZE", help, amount_text(out, dimension::bytes),
                     size_into(out, least, most));
}
/// In milliseconds.
template <class Time>
[[gnu::cold]] void add_time_flag(flag_table& t, char const* name, char const* help, Time& out,
                                 std::uint64_t least, std::uint64_t most = INT32_MAX) {
    add_with_default(t, name, "TIME", help, time_setting(out),
                     service::duration_into(out, least, most));
}

// These return a `flag_row::completed` that refers to their argument.

inline std::function<std::string()> completed_text(std::string const& text) {
    return [&text] { return text; };
}
inline std::function<std::string()> completed_mib(std::uint32_t const& mib) {
    return [&mib] { return codecs::concat({mib, "M"}); };
}
/// A time of 0 is not shown.
template <class Time>
std::function<std::string()> completed_time(Time const& time) {
    return [&time] { return time == Time{} ? "" : service::time_setting(time); };
}

/// The limits that every HTTP port has.
[[gnu::cold]] inline void add_connection_flags(flag_table& t, server_limits& limits) {
    t.group(flag_headings::clients);
    add_size_flag(t, "--max-headers",
                  "the maximum size of an HTTP request's first line and headers together",
                  limits.head_bytes_max, 1024, 1 << 20);
    add_count_flag(
        t, "--max-new-connections",
        "the maximum number of HTTP connections that have not sent an authorized request yet",
        limits.new_connections_max, 1);
    add_time_flag(t, "--header-timeout",
                  "how long a client may take to send an HTTP request's headers", limits.head_time,
                  100);
    add_time_flag(t, "--idle-timeout",
                  "closes a connection to the HTTP port that is idle or stalled for this long. "
                  "Keep it above the time for which a proxy keeps idle connections",
                  limits.idle_time, 100);
}

/// The limits of a state machine's commands, queries and watches.
[[gnu::cold]] inline void add_request_flags(flag_table& t, server_limits& limits) {
    t.group(flag_headings::clients);
    add_size_flag(t, "--max-body",
                  "the maximum size of a request's JSON body, or of a C++ client's query",
                  limits.body_bytes_max, 1024, INT32_MAX);
    add_size_flag(t, "--max-command",
                  "the maximum size of a C++ client's encoded command. A larger value than the log "
                  "takes raises that limit, and --max-body, but not --max-json-tokens. Use the "
                  "same value on all servers",
                  limits.command_bytes_max, 1024, INT32_MAX);
    add_count_flag(t, "--max-json-tokens",
                   "the maximum number of values, keys and brackets in a JSON body",
                   limits.json_tokens_max, 16);
    add_size_flag(t, "--max-json-memory", "the memory that a JSON body may take once it is decoded",
                  limits.json_value_bytes_max, 1024, INT32_MAX);
    add_size_flag(
        t, "--max-client-memory",
        "the memory that the large requests and responses of all clients may take together",
        limits.memory_bytes_max, 1 << 20, PTRDIFF_MAX);
    add_count_flag(t, "--max-watches",
                   "the maximum number of watches: queries that wait for their answer to change",
                   limits.watches_max, 0);
    add_time_flag(t, "--request-timeout",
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
    t.group(flag_headings::security);
    t.add(
        "--allow-origin", "ORIGIN",
        "lets web pages of this origin, such as https://shop.example, send commands and queries; "
        "may be repeated",
        [&o](std::string const& name, std::string const& value) {
            auto const bad = refuse_origin(o.origins.emplace_back(value));
            return bad.empty() ? bad : name + ": " + bad;
        },
        flag_kind::list);
    add_request_flags(t, o.limits);
    add_connection_flags(t, o.limits);
    t.add(unknown_status_flag(o.unknown_status));
}

[[gnu::cold]] inline void add_stop_flags(flag_table& t, stop_options& o) {
    add_time_flag(t, "--stop-delay",
                  "after SIGTERM or SIGINT, keeps serving for TIME while /ready fails, so that "
                  "load balancers stop sending requests (doc/deployment.md)",
                  o.delay, 0);
    add_time_flag(t, "--stop-timeout",
                  "after --stop-delay, rejects new requests, and waits up to TIME for the accepted "
                  "ones. A second signal ends both waits",
                  o.timeout, 0);
}

}  // namespace quorate::inline v1::service

#endif
