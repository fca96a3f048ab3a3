// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SPLITMIX64_HPP
#define QUORATE_SPLITMIX64_HPP

#include <quorate/codecs/splitmix64.hpp>

namespace quorate::inline v1 {
[[deprecated("use codecs::splitmix64 from quorate/codecs/splitmix64.hpp")]]  //
inline constexpr auto& splitmix64 = codecs::splitmix64;
}  // namespace quorate::inline v1

#endif
