// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_HEX_DIGITS_HPP
#define QUORATE_DETAIL_HEX_DIGITS_HPP

#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string>

namespace quorate::inline v1::codecs {

enum class letter_case : std::uint8_t { lower, upper };

/// `value` in hexadecimal, with leading zeros if it has fewer than `width` digits.
inline std::string hex_digits(std::uint64_t value, std::size_t width,
                              letter_case letters = letter_case::lower) {
    std::array<char, 16> buffer{};
    auto* const end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, 16).ptr;
    auto const count = static_cast<std::size_t>(end - buffer.data());
    if (letters == letter_case::upper)
        for (char& c : buffer)
            if ('a' <= c) c = static_cast<char>(c - 'a' + 'A');
    std::string out(count < width ? width - count : 0, '0');
    out.append(buffer.data(), count);
    return out;
}

}  // namespace quorate::inline v1::codecs

#endif
