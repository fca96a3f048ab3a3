// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_PORT_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_PORT_HPP

#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <quorate/transports/tcp.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::hosting {

/// One listening port for the endpoints of a host's threads. The first endpoint accepts all
/// connections. Each other endpoint begins the connections that it dials with a *preface*: one byte
/// that names its thread. The byte precedes TLS, so only a bare socket changes threads.
struct shared_port {
    using native_socket = boost::asio::ip::tcp::socket::native_handle_type;
    /// Set in a preface, but not in the first byte of a handshake or of TLS.
    static constexpr std::uint8_t preface_bit = 0x80;

    std::mutex guard;     ///< protects the members below
    std::string address;  ///< as the first endpoint advertises it
    /// By preface. Returns true if the endpoint now owns the socket.
    std::map<std::uint8_t, std::function<bool(boost::asio::ip::tcp, native_socket)>> takers;
};

template <class Executor>
class prefaced_socket : public transports::socket_on<Executor> {
public:
    explicit prefaced_socket(Executor const& executor)
        : transports::socket_on<Executor>{executor} {}
    /// Implicit, for the handler of `async_accept`.
    prefaced_socket(transports::socket_on<Executor>&& accepted)
        : transports::socket_on<Executor>{std::move(accepted)} {}

    /// Reads the first byte into `preface`, without consuming it.
    void async_peek(transports::on_bytes handler) {
        this->async_receive(boost::asio::buffer(&preface, 1),
                            boost::asio::socket_base::message_peek, std::move(handler));
    }
    /// Call it after `async_peek`. Returns false if the connection is for this endpoint. Otherwise
    /// the caller closes this object: its connection has moved, or no thread takes it.
    bool pass_on(shared_port& port) {
        if (preface < shared_port::preface_bit) return false;
        std::lock_guard const lock{port.guard};
        auto const taker = port.takers.find(preface);
        if (taker == port.takers.end()) return true;
        transports::socket_error ec;
        auto const protocol = this->local_endpoint(ec).protocol();
        if (!ec) this->read_some(boost::asio::buffer(&preface, 1), ec);
        if (ec) return true;
        auto const native = this->release(ec);
        if (!ec && !taker->second(protocol, native)) this->assign(protocol, native, ec);
        return true;
    }

    std::uint8_t preface = 0;  ///< 0: none
};

/// Connects, and sends the preface. A new socket's buffer has room, so that does not block.
template <class Executor, class Handler>
void async_dial(prefaced_socket<Executor>& socket, boost::asio::ip::tcp::endpoint const& at,
                Handler handler) {
    transports::async_dial(
        static_cast<transports::socket_on<Executor>&>(socket), at,
        [&socket, handler = std::move(handler)](transports::socket_error ec) mutable {
            if (!ec && socket.preface != 0)
                socket.write_some(boost::asio::buffer(&socket.preface, 1), ec);
            handler(ec);
        });
}

/// The `tcp_listener` of an endpoint that may share its port. The first endpoint must open first.
template <class Owner>
class shared_port_listener {
public:
    using socket_type = typename Owner::socket_type;

    explicit shared_port_listener(Owner& owner) : owner_{owner}, own_{owner} {}

    failure open(std::string& advertised) {
        auto* const port = owner_.options().port;
        if (!port) return own_.open(advertised);
        std::lock_guard const lock{port->guard};
        if (preface() == 0) {
            auto bad = own_.open(advertised);
            port->address = advertised;
            return bad;
        }
        advertised = port->address;
        port->takers[preface()] = [this](auto... accepted) { return this->take(accepted...); };
        return {};
    }
    void close() {
        if (preface() == 0) return own_.close();
        auto& port = *owner_.options().port;
        std::lock_guard const lock{port.guard};
        port.takers.erase(preface());
    }
    socket_type new_socket() const {
        auto socket = own_.new_socket();
        socket.preface = preface();
        return socket;
    }

private:
    std::uint8_t preface() const {
        auto const thread = owner_.options().thread;
        return static_cast<std::uint8_t>(thread == 0 ? 0 : shared_port::preface_bit | thread);
    }
    /// Runs on the first endpoint's thread.
    bool take(boost::asio::ip::tcp protocol, shared_port::native_socket native) {
        auto socket = own_.new_socket();
        transports::socket_error ec;
        socket.assign(protocol, native, ec);
        if (ec) return false;
        boost::asio::post(owner_.executor(), [owner = boost::intrusive_ptr<Owner>{&owner_},
                                              socket = std::move(socket)]() mutable {
            owner->on_accepted(std::move(socket));
        });
        return true;
    }

    Owner& owner_;
    transports::tcp_listener<Owner> own_;
};

template <class Transport>
concept can_share_port =
    std::same_as<Transport, transports::tcp> || std::same_as<Transport, transports::tls>;

/// `tcp` or `tls` on a `shared_port`. Without a port, it sends the same bytes as `Protocol`.
template <class Protocol>
struct on_shared_port {
    struct options : Protocol::options {
        shared_port* port = nullptr;  ///< must outlive the endpoint
        std::uint32_t thread = 0;     ///< below 128; 0 without a port
    };
    template <class Executor, class Receiver>
    using endpoint = transports::tcp_endpoint<on_shared_port, Executor, Receiver>;
    template <class Executor>
    using stream = typename Protocol::template stream<Executor, prefaced_socket<Executor>>;
    template <class State>
    using listener = shared_port_listener<State>;
    using dial_target = boost::asio::ip::tcp::endpoint;
    template <class State>
    using watch = typename Protocol::template watch<State>;
};

}  // namespace quorate::inline v1::hosting

#endif
