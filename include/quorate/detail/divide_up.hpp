// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_DIVIDE_UP_HPP
#define QUORATE_DETAIL_DIVIDE_UP_HPP

#include <cstdint>

namespace quorate::inline v1::codecs {

/// Divides and rounds up, without overflow. `unit` must not be 0.
constexpr std::uint64_t divide_up(std::uint64_t amount, std::uint64_t unit) {
    return amount / unit + (amount % unit == 0 ? 0 : 1);
}

}  // namespace quorate::inline v1::codecs

#endif
