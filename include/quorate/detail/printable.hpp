// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_PRINTABLE_HPP
#define QUORATE_DETAIL_PRINTABLE_HPP

#include <quorate/detail/hex_digits.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::codecs {

/// Makes a peer's text safe to show and log: each byte that is not printable ASCII is escaped, as
/// in "\x1b". Otherwise the peer could move the reader's cursor, or forge lines of the log
/// (rule: strangers-cost-little).
inline std::string printable(std::string_view text) {
    std::string out;
    for (char const c : text) {
        if (' ' <= c && c <= '~') out += c;
        else out.append("\\x").append(hex_digits(static_cast<unsigned char>(c), 2));
    }
    return out;
}

}  // namespace quorate::inline v1::codecs

#endif
