// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_CLOSE_ON_EXEC_HPP
#define QUORATE_TRANSPORTS_DETAIL_CLOSE_ON_EXEC_HPP

#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/socket_base.hpp>
#include <boost/system/error_code.hpp>
#include <cerrno>
#include <utility>

#ifndef _WIN32
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

/// Sockets that child processes do not inherit. Those that Asio opens are inherited: a child that
/// outlives the program would keep its port taken and its connections open.
///
/// Where the system has SOCK_CLOEXEC, the call that makes a socket sets the flag, so that no other
/// thread can start a child in between. macOS and Windows need a second call.
namespace quorate::inline v1::transports {

/// Keeps an open socket or acceptor from the child processes that start after this call.
template <class Socket>
void set_close_on_exec(Socket& socket) {
#ifdef _WIN32
    auto const handle = static_cast<::SOCKET>(socket.native_handle());
    ::SetHandleInformation(reinterpret_cast<::HANDLE>(handle), HANDLE_FLAG_INHERIT, 0);
#else
    ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
#endif
}

/// Closes sockets and acceptors so that they end even if a forked child still has their
/// descriptors. In such a child, it only closes the descriptor, and the parent's socket lives on.
class socket_closer {
public:
    template <class Socket>
    void close(Socket& socket) const {
#ifndef _WIN32
        if (socket.is_open() && owner_ == ::getpid()) ::shutdown(socket.native_handle(), SHUT_RDWR);
#endif
        boost::system::error_code ignored;
        socket.close(ignored);
    }

private:
#ifndef _WIN32
    ::pid_t owner_ = ::getpid();
#endif
};

#ifndef _WIN32
/// Hands the result of `socket` or `accept4` to Asio. A negative one is the error in `errno`.
template <class Socket, class Protocol>
boost::system::error_code adopt(Socket& socket, Protocol const& protocol, int descriptor) {
    if (descriptor < 0) return {errno, boost::asio::error::get_system_category()};
#ifdef SO_NOSIGPIPE  // as Asio does for its own sockets
    int const on = 1;
    ::setsockopt(descriptor, SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
#endif
    boost::system::error_code ec;
    socket.assign(protocol, descriptor, ec);
    if (ec) ::close(descriptor);
    return ec;
}
#endif

/// Opens a socket or an acceptor, as its `open` does.
template <class Socket, class Protocol>
boost::system::error_code open_socket(Socket& socket, Protocol const& protocol) {
#if defined(SOCK_CLOEXEC) && !defined(__APPLE__)
    return transports::adopt(
        socket, protocol,
        ::socket(protocol.family(), protocol.type() | SOCK_CLOEXEC, protocol.protocol()));
#else
    boost::system::error_code ec;
    socket.open(protocol, ec);
    if (!ec) transports::set_close_on_exec(socket);
    return ec;
#endif
}

/// Accepts a connection into a closed socket, without blocking. The error is `would_block` if no
/// connection waits, or if it was aborted while it waited.
template <class Acceptor, class Socket>
boost::system::error_code accept_waiting(Acceptor& acceptor, Socket& socket) {
    boost::system::error_code ec;
    if (!acceptor.non_blocking()) acceptor.non_blocking(true, ec);
    if (ec) return ec;
#if defined(SOCK_CLOEXEC) && !defined(__APPLE__)
    typename Acceptor::endpoint_type peer;
    auto size = static_cast<::socklen_t>(peer.capacity());
    int const descriptor = ::accept4(acceptor.native_handle(), peer.data(), &size, SOCK_CLOEXEC);
    ec = transports::adopt(socket, peer.protocol(), descriptor);
#else
    acceptor.accept(socket, ec);
    if (!ec) transports::set_close_on_exec(socket);
#endif
    bool const is_gone =
        ec == boost::asio::error::connection_aborted || ec == boost::system::errc::protocol_error;
    return is_gone ? boost::asio::error::would_block : ec;
}

/// Opens a closed socket and connects it, as its `async_connect` does. Calls handler(error_code).
template <class Socket, class Handler>
void async_dial(Socket& socket, typename Socket::endpoint_type const& at, Handler handler) {
    auto const ec = transports::open_socket(socket, at.protocol());
    if (!ec) return socket.async_connect(at, std::move(handler));
    boost::asio::post(socket.get_executor(),
                      [ec, handler = std::move(handler)]() mutable { handler(ec); });
}

}  // namespace quorate::inline v1::transports

#endif
