// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_STREAM_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_STREAM_HPP

#include <cstddef>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <utility>

namespace quorate::inline v1::transports {

/// What a connection reads from and writes to: here a socket as it is. Whoever is at its other end
/// is believed to be whom it says. A stream that knows better, such as tls_stream, has the same
/// functions.
template <class Executor, class Socket = socket_on<Executor>>
class tcp_stream : public Socket {
public:
    using socket_type = Socket;

    tcp_stream(socket_type socket, tcp_options const&) : socket_type{std::move(socket)} {}

    socket_type& socket() { return *this; }
    socket_type const& socket() const { return *this; }
    /// Dials the node at that endpoint.
    template <class Target, class Handler>
    void async_reach(Target const& at, peer_claim const&, Handler handler) {
        async_dial(socket(), at, std::move(handler));
    }
    /// Writes what the system takes without waiting, and gives how much that is. An error gives 0:
    /// the next write meets it again. Other streams, derived ones too, are not asked for this.
    template <class Buffers>
    std::size_t write_now(Buffers const& buffers) {
        boost::system::error_code ec;
        if (!this->non_blocking()) this->non_blocking(true, ec);
        return ec ? 0 : this->write_some(buffers, ec);
    }
    /// What the other side lacks to be whom it says.
    static failure vouch(peer_claim const&) { return {}; }
    /// What was wrong with the other side, if the stream has ended for that.
    static failure why() { return {}; }
    void close(boost::system::error_code&) { closer_.close(socket()); }

private:
    socket_closer closer_;
};

}  // namespace quorate::inline v1::transports

#endif
