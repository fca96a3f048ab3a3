// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_BASE64_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_BASE64_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Base64 with the standard alphabet (RFC 4648, section 4).
namespace quorate::inline v1::service {

inline constexpr std::string_view base64_digits =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/// The value of each digit. All bits are set for another character.
inline constexpr auto base64_values = [] {
    std::array<std::uint32_t, 256> values{};
    values.fill(~std::uint32_t{0});
    for (std::uint32_t i = 0; i < 64; ++i) values[static_cast<unsigned char>(base64_digits[i])] = i;
    return values;
}();

/// Encodes with padding and without line breaks.
inline std::string to_base64(std::string_view bytes) {
    std::string out((bytes.size() + 2) / 3 * 4, '\0');
    auto* to = out.data();
    auto const encode = [&to](char const* group) {
        auto const byte = [&](int i) {
            return std::uint32_t{static_cast<unsigned char>(group[i])};
        };
        auto const bits = byte(0) << 16U | byte(1) << 8U | byte(2);
        to[0] = base64_digits[bits >> 18U];
        to[1] = base64_digits[bits >> 12U & 63U];
        to[2] = base64_digits[bits >> 6U & 63U];
        to[3] = base64_digits[bits & 63U];
        to += 4;
    };
    for (; 3 <= bytes.size(); bytes.remove_prefix(3)) encode(bytes.data());
    if (!bytes.empty()) {
        std::array<char, 3> last{};
        auto const padding = 3 - bytes.copy(last.data(), 2);
        encode(last.data());
        out.replace(out.size() - padding, padding, padding, '=');
    }
    return out;
}

/// Decodes with or without padding; nothing if the text has any other character.
inline std::optional<std::string> from_base64(std::string_view text) {
    text = text.substr(0, text.find_last_not_of('=') + 1);
    std::string out((text.size() / 4 + 1) * 3, '\0');
    auto* to = out.data();
    std::uint32_t all_bits = 0;
    auto const decode = [&](char const* group) {
        auto const value = [&](int i) {
            return base64_values[static_cast<unsigned char>(group[i])];
        };
        auto const bits = value(0) << 18U | value(1) << 12U | value(2) << 6U | value(3);
        all_bits |= bits;
        to[0] = static_cast<char>(bits >> 16U);
        to[1] = static_cast<char>(bits >> 8U);
        to[2] = static_cast<char>(bits);
        to += 3;
    };
    for (; 4 <= text.size(); text.remove_prefix(4)) decode(text.data());
    std::array last{'A', 'A', 'A', 'A'};
    auto const last_bytes = text.copy(last.data(), 3) * 3 / 4;
    decode(last.data());
    if (all_bits >> 24U != 0) return std::nullopt;
    out.resize(out.size() - 3 + last_bytes);
    return out;
}

/// Nothing unless the text is exactly what `to_base64` writes. `from_base64` would accept a text
/// that has lost its last characters.
inline std::optional<std::string> from_canonical_base64(std::string_view text) {
    auto bytes = from_base64(text);
    if (!bytes) return bytes;
    auto const groups = bytes->size() / 3;
    if (text.substr(groups * 4) != to_base64(bytes->substr(groups * 3))) bytes.reset();
    return bytes;
}

}  // namespace quorate::inline v1::service

#endif
