// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_RIGHT_HPP
#define QUORATE_SERVICE_DETAIL_PORT_RIGHT_HPP

#include <cstdint>
#include <optional>
#include <string_view>

namespace quorate::inline v1::service {

/// What a client may do. Each right includes those before it.
enum class right : std::uint8_t {
    none,   ///< log in, and ask whether the server is ready
    read,   ///< read the state, the status and the metrics
    write,  ///< change the state
    admin,  ///< change the cluster, and fetch backups
    /// No client has this right. A command that needs it is reserved for the server's own program.
    program,
};

inline char const* to_string(right r) {
    switch (r) {
        case right::none: break;
        case right::read: return "read";
        case right::write: return "write";
        case right::admin: return "admin";
        case right::program: return "program";
    }
    return "none";
}

/// Parses "read", "write" or "admin".
inline std::optional<right> parse_right(std::string_view word) {
    for (auto const r : {right::read, right::write, right::admin})
        if (word == to_string(r)) return r;
    return std::nullopt;
}

}  // namespace quorate::inline v1::service

#endif
