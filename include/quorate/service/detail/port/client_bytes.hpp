// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_CLIENT_BYTES_HPP
#define QUORATE_SERVICE_DETAIL_PORT_CLIENT_BYTES_HPP

#include <cstddef>

namespace quorate::inline v1::service {

/// The memory that all clients together may use, in bytes.
inline constexpr std::size_t client_bytes_max = 128U << 20U;

}  // namespace quorate::inline v1::service

#endif
