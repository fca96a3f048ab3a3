// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_MATCH_HPP
#define QUORATE_DETAIL_MATCH_HPP

#include <cstddef>
#include <type_traits>
#include <variant>

namespace quorate::inline v1::codecs {

/// Calls `f` with what a variant holds. std::visit does it through tables of functions, which the
/// compiler makes anew for each call. Precondition: the variant holds something.
template <std::size_t I = 0, class Variant, class F>
constexpr decltype(auto) match(Variant& v, F&& f) {
    if constexpr (I + 1 < std::variant_size_v<std::remove_const_t<Variant>>)
        if (v.index() != I) return match<I + 1>(v, f);
    return f(*std::get_if<I>(&v));
}

}  // namespace quorate::inline v1::codecs

#endif
