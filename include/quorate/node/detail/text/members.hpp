// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_TEXT_MEMBERS_HPP
#define QUORATE_NODE_DETAIL_TEXT_MEMBERS_HPP

#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// Parses "1=host:port,2=host:port/witness,3=host:port/spare" and appends it to `members`. Returns
/// one line that begins with `name` and says what is wrong, or an empty string.
inline std::string parse_members(std::string const& name, std::string_view list,
                                 std::vector<first_member>& members) {
    if (list.empty()) return name + ": needs at least one member";
    for (auto const item : split_list(list)) {
        auto const equals = item.find('=');
        auto const id = parse_id(item.substr(0, equals));
        if (equals == std::string_view::npos || !id)
            return name + ": " + in_quotes(item) + " is not id=host:port";
        auto const place = item.substr(equals + 1);
        auto const address = place.substr(0, place.find('/'));
        auto const suffix = place.substr(address.size());
        bool const is_both = suffix == "/witness/spare" || suffix == "/spare/witness";
        bool const is_witness = is_both || suffix == "/witness";
        bool const is_spare = is_both || suffix == "/spare";
        // A URL is reported as a whole, and not as a misspelled suffix.
        if (!parse_strict_address(address))
            return refuse_address(name, is_witness || is_spare ? address : place);
        if (!suffix.empty() && !is_witness && !is_spare)
            return name + ": " + in_quotes(item) + " has an unknown suffix: give id=host:port " +
                   "for a server, or append /witness, /spare or both";
        for (auto const& m : members)
            if (m.id == *id)
                return name + ": member " + std::to_string(id->value) + " is listed twice";
        for (auto const& m : members)
            if (m.address == address)
                return name + ": members " + std::to_string(m.id.value) + " and " +
                       std::to_string(id->value) + " have the same address, " + m.address;
        if (members.size() == quorum_members_max)
            return name +
                   ": the list has more members than a quorum system supports: give at most " +
                   std::to_string(quorum_members_max);
        members.push_back(
            {.id = *id, .address = std::string{address}, .witness = is_witness, .spare = is_spare});
    }
    return "";
}

}  // namespace quorate::inline v1::service

#endif
