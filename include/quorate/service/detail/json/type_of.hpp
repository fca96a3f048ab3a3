// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_TYPE_OF_HPP
#define QUORATE_SERVICE_DETAIL_JSON_TYPE_OF_HPP

#include <algorithm>
#include <array>
#include <boost/describe/enumerators.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <quorate/codec.hpp>
#include <quorate/service/detail/json/access.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

/// Derives the `json_type` of a type from its `codecs::shape`, at compile time.
namespace quorate::inline v1::service {

template <class T>
constexpr json_type make_json_type();

/// Requires `codable<T>`.
template <class T>
inline constexpr json_type json_type_of = make_json_type<T>();

template <class... Part>
inline constexpr std::array<json_type const*, sizeof...(Part)> json_parts{&json_type_of<Part>...};

template <class T, std::size_t... Index>
inline constexpr std::array<std::string_view, sizeof...(Index)> json_field_names{
    stored_field_name<T, Index>.view()...};

/// Writes the name that a type has as an alternative, such as "list_of_int32", at `at` of `out` as
/// far as there is room. Returns the position after it.
constexpr std::size_t spell_json_name(json_type const& type, std::span<char> out, std::size_t at) {
    auto const append = [&](std::string_view text) {
        for (char const c : text)
            if (++at <= out.size()) out[at - 1] = c;
    };
    append(type.name);
    if (type.form < json_form::tuple) return at;
    for (std::size_t i = 0; i < type.parts.size(); ++i) {
        append(i == 0 ? "_of_" : "_and_");
        at = spell_json_name(*type.parts[i], out, at);
    }
    return at;
}

template <class T>
inline constexpr auto json_alternative_name = [] {
    stored_name<spell_json_name(json_type_of<T>, {}, 0)> name;
    spell_json_name(json_type_of<T>, name.characters, 0);
    return name;
}();
template <class... T>
inline constexpr std::array<std::string_view, sizeof...(T)> json_alternative_names{
    json_alternative_name<T>.view()...};

/// Markers have empty names, which do not count.
constexpr bool are_distinct(std::span<std::string_view const> names) {
    for (std::size_t i = 0; i < names.size(); ++i)
        for (std::size_t k = 0; k < i; ++k)
            if (names[i] == names[k] && !names[i].empty()) return false;
    return true;
}

template <class Described>
struct json_enumerators;
template <template <class...> class List, class... Enumerator>
struct json_enumerators<List<Enumerator...>> {
    static constexpr std::array<std::string_view, sizeof...(Enumerator)> names{Enumerator::name...};
    static constexpr std::array<std::uint64_t, sizeof...(Enumerator)> values{
        service::number_bits(Enumerator::value)...};
};

/// "node_id" for the tag `node_id_tag`.
template <template <class> class Id, class Tag>
constexpr std::string_view json_id_name(Id<Tag>) {
    auto name = stored_type_name<Tag>.view();
    if (name.ends_with("_tag")) name.remove_suffix(4);
    return name;
}

template <class T>
constexpr json_type make_json_number() {
    using plain = plain_number_of<T>;
    constexpr auto is = codecs::shape<T>::is;
    json_type type;
    type.size = codecs::least_size<T>();
    type.get_number = &get_json_number<T>;
    type.set_number = &set_json_number<T>;
    if constexpr (std::floating_point<plain>) {
        type.form = json_form::floating;
        type.name = std::same_as<plain, float> ? "float" : "double";
    } else {
        type.range = {std::numeric_limits<plain>::min(), std::numeric_limits<plain>::max()};
        type.form = std::same_as<T, bool> ? json_form::boolean : json_form::integer;
        type.name = std::same_as<T, bool> ? "bool" : json_integer_name(type.range);
    }
    if constexpr (is == codecs::kind::enumeration) {
        type.form = json_form::enumeration;
        type.name = json_name_of<T>("enum");
        type.accepts = &accepts_json_number<T>;
        if constexpr (boost::describe::has_describe_enumerators<T>::value) {
            using enumerators = json_enumerators<boost::describe::describe_enumerators<T>>;
            type.names = enumerators::names;
            type.values = enumerators::values;
        }
    } else if constexpr (is == codecs::kind::duration || is == codecs::kind::time_point) {
        type.unit_numerator = T::period::num;
        type.unit_denominator = T::period::den;
        type.name = is == codecs::kind::time_point ? "time_point"
                                                   : json_unit_name(T::period::num, T::period::den);
    } else if constexpr (is_strong_number<T>) {
        type.name = service::json_id_name(T{});
    }
    return type;
}

/// A vector or array of these is binary data, and not a list of numbers.
template <class Parts>
inline constexpr bool are_json_bytes = std::same_as<Parts, codecs::type_list<std::byte>> ||
                                       std::same_as<Parts, codecs::type_list<char>> ||
                                       std::same_as<Parts, codecs::type_list<unsigned char>>;

template <class T>
constexpr json_type make_json_bytes() {
    using shape = codecs::shape<T>;
    json_type type;
    type.form = shape::is == codecs::kind::string ? json_form::text : json_form::bytes;
    type.name = shape::is == codecs::kind::string ? "string" : "bytes";
    if constexpr (shape::is == codecs::kind::hook) type.name = json_name_of<T>("bytes");
    if constexpr (shape::is == codecs::kind::array) type.size = shape::extent;
    type.depth = 1;
    type.get_bytes = &get_json_bytes<T>;
    type.set_bytes = &set_json_bytes<T>;
    return type;
}

constexpr std::size_t json_depth_of_composite(json_type const& type) {
    if (type.form == json_form::uuid) return 0;
    std::size_t inner = 0;
    for (auto const* const part : type.parts) inner = std::max(inner, part->depth);
    if (type.form == json_form::since) return inner;
    if (type.form == json_form::optional && !wraps_its_value(type)) return inner;
    return inner + (type.form == json_form::map ? 2 : 1);
}

template <class T, class... Part>
constexpr json_type make_json_composite(codecs::type_list<Part...>) {
    using enum codecs::kind;
    constexpr auto is = codecs::shape<T>::is;
    json_type type;
    auto const call = [&](json_form form, std::string_view name) {
        type.form = form;
        type.name = name;
    };
    if constexpr (is_strong_uuid<T>) {
        call(json_form::uuid, service::json_id_name(T{}));
    } else if constexpr (is == since) {
        call(json_form::since, {});
        type.is_hidden = (json_type_of<Part>.is_hidden && ...);
        type.get_number = &is_json_field_set<T>;
    } else if constexpr (is == release) {
        call(json_form::object, {});
        type.is_hidden = true;
    } else if constexpr (is == product && codecs::codable_aggregate<T>) {
        call(json_form::object, json_name_of<T>("object"));
        type.is_hidden = std::same_as<T, user>;
        type.names = []<std::size_t... Index>(std::index_sequence<Index...>) {
            return std::span<std::string_view const>{json_field_names<T, Index...>};
        }(std::index_sequence_for<Part...>{});
    } else if constexpr (is == variant) {
        static_assert(are_distinct(json_alternative_names<Part...>),
                      "quorate json: two alternatives of this variant have the same name; give one "
                      "a static json_name, or wrap it in a struct (doc/commands.md)");
        call(json_form::variant, "variant");
        type.names = json_alternative_names<Part...>;
    } else if constexpr (is == array) {
        call(json_form::array, "array");
        type.size = codecs::shape<T>::extent;
    } else if (is == product) call(json_form::tuple, "tuple");
    else if (is == sequence) call(json_form::list, "list");
    else if (is == set) call(json_form::set, "set");
    else if (is == map) call(json_form::map, "map");
    else call(json_form::optional, "optional");
    type.parts = json_parts<Part...>;
    type.depth = json_depth_of_composite(type);
    type.each = &each_json_part<T>;
    type.fill = &fill_json_parts<T>;
    return type;
}

template <class T>
constexpr json_type make_json_type() {
    using enum codecs::kind;
    using parts = typename codecs::shape<T>::parts;
    constexpr auto is = codecs::shape<T>::is;
    json_type type;
    if constexpr (is == boolean || is == integer || is == enumeration || is == floating ||
                  is == duration || is == time_point || is_strong_number<T>)
        type = make_json_number<T>();
    else if constexpr (is == string || is == hook ||
                       ((is == sequence || is == array) && are_json_bytes<parts>))
        type = make_json_bytes<T>();
    else type = service::make_json_composite<T>(parts{});
    type.memory = sizeof(T);
    // A deque takes a block of up to 4 KiB or 16 elements, depending on the standard library.
    if constexpr (is == sequence && !requires(T& values) { values.capacity(); })
        type.empty_memory = 4096 + 16 * sizeof(typename T::value_type);
    return type;
}

}  // namespace quorate::inline v1::service

#endif
