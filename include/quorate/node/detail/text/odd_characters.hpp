// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_TEXT_ODD_CHARACTERS_HPP
#define QUORATE_NODE_DETAIL_TEXT_ODD_CHARACTERS_HPP

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

/// Characters that are invisible, or that look like others. Editors, chats and documents put them
/// into text that people copy, and an error message that only repeats such text looks correct.
namespace quorate::inline v1::service {

struct odd_character {
    std::string_view bytes;  ///< in UTF-8
    std::string_view like;   ///< what it looks like; empty if it is invisible
    std::string_view name;
};

inline constexpr odd_character odd_characters[] = {
    {"\xEF\xBB\xBF", "", "a byte order mark"},
    {"\xE2\x80\x8B", "", "a zero width space"},
    {"\xE2\x80\x8E", "", "a mark of the direction of writing"},
    {"\xE2\x80\x8F", "", "a mark of the direction of writing"},
    {"\xC2\xAD", "", "a soft hyphen"},
    {"\r", " ", "a carriage return"},
    {"\xC2\xA0", " ", "a no-break space"},
    {"\xE2\x80\xAF", " ", "a no-break space"},
    {"\xE3\x80\x80", " ", "a wide space"},
    {"\xE2\x80\x90", "-", "a typographic hyphen"},
    {"\xE2\x80\x91", "-", "a no-break hyphen"},
    {"\xE2\x80\x93", "-", "an en dash"},
    {"\xE2\x80\x94", "-", "an em dash"},
    {"\xE2\x88\x92", "-", "a minus sign"},
    {"\xE2\x80\x9C", "\"", "a typographic quote"},
    {"\xE2\x80\x9D", "\"", "a typographic quote"},
    {"\xE2\x80\x9E", "\"", "a typographic quote"},
    {"\xE2\x80\x98", "'", "a typographic quote"},
    {"\xE2\x80\x99", "'", "a typographic quote"},
};

inline bool is_control(char c) { return ('\0' <= c && c < ' ') || c == '\x7F'; }

/// Names the first such character of the text; empty if there is none.
inline std::string name_odd_character(std::string_view text) {
    std::string name;
    auto first = static_cast<std::size_t>(std::ranges::find_if(text, is_control) - text.begin());
    if (first != text.size())
        name = text[first] == '\t'   ? "a tab"
               : text[first] == '\n' ? "a line end"
                                     : "a control character";
    for (auto const& odd : odd_characters) {
        auto const at = text.find(odd.bytes);
        if (at == text.npos || at > first) continue;
        first = at;
        name = odd.name;
        if (!odd.like.empty() && odd.like != " ") name.append(", not ").append(odd.like);
    }
    return name;
}

/// Removes the byte order mark and the line ends that `$(cat FILE)` leaves in an argument.
inline std::string_view as_typed(std::string_view word) {
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    if (word.starts_with(mark)) word.remove_prefix(mark.size());
    while (word.ends_with('\r') || word.ends_with('\n')) word.remove_suffix(1);
    return word;
}
/// The arguments of a command line, which may come from a file. Blank lines are left out.
inline std::vector<std::string> words_as_typed(int argc, char const* const* argv) {
    std::vector<std::string> words;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        if (auto const typed = as_typed(word); !typed.empty() || word.empty())
            words.emplace_back(typed);
    }
    return words;
}

/// Replaces each character that looks like a blank with a blank, and removes invisible ones.
inline std::string with_plain_blanks(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        // Of the characters in the table, only the carriage return is ASCII.
        auto const is_plain = [](char c) { return (c & 0x80) == 0 && c != '\r'; };
        auto const plain =
            static_cast<std::size_t>(std::ranges::find_if_not(text, is_plain) - text.begin());
        out += text.substr(0, plain);
        text.remove_prefix(plain);
        if (text.empty()) break;
        auto const* const odd = std::ranges::find_if(odd_characters, [&](odd_character const& o) {
            return (o.like.empty() || o.like == " ") && text.starts_with(o.bytes);
        });
        bool const is_odd = odd != std::end(odd_characters);
        if (is_odd) out += odd->like;
        else out += text.front();
        text.remove_prefix(is_odd ? odd->bytes.size() : 1);
    }
    return out;
}

}  // namespace quorate::inline v1::service

#endif
