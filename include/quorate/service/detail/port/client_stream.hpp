// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_CLIENT_STREAM_HPP
#define QUORATE_SERVICE_DETAIL_PORT_CLIENT_STREAM_HPP

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#ifndef _WIN32
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#endif

namespace quorate::inline v1::service {

/// What the system knows of the client's end of a connection.
enum class client_end : std::uint8_t {
    open,
    closed,  ///< the client sends nothing more; TCP does not tell whether it still receives
    broken,
};

/// The bytes of a client's connection, with or without TLS. `Tls` has the functions of
/// `transports::tls_session`. One read and one write may be in flight. Not thread-safe.
template <class Socket, class Tls>
class basic_client_stream {
    using error_code = boost::system::error_code;

public:
    /// `tls` is null for a plain connection.
    basic_client_stream(Socket socket, std::unique_ptr<Tls> tls)
        : socket_{std::move(socket)}, tls_{std::move(tls)}, timer_{socket_.get_executor()} {}

    Socket& socket() { return socket_; }
    /// Null for a plain connection.
    Tls const* tls() const { return tls_.get(); }
    boost::asio::ip::address from() const {
        error_code ignored;
        return socket_.remote_endpoint(ignored).address();
    }
    /// The most that one read returns.
    std::size_t read_bytes_max() const { return input_.size(); }
    /// The memory of the output buffer.
    std::size_t bytes() const { return piece_.capacity(); }
    /// Whether the TLS handshake is complete, or there is no TLS.
    bool is_open() const { return !tls_ || tls_->is_open(); }

    /// Polls the socket without reading, so it also works while earlier input is unread.
    client_end other_end() {
#if defined(POLLRDHUP)
        constexpr short asked = POLLRDHUP;
#else
        constexpr short asked = POLLIN;  // macOS and Windows report nothing for an empty mask
#endif
        ::pollfd state{socket_.native_handle(), asked, 0};
#ifdef _WIN32
        if (::WSAPoll(&state, 1, 0) != 1) return client_end::open;
#else
        if (::poll(&state, 1, 0) != 1) return client_end::open;
#endif
        if ((state.revents & POLLERR) != 0) return client_end::broken;
        constexpr int hung_up = (asked & ~POLLIN) | POLLHUP;
        return (state.revents & hung_up) != 0 ? client_end::closed : client_end::open;
    }
    /// Sends a keepalive probe each second. Once the client's system has forgotten a connection
    /// that was closed entirely (Linux: after a minute), the connection becomes `broken`.
    void probe_other_end() { keep_alive(1, 60); }
    /// Makes the connection `broken` once the client's host has acknowledged nothing for about this
    /// long, but at least 5 s. Without that, a client that lost power would stay forever.
    void detect_loss(std::chrono::milliseconds limit) {
        auto const seconds =
            static_cast<int>(std::clamp<std::int64_t>(limit.count() / 5000, 1, 3600));
        keep_alive(seconds, 4);
#ifdef TCP_USER_TIMEOUT  // the system sends no probes while it retransmits data
        set_option(IPPROTO_TCP, TCP_USER_TIMEOUT, 5000 * seconds);
#endif
    }

    /// Reads from the socket and calls `done(error_code, size)`. Pass that size to `open`.
    template <class Done>
    void read(Done done) {
        socket_.async_read_some(boost::asio::buffer(input_), std::move(done));
    }
    /// Reads what has arrived, without waiting, and returns its size for `open`. After an error it
    /// is 0, and the next `read` fails.
    std::size_t read_now() { return read_now(std::as_writable_bytes(std::span{input_})); }
    /// The same into the caller's memory. Nothing is decrypted.
    std::size_t read_now(std::span<std::byte> room) {
        error_code ignored;
        if (!socket_.non_blocking()) socket_.non_blocking(true, ignored);
        return socket_.read_some(boost::asio::buffer(room.data(), room.size()), ignored);
    }
    /// The bytes of the last read, as they arrived.
    std::string_view received(std::size_t size) const { return {input_.data(), size}; }
    /// Decrypts the bytes of the last read, and calls `take(std::string_view)` with each piece.
    /// False if TLS has ended.
    template <class Take>
    bool open(std::size_t size, Take take) {
        if (!tls_) {
            take(received(size));
            return true;
        }
        std::array<char, sizeof(input_)> text;
        tls_->receive(std::as_bytes(std::span{input_.data(), size}));
        while (auto const got = tls_->read(std::as_writable_bytes(std::span{text})))
            take(std::string_view{text.data(), got});
        return !tls_->is_over();
    }
    /// Continues without TLS, to tell a client that it should have used TLS.
    void drop_tls() { tls_.reset(); }

    /// Fills the output buffer by `output.take(buffer, bytes_max)`, and adds what TLS has to send.
    /// False if there is nothing to write.
    template <class Output>
    bool take(Output& output, std::size_t bytes_max) {
        auto const begin = piece_.size();
        output.take(piece_, bytes_max);
        if (tls_) seal(begin);
        return !piece_.empty();
    }
    /// Writes from the output buffer and calls `done(error_code, size)`. Pass that size to `wrote`.
    template <class Done>
    void write(Done done) {
        socket_.async_write_some(boost::asio::buffer(piece_), std::move(done));
    }
    /// Removes the written bytes from the output buffer. True if it is empty now.
    bool wrote(std::size_t size) {
        piece_.erase(0, size);
        return piece_.empty();
    }
    void free_memory() { std::string{}.swap(piece_); }

    /// Ends TLS. True if its closing alert has to be written.
    bool must_say_goodbye() {
        if (tls_) tls_->end();
        return tls_ && !tls_->output().empty();
    }
    /// Closes gracefully. If a socket with unread input is closed, the kernel sends a reset, which
    /// can overtake the last reply. So this ends the output, and discards input until the client
    /// closes too, for at most 300 ms. `owner` keeps this object alive until then.
    void close(std::shared_ptr<void> const& owner) {
        close(owner, [] {});
    }
    /// The same, and calls `closed()` once the socket is closed.
    template <class Closed>
    void close(std::shared_ptr<void> const& owner, Closed closed) {
        error_code ignored;
        socket_.shutdown(boost::asio::socket_base::shutdown_send, ignored);
        socket_.cancel(ignored);  // a pending read
        timer_.expires_after(std::chrono::milliseconds{300});
        timer_.async_wait([this, owner, closed](error_code) {
            close_now();
            closed();
        });
        drain(owner, 64U << 20U);
    }
    /// Closes at once, and cancels a pending read or write.
    void close_now() { closer_.close(socket_); }

private:
    void set_option(int level, int option, int value) {
        ::setsockopt(socket_.native_handle(), level, option, reinterpret_cast<char const*>(&value),
                     sizeof(value));
    }
    void keep_alive([[maybe_unused]] int seconds, [[maybe_unused]] int probes) {
#if defined(TCP_KEEPIDLE)
        set_option(IPPROTO_TCP, TCP_KEEPIDLE, seconds);
#elif defined(__APPLE__) && defined(TCP_KEEPALIVE)
        set_option(IPPROTO_TCP, TCP_KEEPALIVE, seconds);
#endif
#if defined(TCP_KEEPINTVL) && defined(TCP_KEEPCNT)
        set_option(IPPROTO_TCP, TCP_KEEPINTVL, seconds);
        set_option(IPPROTO_TCP, TCP_KEEPCNT, probes);
#endif
        set_option(SOL_SOCKET, SO_KEEPALIVE, 1);
    }
    /// Encrypts the output buffer from `begin` on. Pending handshake messages come first.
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

    Socket socket_;
    transports::socket_closer closer_;
    std::unique_ptr<Tls> tls_;
    boost::asio::steady_timer timer_;  // limits a graceful close
    std::array<char, 16384> input_;
    std::string piece_;  // the output buffer
};

}  // namespace quorate::inline v1::service

#endif
