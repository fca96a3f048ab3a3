// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_STREAM_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_STREAM_HPP

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/transports/tls_session.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include "listener.hpp"
#include "reply_text.hpp"

namespace kv {

using quorate::transports::tls_session;

/// What the system knows of the client's end of a connection.
enum class client_end : std::uint8_t {
    open,
    closed,  ///< it sends nothing more; TCP does not say whether it still receives
    broken,
};

/// The bytes of a client's connection, through TLS or without. One read and one write at a time.
class client_stream {
public:
    /// `tls`: null for a plain connection.
    client_stream(client_socket socket, std::unique_ptr<tls_session> tls)
        : socket_{std::move(socket)}, tls_{std::move(tls)}, timer_{socket_.get_executor()} {}

    client_socket& socket() { return socket_; }
    asio::ip::address from() const {
        error_code ignored;
        return socket_.remote_endpoint(ignored).address();
    }
    /// What a read may bring.
    std::size_t read_bytes_max() const { return input_.size(); }
    /// What waits to be written, as it travels.
    std::size_t bytes() const { return piece_.capacity(); }
    /// The client has said what TLS wants, if there is any.
    bool is_open() const { return !tls_ || tls_->is_open(); }
    /// The client needs no certificate, or has shown one that is good with these authorities.
    bool would_pass(quorate::transports::tls_identity const& now) const {
        return !tls_ || !tls_->recheck(now);
    }

    /// Looks without reading, so it works while earlier input is still unread.
    client_end other_end() {
#ifdef POLLRDHUP
        constexpr short hung_up = POLLRDHUP | POLLHUP;
#else
        constexpr short hung_up = POLLHUP;
#endif
        ::pollfd state{socket_.native_handle(), hung_up, 0};
        if (::poll(&state, 1, 0) != 1) return client_end::open;
        if ((state.revents & POLLERR) != 0) return client_end::broken;
        return (state.revents & hung_up) != 0 ? client_end::closed : client_end::open;
    }
    /// Sends a keepalive probe each second. Once the client's system has forgotten a connection
    /// that was closed entirely (Linux: after a minute), the connection becomes `broken`.
    void probe_other_end() {
        auto const set = [this](int level, int option, int value) {
            ::setsockopt(socket_.native_handle(), level, option, &value, sizeof(value));
        };
#ifdef TCP_KEEPIDLE
        set(IPPROTO_TCP, TCP_KEEPIDLE, 1);
        set(IPPROTO_TCP, TCP_KEEPINTVL, 1);
        set(IPPROTO_TCP, TCP_KEEPCNT, 60);
#endif
        set(SOL_SOCKET, SO_KEEPALIVE, 1);
    }

    /// Calls done(error_code, size). `open` says what came.
    template <class Done>
    void read(Done done) {
        socket_.async_read_some(asio::buffer(input_), std::move(done));
    }
    /// Calls take(std::string_view) with what so many bytes say. False if nothing more will come.
    template <class Take>
    bool open(std::size_t size, Take take) {
        std::span const bytes{input_.data(), size};
        if (!tls_) {
            take(std::string_view{bytes.data(), bytes.size()});
            return true;
        }
        std::array<char, sizeof(input_)> text;
        tls_->receive(std::as_bytes(bytes));
        while (auto const got = tls_->read(std::as_writable_bytes(std::span{text})))
            take(std::string_view{text.data(), got});
        return !tls_->is_over();
    }

    /// Takes the next bytes of `output`, and what TLS has to say. False if there is nothing.
    bool take(reply_text& output, std::size_t bytes_max) {
        auto const begin = piece_.size();
        output.take(piece_, bytes_max);
        if (tls_) seal(begin);
        return !piece_.empty();
    }
    /// Calls done(error_code, size).
    template <class Done>
    void write(Done done) {
        socket_.async_write_some(asio::buffer(piece_), std::move(done));
    }
    /// So many bytes were written. True if that was all.
    bool wrote(std::size_t size) {
        piece_.erase(0, size);
        return piece_.empty();
    }
    void free_memory() { std::string{}.swap(piece_); }

    /// Whether TLS has to tell the client that nothing more comes, which a write does then.
    bool must_say_goodbye() {
        if (tls_) tls_->end();
        return tls_ && !tls_->output().empty();
    }
    /// If a socket with unread input is closed, the kernel sends a reset, which can overtake the
    /// last reply. So this tells the client that nothing more comes, and drops its input until it
    /// closes too or its time is over. `owner` keeps this object until then.
    void close(std::shared_ptr<void> const& owner) {
        error_code ignored;
        socket_.shutdown(asio::ip::tcp::socket::shutdown_send, ignored);
        socket_.cancel(ignored);  // a read that waits
        timer_.expires_after(std::chrono::milliseconds{300});
        timer_.async_wait([this, owner](error_code) { close_now(); });
        drain(owner, 64U << 20U);
    }
    /// Also ends a read that waits.
    void close_now() {
        error_code ignored;
        socket_.close(ignored);
    }

private:
    /// Encrypts what stands in `piece_` from there on. What the handshake has to say comes first.
    void seal(std::size_t begin) {
        auto const text = std::as_bytes(std::span{piece_}.subspan(begin));
        if (!text.empty()) tls_->seal(text);
        auto const sealed = std::exchange(tls_->output(), {});  // an idle client keeps no memory
        piece_.replace(begin, std::string::npos, reinterpret_cast<char const*>(sealed.data()),
                       sealed.size());
    }
    void drain(std::shared_ptr<void> const& owner, std::size_t bytes_left) {
        read([this, owner, bytes_left](error_code ec, std::size_t size) {
            if (ec || size >= bytes_left) return static_cast<void>(timer_.cancel());
            drain(owner, bytes_left - size);
        });
    }

    client_socket socket_;
    std::unique_ptr<tls_session> tls_;
    asio::steady_timer timer_;  // of the farewell
    std::array<char, 16384> input_;
    std::string piece_;  // what is being written
};

}  // namespace kv

#endif
