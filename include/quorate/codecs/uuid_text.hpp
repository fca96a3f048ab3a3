// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_UUID_TEXT_HPP
#define QUORATE_CODECS_UUID_TEXT_HPP

#include <quorate/detail/hex_digits.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1 {

/// A UUID as 32 hexadecimal digits; "none" for the zero value.
template <class Tag>
std::string to_text(strong_uuid<Tag> const& v) {
    if (!v) return "none";
    return codecs::hex_digits(v.high, 16).append(codecs::hex_digits(v.low, 16));
}

}  // namespace quorate::inline v1

#endif
