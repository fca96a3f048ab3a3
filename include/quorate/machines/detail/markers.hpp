// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_MARKERS_HPP
#define QUORATE_MACHINES_DETAIL_MARKERS_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/known_types.hpp>
#include <variant>

/// The releases of a command type, as its markers (quorate::release) divide it.
namespace quorate::inline v1::machines {

template <class T>
inline constexpr bool is_variant = false;
template <class... T>
inline constexpr bool is_variant<std::variant<T...>> = true;

/// The alternatives of a variant, or else the type itself.
template <class T>
struct alternatives {
    using type = codecs::type_list<T>;
};
template <class... T>
struct alternatives<std::variant<T...>> {
    using type = codecs::type_list<T...>;
};
template <class T>
using alternatives_of = typename alternatives<T>::type;

/// The number of a marker, or 0 for any other type.
template <class T>
inline constexpr unsigned marker_number = 0;
template <unsigned Number>
inline constexpr unsigned marker_number<release<Number>> = Number;
template <class T>
concept marker = marker_number<T> != 0;
/// True for quorate::with_time, which a program need not include.
template <class T>
inline constexpr bool is_stamp = false;
/// An alternative that has no `apply`, no guard and no route.
template <class T>
concept reserved = marker<T> || is_stamp<T>;

/// The least level that admits stamps (quorate::with_time), or 0 if the command has none.
template <class Command>
inline constexpr std::uint32_t stamp_level = 0;
template <class... C>
    requires(is_stamp<C> || ...)
inline constexpr std::uint32_t stamp_level<std::variant<C...>> = [] {
    std::uint32_t level = 1;
    static_cast<void>(((!is_stamp<C> && ++level != 0) && ...));
    return level;
}();
template <class Command>
concept has_time = stamp_level<Command> != 0;

/// The release of the last marker among the alternatives, or 1 if there is none.
template <class Command>
inline constexpr std::uint8_t newest_release = 1;
template <class... C>
inline constexpr auto newest_release<std::variant<C...>> =
    static_cast<std::uint8_t>((1U + ... + (marker<C> ? 1U : 0U)));
template <class Command>
concept has_markers = newest_release<Command> != 1;

/// The least level of a cluster at this release; `levels::alternatives` for an unknown release.
template <class... C>
constexpr std::uint32_t level_of_release(codecs::type_list<C...> /*commands*/, unsigned release) {
    if (release <= 1) return 1;
    std::uint32_t level = 0;
    bool const is_known = ((++level, marker_number<C> == release) || ...);
    return is_known ? level : levels::alternatives;
}

/// The release of a cluster at this level.
template <class Command>
constexpr std::uint8_t release_at(std::uint32_t level) {
    auto release = newest_release<Command>;
    while (1 < release && (level & levels::alternatives) <
                              machines::level_of_release(alternatives_of<Command>{}, release))
        --release;
    return release;
}

/// The `field_filter::release` for a cluster or client at this release. The newest release omits
/// nothing: the compiler cannot see a `since` in a hook or in `save` that lacks its marker.
template <class Command>
constexpr std::uint8_t fields_of_release(std::uint8_t release) {
    return release < newest_release<Command> ? release : codecs::all_releases;
}

/// A snapshot's version has its release, minus 1, in these bits (rule: state-has-the-release).
inline constexpr unsigned release_shift = 22;
inline constexpr std::uint32_t release_bits = 127U << release_shift;

constexpr std::uint32_t bits_of_release(std::uint8_t release) {
    return (release - 1U) << release_shift;
}
constexpr std::uint8_t release_in(std::uint32_t snapshot_version) {
    return static_cast<std::uint8_t>(((snapshot_version & release_bits) >> release_shift) + 1);
}

}  // namespace quorate::inline v1::machines

#endif
