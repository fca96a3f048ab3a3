// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVICE_MANAGER_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVICE_MANAGER_HPP

#include <boost/asio/io_context.hpp>
#include <string>
#ifndef _WIN32
#include <sys/un.h>
#include <boost/asio/buffer.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <utility>
#endif

namespace quorate::inline v1::service {

#ifdef _WIN32

class service_manager {
public:
    explicit service_manager(boost::asio::io_context&) {}
    static void notify(std::string const&) {}
};

#else

/// Reports states to systemd, if that has started this process (sd_notify(3)). Not thread-safe.
class service_manager {
public:
    /// `path` is the manager's socket, or null if there is no manager.
    explicit service_manager(boost::asio::io_context& network,
                             char const* path = std::getenv("NOTIFY_SOCKET"))
        : path_{path ? path : ""}, socket_{network} {
        if (path_.starts_with('@')) path_[0] = '\0';  // an abstract socket, which has no file
    }

    /// Sends a state such as "READY=1", and never blocks. While the manager's queue is full, the
    /// states wait in their order, as work of the context. After any other error they are dropped.
    void notify(std::string state) {
        if (!connect()) return;
        auto const text = std::make_shared<std::string const>(std::move(state));
        socket_.async_send(boost::asio::buffer(*text),
                           [text](boost::system::error_code const&, std::size_t) {});
    }

private:
    using protocol = boost::asio::local::datagram_protocol;

    /// Only a connected socket learns when the manager's queue has room again. It connects for
    /// each state, because a manager that restarts may bind a new socket to the path.
    bool connect() {
        // Asio throws for a path that is too long.
        if (path_.empty() || sizeof(sockaddr_un::sun_path) <= path_.size()) return false;
        if (!socket_.is_open() && transports::open_socket(socket_, protocol{})) return false;
        boost::system::error_code ec;
        socket_.connect(protocol::endpoint{path_}, ec);
        return !ec;
    }

    std::string path_;
    protocol::socket socket_;
};

#endif

}  // namespace quorate::inline v1::service

#endif
