// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_MEMBER_LIST_HPP
#define QUORATE_SERVICE_PROCESS_MEMBER_LIST_HPP

#include <algorithm>
#include <filesystem>
#include <quorate/codecs/utf8_path.hpp>
#include <quorate/node/start.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/text/members.hpp>
#include <quorate/service/text/text_file.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Adds the file `peers` of the data directory, if it exists, to `o.peers`. An operator who moves a
/// cluster writes it: one id=host:port a line, and comments after '#'. `--peers` takes precedence.
/// Blocks. Returns one line that says what is wrong, or an empty string.
inline std::string read_peers(process_options& o) {
    auto const name = o.directory + "/peers";
    std::error_code ec;
    if (!std::filesystem::exists(codecs::to_path(name), ec) && !ec) return "";
    std::string text;
    if (auto error = read_text(name, text); !error.empty()) return error;
    std::vector<first_member> found;
    for (auto const& line : lines_of(text))
        for (std::string_view word : line.words) {
            if (word.ends_with(',')) word.remove_suffix(1);  // as in the list of --peers
            if (auto error =
                    parse_members(name + ", line " + std::to_string(line.number), word, found);
                !error.empty())
                return error;
        }
    for (auto& m : found)
        if (std::ranges::find(o.peers, m.id, &first_member::id) == o.peers.end())
            o.peers.push_back(std::move(m));
    return "";
}

}  // namespace quorate::inline v1::service

#endif
