// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HTTP_UPGRADE_HPP
#define QUORATE_SERVICE_HTTP_UPGRADE_HPP

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

struct upgrade_state {
    bool wants_input = false;
    bool is_busy = false;    ///< the client waits for an answer, and need not send anything
    bool has_ended = false;  ///< the connection is closed once the output is written
};

/// A protocol that continues a connection after an HTTP upgrade. The port keeps the socket, its
/// TLS and its limits, and calls these functions on its strand.
struct upgraded_protocol {
    std::function<void(std::string_view)> receive;
    /// Moves output to the string, until that has so many bytes.
    std::function<void(std::string&, std::size_t)> take;
    std::function<upgrade_state()> state;
    std::function<void()> finish;  ///< take no further request
    std::function<void()> close;   ///< the connection is gone; this is the last call
};

}  // namespace quorate::inline v1::service

#endif
