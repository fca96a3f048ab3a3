// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_FIELDS_HPP
#define QUORATE_CODECS_DETAIL_FIELDS_HPP

#include <boost/pfr/core.hpp>
#include <boost/version.hpp>
#include <climits>
#include <cstddef>
#include <cstdint>
#include <type_traits>
#include <utility>

/// The fields of an aggregate. No other header calls Boost.PFR.
namespace quorate::inline v1::codecs {

#if BOOST_VERSION < 108700 && BOOST_PFR_USE_CPP17

// The public functions of these releases count fields by trying four initializers for each byte of
// the struct, which exhausts the compiler's memory if it has a large array. Their internal
// functions take a bound instead, and can no longer change.

inline constexpr std::size_t fields_max = 100;

/// The search below would take a step for each element of a large C array.
template <class T>
concept exceeds_fields_max = (fields_max < sizeof(T)) && requires {
    typename boost::pfr::detail::enable_if_constructible_helper_t<T, fields_max + 1>;
};

template <exceeds_fields_max T>
consteval std::size_t count_fields() {
    return fields_max + 1;
}
template <class T>
consteval std::size_t count_fields() {
    namespace pfr = boost::pfr::detail;
    constexpr std::size_t bits = sizeof(T) * CHAR_BIT;
    constexpr std::size_t bound = bits < fields_max ? bits : fields_max;
    constexpr auto count = pfr::detect_fields_count_dispatch<T>(pfr::size_t_<bound>{}, 1L, 1L);
    pfr::assert_first_not_base<T>(pfr::make_index_sequence<count>{});
    // The public function explains why it finds no field.
    if constexpr (count == 0 && !std::is_empty_v<T>) return boost::pfr::tuple_size_v<T>;
    else return count;
}
/// Exact only up to `fields_max`.
template <class T>
inline constexpr std::size_t field_count = codecs::count_fields<T>();

template <class T>
using field_count_tag = boost::pfr::detail::size_t_<field_count<std::remove_const_t<T>>>;

template <std::size_t Index, class T>
constexpr auto& field_at(T& value) {
    return boost::pfr::detail::sequence_tuple::get<Index>(
        boost::pfr::detail::tie_as_tuple(value, field_count_tag<T>{}));
}
template <std::size_t Index, class T>
using field_type = typename boost::pfr::detail::sequence_tuple::tuple_element<
    Index,
    decltype(boost::pfr::detail::tie_as_tuple(std::declval<T&>(), field_count_tag<T>{}))>::type;

#else

#if defined(BOOST_PFR_USE_CPP26) && BOOST_PFR_USE_CPP26
inline constexpr std::size_t fields_max = SIZE_MAX;
#else
inline constexpr std::size_t fields_max = 200;
#endif

template <class T>
inline constexpr std::size_t field_count = boost::pfr::tuple_size_v<T>;

template <std::size_t Index, class T>
constexpr auto& field_at(T& value) {
    return boost::pfr::get<Index>(value);
}
template <std::size_t Index, class T>
using field_type = boost::pfr::tuple_element_t<Index, T>;

#endif

}  // namespace quorate::inline v1::codecs

#endif
