// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_OUTLINE_HPP
#define QUORATE_CODECS_DETAIL_OUTLINE_HPP

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/codecs/detail/names.hpp>
#include <quorate/codecs/detail/type_text.hpp>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

/// The structure of a type with the names of its parts, as constant data. So the code that records
/// and compares types (type_rows.hpp) is compiled once for all of them.
namespace quorate::inline v1::codecs {

struct outline;

/// A field, alternative, element or enumerator.
struct outline_part {
    std::string_view name;  ///< empty if it has none
    outline const* type;    ///< null for an enumerator, whose position is its value
};

struct outline {
    kind is = kind::none;
    std::uint32_t extent = 0;
    std::span<outline_part const> parts{};
    text_function text = nullptr;  ///< set if the kind and the parts do not tell all
};

class type_names;

/// What a state machine stores in a log and in sessions.
struct command_outlines {
    outline const* commands;                 ///< a variant
    outline const* result;                   ///< null if there is none
    std::atomic<type_names const*> names{};  ///< see `names_of`
};

/// Each value costs compile time, so only the enumerators below this one are known by name.
inline constexpr std::size_t named_enumerators = 64;

/// The name of an alternative. Those of the standard library's types differ between compilers.
template <class T, bool IsQualified = false>
constexpr std::string_view alternative_name() {
    if constexpr (has_json_name<T> &&
                  requires { typename std::bool_constant<std::string_view{T::json_name}.empty()>; })
        return T::json_name;
    else if constexpr (shape<T>::is == kind::signature)
        return []<class Command, class Result>(type_list<Command, Result>) {
            return alternative_name<Command, IsQualified>();
        }(typename shape<T>::parts{});
    else if constexpr (IsQualified) return stored_qualified_name<T>.view();
    else if constexpr ((codable_aggregate<T> && shape<T>::is == kind::product) || hooked<T> ||
                       shape<T>::is == kind::enumeration)
        return stored_type_name<T>.view();
    else return {};
}

template <class... T>
constexpr bool is_ambiguous(std::string_view name, type_list<T...> /*alternatives*/) {
    int count = 0;
    for (auto const other : {alternative_name<T>()...}) count += other == name ? 1 : 0;
    return !name.empty() && 1 < count;
}
/// Tells `users::erase` from `orders::erase` in one variant. If another compiler spells these names
/// differently, that counts as a renaming.
template <class Variant, class T>
constexpr std::string_view distinct_name() {
    return alternative_name<T, codecs::is_ambiguous(alternative_name<T>(),
                                                    typename shape<Variant>::parts{})>();
}

/// Fingerprints call all integers of one byte "byte", because the sign of `char` varies.
inline std::string signed_byte_text() { return "i8"; }

template <class T>
struct outline_of;

template <class T, std::size_t Index, class Part>
constexpr outline_part part_of() {
    constexpr auto const* type = &outline_of<typename encoded_as<Part>::type>::value;
    if constexpr (shape<T>::is == kind::variant) return {distinct_name<T, Part>(), type};
    else if constexpr (shape<T>::is == kind::product && codable_aggregate<T>)
        return {stored_field_name<T, Index>.view(), type};
    else if constexpr (shape<T>::is == kind::signature && Index == 1) return {"result", type};
    else return {{}, type};
}

template <class T, class... Part, std::size_t... I>
constexpr auto parts_of(type_list<Part...> /*parts*/, std::index_sequence<I...> /*indexes*/) {
    return std::array<outline_part, sizeof...(I)>{part_of<T, I, Part>()...};
}
template <class Enum, std::size_t... I>
constexpr auto enumerators_of(std::index_sequence<I...> /*values*/) {
    return std::array<outline_part, sizeof...(I)>{
        outline_part{stored_enumerator_name<Enum, static_cast<Enum>(I)>.view(), nullptr}...};
}

/// Requires `codable<T>`, or a `signature` of such types.
template <class T>
struct outline_of {
    static constexpr kind is = shape<T>::is;
    static constexpr bool has_text =
        is == kind::hook || is == kind::duration || is == kind::time_point;

    static constexpr auto parts = [] {
        using all = std::conditional_t<has_text, type_list<>, typename shape<T>::parts>;
        if constexpr (is == kind::enumeration && !std::is_same_v<T, std::byte>) {
            constexpr bool is_flag = std::is_same_v<std::underlying_type_t<T>, bool>;
            return enumerators_of<T>(std::make_index_sequence<(is_flag ? 2 : named_enumerators)>{});
        } else {
            return codecs::parts_of<T>(all{}, std::make_index_sequence<all::size>{});
        }
    }();
    static constexpr text_function text = [] {
        if constexpr (has_text) return &type_text<T>;
        else if constexpr (std::is_same_v<T, signed char>) return &signed_byte_text;
        else return text_function{};
    }();
    static constexpr outline value{is, shape<T>::extent, parts, text};
};

}  // namespace quorate::inline v1::codecs

#endif
