// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_NUMBERS_HPP
#define QUORATE_SERVICE_DETAIL_JSON_NUMBERS_HPP

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <iterator>
#include <limits>
#include <optional>
#include <quorate/service/detail/json/type.hpp>
#include <string>
#include <string_view>

/// Converts numbers to and from text, exactly and in any locale. `json_range` describes the bits.
namespace quorate::inline v1::service {

/// The number `whole.fraction * 10^exponent`. It refers to the digits in a text.
struct json_decimal {
    bool is_negative = false;
    std::string_view whole;
    std::string_view fraction;
    std::int64_t exponent = 0;
};

/// Takes a number in the syntax of JSON. The decimal point may be that of any locale.
inline json_decimal split_decimal(std::string_view text) {
    constexpr std::int64_t saturated = 1'000'000'000'000;  // more than any text has digits
    auto const is_digit = [](char c) { return '0' <= c && c <= '9'; };
    auto const take_while = [&text](auto matches) {
        std::size_t size = 0;
        while (size < text.size() && matches(text[size])) ++size;
        std::string_view const taken{text.data(), size};
        text.remove_prefix(size);
        return taken;
    };
    json_decimal d;
    d.is_negative = text.starts_with('-');
    if (d.is_negative) text.remove_prefix(1);
    d.whole = take_while(is_digit);
    take_while([&](char c) { return !is_digit(c) && c != 'e' && c != 'E'; });
    d.fraction = take_while(is_digit);
    for (char const c : text)
        if (is_digit(c)) d.exponent = std::min(d.exponent * 10 + (c - '0'), saturated);
    if (text.size() > 1 && text[1] == '-') d.exponent = -d.exponent;
    return d;
}

/// A number as in "-125e-2". Without a decimal point, it means the same in every locale.
class decimal_text {
public:
    explicit decimal_text(json_decimal d) {
        auto exponent = d.exponent - std::ssize(d.fraction);
        for (; d.fraction.ends_with('0'); ++exponent) d.fraction.remove_suffix(1);
        for (; d.fraction.empty() && d.whole.ends_with('0'); ++exponent) d.whole.remove_suffix(1);
        while (d.whole.starts_with('0')) d.whole.remove_prefix(1);
        while (d.whole.empty() && d.fraction.starts_with('0')) d.fraction.remove_prefix(1);
        auto* end = text_.data();
        if (d.is_negative) *end++ = '-';
        auto digits = d.whole.copy(end, digits_max);
        digits += d.fraction.copy(end + digits, digits_max - digits);
        end += digits;
        if (auto const dropped = d.whole.size() + d.fraction.size() - digits; dropped != 0) {
            end[-1] = '1';  // the dropped digits are not all zeros
            exponent += static_cast<std::int64_t>(dropped);
        }
        *end++ = digits == 0 ? '0' : 'e';
        if (digits != 0) end = std::to_chars(end, &text_.back(), exponent).ptr;
        *end = '\0';
    }
    char const* c_str() const { return text_.data(); }

private:
    /// The midpoint of two doubles has at most 768 digits, so later ones only break a tie.
    static constexpr std::size_t digits_max = 800;

    std::array<char, digits_max + 24> text_;
};

inline std::string integer_text(std::uint64_t bits, json_range range) {
    return range.least < 0 ? std::to_string(static_cast<std::int64_t>(bits)) : std::to_string(bits);
}

/// Nothing unless the JSON number is an integer of the range. 5.0 and 5e3 are integers.
inline std::optional<std::uint64_t> integer_of_number(std::string_view number, json_range range) {
    auto const d = split_decimal(number);
    std::uint64_t magnitude = 0;
    auto places = std::ssize(d.whole) + d.exponent;  // that are left before the decimal point
    auto const append = [&](char c) {
        auto const digit = static_cast<unsigned>(c - '0');
        if (places-- <= 0) return digit == 0;
        if (magnitude > (UINT64_MAX - digit) / 10) return false;
        magnitude = magnitude * 10 + digit;
        return true;
    };
    if (!std::ranges::all_of(d.whole, append) || !std::ranges::all_of(d.fraction, append))
        return std::nullopt;
    while (0 < places && magnitude != 0)
        if (!append('0')) return std::nullopt;
    auto const most = d.is_negative ? 0 - static_cast<std::uint64_t>(range.least) : range.most;
    if (magnitude > most) return std::nullopt;
    return d.is_negative ? 0 - magnitude : magnitude;
}

/// Nothing unless the text is exactly what `integer_text` writes for an integer of the range.
inline std::optional<std::uint64_t> integer_of_string(std::string_view text, json_range range) {
    auto const bits = integer_of_number(text, range);
    return bits && integer_text(*bits, range) == text ? bits : std::nullopt;
}

/// The layout of a float or double. Bits are compared, so that -ffinite-math-only changes nothing.
struct floating_format {
    /// `size` is 4 or 8.
    explicit floating_format(std::size_t size)
        : is_float{size == 4},
          sign{std::uint64_t{1} << (is_float ? 31U : 63U)},
          infinity{is_float ? 0x7F80'0000U : 0x7FF0'0000'0000'0000U},
          nan{is_float ? 0x7FC0'0000U : 0x7FF8'0000'0000'0000U} {}

    bool is_finite(std::uint64_t bits) const { return (bits & ~sign) < infinity; }

    bool is_float;
    std::uint64_t sign;
    std::uint64_t infinity;
    std::uint64_t nan;
};

/// The value nearest to a JSON number; nothing if it is too large. libc++ before 20 has no
/// `from_chars` for this.
inline std::optional<std::uint64_t> floating_of_number(std::string_view number,
                                                       floating_format format) {
    decimal_text const text{split_decimal(number)};
    std::uint64_t const bits =
        format.is_float ? std::bit_cast<std::uint32_t>(std::strtof(text.c_str(), nullptr))
                        : std::bit_cast<std::uint64_t>(std::strtod(text.c_str(), nullptr));
    return format.is_finite(bits) ? std::optional{bits} : std::nullopt;
}

inline std::optional<std::uint64_t> floating_of_name(std::string_view name,
                                                     floating_format format) {
    if (name == "NaN") return format.nan;
    if (name == "Infinity") return format.infinity;
    if (name == "-Infinity") return format.sign | format.infinity;
    return std::nullopt;
}

/// The name of a value that is not finite.
inline std::string_view floating_name(std::uint64_t bits, floating_format format) {
    if ((bits & ~format.sign) != format.infinity) return "NaN";
    return bits == format.infinity ? "Infinity" : "-Infinity";
}

/// Tries more and more digits until they give the finite value back. For systems that have no
/// `to_chars` for floating point.
inline std::string floating_text_by_search(std::uint64_t bits, floating_format format) {
    double const value = format.is_float
                             ? double{std::bit_cast<float>(static_cast<std::uint32_t>(bits))}
                             : std::bit_cast<double>(bits);
    std::array<char, 48> text{};
    for (int decimals = 0; decimals < std::numeric_limits<double>::max_digits10; ++decimals) {
        std::snprintf(text.data(), text.size(), "%.*e", decimals, value);
        if (floating_of_number(text.data(), format) == bits) break;
    }
    return decimal_text{split_decimal(text.data())}.c_str();
}

/// The shortest JSON number that gives this finite value back.
inline std::string floating_text(std::uint64_t bits, floating_format format) {
    if (bits == format.sign) return "-0.0";  // many parsers read -0 as the integer 0
#if defined(__ENVIRONMENT_MAC_OS_X_VERSION_MIN_REQUIRED__) && \
    __ENVIRONMENT_MAC_OS_X_VERSION_MIN_REQUIRED__ < 130300
    return floating_text_by_search(bits, format);
#else
    std::array<char, 32> text{};
    auto* const end = text.data() + text.size();
    auto const written = format.is_float
                             ? std::to_chars(text.data(), end,
                                             std::bit_cast<float>(static_cast<std::uint32_t>(bits)))
                             : std::to_chars(text.data(), end, std::bit_cast<double>(bits));
    return {text.data(), written.ptr};
#endif
}

}  // namespace quorate::inline v1::service

#endif
