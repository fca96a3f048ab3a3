// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_NAMES_HPP
#define QUORATE_SERVICE_DETAIL_JSON_NAMES_HPP

#include <quorate/codecs/detail/names.hpp>
#include <quorate/detail/optional_members.hpp>
#include <string_view>

/// The names that types have in JSON.
namespace quorate::inline v1::service {

using codecs::field_address, codecs::find_field_name, codecs::find_type_name, codecs::has_json_name,
    codecs::is_identifier_character, codecs::last_identifier, codecs::signature_with_field,
    codecs::signature_with_type, codecs::stored_field_name, codecs::stored_name,
    codecs::stored_type_name, codecs::unconstructed, codecs::unconstructed_instance,
    codecs::unqualified_name;

/// Whether the character may be in a `json_name`, and in the name of a component of OpenAPI.
constexpr bool is_json_name_character(char c) {
    return c == '-' || c == '.' ||
           (is_identifier_character(c) && c != '$' && static_cast<unsigned char>(c) < 0x80);
}
constexpr bool is_json_name(std::string_view name) {
    for (char const c : name)
        if (!is_json_name_character(c)) return false;
    return !name.empty();
}

/// The `json_name` of T, or else its own name, or else `unnamed`.
template <class T>
constexpr std::string_view json_name_of(std::string_view unnamed) {
    if constexpr (has_json_name<T>) {
        static_assert(is_json_name(T::json_name),
                      "quorate json: a json_name must not be empty, and may contain only ASCII "
                      "letters, digits, '_', '-' and '.'");
        return T::json_name;
    } else {
        QUORATE_WARN_IF_PUBLIC(
            T, json_name,
            "quorate json: json_name is ignored; it must be static constexpr std::string_view");
        return stored_type_name<T>.view().empty() ? unnamed : stored_type_name<T>.view();
    }
}

}  // namespace quorate::inline v1::service

#endif
