// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PARSE_MEMBERS_HPP
#define QUORATE_PARSE_MEMBERS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/system/system_error.hpp>
#include <boost/throw_exception.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/detail/text/members.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/start.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// Parses a list for `node::async_start` from the text that a server's `--found` takes, such as
/// "1=10.0.0.1:7479,2=10.0.0.2:7479,3=10.0.0.3:7479/witness". An entry may also end with "/spare".
///
/// The text may be the contents of a file, in UTF-8 or in UTF-16 with a byte order mark. Line ends
/// then separate entries too, and a word that begins with '#' begins a comment. It has no zones, so
/// give each node its own with `node::announce_zone`.
///
/// Throws boost::system::system_error with option_invalid, whose text names the wrong entry.
inline std::vector<first_member> parse_members(std::string text) {
    auto error = service::make_plain(text);
    std::string list;
    for (auto const& line : service::lines_of(text)) {
        if (!list.empty()) list += ',';
        for (auto const& word : line.words) list.append(" ").append(word);
        if (list.ends_with(',')) list.pop_back();
    }
    std::vector<first_member> members;
    if (error.empty()) error = service::parse_members("members", list, members);
    if (!error.empty())
        boost::throw_exception(boost::system::system_error{errc::option_invalid, error});
    return members;
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
