// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CALL_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CALL_HPP

#include <cstdint>
#include <quorate/service/detail/stream/read_mode.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::service {

/// Names a call among those of a client and its groups' clients. Never 0.
using call_id = std::uint64_t;

/// Names a client among those that share their connections.
using client_handle = std::uint64_t;
/// The client that was made from the options. Its group is 0.
inline constexpr client_handle parent_client = 0;

enum class call_kind : std::uint8_t { write, read, watch };

struct client_call {
    call_kind kind = call_kind::write;
    bytes_view payload{};      ///< the encoded command or query; empty to read the time
    read_mode mode{};          ///< of a read
    std::uint64_t unlike = 0;  ///< of a watch
    instant deadline = instant::max();
    client_handle client = parent_client;
};

}  // namespace quorate::inline v1::service

#endif
