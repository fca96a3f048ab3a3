// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_OPENED_PORT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_OPENED_PORT_HPP

#include <cstdint>
#include <functional>
#include <quorate/failure.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/process/options.hpp>
#include <string>

namespace quorate::inline v1::service {

/// What a port reads again. It logs a failure only for `all`; otherwise the caller does.
enum class port_files : std::uint8_t { all, access, tls };

/// Controls an open port. The functions may be called from any thread.
struct opened_port {
    std::string address;  ///< where it listens, with the port that the system chose for port 0
    std::function<void()> close;                ///< takes effect on the port's strand
    std::function<failure(port_files)> reload;  ///< reads its files again; blocks
    /// Closes after the answers that are owed, and then calls its argument on the port's strand.
    std::function<void(std::function<void()>)> finish{};
    port_drainer drain{};
    /// See `server::stop_on_signal`. The callback stops the node or the host.
    std::function<void(stop_options, std::function<void()>)> stop_on_signal{};
    /// The port's `more_metrics`. For a `server`, they begin with those of the service.
    std::function<std::string()> metrics{};
    /// Sets the failed reloads that the status and the metrics report; empty if there is none. A
    /// reload of `all` does that itself.
    std::function<void(std::string)> set_reload_error{};
    /// Sets whether the port reports changed files that are not loaded yet. Call it after
    /// `set_reload_error`.
    std::function<void(bool)> set_reload_pending{};
};

}  // namespace quorate::inline v1::service

#endif
