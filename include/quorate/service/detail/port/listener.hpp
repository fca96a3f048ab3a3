// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_LISTENER_HPP
#define QUORATE_SERVICE_DETAIL_PORT_LISTENER_HPP

#include <algorithm>
#include <array>
#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <list>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <utility>
#include <vector>
#ifdef __linux__
#include <sys/socket.h>
#endif

namespace quorate::inline v1::service {

using endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

/// Resolves the "host:port" that `option` gave, for listening. Blocks. Errors: address_invalid.
template <class Executor>
failure resolve_for_listening(Executor const& executor, std::string const& option,
                              std::string const& address, endpoints& out) {
    using resolver = boost::asio::ip::tcp::resolver;
    auto const parts = parse_strict_address(address);
    if (!parts) return {errc::address_invalid, refuse_address(option, address)};
    boost::system::error_code ec;
    auto const found =
        resolver{executor}.resolve(parts->host, std::to_string(parts->port), resolver::passive, ec);
    if (ec)
        return {errc::address_invalid,
                option + " " + address + ": cannot resolve the host name: " + ec.message()};
    for (auto const& each : found) out.push_back(each.endpoint());
    return {};
}

/// A listening port, at each address that its host name has. Not thread-safe. It must live until
/// the handlers that `accept` started have run.
template <class Executor>
class basic_listener {
public:
    using socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, Executor>;

    explicit basic_listener(Executor executor) : executor_{std::move(executor)} {}

    /// Listens at the "host:port" that `option` gave. `guests` says who connects there, for the
    /// error message. Blocks for the lookup. Errors: address_invalid, address_in_use.
    failure listen(std::string const& option, std::string const& address,
                   std::string const& guests) {
        endpoints found;
        if (auto bad = resolve_for_listening(executor_, option, address, found)) return bad;
        return listen(found, address, guests);
    }
    /// The same for an address that was resolved to `found`.
    failure listen(endpoints const& found, std::string const& address, std::string const& guests) {
        error_code ec;
        error_code missing;
        for (auto at : found) {
            if (at.port() == 0) at.port(port_);
            if (listens_at(at)) continue;  // two lines of /etc/hosts may say the same
            // A name may have addresses that this host lacks, such as the IPv6 one of "localhost".
            // But if another program has the port, clients that dial the name may reach it.
            ec = open(at);
            if (ec == boost::asio::error::address_in_use) break;
            if (ec) missing = std::exchange(ec, {});
        }
        if (!ec && acceptors_.empty()) ec = missing;
        host_ = address.substr(0, address.rfind(':'));
        if (!ec) return {};
        auto const text = "cannot listen for " + guests + " on " + address + ": " + ec.message();
        if (ec != boost::asio::error::address_in_use) return {errc::address_invalid, text};
        return {errc::address_in_use, text + "; is this server already running?"};
    }

    /// Calls `take(socket)` for each connection, until `close`.
    template <class Take>
    void accept(Take const& take) {
        for (auto& a : acceptors_) accept(a, take);
    }

    /// Where it listens, with the port that the system chose for port 0.
    std::string address() const { return host_ + ":" + std::to_string(port_); }
    std::uint16_t port() const { return port_; }
    /// Prepares `close`: ignores new connections, but completes the handshakes in progress. Closing
    /// would reset those, and their clients could not tell whether a request had arrived. An
    /// ignored client tries again after a second, and is refused then. Does nothing except on
    /// Linux.
    void stop_handshakes() {
#if defined(__linux__) && defined(SO_ATTACH_FILTER)
        // The layouts of <linux/filter.h>, whose macros would conflict with those of libpcap.
        struct instruction {
            std::uint16_t code;
            std::uint8_t skip_if_true, skip_if_false;
            std::uint32_t operand;
        };
        std::array<instruction, 4> const code{{{0x30, 0, 0, 13},     // load the flags of TCP
                                               {0x45, 0, 1, 2},      // if SYN is set
                                               {0x06, 0, 0, 0},      // drop the packet
                                               {0x06, 0, 0, ~0U}}};  // else keep all of it
        struct {
            std::uint16_t size;
            instruction const* first;
        } const program{4, code.data()};
        for (auto& a : acceptors_)
            ::setsockopt(a.port.native_handle(), SOL_SOCKET, SO_ATTACH_FILTER, &program,
                         sizeof(program));
#endif
    }
    void close() {
        for (auto& a : acceptors_) {
            closer_.close(a.port);
            a.pause.cancel();
        }
    }

private:
    using error_code = boost::system::error_code;
    using endpoint = boost::asio::ip::tcp::endpoint;
    using socket_base = boost::asio::socket_base;

    struct acceptor {
        boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, Executor> port;
        boost::asio::steady_timer pause;
    };

    bool listens_at(endpoint const& at) const {
        return std::ranges::any_of(acceptors_, [&](acceptor const& a) {
            error_code ignored;
            return a.port.local_endpoint(ignored) == at;
        });
    }

    error_code open(endpoint const& at) {
        decltype(acceptor::port) a{executor_};
        auto ec = transports::open_socket(a, at.protocol());
        if (!ec && transports::lingering_holds_port)
            a.set_option(socket_base::reuse_address{true}, ec);
        if (!ec) a.bind(at, ec);
        if (!ec) a.listen(socket_base::max_listen_connections, ec);
        if (!ec) port_ = a.local_endpoint(ec).port();
        if (!ec) acceptors_.push_back({std::move(a), boost::asio::steady_timer{executor_}});
        return ec;
    }

    template <class Take>
    void accept(acceptor& a, Take const& take) {
        if (!a.port.is_open()) return;
#ifdef _WIN32  // a completion port cannot wait for an acceptor to become readable
        a.port.async_accept([this, &a, take](error_code ec, socket accepted) {
            if (!a.port.is_open()) return;
            if (ec) return accept_later(a, take);
            transports::set_close_on_exec(accepted);
            take(std::move(accepted));
            accept(a, take);
        });
#else
        a.port.async_wait(socket_base::wait_read, [this, &a, take](error_code ec) {
            if (!a.port.is_open()) return;
            if (!ec) ec = take_waiting(a, take);
            if (ec && ec != boost::asio::error::would_block) return accept_later(a, take);
            accept(a, take);
        });
#endif
    }
    /// Accepts several connections at once. With one for each round of the executor, a client that
    /// connects often would fill the system's queue, and delay all others.
    template <class Take>
    error_code take_waiting(acceptor& a, Take const& take) {
        for (int i = 0; i < 32; ++i) {
            socket accepted{executor_};
            if (auto const ec = transports::accept_waiting(a.port, accepted)) return ec;
            take(std::move(accepted));
        }
        return {};
    }
    /// The process may have no file descriptor left. Clients that leave return some.
    template <class Take>
    void accept_later(acceptor& a, Take const& take) {
        a.pause.expires_after(std::chrono::milliseconds{100});
        a.pause.async_wait([this, &a, take](error_code ec) {
            if (!ec) accept(a, take);
        });
    }

    Executor executor_;
    transports::socket_closer closer_;
    std::list<acceptor> acceptors_;  // pending operations refer to them
    std::string host_;               // as it was given
    std::uint16_t port_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
