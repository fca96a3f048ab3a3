// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_ESCAPE_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_ESCAPE_HPP

#include <cstddef>
#include <quorate/detail/utf8.hpp>
#include <quorate/observers/detail/text.hpp>
#include <string>
#include <string_view>

/// Text from peers and users must stay text wherever it is shown (rule: text-stays-text). These are
/// the only writers for HTML and for terminals; json/writer.hpp is the one for JSON.
namespace quorate::inline v1::service {

/// The number of bytes at the start of the text that are well-formed UTF-8.
inline std::size_t utf8_prefix_size(std::string_view text) {
    return codecs::utf8_run_size(text, [](std::string_view) { return false; });
}

/// Any bytes as text for an element or a quoted attribute of HTML or SVG. Control characters and
/// bytes that are not UTF-8 become U+FFFD.
inline std::string html_text(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        auto const size = observers::utf8_size(text);
        auto const c = text.substr(0, size == 0 ? 1 : size);
        if (size == 0 || observers::is_control_character(c)) out += observers::not_utf8;
        else if (c.find_first_of("<>&\"'") == std::string_view::npos) out += c;
        else out += "&#" + std::to_string(int{c.front()}) + ";";
        text.remove_prefix(c.size());
    }
    return out;
}

/// Whether this UTF-8 character overrides the direction of the text that follows it, or ends the
/// line: U+2028 to U+202E, and U+2066 to U+2069.
constexpr bool changes_layout(std::string_view c) {
    return (c >= "\xE2\x80\xA8" && c <= "\xE2\x80\xAE") ||
           (c >= "\xE2\x81\xA6" && c <= "\xE2\x81\xA9");
}

/// Any bytes as one line for a terminal or a log. Each byte of a control character, of a character
/// that changes the layout, or that is not UTF-8, is written as in "\x1b".
inline std::string terminal_text(std::string_view text) {
    constexpr std::string_view digits = "0123456789abcdef";
    std::string out;
    while (!text.empty()) {
        auto const size = observers::utf8_size(text);
        auto const c = text.substr(0, size == 0 ? 1 : size);
        text.remove_prefix(c.size());
        if (size != 0 && !observers::is_control_character(c) && !changes_layout(c)) {
            out += c;
            continue;
        }
        for (char const each : c) {
            auto const byte = static_cast<unsigned char>(each);
            out.append({'\\', 'x', digits[byte >> 4U], digits[byte & 15U]});
        }
    }
    return out;
}

}  // namespace quorate::inline v1::service

#endif
