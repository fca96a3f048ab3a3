// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_DETAIL_TEXT_HPP
#define QUORATE_OBSERVERS_DETAIL_TEXT_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/time.hpp>
#include <string>
#include <string_view>

/// What the lines of observers have in common. Other programs read them, so one wrong byte in the
/// address of a stranger must not spoil a line.
namespace quorate::inline v1::observers {

/// Stands for each byte that is no UTF-8: U+FFFD.
inline constexpr std::string_view not_utf8 = "\xEF\xBF\xBD";

using codecs::is_control_character;
using codecs::utf8_size;

/// Appends any bytes as a JSON string with its quotes. C0 and C1 controls are escaped, and bytes
/// that are not UTF-8 become U+FFFD (rule: text-stays-text).
inline void append_json_string(std::string& out, std::string_view text) {
    auto const needs_escape = [](std::string_view c) {
        return c[0] == '"' || c[0] == '\\' || (is_control_character(c) && c[0] != '\x7F');
    };
    out += '"';
    for (;;) {
        auto const verbatim = codecs::utf8_run_size(text, needs_escape);
        out.append(text.data(), verbatim);
        text.remove_prefix(verbatim);
        if (text.empty()) break;
        auto const size = utf8_size(text);
        auto const c = text.substr(0, size == 0 ? 1 : size);
        auto const code = static_cast<unsigned char>(c.back());
        if (size == 0) out += not_utf8;
        else if (code == '\n') out += "\\n";
        else if (!is_control_character(c)) (out += '\\') += c;
        else out.append("\\u").append(codecs::hex_digits(code, 4));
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
