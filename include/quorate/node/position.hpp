// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_POSITION_HPP
#define QUORATE_NODE_POSITION_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <system_error>

/// Monotonic reads and reads with bounded staleness, which rarely or never contact the leader
/// (doc/applications.md).
namespace quorate::inline v1 {

/// Makes `node::async_read` see at least a given log position, for monotonic reads. In
/// `async_read(query, at_least{p}, token)`, the state includes all that `node::seen` covered. With
/// no position it is a plain read.
struct at_least {
    log_position seen;
};
/// Makes `node::async_read` accept a state that is stale by at most a given time. In
/// `async_read(query, within{200ms}, token)`, the state has every write that was acknowledged
/// anywhere longer ago than this.
struct within {
    duration age;
};

/// Formats a `log_position`, for example for a cookie or an HTTP header. The text has 32
/// hexadecimal digits, a dash, and the index.
inline std::string to_text(log_position const& p) {
    return codecs::concat({to_text(p.cluster), "-", p.at.value});
}
/// Parses a `log_position` that `to_text` has formatted. Returns nothing for any other text.
inline std::optional<log_position> parse_position(std::string_view text) {
    log_position p;
    std::size_t const digits = 16;
    if (text.size() < 2 * digits + 2) return std::nullopt;
    auto const number = [&](std::size_t from, std::size_t size, int base, std::uint64_t& out) {
        auto const part = text.substr(from, size);
        auto const* const end = part.data() + part.size();
        auto const [at, bad] = std::from_chars(part.data(), end, out, base);
        return bad == std::errc{} && at == end;
    };
    bool const fits = number(0, digits, 16, p.cluster.high) &&
                      number(digits, digits, 16, p.cluster.low) &&
                      number(2 * digits + 1, text.npos, 10, p.at.value);
    return fits && to_text(p) == text ? std::optional{p} : std::nullopt;
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
