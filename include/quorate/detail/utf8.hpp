// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_UTF8_HPP
#define QUORATE_DETAIL_UTF8_HPP

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/detail/printable.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::codecs {

/// How many bytes the character has that the text begins with; 0 if it is not well-formed UTF-8
/// (table 3-7 of the Unicode standard). Precondition: the text is not empty.
constexpr std::size_t utf8_size(std::string_view text) {
    auto const byte = [&](std::size_t i) -> unsigned {
        return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U;
    };
    unsigned const first = byte(0);
    unsigned const second = byte(1);
    if (first < 0x80) return 1;
    if (first < 0xC2 || first > 0xF4) return 0;
    std::size_t const size = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
    for (std::size_t i = 1; i < size; ++i)
        if ((byte(i) & 0xC0U) != 0x80) return 0;
    bool const too_long = (first == 0xE0 && second < 0xA0) || (first == 0xF0 && second < 0x90);
    bool const surrogate = first == 0xED && second >= 0xA0;
    bool const too_large = first == 0xF4 && second >= 0x90;
    return too_long || surrogate || too_large ? 0 : size;
}

/// Whether the text begins with eight ASCII characters that are no C0 control, `"` or `\`.
inline bool starts_with_plain_word(std::string_view text) {
    constexpr std::uint64_t ones = 0x0101'0101'0101'0101;
    std::uint64_t word = 0;
    if (text.size() < sizeof word) return false;
    std::memcpy(&word, text.data(), sizeof word);
    // Each subtraction sets the high bit of a byte that is too small.
    auto const marks =
        word | (word - ones * ' ') | ((word ^ ones * '"') - ones) | ((word ^ ones * '\\') - ones);
    return (marks & ones * 0x80) == 0;
}

/// The number of bytes before the first that is not UTF-8, or before the first character for which
/// `stops` is true. Precondition: it is false for all ASCII but C0 controls, `"` and `\`.
template <class Predicate>
std::size_t utf8_run_size(std::string_view text, Predicate stops) {
    auto rest = text;
    while (!rest.empty()) {
        if (starts_with_plain_word(rest)) {
            rest.remove_prefix(sizeof(std::uint64_t));
            continue;
        }
        auto const size = utf8_size(rest);
        if (size == 0 || stops(std::string_view{rest.data(), size})) break;
        rest.remove_prefix(size);
    }
    return text.size() - rest.size();
}

/// Whether this UTF-8 character is one of the C0 or C1 controls or DEL, on which terminals act.
constexpr bool is_control_character(std::string_view c) {
    auto const last = static_cast<unsigned char>(c.back());
    return c.size() == 1 ? last < 0x20 || last == 0x7F : c.front() == '\xC2' && last < 0xA0;
}

/// Whether this UTF-8 character is a space other than the plain one, or a common character that has
/// no shape or changes the direction of writing.
constexpr bool is_invisible_character(std::string_view c) {
    return ("\xE2\x80\x80" <= c && c <= "\xE2\x80\x8F") ||
           ("\xE2\x80\xA8" <= c && c <= "\xE2\x80\xAF") ||
           ("\xE2\x81\x9F" <= c && c <= "\xE2\x81\xAF") || c == "\xC2\xA0" || c == "\xC2\xAD" ||
           c == "\xD8\x9C" || c == "\xE3\x80\x80" || c == "\xEF\xBB\xBF";
}

/// Any bytes as one line for a terminal or a log (rule: text-stays-text). Unlike `printable`, it
/// keeps visible UTF-8 characters.
[[gnu::cold]] inline std::string printable_utf8(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        auto const size = utf8_size(text);
        auto const c = text.substr(0, size == 0 ? 1 : size);
        if (size == 0 || is_control_character(c) || is_invisible_character(c)) out += printable(c);
        else out += c;
        text.remove_prefix(c.size());
    }
    return out;
}

}  // namespace quorate::inline v1::codecs

#endif
