// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_ENCODE_EQUALLY_HPP
#define QUORATE_CODECS_DETAIL_ENCODE_EQUALLY_HPP

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/detail/fields.hpp>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/codecs/writer.hpp>
#include <tuple>
#include <utility>
#include <variant>

/// Compares values without the `==` of the user's types, to tell whether a `since` field can be
/// omitted.
namespace quorate::inline v1::codecs {

template <std::size_t Index, class T>
auto const& part_at(T const& product) {
    if constexpr (codable_aggregate<T>) return codecs::field_at<Index>(product);
    else return std::get<Index>(product);
}

/// Whether two values have the same encoding in this release.
template <class T>
bool encode_equally([[maybe_unused]] T const& a, [[maybe_unused]] T const& b,
                    [[maybe_unused]] std::uint8_t release) {
    constexpr kind is = shape<T>::is;
    [[maybe_unused]] auto const equal = [release](auto const& x, auto const& y) {
        return codecs::encode_equally(x, y, release);
    };
    if constexpr (is == kind::floating) {
        // Unlike ==, this tells 0.0 from -0.0.
        return std::bit_cast<std::array<std::byte, sizeof a>>(a) ==
               std::bit_cast<std::array<std::byte, sizeof b>>(b);
    } else if constexpr (is == kind::duration) {
        return equal(a.count(), b.count());
    } else if constexpr (is == kind::time_point) {
        return equal(a.time_since_epoch(), b.time_since_epoch());
    } else if constexpr (is_unencoded<T>) {
        return true;
    } else if constexpr (is == kind::since) {
        return release < shape<T>::extent || equal(*a, *b);
    } else if constexpr (is == kind::optional) {
        return a && b ? equal(*a, *b) : !a && !b;
    } else if constexpr (is == kind::variant) {
        return [&]<std::size_t... I>(std::index_sequence<I...>) {
            return ((a.index() == I && b.index() == I && equal(std::get<I>(a), std::get<I>(b))) ||
                    ...);
        }(std::make_index_sequence<shape<T>::parts::size>{});
    } else if constexpr (is == kind::product || is == kind::release) {
        return [&]<std::size_t... I>(std::index_sequence<I...>) {
            return (equal(codecs::part_at<I>(a), codecs::part_at<I>(b)) && ...);
        }(std::make_index_sequence<shape<T>::parts::size>{});
    } else if constexpr (is == kind::map) {
        return std::ranges::equal(a, b, [&](auto const& x, auto const& y) {
            return equal(x.first, y.first) && equal(x.second, y.second);
        });
    } else if constexpr (is == kind::sequence || is == kind::array || is == kind::set) {
        using element = typename T::value_type;
        return std::ranges::equal(a, b,
                                  [&](element const& x, element const& y) { return equal(x, y); });
    } else if constexpr (is == kind::hook) {
        encoding_buffer buffer;
        filter_scope const filter{buffer.out, {release}};
        a.encode(buffer.out);
        auto const size = buffer.out.size();
        b.encode(buffer.out);
        return std::ranges::equal(buffer.out.view().first(size), buffer.out.view().subspan(size));
    } else {
        return a == b;
    }
}

}  // namespace quorate::inline v1::codecs

#endif
