// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_UNDERSTOOD_VALUE_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_UNDERSTOOD_VALUE_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/process/data_directory.hpp>
#include <quorate/service/detail/text/units.hpp>
#include <quorate/service/detail/text/words.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>

/// What a setting's value means, where the operator may have meant something else.
namespace quorate::inline v1::service {

/// The range of a flag that reads a duration or a size; otherwise null.
inline amount_range const* unit_range_of([[maybe_unused]] flag const& f) {
#if defined(__cpp_rtti) || defined(__GLIBCXX__)  // other libraries have no `target` without RTTI
    if (auto const* const reader = f.read.target<amount_reader>())
        if (reader->range.of != dimension::count) return &reader->range;
#endif
    return nullptr;
}

/// A directory as an absolute path, a bare number with its unit, and any other value as it is.
[[gnu::cold]] inline std::string understood_value(flag_row const& f, std::string const& value) {
    if (f.is_directory) return absolute_path(value);
    auto const* const range = unit_range_of(f);
    if (!range || !parse_digits(value)) return value;
    auto const amount = parse_multiple(value, range->bare_unit);
    return amount ? amount_text(*amount, range->of) : value;
}

/// Whether a number that counts milliseconds is more plausible as seconds: it is below 100, or
/// nearer to the default that way.
[[gnu::cold]] inline bool looks_like_seconds(flag_row const& f, std::string const& value) {
    constexpr std::uint64_t millisecond = 1'000'000;
    constexpr std::uint64_t root_of_1000 = 32;
    auto const* const range = unit_range_of(f);
    auto const number = parse_digits(value).value_or(0);
    if (!range || range->of != dimension::nanoseconds || range->bare_unit != millisecond)
        return false;
    auto const usual = parse_amount(f.usual, range->of, millisecond).value_or(0) / millisecond;
    return number != 0 && (number < 100 || number < usual / root_of_1000);
}

/// A warning about a value that its reader has accepted; usually empty. Blocks.
[[gnu::cold]] inline std::string doubt_about(flag_row const& f, std::string const& value) {
    if (looks_like_seconds(f, value))
        return codecs::concat({f.name, " ", value, " counts milliseconds: write ", value,
                               "s for seconds, or ", value, "ms"});
    auto const slip = f.is_directory ? find_directory_slip(value) : "";
    if (slip.empty()) return "";
    return codecs::concat({f.name, " is ", in_quotes(absolute_path(value)),
                           ", which exists; if you meant another directory, ", slip});
}

}  // namespace quorate::inline v1::service

#endif
