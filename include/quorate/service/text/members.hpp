// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_TEXT_MEMBERS_HPP
#define QUORATE_SERVICE_TEXT_MEMBERS_HPP

#include <quorate/node/start.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// Parses "1=host:port,2=host:port" and appends it to `members`. Returns one line that begins with
/// `name` and says what is wrong, or an empty string.
inline std::string parse_members(std::string const& name, std::string_view list,
                                 std::vector<first_member>& members) {
    if (list.empty()) return name + ": needs at least one member";
    for (auto const item : split_list(list)) {
        auto const equals = item.find('=');
        auto const id = parse_id(item.substr(0, equals));
        if (equals == std::string_view::npos || !id)
            return name + ": " + in_quotes(item) + " is not id=host:port";
        if (auto error = refuse_address(name, item.substr(equals + 1)); !error.empty())
            return error;
        for (auto const& m : members)
            if (m.id == *id)
                return name + ": member " + std::to_string(id->value) + " is listed twice";
        for (auto const& m : members)
            if (m.address == item.substr(equals + 1))
                return name + ": members " + std::to_string(m.id.value) + " and " +
                       std::to_string(id->value) + " have the same address, " + m.address;
        if (members.size() == quorum_members_max)
            return name +
                   ": the list has more members than a quorum system supports: give at most " +
                   std::to_string(quorum_members_max);
        members.push_back({*id, std::string{item.substr(equals + 1)}});
    }
    return "";
}

}  // namespace quorate::inline v1::service

#endif
