// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_LISTENER_HPP
#define QUORATE_EXAMPLE_KV_LISTENER_HPP

#include <algorithm>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <list>
#include <quorate/transports/close_on_exec.hpp>
#include <string>
#include <utility>
#include "options.hpp"

namespace kv {

namespace asio = boost::asio;
using boost::system::error_code;

/// Its executor is that of the network's context, and no any_executor: each completion would have
/// to ask that for its type.
using client_socket = asio::basic_stream_socket<asio::ip::tcp, asio::io_context::executor_type>;

/// A port of the server, at each address that its name has.
class listener {
public:
    explicit listener(asio::io_context& network) : network_{network} {}

    /// Gives one line that says what is wrong; empty if nothing is. `option` gave the address, and
    /// `guests` come there.
    std::string listen(std::string const& option, std::string const& address,
                       std::string const& guests) {
        auto const parts = split_address(address);
        error_code ec;
        asio::ip::tcp::resolver resolver{network_};
        auto const found =
            resolver.resolve(parts->first, parts->second, asio::ip::tcp::resolver::passive, ec);
        if (ec) return option + " " + address + ": " + ec.message();
        error_code missing;
        for (auto const& each : found) {
            auto at = each.endpoint();
            if (at.port() == 0 && !doors_.empty()) at.port(port());
            if (listens_at(at)) continue;  // two lines of /etc/hosts may say the same
            // A name may have addresses that this machine lacks: of "localhost", the one of IPv6.
            // Where another program has the port, clients who dial the name may come to that.
            ec = open(at);
            if (ec == asio::error::address_in_use) break;
            if (ec) missing = std::exchange(ec, {});
        }
        if (!ec && doors_.empty()) ec = missing;
        host_ = address.substr(0, address.rfind(':'));
        if (!ec) return "";
        auto const hint =
            ec == asio::error::address_in_use ? "; does this server run already?" : "";
        return "cannot listen for " + guests + " on " + address + ": " + ec.message() + hint;
    }

    /// Calls `take(client_socket)` for each connection, until close().
    template <class Take>
    void accept(Take take) {
        for (auto& d : doors_) accept(d, take);
    }

    /// Where it listens, with the port that the system chose for port 0.
    std::string address() const { return host_ + ":" + std::to_string(port()); }
    std::uint16_t port() const {
        error_code ignored;
        return doors_.front().acceptor.local_endpoint(ignored).port();
    }
    void close() {
        error_code ignored;
        for (auto& d : doors_) {
            d.acceptor.close(ignored);
            d.pause.cancel();
        }
    }

private:
    /// One address at which the server listens.
    struct door {
        asio::ip::tcp::acceptor acceptor;
        asio::steady_timer pause;
    };

    bool listens_at(asio::ip::tcp::endpoint const& at) const {
        return std::ranges::any_of(doors_, [&](door const& d) {
            error_code ignored;
            return d.acceptor.local_endpoint(ignored) == at;
        });
    }

    error_code open(asio::ip::tcp::endpoint const& at) {
        asio::ip::tcp::acceptor a{network_};
        auto ec = quorate::transports::open_socket(a, at.protocol());
        if (!ec) a.set_option(asio::socket_base::reuse_address{true}, ec);
        if (!ec) a.bind(at, ec);
        if (!ec) a.listen(asio::socket_base::max_listen_connections, ec);
        if (!ec) doors_.push_back({std::move(a), asio::steady_timer{network_}});
        return ec;
    }

    template <class Take>
    void accept(door& d, Take take) {
        if (!d.acceptor.is_open()) return;
        d.acceptor.async_wait(asio::socket_base::wait_read, [this, &d, take](error_code ec) {
            if (!d.acceptor.is_open()) return;
            if (!ec) ec = take_waiting(d, take);
            if (ec && ec != asio::error::would_block) return accept_later(d, take);
            accept(d, take);
        });
    }
    /// Takes some of those that wait already. If each waited until all other work is done, somebody
    /// who connects often would fill the system's queue, and others would stand at its end.
    template <class Take>
    error_code take_waiting(door& d, Take take) {
        for (int i = 0; i < 32; ++i) {
            client_socket socket{network_};
            if (auto const ec = quorate::transports::accept_waiting(d.acceptor, socket)) return ec;
            take(std::move(socket));
        }
        return {};
    }

    /// There may be no file descriptor left. Clients that leave give some back, so accept goes on
    /// after a pause.
    template <class Take>
    void accept_later(door& d, Take take) {
        d.pause.expires_after(std::chrono::milliseconds{100});
        d.pause.async_wait([this, &d, take](error_code ec) {
            if (!ec) accept(d, take);
        });
    }

    asio::io_context& network_;
    std::list<door> doors_;  // whose operations refer to them
    std::string host_;       // as it was given
};

}  // namespace kv

#endif
