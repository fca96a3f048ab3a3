// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_GROUP_PATH_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_GROUP_PATH_HPP

#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>

/// The paths below /v1/groups/ID/, where each group has the routes of a node. Pure.
namespace quorate::inline v1::service {

/// Parses a decimal number of 64 bits, without a sign or leading zeros.
inline std::optional<std::uint64_t> parse_unsigned(std::string_view text) {
    return text.size() > 1 && text.front() == '0' ? std::nullopt : parse_digits(text);
}

struct group_path {
    group_id group;         ///< none if ID is not a positive number
    std::string_view rest;  ///< after "ID/"; it refers to the path that was split
};

/// Splits "/v1/groups/ID/REST" or "/v1/groups/ID". Nothing for any other path.
inline std::optional<group_path> split_group_path(std::string_view path) {
    constexpr std::string_view prefix = "/v1/groups/";
    if (!path.starts_with(prefix)) return std::nullopt;
    path.remove_prefix(prefix.size());
    auto const id = path.substr(0, path.find('/'));
    return group_path{{parse_unsigned(id).value_or(0)},
                      id.size() == path.size() ? "" : path.substr(id.size() + 1)};
}

/// "/v1/groups/ID/", or "/v1/" for none.
inline std::string route_prefix(group_id group) {
    return group ? "/v1/groups/" + std::to_string(group.value) + "/" : "/v1/";
}

/// "group ID"
inline std::string group_name(group_id group) { return "group " + std::to_string(group.value); }

/// Why a single node, whose group is `own`, refuses a request for another group.
inline failure node_has_only(group_id own) {
    return {errc::wrong_group,
            "this node has only " + group_name(own) + ": check the group and the address"};
}

/// Why a path whose `group_path::group` is none is refused, with status 400.
inline failure bad_group_id(std::string_view path) {
    return {errc::request_invalid,
            in_quotes(path) + " names no group: a positive number must follow /v1/groups/"};
}

}  // namespace quorate::inline v1::service

#endif
