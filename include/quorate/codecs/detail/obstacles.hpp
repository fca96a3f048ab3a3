// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_OBSTACLES_HPP
#define QUORATE_CODECS_DETAIL_OBSTACLES_HPP

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/codecs/detail/contents.hpp>
#include <quorate/codecs/detail/kinds.hpp>
#include <string_view>
#include <type_traits>

/// Why a type cannot be encoded, and one sentence that says so. Beside the sentence the compiler's
/// output shows the innermost struct, the position of the field and its type.
namespace quorate::inline v1::codecs {

enum class obstacle : std::uint8_t {
    none,
    unsupported,
    constant,
    recursive,
    half_hook,
    empty_element,
    no_default,
    unordered,
    view,
    since_outside_struct,
    since_in_key,
    too_many_fields
};

template <class T>
concept unordered_container = requires {
    typename T::hasher;
    typename T::key_type;
};
template <class T>
concept view_type = std::is_pointer_v<T> || std::ranges::enable_borrowed_range<T>;

/// Why a type that has no shape cannot be encoded.
template <class T>
constexpr obstacle why_unsupported() {
    if constexpr (unordered_container<T>) return obstacle::unordered;
    else if constexpr (view_type<T>) return obstacle::view;
    else if constexpr (std::is_aggregate_v<T> && !std::is_move_assignable_v<T>)
        return obstacle::constant;
    else if constexpr (codable_aggregate<T>) return obstacle::too_many_fields;
    else return obstacle::unsupported;
}

/// Only a struct can omit a part in JSON. Keys that differ only in a later field would be equal
/// without it. Precondition: no part has an obstacle.
template <class T, class First, class... Rest>
constexpr obstacle misplaced_since(type_list<First, Rest...> /*parts*/) {
    if constexpr ((shape<T>::is == kind::map || shape<T>::is == kind::set) &&
                  1 < contents_of<First>.newest_field)
        return obstacle::since_in_key;
    else if constexpr (((shape<First>::is == kind::since) || ... ||
                        (shape<Rest>::is == kind::since)))
        return shape<T>::is == kind::product && std::is_aggregate_v<T>
                   ? obstacle::none
                   : obstacle::since_outside_struct;
    else return obstacle::none;
}
template <class T>
concept has_misplaced_since =
    (1 < contents_of<T>.newest_field) &&
    (codecs::misplaced_since<T>(typename shape<T>::parts{}) != obstacle::none);

template <class T, class... Path>
constexpr obstacle obstacle_to();

template <class... Path, class... Parts>
constexpr obstacle first_obstacle(type_list<Parts...>) {
    obstacle found = obstacle::none;
    ((found = found == obstacle::none ? obstacle_to<Parts, Path...>() : found), ...);
    return found;
}

/// The least number of bytes that any value of T takes. It is 0 for a hook, which alone knows.
/// Precondition: no obstacle.
template <class T>
constexpr std::size_t least_size() {
    using s = shape<T>;
    auto const sum = []<class... P>(type_list<P...>) {
        return (std::size_t{0} + ... + least_size<P>());
    };
    auto const least = []<class... P>(type_list<P...>) { return std::min({least_size<P>()...}); };
    if constexpr (s::is == kind::product || s::is == kind::duration || s::is == kind::time_point)
        return sum(typename s::parts{});
    else if constexpr (s::is == kind::array) return s::extent * sum(typename s::parts{});
    else if constexpr (s::is == kind::variant) return 1 + least(typename s::parts{});
    else if constexpr (s::is == kind::hook || s::is == kind::since || s::is == kind::release)
        return 0;
    else if constexpr (s::is == kind::optional) return 1;
    else if constexpr (s::extent != 0) return s::extent & 127U;
    else return 4;  // a length
}

/// Why T cannot be encoded, if it cannot. `Path` are the types that T lies inside of. A type that
/// contains itself is refused: otherwise bytes from outside would choose how deep a decoder
/// recurses, and could use up its stack.
template <class T, class... Path>
constexpr obstacle obstacle_to() {
    using s = shape<std::remove_cv_t<T>>;
    if constexpr (std::is_const_v<T> || std::is_volatile_v<T>) return obstacle::constant;
    else if constexpr ((std::same_as<T, Path> || ...)) return obstacle::recursive;
    else if constexpr (half_hooked<T>) return obstacle::half_hook;
    else if constexpr (s::is == kind::none) return why_unsupported<T>();
    else if constexpr (!std::default_initializable<T>) return obstacle::no_default;
    else if constexpr (codecs::first_obstacle<T, Path...>(typename s::parts{}) != obstacle::none)
        return codecs::first_obstacle<T, Path...>(typename s::parts{});
    else if constexpr (has_misplaced_since<T>)
        return codecs::misplaced_since<T>(typename s::parts{});
    else if constexpr (s::is == kind::sequence || s::is == kind::set)
        return []<class P>(type_list<P>) {
            return shape<P>::is != kind::hook && least_size<P>() == 0 ? obstacle::empty_element
                                                                      : obstacle::none;
        }(typename s::parts{});
    else return obstacle::none;
}

/// What cannot be encoded and where: field `Position`, counted from 0, of the struct `Owner`. Of a
/// type by itself these are whole_value and 0.
template <class Owner, std::size_t Position, class Type, obstacle Why>
struct field {};
struct whole_value;

template <class Owner, std::size_t Position, class T, class... Path>
constexpr auto find_obstacle(type_list<Path...> path);

template <class Owner, std::size_t Position, class T, std::size_t At, class... Path>
constexpr auto find_obstacle_inside(type_list<Path...>, type_list<>) {
    return field<Owner, Position, T, obstacle_to<T, Path...>()>{};
}
template <class Owner, std::size_t Position, class T, std::size_t At, class... Path, class Part,
          class... Rest>
constexpr auto find_obstacle_inside(type_list<Path...> path, type_list<Part, Rest...>) {
    if constexpr (obstacle_to<Part, T, Path...>() == obstacle::none)
        return find_obstacle_inside<Owner, Position, T, At + 1>(path, type_list<Rest...>{});
    else if constexpr (shape<T>::is == kind::product && codable_aggregate<T>)
        return find_obstacle<T, At, Part>(type_list<T, Path...>{});
    else return find_obstacle<Owner, Position, Part>(type_list<T, Path...>{});
}

/// The innermost part that cannot be encoded. Precondition: there is one.
template <class Owner, std::size_t Position, class T, class... Path>
constexpr auto find_obstacle(type_list<Path...> path) {
    if constexpr ((std::same_as<T, Path> || ...))
        return field<Owner, Position, T, obstacle::recursive>{};
    else
        return find_obstacle_inside<Owner, Position, T, 0>(
            path, typename shape<std::remove_cv_t<T>>::parts{});
}

template <class Field, obstacle Why>
inline constexpr bool not_because = true;
template <class Owner, std::size_t Position, class Type, obstacle Why>
inline constexpr bool not_because<field<Owner, Position, Type, Why>, Why> = false;

/// One sentence; struct, position and type stand beside it, as the arguments of `field`.
template <class Field>
struct report {
    static_assert(not_because<Field, obstacle::unsupported>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded; use a supported type, or give the type its own encode and decode "
                  "functions (doc/commands.md)");
    static_assert(not_because<Field, obstacle::constant>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: it is const, or has const or reference members; remove const, and "
                  "store values");
    static_assert(not_because<Field, obstacle::recursive>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: it contains itself, so its depth has no limit; give the type its "
                  "own encode and decode functions (doc/commands.md)");
    static_assert(not_because<Field, obstacle::half_hook>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: a custom encoding needs both void encode(quorate::writer&) const "
                  "and static std::optional<type> decode(quorate::reader&)");
    static_assert(not_because<Field, obstacle::empty_element>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: its elements take no bytes, so their number has no limit; use an "
                  "element type that has data");
    static_assert(
        not_because<Field, obstacle::no_default>,
        "quorate codec: the field shown as field<struct, position from 0, type> cannot "
        "be encoded: it is not default-initializable; give it a default constructor, or, if it is "
        "nested in the state machine and has initializers such as {}, define it outside");
    static_assert(not_because<Field, obstacle::unordered>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: the order of an unordered container differs between replicas; use "
                  "std::map or std::set instead");
    static_assert(not_because<Field, obstacle::view>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: it is a view or pointer, which would dangle; use a type that owns "
                  "its data, such as std::string or std::vector");
    static_assert(not_because<Field, obstacle::since_outside_struct>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: since<> is an alternative or element, but must be the whole type "
                  "of a struct's field; append a new alternative without since<>");
    static_assert(not_because<Field, obstacle::since_in_key>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: its key has a since<> field, so earlier releases would merge "
                  "different keys; put the new field into a map's value");
    static_assert(not_because<Field, obstacle::too_many_fields>,
                  "quorate codec: the field shown as field<struct, position from 0, type> cannot "
                  "be encoded: it has more than 100 fields (200 since Boost 1.87), or a C array; "
                  "group fields into nested structs, and use std::array");
    static constexpr bool made = true;
};

}  // namespace quorate::inline v1::codecs

#endif
