// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_TEXT_HPP
#define QUORATE_OBSERVERS_TEXT_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/time.hpp>
#include <string>
#include <string_view>

/// What the lines of observers have in common. Other programs read them, so one wrong byte in the
/// address of a stranger must not spoil a line.
namespace quorate::inline v1::observers {

/// Stands for each byte that is no UTF-8: U+FFFD.
inline constexpr std::string_view not_utf8 = "\xEF\xBF\xBD";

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

/// Whether this UTF-8 character is one of the C0 or C1 controls or DEL, on which terminals act.
constexpr bool is_control_character(std::string_view c) {
    auto const last = static_cast<unsigned char>(c.back());
    return c.size() == 1 ? last < 0x20 || last == 0x7F : c.front() == '\xC2' && last < 0xA0;
}

/// Appends any bytes as a JSON string with its quotes. C0 and C1 controls are escaped, and bytes
/// that are not UTF-8 become U+FFFD (rule: text-stays-text).
inline void append_json_string(std::string& out, std::string_view text) {
    constexpr std::string_view digits = "0123456789abcdef";
    out += '"';
    while (!text.empty()) {
        auto const size = utf8_size(text);
        auto const c = text.substr(0, size == 0 ? 1 : size);
        auto const code = static_cast<unsigned char>(c.back());
        if (size == 0) out += not_utf8;
        else if (c == "\"" || c == "\\") (out += '\\') += c;
        else if (c == "\n") out += "\\n";
        else if (c == "\x7F" || !is_control_character(c)) out += c;
        else ((out += "\\u00") += digits[code >> 4U]) += digits[code & 15U];
        text.remove_prefix(c.size());
    }
    out += '"';
}

/// Appends a duration in seconds, exactly, such as 0.0001. No stream and no printf: they write a
/// comma in some locales. A negative one is 0.
inline void append_seconds(std::string& out, duration d) {
    constexpr std::uint64_t second = 1'000'000'000;
    auto const ns = d < duration{} ? 0 : static_cast<std::uint64_t>(d.count());
    out += std::to_string(ns / second);
    if (ns % second == 0) return;
    auto const digits = std::to_string(second + ns % second);  // a 1 and nine digits
    out += '.';
    out.append(digits, 1, digits.find_last_not_of('0'));
}

}  // namespace quorate::inline v1::observers

#endif
