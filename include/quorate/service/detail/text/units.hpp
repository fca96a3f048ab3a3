// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_UNITS_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_UNITS_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>

/// Durations and sizes as people write them. Pure.
namespace quorate::inline v1::service {

enum class dimension : std::uint8_t { count, nanoseconds, bytes };

struct named_unit {
    dimension of;
    std::string_view name;
    std::uint64_t size;
};

/// Ascending in each dimension.
inline constexpr named_unit named_units[] = {
    {dimension::nanoseconds, "ns", 1},
    {dimension::nanoseconds, "us", 1000},
    {dimension::nanoseconds, "ms", 1'000'000},
    {dimension::nanoseconds, "s", 1'000'000'000},
    {dimension::nanoseconds, "min", 60'000'000'000},
    {dimension::nanoseconds, "m", 60'000'000'000},
    {dimension::nanoseconds, "h", 3'600'000'000'000},
    {dimension::nanoseconds, "d", 86'400'000'000'000},
    {dimension::bytes, "B", 1},
    {dimension::bytes, "K", 1ULL << 10U},
    {dimension::bytes, "M", 1ULL << 20U},
    {dimension::bytes, "G", 1ULL << 30U},
    {dimension::bytes, "T", 1ULL << 40U},
};

/// Zero if there is no such unit. K, Ki, KB and KiB all mean 1024, in upper or lower case.
[[gnu::cold]] inline std::uint64_t unit_size(dimension of, std::string_view name) {
    for (char const suffix : {'B', 'I'})
        if (of == dimension::bytes && name.size() > 1 && upper(name.front()) != 'B' &&
            upper(name.back()) == suffix)
            name.remove_suffix(1);
    for (auto const& unit : named_units)
        if (unit.of == of &&
            (of == dimension::bytes ? same_word(name, unit.name) : name == unit.name))
            return unit.size;
    return 0;
}

/// `number`, which may have up to six decimals, times `unit`, rounded down. Nothing on overflow.
/// Precondition: `unit` is not zero.
[[gnu::cold]] inline std::optional<std::uint64_t> parse_multiple(std::string_view number,
                                                                 std::uint64_t unit) {
    auto const point = number.find('.');
    auto const decimals = point == number.npos ? "0" : number.substr(point + 1);
    auto const whole = parse_digits(number.substr(0, point));
    auto const fraction = parse_digits(decimals);
    if (!whole || !fraction || decimals.size() > 6) return std::nullopt;
    std::uint64_t scale = 1;
    for (std::size_t i = 0; i < decimals.size(); ++i) scale *= 10;
    auto const rest = unit / scale * *fraction + unit % scale * *fraction / scale;
    if (*whole > (UINT64_MAX - rest) / unit) return std::nullopt;
    return *whole * unit + rest;
}

/// Parses "1.5s", "1h30m" or "4 MiB" into nanoseconds or bytes. A whole number without a unit is
/// multiplied by `bare_unit`. Nothing if the text is invalid, or the result exceeds 64 bits.
[[gnu::cold]] inline std::optional<std::uint64_t> parse_amount(std::string_view text, dimension of,
                                                               std::uint64_t bare_unit) {
    if (text.find_first_not_of("0123456789") == text.npos) return parse_multiple(text, bare_unit);
    std::uint64_t sum = 0;
    std::uint64_t previous_unit = UINT64_MAX;
    while (!text.empty()) {
        auto const number = text.substr(0, text.find_first_not_of("0123456789."));
        text.remove_prefix(number.size());
        auto const name = text.substr(0, text.find_first_of("0123456789"));
        text.remove_prefix(name.size());
        auto const unit = unit_size(of, trimmed(name));
        if (unit == 0 || previous_unit <= unit) return std::nullopt;
        auto const part = parse_multiple(number, unit);
        if (!part || *part > UINT64_MAX - sum) return std::nullopt;
        sum += *part;
        previous_unit = unit;
    }
    return sum;
}

/// Nanoseconds or bytes in the largest unit that loses nothing, such as "90s" or "64K".
[[gnu::cold]] inline std::string amount_text(std::uint64_t amount, dimension of) {
    named_unit best{of, "", 1};
    for (auto const& unit : named_units)
        if (unit.of == of && amount != 0 && amount % unit.size == 0) best = unit;
    return codecs::concat({amount / best.size, best.name});
}

/// The values that a setting accepts. It stores a number of steps, from `least` to `most`.
struct amount_range {
    dimension of = dimension::count;
    std::uint64_t least = 0;
    std::uint64_t most = UINT64_MAX;
    std::uint64_t step = 1;       ///< in nanoseconds or bytes
    std::uint64_t bare_unit = 1;  ///< what a number without a unit counts, likewise
};

/// Returns one line that begins with `name` and says what is wrong, or an empty string.
[[gnu::cold]] inline std::string read_amount(std::string_view name, std::string_view text,
                                             amount_range const& r, std::uint64_t& steps) {
    auto const amount = parse_amount(text, r.of, r.bare_unit);
    steps = amount.value_or(0) / r.step;
    if (amount && *amount % r.step != 0)
        return codecs::concat(
            {name, ": ", in_quotes(text), " is not a multiple of ", amount_text(r.step, r.of)});
    if (amount && r.least <= steps && steps <= r.most) return "";
    bool const is_open = r.most >= UINT64_MAX / r.step;
    bool const is_size = r.of == dimension::bytes;
    auto const* const noun = is_size ? "size" : "duration";
    auto error = codecs::concat(
        {name, ": ", in_quotes(text), " is not a ", r.of == dimension::count ? "number" : noun,
         is_open ? " of " : " from ", amount_text(r.least * r.step, r.of),
         is_open ? " or " : " to ", is_open ? "more" : amount_text(r.most * r.step, r.of)});
    if (r.of != dimension::count)
        error += is_size ? "; the units are K, M, G and T" : "; the units are ms, s, m, h and d";
    return error;
}

}  // namespace quorate::inline v1::service

#endif
