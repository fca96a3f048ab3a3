// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_RELATED_LIMITS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_RELATED_LIMITS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/detail/flags/server_settings.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <string_view>

/// Flags that need other limits raised, or that other settings leave without effect. Pure.
namespace quorate::inline v1::service {

/// Whether the flag `cause` decides over the limit `name`: only a default gives way.
inline bool may_raise(server_settings const& s, std::string_view name, std::string_view cause) {
    return !s.is_given(name) && s.source_of(name) < s.source_of(cause);
}

template <class Size>
[[gnu::cold]] void raise_limit(server_settings& s, char const* name, Size& limit,
                               std::uint64_t needed, char const* cause) {
    if (needed <= limit || !may_raise(s, name, cause)) return;
    limit = static_cast<Size>(needed);
    s.note(name, amount_text(needed, dimension::bytes), codecs::concat({"raised by ", cause}));
}

/// Raises the port's limits and `entry_bytes`, the latter up to `entry_ceiling`, so that requests
/// as large as `--max-command` and `--max-body` can pass. Warns if they cannot.
[[gnu::cold]] inline void fit_request_limits(server_settings& s, server_limits& l,
                                             std::uint64_t& entry_bytes,
                                             std::uint64_t entry_ceiling) {
    constexpr std::uint64_t envelope = 4096;  // for the session, the caller and the time
    auto const if_set = [&s](char const* name, std::uint64_t bytes) {
        return s.source_of(name) == setting_source::none ? 0 : bytes;
    };
    auto const command = std::min(if_set("--max-command", l.command_bytes_max), entry_ceiling);
    auto const body = if_set("--max-body", l.body_bytes_max);
    auto const* const cause = command < body ? "--max-body" : "--max-command";
    auto const largest = std::min(std::max(command, body), entry_ceiling);
    raise_limit(s, "--max-command", l.command_bytes_max, entry_bytes, "--max-entry");
    // A value that the log takes anyway is meant as a restriction, and must not loosen another.
    if (entry_bytes < command)
        raise_limit(s, "--max-body", l.body_bytes_max, command, "--max-command");
    raise_limit(s, "--max-entry", entry_bytes, std::min(largest + envelope, entry_ceiling), cause);
    raise_limit(s, "--max-json-memory", l.json_value_bytes_max, 2 * largest, cause);
    raise_limit(s, "--max-client-memory", l.memory_bytes_max, 2 * largest, cause);

    auto const of_log = codecs::concat({"exceeds the largest log entry, so commands above ",
                                        amount_text(entry_bytes, dimension::bytes), " are rejected",
                                        s.is_standard("--max-entry") ? "; see --max-entry" : ""});
    if (entry_bytes < l.command_bytes_max) s.warn_if_given("--max-command", of_log);
    if (entry_bytes < body) s.warn_if_given("--max-body", of_log);
    if (l.memory_bytes_max < largest)
        s.warn_if_given(cause, "exceeds --max-client-memory, so large requests may be rejected");
    if (l.json_value_bytes_max < body)
        s.warn_if_given("--max-body", "exceeds --max-json-memory, so large bodies may be rejected");
}

[[gnu::cold]] inline void warn_of_idle_flags(server_settings& s, process_options const& o) {
    if (!o.access.empty() && !o.hosts.empty())
        s.warn_if_given("--host", "has no effect with --access, which allows every host name");
    if (s.is_standard("--request-timeout") && o.limits.request_time.count() < o.election_wait)
        s.warn_if_given("--election-wait", "is cut short by --request-timeout");
    if (o.witness)
        for (auto const* const name : {"--max-command", "--max-watches"})
            s.warn_if_given(name, "has no effect on a witness, which serves no clients");
}

/// Call it after a program's `configure`, before which `entry_bytes` was `wanted`. Lowers a size
/// that flags have raised to the `ceiling` of the program's other limits. Returns a warning if the
/// flags' size does not count, or an empty string.
[[gnu::cold]] inline std::string settle_entry_size(std::uint64_t& entry_bytes, std::uint64_t wanted,
                                                   std::uint64_t usual, std::uint64_t ceiling) {
    if (wanted <= usual) return "";
    if (entry_bytes == wanted) entry_bytes = std::min(wanted, ceiling);
    if (wanted <= entry_bytes) return "";
    return codecs::concat({"this program rejects commands above ",
                           amount_text(entry_bytes, dimension::bytes),
                           ", although the flags allow more"});
}

/// The flags of these limits, each with its value in `usual`. Their readers must not be called.
[[gnu::cold]] inline flag_table limit_values(server_limits limits) {
    flag_table t;
    add_request_flags(t, limits);
    add_connection_flags(t, limits);
    return t;
}

/// The warning for limits that flags have changed and a program's `configure` has then replaced;
/// empty if there are none.
[[gnu::cold]] inline std::string replaced_limits(server_limits const& given,
                                                 server_limits const& used) {
    auto const defaults = limit_values({});
    auto const before = limit_values(given);
    auto const after = limit_values(used);
    std::string sizes;
    std::string times;
    for (auto const& f : before.rows())
        if (f.usual != defaults.find(f.name)->usual && f.usual != after.find(f.name)->usual)
            (f.value == "TIME" ? times : sizes).append(" ").append(f.name);
    auto const names = sizes + times;
    return names.empty() ? "" : "this program uses its own values in place of" + names;
}

}  // namespace quorate::inline v1::service

#endif
