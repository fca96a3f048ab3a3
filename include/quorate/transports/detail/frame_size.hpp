// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_FRAME_SIZE_HPP
#define QUORATE_TRANSPORTS_DETAIL_FRAME_SIZE_HPP

#include <cstddef>
#include <quorate/entry_run.hpp>

namespace quorate::inline v1::transports {

/// No encoded message (wire.hpp) is larger: 64 bytes of header and at most 61 of a
/// heartbeat_reply.
inline constexpr std::size_t message_size_max = 128;
inline constexpr std::size_t frame_header_size = 24;
inline constexpr std::size_t frame_head_max = frame_header_size + message_size_max;

/// The least bound on a frame with which one entry of the largest size can travel, in bytes.
inline constexpr std::size_t frame_bytes_least =
    frame_head_max + entry_header_size + entry_payload_max;

}  // namespace quorate::inline v1::transports

#endif
