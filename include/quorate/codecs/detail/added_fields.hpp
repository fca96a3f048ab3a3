// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_ADDED_FIELDS_HPP
#define QUORATE_CODECS_DETAIL_ADDED_FIELDS_HPP

#include <concepts>
#include <quorate/since.hpp>
#include <utility>

/// Fields that the library has added to its released structs. Programs keep such structs in their
/// commands and states, so these fields must not change an encoding or a fingerprint. They cannot
/// be `since` fields either, because the numbers of releases belong to the program.
namespace quorate::inline v1::codecs {

/// Has the interface and the JSON of `since`. Use one of the two names below.
template <class T, bool WasEncoded>
class added_field : public since<2, T> {
public:
    using since<2, T>::since;
    constexpr added_field() = default;
    template <std::same_as<since<2, T>> Since>
    constexpr added_field(Since field) : since<2, T>(std::move(field)) {}

    template <std::same_as<added_field> Same>
        requires std::equality_comparable<T>
    friend constexpr bool operator==(Same const& a, Same const& b) {
        return *a == *b;
    }
};

/// A new field of a released struct. It is never encoded, and is `T{}` in a decoded value.
template <class T>
using unencoded = added_field<T, false>;

/// A field that quorate 0.3 encoded as a `since<2, T>`. It is `unencoded`, except in the bytes that
/// have `field_filter::has_fields_of_0_3`. Do not add another one.
template <class T>
#ifdef QUORATE_ENCODINGS_OF_0_3
using field_of_0_3 = since<2, T>;
#else
using field_of_0_3 = added_field<T, true>;
#endif

}  // namespace quorate::inline v1::codecs

#endif
