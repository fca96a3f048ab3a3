// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_STREAM_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_STREAM_HPP

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/transports/tls_options.hpp>
#include <span>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// What a connection reads from and writes to: a socket with TLS, or without it if the mode and the
/// other side will have it so. It has the functions of tcp_stream. One read and one write may be
/// under way at a time, and the stream must live as long as their handlers.
template <class Executor, class Socket = socket_on<Executor>>
class tls_stream {
public:
    using executor_type = Executor;
    using socket_type = Socket;
    using error_code = boost::system::error_code;

    tls_stream(socket_type socket, tls_options const& o)
        : socket_{std::move(socket)},
          credentials_{o.credentials},
          names_{o.names},
          needs_tls_{o.mode == tls_mode::only},
          is_plain_{o.mode == tls_mode::plain} {}

    executor_type get_executor() { return socket_.get_executor(); }
    socket_type& socket() { return socket_; }
    socket_type const& socket() const { return socket_; }

    failure why() const {
        if (!session_) return {};
        if (session_->has_heard()) return session_->why();
        // Or it has just ended, so this is not told at once.
        return {errc::node_not_found, "the peer hung up in the TLS handshake; does it use TLS?"};
    }
    failure vouch(peer_claim const& claim) const {
        if (session_) return session_->vouch(claim);
        if (!needs_tls_) return {};
        return {errc::certificate_invalid,
                "the peer connected without TLS, which is required; enable TLS on the peer"};
    }
    /// What is wrong with the other side by the credentials that count now.
    failure recheck() const { return session_ ? session_->recheck(credentials_.now()) : failure{}; }

    /// Dials that node, and shows it no more than a certificate before it has shown its own. If the
    /// other side has no TLS, and need not, the connection is made anew without it.
    template <class Target, class Handler>
    void async_reach(Target const& at, peer_claim const& who, Handler handler) {
        async_dial(socket_, at,
                   [this, at, who, handler = std::move(handler)](error_code const& ec) mutable {
                       if (ec || is_plain_) return handler(ec);
                       session_.emplace(credentials_.now(), names_, who);
                       shake_hands(
                           [this, at, handler = std::move(handler)](error_code const& bad) mutable {
                               bool const may_retry = !needs_tls_ && !session_->has_heard();
                               if (!bad || !may_retry || !socket_.is_open()) return handler(bad);
                               session_.reset();
                               is_plain_ = true;
                               error_code ignored;
                               socket_.close(ignored);
                               async_dial(socket_, at, std::move(handler));
                           });
                   });
    }

    template <class Handler>
    void async_read_some(boost::asio::mutable_buffer room, Handler handler) {
        if (is_plain_) return socket_.async_read_some(room, std::move(handler));
        if (!session_) return listen(room, std::move(handler));
        if (!session_->has_more()) return receive(room, std::move(handler));
        boost::asio::post(get_executor(), [this, room, handler = std::move(handler)]() mutable {
            read(room, std::move(handler));
        });
    }

    /// Writes up to `batch_max` bytes of the buffers, in as few records as can be.
    template <class Buffers, class Handler>
    void async_write_some(Buffers const& buffers, Handler handler) {
        if (is_plain_) return socket_.async_write_some(buffers, std::move(handler));
        // The read may be sending why.
        if (!session_->may_write())
            return boost::asio::post(get_executor(), [handler = std::move(handler)]() mutable {
                handler(boost::asio::error::connection_reset, 0);
            });
        std::size_t size = 0;
        for (auto at = boost::asio::buffer_sequence_begin(buffers);
             at != boost::asio::buffer_sequence_end(buffers) && size < batch_max; ++at) {
            boost::asio::const_buffer const all{*at};
            auto const part = std::min(all.size(), batch_max - size);
            session_->write({static_cast<std::byte const*>(all.data()), part});
            size += part;
        }
        session_->finish_record();
        send([this, size, handler = std::move(handler)](error_code ec) mutable {
            if (!session_->may_write()) ec = boost::asio::error::connection_reset;
            handler(ec, ec ? 0 : size);
        });
    }

    /// Ends the connection. The other side hears so if that can leave at once (RFC 8446, 6.1).
    void close(error_code& ec) {
        if (session_ && session_->is_open() && sent_.empty()) {
            session_->end();
            socket_.non_blocking(true, ec);
            if (!ec) socket_.write_some(boost::asio::buffer(session_->output()), ec);
        }
        closer_.close(socket_);
    }

private:
    static constexpr std::size_t batch_max = std::size_t{256} << 10U;
    static constexpr std::size_t received_least = 4096;
    static constexpr std::size_t received_max = std::size_t{128} << 10U;

    /// Sees by the first byte whether the caller speaks TLS. If not, `vouch` says what that means.
    template <class Handler>
    void listen(boost::asio::mutable_buffer room, Handler handler) {
        socket_.async_read_some(
            boost::asio::buffer(room, 1), [this, room, handler = std::move(handler)](
                                              error_code const& ec, std::size_t size) mutable {
                auto const* const first = static_cast<std::byte const*>(room.data());
                is_plain_ = ec || size == 0 || *first != tls_begins;
                if (is_plain_) return handler(ec, size);
                session_.emplace(credentials_.now(), names_);
                received_.assign(1, *first);
                session_->receive(received_);
                read(room, std::move(handler));
            });
    }

    /// Decrypts what has come, or waits for more. Runs in a handler, so it may call one.
    template <class Handler>
    void read(boost::asio::mutable_buffer room, Handler handler) {
        bool const is_ready = session_->shake_hands();
        auto const size =
            is_ready ? session_->read({static_cast<std::byte*>(room.data()), room.size()}) : 0;
        if (size != 0) return handler(error_code{}, size);
        // The rest of a handshake, or why it ends. Otherwise only `async_write_some` sends.
        bool const must_answer = !is_ready || session_->is_over();
        if (session_->is_over() && sent_.empty()) session_->end();
        if (must_answer && !session_->output().empty() && sent_.empty())
            return send([this, room, handler = std::move(handler)](error_code const& ec) mutable {
                if (ec) return handler(ec, 0);
                read(room, std::move(handler));
            });
        if (session_->is_over()) return handler(boost::asio::error::connection_reset, 0);
        receive(room, std::move(handler));
    }
    template <class Handler>
    void receive(boost::asio::mutable_buffer room, Handler handler) {
        auto const worth_a_read = std::clamp(room.size(), received_least, received_max);
        received_.resize(std::max(received_.size(), worth_a_read));
        socket_.async_read_some(boost::asio::buffer(received_),
                                [this, room, handler = std::move(handler)](
                                    error_code const& ec, std::size_t size) mutable {
                                    if (ec) return handler(ec, 0);
                                    session_->receive(std::span{received_}.first(size));
                                    read(room, std::move(handler));
                                });
    }

    /// The dialler's part: until both know each other, or why not.
    template <class Handler>
    void shake_hands(Handler handler) {
        bool const is_done = session_->shake_hands();
        if (!session_->output().empty())
            return send([this, handler = std::move(handler)](error_code const& ec) mutable {
                if (ec) return handler(ec);
                shake_hands(std::move(handler));
            });
        if (is_done) return handler(error_code{});
        if (session_->is_over()) return handler(boost::asio::error::connection_reset);
        received_.resize(received_least);
        socket_.async_read_some(
            boost::asio::buffer(received_),
            [this, handler = std::move(handler)](error_code const& ec, std::size_t size) mutable {
                if (ec) return handler(ec);
                session_->receive(std::span{received_}.first(size));
                shake_hands(std::move(handler));
            });
    }

    /// Sends all that the session has to say.
    template <class Handler>
    void send(Handler handler) {
        std::swap(sent_, session_->output());
        // Asio would give the system 64 KiB at a time.
        auto const all = [](error_code const& ec, std::size_t) { return ec ? 0 : batch_max * 2; };
        boost::asio::async_write(
            socket_, boost::asio::buffer(sent_), all,
            [this, handler = std::move(handler)](error_code const& ec, std::size_t) mutable {
                sent_.clear();
                handler(ec);
            });
    }

    socket_type socket_;
    socket_closer closer_;
    tls_credentials credentials_;
    tls_names names_;
    std::optional<tls_session> session_;
    std::vector<std::byte> received_;  ///< encrypted, as is the next
    std::vector<std::byte> sent_;      ///< on its way
    bool needs_tls_;
    bool is_plain_;
};

}  // namespace quorate::inline v1::transports

#endif
