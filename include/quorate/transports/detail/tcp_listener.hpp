// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_LISTENER_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_LISTENER_HPP

#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <chrono>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/loopback.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::transports {

/// The listening port of an endpoint. `Owner` is the endpoint's state, of which this is a member.
template <class Owner>
class tcp_listener {
public:
    using socket_type = typename Owner::socket_type;

    explicit tcp_listener(Owner& owner) : owner_{owner} {}

    /// Passes each connection to the owner until `close`. Sets `advertised` if it is empty.
    failure open(std::string& advertised) {
        auto const& listen = owner_.options().listen;
        auto const parsed = parse_address(listen);
        auto const at = parsed ? numeric_endpoint(*parsed) : std::nullopt;
        if (!at)
            return {
                errc::address_invalid,
                codecs::concat(
                    {"cannot listen on '", listen,
                     "': options.transport.listen must have the form IP:PORT or localhost:PORT"})};
        if (at->address().is_unspecified() && advertised.empty())
            return {errc::option_invalid,
                    codecs::concat(
                        {"advertise: must be set to the address that peers connect to, because '",
                         listen, "' listens on every interface"})};
        // (rule: open-ports-need-consent)
        if (transports::is_unprotected(owner_.options()) && !is_loopback(at->address()))
            return {errc::option_invalid,
                    codecs::concat({"other hosts can reach ", listen,
                                    " without TLS: use transports::tls with tls_mode::only, or set "
                                    "options.transport.trust_network if you trust every host that "
                                    "can reach the port"})};
        if (auto bad = open_acceptor(*at)) return bad;
        socket_error ignored;
        if (advertised.empty()) advertised = to_text(acceptor_->local_endpoint(ignored));
        accept();
        return {};
    }
    void close() {
        if (acceptor_) closer_.close(*acceptor_);
        acceptor_.reset();
        pause_.reset();
    }
    socket_type new_socket() const { return socket_type{owner_.executor()}; }

private:
    using acceptor_type =
        boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, typename Owner::executor_type>;

    // A pending handler keeps the owner alive, and with it this member.
    friend void intrusive_ptr_add_ref(tcp_listener* l) { intrusive_ptr_add_ref(&l->owner_); }
    friend void intrusive_ptr_release(tcp_listener* l) { intrusive_ptr_release(&l->owner_); }
    boost::intrusive_ptr<tcp_listener> share() { return this; }

    failure open_acceptor(boost::asio::ip::tcp::endpoint const& at) {
        acceptor_.emplace(owner_.executor());
        auto ec = open_socket(*acceptor_, at.protocol());
        // Without this, a node that was killed could not come back at once: its old connections
        // linger on the port, and the system would refuse it.
        if (!ec && lingering_holds_port)
            acceptor_->set_option(boost::asio::socket_base::reuse_address{true}, ec);
        if (!ec) acceptor_->bind(at, ec);
        if (!ec) acceptor_->listen(boost::asio::socket_base::max_listen_connections, ec);
        if (!ec) return {};
        acceptor_.reset();
        if (ec == boost::asio::error::address_in_use)
            return {errc::address_in_use,
                    codecs::concat(
                        {"cannot listen on ", to_text(at),
                         ": another process uses this port; stop it, or choose another port"})};
        return {errc::address_invalid,
                codecs::concat(
                    {"cannot listen on ", to_text(at), ": ", ec.message(),
                     "; choose an address of this host, and a port that this user may open"})};
    }

    void accept() {
        if (!acceptor_) return;
#ifdef _WIN32  // a completion port cannot wait for an acceptor to become readable
        acceptor_->async_accept([self = share()](socket_error const& ec, socket_type socket) {
            if (!ec) set_close_on_exec(socket);
            if (self->acceptor_) self->on_accepted(ec, std::move(socket));
        });
#else
        auto const on_readable = [](tcp_listener& self, socket_error const& failed) {
            if (!self.acceptor_) return;
            auto socket = self.new_socket();
            auto const ec = failed ? failed : accept_waiting(*self.acceptor_, socket);
            if (ec == boost::asio::error::would_block) return self.accept();
            self.on_accepted(ec, std::move(socket));
        };
        acceptor_->async_wait(boost::asio::socket_base::wait_read, on_time{share(), on_readable});
#endif
    }
    void on_accepted(socket_error const& ec, socket_type socket) {
        if (ec) return accept_later();
        owner_.on_accepted(std::move(socket));
        accept();
    }
    /// An error mostly means that no file descriptor is left. Accepting again at once would spin
    /// until one is free.
    void accept_later() {
        pause_.emplace(owner_.executor());
        pause_->expires_after(std::chrono::milliseconds{100});
        pause_->async_wait(
            on_time{share(), [](tcp_listener& self, socket_error const&) { self.accept(); }});
    }

    Owner& owner_;
    std::optional<acceptor_type> acceptor_;
    std::optional<typename Owner::timer_type> pause_;
    socket_closer closer_;
};

}  // namespace quorate::inline v1::transports

#endif
