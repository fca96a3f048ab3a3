// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PATTERN_HPP
#define QUORATE_EXAMPLE_KV_PATTERN_HPP

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The patterns of KEYS and SCAN: * stands for any characters, ? for one, [a-c] for one of these,
/// [^a-c] for another one, and \ makes the next character stand for itself.
namespace kv {

/// Takes the part of `pattern` off that stands for one character. Is it this one?
inline bool takes_character(std::string_view& pattern, char c) {
    auto const next = [&pattern] {
        char const first = pattern.front();
        pattern.remove_prefix(1);
        return first;
    };
    char const first = next();
    if (first == '?') return true;
    if (first == '\\' && !pattern.empty()) return next() == c;
    if (first != '[') return first == c;
    bool const other = pattern.starts_with('^');
    if (other) next();
    bool found = false;
    while (!pattern.empty() && pattern.front() != ']') {
        char low = next();
        bool const stands_alone = low == '\\' && !pattern.empty();  // [\]-] is ] or -
        if (stands_alone) low = next();
        char high = low;
        if (!stands_alone && pattern.size() > 1 && pattern.front() == '-') {
            next();
            high = next();
        }
        found = found || (low <= c && c <= high) || (high <= c && c <= low);
    }
    if (!pattern.empty()) next();
    return found != other;
}

/// Clients choose pattern and text, so each step costs one of `steps_left`. Once there are none,
/// the answer means nothing.
inline bool matches(std::string_view pattern, std::string_view text, std::int64_t& steps_left) {
    // Behind the last star, and what of the text that star leaves.
    std::string_view pattern_again;
    std::string_view text_again;
    bool has_star = false;
    while (steps_left > 0) {
        --steps_left;
        if (pattern.starts_with('*')) {
            pattern.remove_prefix(1);
            if (pattern.empty()) return true;
            pattern_again = pattern;
            text_again = text;
            has_star = true;
            continue;
        }
        if (text.empty()) return pattern.empty();
        auto const old_size = pattern.size();
        bool const fits = !pattern.empty() && takes_character(pattern, text.front());
        steps_left -= static_cast<std::int64_t>(old_size - pattern.size());
        if (fits) {
            text.remove_prefix(1);
        } else if (has_star) {
            text_again.remove_prefix(1);  // the star takes one character more
            pattern = pattern_again;
            text = text_again;
        } else return false;
    }
    return false;
}

}  // namespace kv

#endif
