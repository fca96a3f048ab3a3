// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_OPTIONS_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_OPTIONS_HPP

#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>

/// Checks of the options of an HTTP port. Each returns what is wrong, or an empty string. Pure.
namespace quorate::inline v1::service {

/// The status with which routes report an unknown outcome. A port may send another one instead.
inline constexpr unsigned unknown_outcome_status = 520;

/// A status that invites a retry is not allowed (rule: unknown-is-not-503).
inline std::string refuse_unknown_status(unsigned status) {
    for (auto const allowed : {424U, 500U, 502U, 504U, unknown_outcome_status})
        if (status == allowed) return "";
    return "the status for an unknown outcome must be 424, 500, 502, 504 or 520";
}

/// An origin must be spelled as browsers send it, or else it would never match. Every sandboxed
/// page has the origin "null", so that is not allowed (rule: browsers-only-read).
inline std::string refuse_origin(std::string_view origin) {
    constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyz0123456789+-._:[]";
    auto const mark = origin.find("://");
    auto const scheme = origin.substr(0, mark);
    auto const host = mark == std::string_view::npos ? "" : origin.substr(mark + 3);
    auto const is_valid = [&](std::string_view part) {
        return !part.empty() && part.find_first_not_of(allowed) == std::string_view::npos;
    };
    bool const has_default_port = (scheme == "http" && host.ends_with(":80")) ||
                                  (scheme == "https" && host.ends_with(":443"));
    if (is_valid(scheme) && is_valid(host) && !has_default_port) return "";
    return in_quotes(origin) +
           " is not an origin: write it like https://shop.example or http://localhost:3000, in "
           "lower case, without a path, a wildcard or the default port";
}

}  // namespace quorate::inline v1::service

#endif
