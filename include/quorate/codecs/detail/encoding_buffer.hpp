// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_ENCODING_BUFFER_HPP
#define QUORATE_CODECS_DETAIL_ENCODING_BUFFER_HPP

#include <cstddef>
#include <quorate/codecs/writer.hpp>
#include <utility>

namespace quorate::inline v1::codecs {

/// A writer with memory that this thread used before, so that to encode allocates nothing. A codec
/// that encodes for another call meanwhile gets a fresh one.
class encoding_buffer {
public:
    encoding_buffer() : out{std::exchange(spare(), {})} { out.clear(); }
    ~encoding_buffer() {
        if (out.size() <= kept_max) spare() = std::move(out);
    }
    encoding_buffer(encoding_buffer const&) = delete;
    encoding_buffer& operator=(encoding_buffer const&) = delete;

    writer out;

private:
    static constexpr std::size_t kept_max = 64U << 10U;  ///< bytes that a thread may keep
    static writer& spare() {
        thread_local writer one;
        return one;
    }
};

}  // namespace quorate::inline v1::codecs

#endif
