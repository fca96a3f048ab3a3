// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_CONFIG_LINE_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_CONFIG_LINE_HPP

#include <algorithm>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <string>
#include <string_view>

/// The syntax of a server's configuration file (doc/configuration.md). Pure.
namespace quorate::inline v1::service {

struct config_line {
    std::string name;  ///< empty for a comment or a blank line
    std::string value;
    bool has_value = false;
    bool is_quoted = false;
};

inline bool is_blank_or_comment(std::string_view text) {
    text = trimmed(text);
    return text.empty() || text.front() == '#' || text.front() == ';';
}

/// Whether this is YAML's marker for the start or the end of a document.
inline bool is_document_marker(config_line const& line) {
    return !line.has_value && (line.name == "---" || line.name == "...");
}

/// Refuses what a shell or another format would read differently.
[[gnu::cold]] inline std::string_view refuse_unquoted(std::string_view value) {
    if (value.starts_with('~') || value.find('$') != value.npos)
        return "~ and $ are not expanded: write the value out, or put it in quotes";
    if (value.starts_with('=') || value.find(" --") != value.npos || value.ends_with(" \\") ||
        value.ends_with(';') || value.ends_with(',') || value.ends_with('"'))
        return "write one name = value on each line, or put the value in quotes";
    if (utf8_prefix_size(value) != value.size())
        return "the value is not UTF-8: save the file as UTF-8";
    if (!name_odd_character(value).empty())
        return "the value has a typographic quote or dash, or a control character: type it again";
    return "";
}

/// Parses a line without its line end. Returns what is wrong, or an empty string. That text has
/// nothing of the line, which may contain a secret.
[[gnu::cold]] inline std::string_view parse_config_line(std::string_view line, config_line& out) {
    out = {};
    auto plain = with_plain_blanks(line);
    for (char& c : plain) c = c == '\t' ? ' ' : c;
    auto rest = trimmed(plain);
    if (is_blank_or_comment(rest)) return "";
    if (rest.front() == '[') return "the file has no sections: remove this line";
    out.name = rest.substr(0, rest.find_first_of(" =:\"'"));
    rest = trimmed(rest.substr(out.name.size()));
    if (is_blank_or_comment(rest)) return "";
    if (out.name.empty() || (rest.front() != '=' && rest.front() != ':'))
        return "write name = value, or begin a comment with #";
    rest = trimmed(rest.substr(1));
    if (is_blank_or_comment(rest)) return "the value is missing: give one, or remove the line";
    out.has_value = true;
    char const quote = rest.front();
    if (quote != '"' && quote != '\'') {
        out.value = trimmed(rest.substr(0, std::min(rest.find(" #"), rest.find(" ;"))));
        return "";
    }
    out.is_quoted = true;
    line.remove_prefix(line.find(quote) + 1);
    auto const end = line.find(quote);
    if (end == line.npos) return "the closing quote is missing";
    out.value = line.substr(0, end);
    return is_blank_or_comment(with_plain_blanks(line.substr(end + 1)))
               ? ""
               : "only a comment may follow the closing quote";
}

}  // namespace quorate::inline v1::service

#endif
