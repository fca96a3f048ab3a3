// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TUNNEL_HPP
#define QUORATE_TRANSPORTS_TUNNEL_HPP

#ifndef _WIN32

#include <fcntl.h>
#include <sys/socket.h>
#include <array>
#include <cerrno>
#include <cstddef>
#include <quorate/transports/supplied_inbox.hpp>
#include <string>
#include <string_view>
#include <system_error>

namespace quorate::inline v1::transports {

/// Carries one connection of a node over any byte stream, such as a gRPC call
/// (doc/own_policies.md). What `read` returns must reach `write` of the peer's tunnel, complete and
/// in order.
///
/// It is one end of a socket pair, whose buffers bound the bytes that wait. One thread may read
/// while another writes, and any thread may close. It may outlive its node.
///
/// Construct it from `done` on the side that dials, and from the inbox on the other side. Deliver
/// the last bytes before the end too. Close the tunnel when your stream ends, and the reverse.
/// Enable your stream's keepalive: `stall_timeout` cannot detect a dead network beyond a tunnel,
/// and the node measures no round-trip time.
///
/// A node dials up to three connections to each peer: for messages, for snapshots, and briefly to
/// ask who is there. A tunnel costs two descriptors, and passes each byte through the kernel once
/// more.
class tunnel {
public:
    /// Completes an attempt to dial. If the system has no sockets left, the attempt fails, and the
    /// tunnel is closed.
    explicit tunnel(dial_done const& done) : end_{open_pair(done)} {}
    /// Passes a peer's connection to the node. If that fails, for example because the node is not
    /// running, the tunnel is closed.
    explicit tunnel(connection_inbox const& inbox)
        : end_{open_pair(
              [&](std::error_code, int end) { static_cast<void>(inbox.adopt_connection(end)); })} {}

    /// Blocks until the node has sent something, and returns up to 64 KiB. Returns no bytes once
    /// the connection is closed.
    std::string read() const {
        std::array<char, std::size_t{64} << 10U> buffer;
        for (;;) {
            auto const size = ::recv(end_.get(), buffer.data(), buffer.size(), 0);
            if (size >= 0) return {buffer.data(), static_cast<std::size_t>(size)};
            if (errno != EINTR) return {};
        }
    }
    /// Blocks until the bytes are queued for the node. Returns false if the connection is closed.
    bool write(std::string_view bytes) const {
        while (!bytes.empty()) {
            auto const size = ::send(end_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
            if (size >= 0) bytes.remove_prefix(static_cast<std::size_t>(size));
            else if (errno != EINTR) return false;
        }
        return true;
    }
    /// Ends the connection, and wakes `read` and `write`. The node still gets what was written.
    void close() const { ::shutdown(end_.get(), SHUT_RDWR); }

    /// The socket, for an event loop to use in place of `read` and `write`. It stays the tunnel's,
    /// and is -1 if it could not be opened.
    int descriptor() const { return end_.get(); }

private:
    /// Returns one end of a new socket pair, and passes the other end, or the error, to `done`.
    template <class Done>
    static owned_descriptor open_pair(Done const& done) {
        std::array ends{-1, -1};
#if defined(SOCK_CLOEXEC) && !defined(__APPLE__)
        bool const is_open = ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0;
#else
        bool const is_open = ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0;
        for (int const end : ends)
            if (is_open) ::fcntl(end, F_SETFD, FD_CLOEXEC);
#endif
        owned_descriptor own{is_open ? ends[0] : -1};  // Linux writes numbers even if it fails
        if (is_open) done({}, ends[1]);
        else done({errno, std::generic_category()}, -1);
        return own;
    }

    owned_descriptor end_;
};

}  // namespace quorate::inline v1::transports

#endif
#endif
