// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVICE_MANAGER_HPP
#define QUORATE_EXAMPLE_KV_SERVICE_MANAGER_HPP

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <boost/system/error_code.hpp>
#include <cstdlib>
#include <quorate/transports/close_on_exec.hpp>
#include <string>

namespace kv {

/// Tells systemd how this service is, if it was started by that: "READY=1" (sd_notify(3), whose
/// protocol is this datagram).
inline void tell_service_manager(boost::asio::io_context& network, std::string const& what) {
    using boost::asio::local::datagram_protocol;
    auto const* const given = std::getenv("NOTIFY_SOCKET");
    if (!given) return;
    std::string path{given};
    if (path.starts_with('@')) path[0] = '\0';  // a name that is in no file system
    boost::system::error_code ignored;
    datagram_protocol::socket socket{network};
    if (quorate::transports::open_socket(socket, datagram_protocol{})) return;
    socket.non_blocking(true, ignored);  // if nobody reads, it is no reason to stand still
    socket.send_to(boost::asio::buffer(what), datagram_protocol::endpoint{path}, 0, ignored);
}

}  // namespace kv

#endif
