// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CRC32C_HPP
#define QUORATE_CRC32C_HPP

#include <quorate/codecs/crc32c.hpp>

namespace quorate::inline v1 {
[[deprecated("use codecs::crc32c from quorate/codecs/crc32c.hpp")]]  //
inline constexpr auto& crc32c = codecs::crc32c;
}  // namespace quorate::inline v1

#endif
