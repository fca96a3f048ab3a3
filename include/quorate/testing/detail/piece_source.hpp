// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_PIECE_SOURCE_HPP
#define QUORATE_TESTING_DETAIL_PIECE_SOURCE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/codecs/reader.hpp>
#include <quorate/shared_bytes.hpp>
#include <vector>

namespace quorate::inline v1::testing {

/// Feeds a reader as a snapshot does. Each piece overwrites the previous one, so that a decoder
/// which keeps a view gets wrong bytes.
class piece_source {
public:
    piece_source(bytes_view all, std::size_t piece_bytes) : rest_{all}, piece_(piece_bytes) {}
    reader open() { return reader{{this, &next, rest_.size()}}; }
    /// For a source that wraps this one.
    static bytes_view next(void* self) {
        auto& s = *static_cast<piece_source*>(self);
        auto const size = std::min(s.piece_.size(), s.rest_.size());
        std::ranges::fill(s.piece_, std::byte{0xEE});
        std::ranges::copy(s.rest_.first(size), s.piece_.begin());
        s.rest_ = s.rest_.subspan(size);
        return bytes_view{s.piece_}.first(size);
    }

private:
    bytes_view rest_;
    std::vector<std::byte> piece_;
};

}  // namespace quorate::inline v1::testing

#endif
