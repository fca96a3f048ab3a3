// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_TEXT_WORDS_HPP
#define QUORATE_NODE_DETAIL_TEXT_WORDS_HPP

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// The upper case of an ASCII letter, whatever the locale is.
inline char upper(char c) { return 'a' <= c && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }
/// Compares two words without regard to ASCII case.
inline bool same_word(std::string_view a, std::string_view b) {
    return std::ranges::equal(a, b, [](char x, char y) { return upper(x) == upper(y); });
}

/// Parses a whole text as a number that `Integer` can hold. Leading zeros are allowed.
template <class Integer = std::uint64_t>
std::optional<Integer> parse_digits(std::string_view text, int base = 10) {
    Integer value = 0;
    auto const* const end = text.data() + text.size();
    auto const [at, bad] = std::from_chars(text.data(), end, value, base);
    return bad == std::errc{} && at == end ? std::optional{value} : std::nullopt;
}

/// Parses a canonical decimal: no plus sign, no leading zeros, no blanks.
inline std::optional<std::int64_t> parse_integer(std::string_view text) {
    auto const digits = text.starts_with('-') ? text.substr(1) : text;
    bool const canonical =
        text == "0" || (!digits.empty() && '1' <= digits.front() && digits.front() <= '9');
    return canonical ? parse_digits<std::int64_t>(text) : std::nullopt;
}

/// Removes the blanks, tabs and line ends at both ends.
inline std::string_view trimmed(std::string_view text) {
    constexpr std::string_view blanks = " \t\r\n";
    text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
    return text.substr(0, text.find_last_not_of(blanks) + 1);
}

/// Splits "a, b,c" at its commas and trims each part. An empty list has one empty part.
inline std::vector<std::string_view> split_list(std::string_view list) {
    std::vector<std::string_view> parts;
    for (;;) {
        auto const end = list.find(',');
        parts.push_back(trimmed(list.substr(0, end)));
        if (end == std::string_view::npos) return parts;
        list.remove_prefix(end + 1);
    }
}

/// Quotes the first 128 bytes of a word for an error message, and names the first character that
/// is hard to see: 'host:1\r' (with a carriage return).
inline std::string in_quotes(std::string_view word) {
    auto const shown = word.substr(0, 128);
    std::string out{"'"};
    for (char const c : shown)
        if (!is_control(c)) out += c;
        else out += c == '\r' ? "\\r" : c == '\n' ? "\\n" : c == '\t' ? "\\t" : "?";
    out += "'";
    auto const odd = name_odd_character(word);
    return odd.empty() ? out : out + " (with " + odd + ")";
}

}  // namespace quorate::inline v1::service

#endif
