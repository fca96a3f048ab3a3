// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_FLAG_HPP
#define QUORATE_SERVICE_PROCESS_FLAG_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <quorate/service/detail/text/units.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <vector>

/// The flags that a program adds to those of the library.
namespace quorate::inline v1::service {

/// Takes a flag's name and value. Returns one line that says what is wrong, or an empty string.
using flag_reader = std::function<std::string(std::string const&, std::string const&)>;

/// How a server treats a flag in its environment and its configuration file.
///
/// The reader of a setting gets each value of the highest source. `duration_into` and `size_into`
/// read values with units.
///
/// Neither `--check-config` nor an error prints a secret. An unmarked value is also hidden if it
/// has a login (`user:password@host`), if the name ends in `key`, or if the name or value contains
/// `pass`, `pwd`, `secret`, `token`, `credential` or `key=`.
///
/// If a program has its own `--config`, `--check-config` or `--version`, that flag keeps its
/// meaning. The library's is then `--quorate-config`, `--quorate-check-config` or
/// `--quorate-version`.
enum class flag_kind : std::uint8_t {
    setting,  ///< has one value
    list,     ///< may be repeated; its variable separates the values with commas
    secret,   ///< a setting whose value is never printed
    action,   ///< meant for one run, and so accepted only on the command line
};

struct flag {
    std::string name;   ///< with its dashes
    std::string value;  ///< what the help calls its value, such as "FILE"; empty if it takes none
    std::string help;   ///< one paragraph, without line breaks
    flag_reader read;   ///< called each time the flag is given
    /// Flags with the same text here exclude each other and themselves. The text is the error.
    std::string conflict{};
    flag_kind kind = flag_kind::setting;
};

/// Refuses a path that `codecs::to_path` cannot convert: on Windows, one that is not UTF-8.
/// Arguments and variables arrive there in the ANSI code page.
inline std::string check_path([[maybe_unused]] std::string const& name,
                              [[maybe_unused]] std::string const& value) {
#ifdef _WIN32
    if (utf8_prefix_size(value) != value.size())
        return codecs::concat({name, ": ", in_quotes(value),
                               " is not UTF-8: give a path with only ASCII characters, such as a "
                               "relative one"});
#endif
    return "";
}

// The readers below refer to `out`, which must outlive them.

/// Stores the value, which must not contain control characters.
inline flag_reader text_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        if (std::ranges::any_of(value, is_control))
            return codecs::concat(
                {name, ": ", in_quotes(value), " must not contain control characters"});
        out = value;
        return std::string{};
    };
}
/// The same for a path, which must also pass `check_path`.
inline flag_reader path_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        auto const error = check_path(name, value);
        return error.empty() ? text_into(out)(name, value) : error;
    };
}
/// The reader of a number, a duration or a size.
struct amount_reader {
    amount_range range;
    std::function<void(std::uint64_t)> store;  ///< gets the number of the range's steps

    std::string operator()(std::string const& name, std::string const& value) const {
        std::uint64_t steps = 0;
        auto error = read_amount(name, value, range, steps);
        if (error.empty()) store(steps);
        return error;
    }
};
/// Stores a number of the range's steps.
template <class Number>
flag_reader amount_into(Number& out, amount_range const& range) {
    return amount_reader{range, [&out](std::uint64_t steps) { out = static_cast<Number>(steps); }};
}
/// Stores a decimal from `min` to `max`, which `Number` must be able to hold. For a duration, the
/// decimal counts its units.
template <class Number>
flag_reader bounded_into(Number& out, std::uint64_t min, std::uint64_t max = UINT64_MAX) {
    return service::amount_into(out, {dimension::count, min, max});
}
/// Stores a decimal from 0 to 100,000,000.
inline flag_reader number_into(std::uint32_t& out) { return bounded_into(out, 0, 100'000'000); }
/// Stores a duration such as "500ms", "1.5s" or "1h30m". A number without a unit counts `Unit`.
/// `out` is a `std::chrono::duration`, or an integer that counts `Unit`. `least` and `most` count
/// the units of `out`, which must be able to hold them.
template <class Unit = std::chrono::milliseconds, class Time>
flag_reader duration_into(Time& out, std::uint64_t least, std::uint64_t most) {
    using stored = std::conditional_t<std::is_integral_v<Time>, Unit, Time>;
    constexpr std::uint64_t step = std::chrono::nanoseconds{stored{1}}.count();
    constexpr std::uint64_t bare_unit = std::chrono::nanoseconds{Unit{1}}.count();
    return service::amount_into(out, {dimension::nanoseconds, least, most, step, bare_unit});
}
/// Stores a size such as "64K" or "1.5GiB". `out`, `least`, `most` and a number without a unit all
/// count `unit` bytes. `Number` must be able to hold `most`.
template <class Number>
flag_reader size_into(Number& out, std::uint64_t least, std::uint64_t most,
                      std::uint64_t unit = 1) {
    return service::amount_into(out, {dimension::bytes, least, most, unit, unit});
}
/// Stores the value as it is.
inline flag_reader value_into(std::string& out) {
    return [&out](std::string const&, std::string const& value) {
        out = value;
        return std::string{};
    };
}
/// Stores a decimal from 0 to 2^63 - 1.
inline flag_reader large_number_into(std::uint64_t& out) { return bounded_into(out, 0, INT64_MAX); }
/// Appends the log indexes of a list such as "12,15".
inline flag_reader indexes_into(std::vector<log_index>& out) {
    return [&out](std::string const& name, std::string const& value) {
        for (auto const part : split_list(value)) {
            auto const number = parse_integer(part);
            if (!number || *number < 1)
                return codecs::concat({name, ": ", in_quotes(part),
                                       " is not a log index; give a list such as 12,15"});
            out.push_back({static_cast<std::uint64_t>(*number)});
        }
        return std::string{};
    };
}
/// For a flag without a value: stores `to`.
template <class T>
flag_reader assign_to(T& out, T to) {
    return [&out, to](std::string const&, std::string const&) {
        out = to;
        return std::string{};
    };
}

}  // namespace quorate::inline v1::service

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
