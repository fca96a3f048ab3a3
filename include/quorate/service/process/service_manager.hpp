// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVICE_MANAGER_HPP
#define QUORATE_SERVICE_PROCESS_SERVICE_MANAGER_HPP

#include <boost/asio/io_context.hpp>
#include <string>
#ifndef _WIN32
#include <boost/asio/buffer.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <boost/system/error_code.hpp>
#include <cstdlib>
#include <quorate/transports/close_on_exec.hpp>
#endif

namespace quorate::inline v1::service {

/// Sends a state such as "READY=1" to systemd, if that has started this process (sd_notify(3)). It
/// never waits, and a message that cannot be sent is dropped. On Windows it does nothing.
inline void tell_service_manager([[maybe_unused]] boost::asio::io_context& network,
                                 [[maybe_unused]] std::string const& state) {
#ifndef _WIN32
    using boost::asio::local::datagram_protocol;
    auto const* const given = std::getenv("NOTIFY_SOCKET");
    if (!given) return;
    std::string path{given};
    if (path.starts_with('@')) path[0] = '\0';  // an abstract socket, which has no file
    boost::system::error_code ignored;
    datagram_protocol::socket socket{network};
    if (transports::open_socket(socket, datagram_protocol{})) return;
    socket.non_blocking(true, ignored);
    socket.send_to(boost::asio::buffer(state), datagram_protocol::endpoint{path}, 0, ignored);
#endif
}

}  // namespace quorate::inline v1::service

#endif
