// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_LIMITS_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_LIMITS_HPP

#include <chrono>
#include <cstddef>

namespace quorate::inline v1::service {

/// The bounds of an HTTP port. A client that exceeds one gets a refusal that names it.
struct http_limits {
    /// Open connections. At the limit, a new connection replaces an idle or slow one.
    std::size_t connections_max = 64;
    /// The request line and the header fields. A single field must also be below 64 KiB.
    std::size_t head_bytes_max = 8U << 10U;
    std::size_t body_bytes_max = 16U << 10U;
    /// For a whole head: from the connection's start, or from the first byte of a later request.
    std::chrono::milliseconds head_time{10'000};
    /// For a whole body, for the next request to begin, and for the client to read any more of an
    /// answer. The time that the server takes to answer is not limited. The default exceeds the
    /// 60 s for which proxies keep an idle connection, so that no request crosses the close.
    std::chrono::milliseconds idle_time{75'000};
    /// Connections that have had no request admitted yet. Beyond that, a new one replaces one.
    std::size_t strangers_max = 1000;
};

}  // namespace quorate::inline v1::service

#endif
