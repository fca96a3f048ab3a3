// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_PROGRAM_VERSION_HPP
#define QUORATE_NODE_DETAIL_PROGRAM_VERSION_HPP

#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/version.hpp>
#include <string>
#include <string_view>

/// How a program's version and level are shown to operators (doc/upgrading.md). Pure.
namespace quorate::inline v1::announcements {

/// The version of a program that names none of its own.
inline constexpr char const* default_version = "quorate " QUORATE_VERSION_STRING;

/// Success if `version` is empty or may be announced; otherwise option_invalid.
inline failure validate_version(std::string_view version) {
    bool is_valid = version.size() <= announced_addresses::version_size_max;
    for (char const c : version) is_valid = is_valid && ' ' <= c && c <= '~' && c != ',';
    if (is_valid) return {};
    return {errc::option_invalid,
            "the program's version must have at most 63 printable ASCII characters, and no comma"};
}

/// Such as "3 command types", for metrics and JSON, where scripts compare it.
inline std::string level_text(std::uint32_t level) {
    if (level == 0) return "no level";
    return levels::text(level,
                        (level & levels::alternatives) == 1 ? " command type" : " command types");
}

}  // namespace quorate::inline v1::announcements

#endif
