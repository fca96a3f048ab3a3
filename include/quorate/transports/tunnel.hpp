// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TUNNEL_HPP
#define QUORATE_TRANSPORTS_TUNNEL_HPP

#ifndef _WIN32

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <cstddef>
#include <quorate/transports/supplied_inbox.hpp>
#include <string>
#include <string_view>
#include <system_error>

namespace quorate::inline v1::transports {

/// One connection of a node, as bytes that the program carries over a stream of its own, such as a
/// gRPC call (doc/own_connections.md). What `read` returns must reach `write` of the peer's tunnel,
/// complete and in order.
///
/// It is one end of a socket pair, whose buffers bound the bytes that wait. One thread may read
/// while another writes, and any thread may close. It may outlive its node.
class tunnel {
public:
    /// Completes an attempt to dial. If the system has no sockets left, the attempt fails, and the
    /// tunnel is closed.
    explicit tunnel(dial_done const& done) {
        std::array ends{-1, -1};
        if (open_pair(ends)) done({}, ends[1]);
        else done({errno, std::generic_category()}, -1);
        descriptor_ = ends[0];
    }
    /// Passes a peer's connection to the node. If that fails, for example because the node is not
    /// running, the tunnel is closed.
    explicit tunnel(connection_inbox const& inbox)
        : tunnel{
              [&](std::error_code, int end) { static_cast<void>(inbox.adopt_connection(end)); }} {}
    tunnel(tunnel const&) = delete;
    tunnel& operator=(tunnel const&) = delete;
    ~tunnel() {
        if (descriptor_ >= 0) ::close(descriptor_);
    }

    /// Blocks until the node has sent something, and returns up to 64 KiB. Returns no bytes once
    /// the connection is closed.
    std::string read() const {
        std::array<char, std::size_t{64} << 10U> buffer;
        for (;;) {
            auto const size = ::recv(descriptor_, buffer.data(), buffer.size(), 0);
            if (size >= 0) return {buffer.data(), static_cast<std::size_t>(size)};
            if (errno != EINTR) return {};
        }
    }
    /// Blocks until the bytes are queued for the node. Returns false if the connection is closed.
    bool write(std::string_view bytes) const {
        while (!bytes.empty()) {
            auto const size = ::send(descriptor_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
            if (size >= 0) bytes.remove_prefix(static_cast<std::size_t>(size));
            else if (errno != EINTR) return false;
        }
        return true;
    }
    /// Ends the connection, and wakes `read` and `write`. The node still gets what was written.
    void close() const { ::shutdown(descriptor_, SHUT_RDWR); }

    /// The socket, for an event loop to use in place of `read` and `write`. It stays the tunnel's,
    /// and is -1 if it could not be opened.
    int descriptor() const { return descriptor_; }

private:
    /// Sets `errno` and leaves both ends -1 if it fails.
    static bool open_pair(std::array<int, 2>& ends) {
        auto opened = ends;  // Linux writes numbers even if it fails
#if defined(SOCK_CLOEXEC) && !defined(__APPLE__)
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, opened.data()) != 0) return false;
#else
        if (::socketpair(AF_UNIX, SOCK_STREAM, 0, opened.data()) != 0) return false;
        for (int const end : opened) ::fcntl(end, F_SETFD, FD_CLOEXEC);
#endif
        ends = opened;
        return true;
    }

    int descriptor_ = -1;
};

}  // namespace quorate::inline v1::transports

#endif
#endif
