// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_HASHED_KEY_HPP
#define QUORATE_EXAMPLE_KV_HASHED_KEY_HPP

#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <span>
#include <string_view>

namespace kv {

/// A key and its hash, which is the same on every node, whatever built it: the order of the keys in
/// a snapshot depends on it. Clients may choose keys that have one hash.
struct hashed_key {
    std::string_view text;
    std::uint32_t hash = quorate::codecs::crc32c(0, std::as_bytes(std::span{text}));
};

}  // namespace kv

#endif
