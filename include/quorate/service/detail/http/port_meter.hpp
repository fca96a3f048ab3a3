// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_PORT_METER_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_PORT_METER_HPP

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/observers/detail/time_histogram.hpp>
#include <quorate/service/detail/http/message.hpp>

namespace quorate::inline v1::service {

/// What a port counts for its metrics. Its strand writes the numbers, and any thread may read them.
struct port_meter {
    std::atomic<std::uint64_t> connections{0};
    observers::counter refused_connections;
    /// Called for each response, with the route of its verdict and the time since its request's
    /// head was read. The head is empty if it was malformed.
    std::function<void(http_head const&, std::optional<std::size_t>, http_response const&,
                       std::chrono::steady_clock::duration)>
        answered;
};

}  // namespace quorate::inline v1::service

#endif
