// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_ESCAPE_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_ESCAPE_HPP

#include <cstddef>
#include <quorate/detail/utf8.hpp>
#include <quorate/observers/detail/text.hpp>
#include <string>
#include <string_view>

/// Text from peers and users must stay text wherever it is shown (rule: text-stays-text). This is
/// the only writer for HTML. JSON has json/writer.hpp, and terminals have `codecs::printable_utf8`.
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

}  // namespace quorate::inline v1::service

#endif
