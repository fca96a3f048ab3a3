// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_FINGERPRINT_HPP
#define QUORATE_CODECS_DETAIL_FINGERPRINT_HPP

#include <chrono>
#include <concepts>
#include <cstdint>
#include <quorate/codecs/detail/kinds.hpp>
#include <string_view>
#include <type_traits>

namespace quorate::inline v1::codecs {

/// The hash FNV-1a, 64 bits. It is the same on every machine, since nodes compare fingerprints.
class fnv {
public:
    constexpr void byte(std::uint8_t b) { hash_ = (hash_ ^ b) * 0x100000001b3U; }
    constexpr void number(std::uint32_t n) {
        for (unsigned shift = 0; shift < 32; shift += 8)
            byte(static_cast<std::uint8_t>(n >> shift));
    }
    constexpr void wide_number(std::uint64_t n) {
        number(static_cast<std::uint32_t>(n));
        number(static_cast<std::uint32_t>(n >> 32U));
    }
    constexpr void text(std::string_view t) {
        number(static_cast<std::uint32_t>(t.size()));
        for (char c : t) byte(static_cast<std::uint8_t>(c));
    }
    constexpr std::uint64_t value() const { return hash_; }

private:
    std::uint64_t hash_ = 0xcbf29ce484222325U;
};

/// A type that names itself by a static member. A field called `name` is only data.
template <class T>
concept self_named = requires {
    { T::name } -> std::convertible_to<std::string_view>;
    requires std::is_pointer_v<decltype(&T::name)>;
};

/// What distinguishes the time points of two clocks. Empty for a user's clock without a `name`.
template <class Clock>
constexpr std::string_view clock_name() {
    if constexpr (std::same_as<Clock, std::chrono::system_clock>) return "system_clock";
    else if constexpr (std::same_as<Clock, std::chrono::steady_clock>) return "steady_clock";
    else if constexpr (std::same_as<Clock, std::chrono::file_clock>) return "file_clock";
    else if constexpr (std::same_as<Clock, std::chrono::local_t>) return "local_t";
// libstdc++ 13 has these clocks but does not yet raise the feature macro.
#if __cpp_lib_chrono >= 201907L || \
    (defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE >= 13 && _GLIBCXX_USE_CXX11_ABI)
    else if constexpr (std::same_as<Clock, std::chrono::utc_clock>) return "utc_clock";
    else if constexpr (std::same_as<Clock, std::chrono::tai_clock>) return "tai_clock";
    else if constexpr (std::same_as<Clock, std::chrono::gps_clock>) return "gps_clock";
#endif
    else if constexpr (self_named<Clock>) return Clock::name;
    else return {};
}

/// False for a `since` field of a later release, and for a field that the library has added.
template <class T>
constexpr bool exists_in(std::uint32_t release, bool has_fields_of_0_3) {
    if (is_added_field<T> && !has_fields_of_0_3) return false;
    return shape<T>::is != kind::since || shape<T>::extent <= release;
}

/// Adds kind, extent and parts of T to the hash, recursively, as they are in this release. A type
/// with the hook adds its static `name` if it has one, a duration its unit, and a time point its
/// clock.
template <class T>
constexpr void describe(fnv& hash, std::uint32_t release = 1, bool has_fields_of_0_3 = false) {
    using s = shape<T>;
    if (!exists_in<T>(release, has_fields_of_0_3)) return;
    hash.byte(static_cast<std::uint8_t>(s::is));
    hash.number(s::extent);
    if constexpr (s::is == kind::hook) {
        if constexpr (self_named<T>) hash.text(T::name);
    } else if constexpr (s::is == kind::duration) {
        hash.wide_number(T::period::num);
        hash.wide_number(T::period::den);
    } else if constexpr (s::is == kind::time_point) {
        hash.text(clock_name<typename T::clock>());
    }
    [&]<class... P>(type_list<P...>) {
        hash.number((0U + ... + (exists_in<P>(release, has_fields_of_0_3) ? 1U : 0U)));
        (describe<P>(hash, release, has_fields_of_0_3), ...);
    }(typename s::parts{});
}

}  // namespace quorate::inline v1::codecs

#endif
