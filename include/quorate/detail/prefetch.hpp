// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_PREFETCH_HPP
#define QUORATE_DETAIL_PREFETCH_HPP

#include <cstddef>

namespace quorate::inline v1::codecs {

/// Asks the processor to load the memory from `begin` to `end`, which belongs to one object.
inline void prefetch([[maybe_unused]] void const* begin, [[maybe_unused]] void const* end) {
#ifdef __GNUC__
    constexpr std::ptrdiff_t line_bytes = 64;
    auto const* const first = static_cast<std::byte const*>(begin);
    for (std::ptrdiff_t at = 0; at < static_cast<std::byte const*>(end) - first; at += line_bytes) {
        __builtin_prefetch(first + at, 0, 2);
        __asm__ __volatile__("");  // g++ removes a loop without effects
    }
#endif
}

}  // namespace quorate::inline v1::codecs

#endif
