// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_KINDS_HPP
#define QUORATE_CODECS_DETAIL_KINDS_HPP

#include <array>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/detail/fields.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/since.hpp>
#include <quorate/types.hpp>
#include <quorate/user.hpp>
#include <set>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

/// What a type looks like on the wire: its kind, its extent and the types it is made of. Nothing
/// here depends on names or on how a compiler lays a struct out. A new kind of type is one
/// specialization here, an `if` in `write` and one in `read` (binary.hpp).
namespace quorate::inline v1::codecs {

/// The values go into the fingerprint, so a new kind is appended and none is renumbered. Otherwise
/// nodes of two versions would refuse each other although their types are the same.
enum class kind : std::uint8_t {
    none = 0,
    boolean = 1,
    integer = 2,      // extent: bytes, and 128 if signed
    enumeration = 3,  // extent: bytes
    floating = 4,     // extent: bytes
    string = 5,
    sequence = 6,
    array = 7,  // extent: elements
    optional = 8,
    variant = 9,
    product = 10,  // pair, tuple, aggregate: the parts one after the other
    map = 11,
    set = 12,
    hook = 13,        // the type says its own bytes
    duration = 14,    // part: the count as it is encoded
    time_point = 15,  // part: the duration since the clock's epoch
    since = 16,       // extent: the release
    release = 17,     // extent: its number
    signature = 18,   // parts: a command and its return type; only described, never encoded
};

template <class... T>
struct type_list {
    static constexpr std::size_t size = sizeof...(T);
};

/// The hook: a type that says its own bytes.
template <class T>
concept hooked = requires(T const& value, writer& out, reader& in) {
    { value.encode(out) } -> std::same_as<void>;
    { T::decode(in) } -> std::same_as<std::optional<T>>;
};

/// A type with half of the hook, or with a hook of another signature. It is refused: its author
/// meant to write the bytes, and would not expect that the fields are encoded instead.
template <class T>
concept half_hooked = std::is_class_v<T> && !hooked<T> &&
                      (
                          requires(T const& value, writer& out) { value.encode(out); } ||
                          requires(reader& in) { T::decode(in); });

/// An enum of which every value of the underlying type is a value. For another enum, a number from
/// outside may be no value at all, and converting it has undefined behaviour.
template <class E>
concept fixed_enum = std::is_enum_v<E> && requires { E{std::underlying_type_t<E>{}}; };

template <class T>
concept codable_integer =
    std::integral<T> && !std::same_as<T, bool> && !std::same_as<T, wchar_t> && sizeof(T) <= 8;

template <class T>
concept codable_floating = std::same_as<T, float> || std::same_as<T, double>;

/// An aggregate whose fields are encoded in order. One with a const or reference member is not
/// assignable. It is left out here, so that our own message names it before PFR fails on it.
template <class T>
concept codable_aggregate =
    std::is_class_v<T> && std::is_aggregate_v<T> && !std::is_polymorphic_v<T> &&
    std::is_move_assignable_v<T> && !hooked<T> && !half_hooked<T>;

/// The description of T; `kind::none` for a type that is not supported.
template <class T>
struct shape {
    static constexpr kind is = kind::none;
    static constexpr std::uint32_t extent = 0;
    using parts = type_list<>;
};

template <kind Kind, std::uint32_t Extent, class... Parts>
struct shape_of {
    static constexpr kind is = Kind;
    static constexpr std::uint32_t extent = Extent;
    using parts = type_list<Parts...>;
};

template <>
struct shape<bool> : shape_of<kind::boolean, 1> {};
// One byte is never marked as signed: plain char is signed on some machines only, and the
// fingerprint must not depend on the machine.
template <codable_integer T>
struct shape<T>
    : shape_of<kind::integer, sizeof(T) + (std::is_signed_v<T> && sizeof(T) > 1 ? 128 : 0)> {};
template <fixed_enum T>
struct shape<T> : shape_of<kind::enumeration, sizeof(T)> {};
template <codable_floating T>
struct shape<T> : shape_of<kind::floating, sizeof(T)> {
    static_assert(std::numeric_limits<T>::is_iec559);
};
template <hooked T>
struct shape<T> : shape_of<kind::hook, 0> {};
template <class Traits, class Allocator>
struct shape<std::basic_string<char, Traits, Allocator>> : shape_of<kind::string, 0> {};
template <class T, class Allocator>
struct shape<std::vector<T, Allocator>> : shape_of<kind::sequence, 0, T> {};
template <class T, class Allocator>
struct shape<std::deque<T, Allocator>> : shape_of<kind::sequence, 0, T> {};
template <class T, std::size_t Size>
struct shape<std::array<T, Size>> : shape_of<kind::array, static_cast<std::uint32_t>(Size), T> {};
template <class T>
struct shape<std::optional<T>> : shape_of<kind::optional, 0, T> {};
template <class... T>
struct shape<std::variant<T...>> : shape_of<kind::variant, 0, T...> {
    static_assert(sizeof...(T) < 255, "quorate codec: a variant may have at most 254 alternatives");
};
template <class A, class B>
struct shape<std::pair<A, B>> : shape_of<kind::product, 0, A, B> {};
template <class... T>
struct shape<std::tuple<T...>> : shape_of<kind::product, 0, T...> {};
template <class Key, class T, class Less, class Allocator>
struct shape<std::map<Key, T, Less, Allocator>> : shape_of<kind::map, 0, Key, T> {};
template <class Key, class Less, class Allocator>
struct shape<std::set<Key, Less, Allocator>> : shape_of<kind::set, 0, Key> {};
template <class Tag>
struct shape<strong_number<Tag>> : shape_of<kind::product, 0, std::uint64_t> {};
template <class Tag>
struct shape<strong_uuid<Tag>> : shape_of<kind::product, 0, std::uint64_t, std::uint64_t> {};
template <unsigned Release, class T>
struct shape<since<Release, T>> : shape_of<kind::since, Release, T> {};
// No program reaches the release of an `unencoded` field.
template <class T, bool WasEncoded>
struct shape<added_field<T, WasEncoded>>
    : shape_of<kind::since, WasEncoded ? 2 : all_releases + 1, T> {};
template <unsigned Number>
struct shape<release<Number>> : shape_of<kind::release, Number> {};
// The extent gives it another fingerprint than a struct whose name a client could have chosen.
template <>
struct shape<user> : shape_of<kind::product, 1, std::string> {};

template <class T>
inline constexpr bool is_added_field = false;
template <class T, bool WasEncoded>
inline constexpr bool is_added_field<added_field<T, WasEncoded>> = true;
template <class T>
concept is_unencoded = is_added_field<T> && all_releases < shape<T>::extent;

/// The type in which the count of a duration is encoded. Every integer takes 64 bits, because
/// standard libraries choose different widths for types such as std::chrono::hours.
template <class Rep>
using encoded_count =
    std::conditional_t<std::is_floating_point_v<Rep>, Rep,
                       std::conditional_t<std::is_signed_v<Rep>, std::int64_t, std::uint64_t>>;

template <class Rep, class Period>
    requires codable_integer<Rep> || codable_floating<Rep>
struct shape<std::chrono::duration<Rep, Period>> : shape_of<kind::duration, 0, encoded_count<Rep>> {
};
template <class Clock, class Duration>
struct shape<std::chrono::time_point<Clock, Duration>> : shape_of<kind::time_point, 0, Duration> {};

/// A hook of the library specializes this with the type whose bytes it writes (outline.hpp).
template <class T>
struct encoded_as {
    using type = T;
};

/// Specialized for a container whose elements a `recorder` can encode later (cow_map.hpp).
template <class T>
struct deferral {
    static constexpr bool is_possible = false;
};
class recorder;

template <class T, class Indices>
struct fields_of;
template <class T, std::size_t... I>
struct fields_of<T, std::index_sequence<I...>> : shape_of<kind::product, 0, field_type<I, T>...> {};

template <codable_aggregate T>
struct shape<T> : std::conditional_t<(field_count<T> <= fields_max),
                                     fields_of<T, std::make_index_sequence<field_count<T>>>,
                                     shape_of<kind::none, 0>> {};

}  // namespace quorate::inline v1::codecs

#endif
