// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_RECORD_HPP
#define QUORATE_EXAMPLE_KV_RECORD_HPP

#include <cstdint>
#include <string>
#include "../values/shared_value.hpp"

namespace kv {

/// What the store has of a key.
struct record {
    shared_value value;          ///< null: there is no such key
    std::int64_t deadline = 0;   ///< when the key ends, in milliseconds of Unix time; 0: never
    std::uint32_t revision = 0;  ///< of its last change: the low bits of `moment::revision`
};

/// A key that ends, and when.
struct ending_key {
    std::int64_t deadline;
    std::string key;
    friend auto operator<=>(ending_key const&, ending_key const&) = default;
};

/// How far a state is.
struct moment {
    std::int64_t time = 0;       ///< the largest of a command so far, in milliseconds of Unix time
    std::uint64_t revision = 0;  ///< rises with each command
};

}  // namespace kv

#endif
