// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_DATA_DIRECTORY_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_DATA_DIRECTORY_HPP

#include <filesystem>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <quorate/service/process/flag.hpp>
#include <string>
#include <string_view>
#include <system_error>

/// The path of a server's data directory, from any source (rule: slips-found-no-cluster).
namespace quorate::inline v1::service {

/// Names what a shell or another file format would have read differently, and the remedy. Empty if
/// the path is plain.
[[gnu::cold]] inline std::string_view find_path_slip(std::string_view path) {
    if (path.empty()) return "";
    auto const has = [path](std::string_view part) { return path.find(part) != path.npos; };
    auto const is_one_of = [](char c, std::string_view all) { return all.find(c) != all.npos; };
    if (has("\"") || path.front() == '\'' || path.back() == '\'')
        return "its quotes are part of the path: remove them";
    if (is_one_of(path.front(), "~%") || has("$") || has("`") || has("{{") || has("/%"))
        return "~ and variables are not expanded: write the path out";
    if (is_one_of(path.front(), " =[{<>|&*#") || is_one_of(path.back(), " ;,") || has(" #") ||
        has(" ;") || has(" --") || path.ends_with(" \\"))
        return "blanks, comments and punctuation are part of the path: give only the path";
    if (utf8_prefix_size(path) != path.size()) return "it is not UTF-8: save its file as UTF-8";
    if (!name_odd_character(path).empty()) return "it has a typographic character: type it again";
    return "";
}

/// The path itself if the working directory is unknown.
[[gnu::cold]] inline std::string absolute_path(std::string const& path) {
    std::error_code ec;
    auto const whole = std::filesystem::absolute(codecs::to_path(path), ec);
    return ec ? path : codecs::from_path(whole);
}

/// `find_path_slip` for the part of the path that is in doubt: all of a relative path, because an
/// earlier slip may have created its beginning, and the missing end of an absolute path. Blocks.
[[gnu::cold]] inline std::string_view find_directory_slip(std::string const& path) {
    if (find_path_slip(path).empty()) return "";
    auto known = codecs::to_path(path);
    if (known.is_relative()) return find_path_slip(path);
    std::error_code ignored;
    while (known.has_relative_path() && !std::filesystem::is_directory(known, ignored))
        known = known.parent_path();
    return find_path_slip(std::string_view{path}.substr(codecs::from_path(known).size()));
}

/// Stores the path of a data directory. It refuses a slip unless that directory exists, because the
/// server would create it, and find no data there. Blocks. `out` must outlive the reader.
inline flag_reader directory_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        if (auto error = path_into(out)(name, value); !error.empty()) return error;
        auto const slip = find_directory_slip(value);
        std::error_code ignored;
        if (slip.empty() || std::filesystem::is_directory(codecs::to_path(value), ignored))
            return std::string{};
        return codecs::concat({name, ": ", in_quotes(value), " does not exist, and ", slip,
                               "; if you do mean a new directory of this name, create it first"});
    };
}

}  // namespace quorate::inline v1::service

#endif
