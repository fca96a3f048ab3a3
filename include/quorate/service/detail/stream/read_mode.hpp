// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_READ_MODE_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_READ_MODE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::service {

/// Which state a read may see.
struct read_mode {
    enum class kind : std::uint8_t { linearizable, at_least, within };
    kind is = kind::linearizable;
    log_position seen{};       ///< for at_least
    std::uint32_t age_ms = 0;  ///< for within
    friend bool operator==(read_mode const&, read_mode const&) = default;
};

/// Identifies an encoded answer.
inline std::uint64_t tag_of(bytes_view answer) {
    codecs::fnv hash;
    for (auto const b : answer) hash.byte(std::to_integer<std::uint8_t>(b));
    return hash.value();
}

}  // namespace quorate::inline v1::service

#endif
