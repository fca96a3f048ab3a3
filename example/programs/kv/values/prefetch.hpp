// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PREFETCH_HPP
#define QUORATE_EXAMPLE_KV_PREFETCH_HPP

#include <cstddef>

namespace kv {

/// Asks the processor to load these bytes into its cache, and does not wait for them.
inline void prefetch_bytes(void const* first, std::size_t size) {
    constexpr std::size_t cache_line = 64;
    for (std::size_t at = 0; at < size; at += cache_line)
        __builtin_prefetch(static_cast<char const*>(first) + at);
    // Without this statement g++ finds that a caller has no effect, and drops the call of it.
    asm volatile("");
}

}  // namespace kv

#endif
