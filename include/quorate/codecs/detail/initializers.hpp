// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_INITIALIZERS_HPP
#define QUORATE_CODECS_DETAIL_INITIALIZERS_HPP

#include <cstddef>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/fields.hpp>
#include <quorate/codecs/detail/names.hpp>
#include <quorate/detail/concat.hpp>
#include <string>
#include <utility>

/// Finds `since` fields with a default member initializer. Older data would decode as `T{}`, and
/// not as the value that the initializer promises. No compiler shows an initializer, so the struct
/// is constructed.
namespace quorate::inline v1::codecs {

template <class T>
concept has_since_field = codable<T> && (1 < contents_of<T>.newest_field);

template <class Struct, std::size_t Index>
std::string name_if_initialized() {
    using field = field_type<Index, Struct>;
    if constexpr (shape<field>::is == kind::since)
        if (auto const made = std::make_unique<Struct>();
            !codecs::is_default(*codecs::field_at<Index>(*made)))
            return codecs::concat(
                {stored_type_name<Struct>.view(), ".", stored_field_name<Struct, Index>.view()});
    return {};
}

/// The name of such a field in one of these types, at any depth, or an empty string. Throws what
/// their default constructors throw.
template <class... T>
std::string find_initialized_since(type_list<T...> /*types*/) {
    std::string found;
    [[maybe_unused]] auto const search = [&]<class Type>(type_list<Type>) {
        if constexpr (has_since_field<Type>) {
            using parts = typename shape<Type>::parts;
            if (found.empty()) found = codecs::find_initialized_since(parts{});
            if constexpr (shape<Type>::is == kind::product && codable_aggregate<Type>)
                [&]<std::size_t... I>(std::index_sequence<I...>) {
                    ((found = found.empty() ? codecs::name_if_initialized<Type, I>() : found), ...);
                }(std::make_index_sequence<parts::size>{});
        }
    };
    (search(type_list<T>{}), ...);
    return found;
}

}  // namespace quorate::inline v1::codecs

#endif
