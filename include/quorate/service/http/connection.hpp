// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HTTP_CONNECTION_HPP
#define QUORATE_SERVICE_HTTP_CONNECTION_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/strand.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/service/http/conversation.hpp>
#include <quorate/service/http/eviction.hpp>
#include <quorate/service/http/guard.hpp>
#include <quorate/service/http/limits.hpp>
#include <quorate/service/http/message.hpp>
#include <quorate/service/port/any_tls.hpp>
#include <quorate/service/port/client_stream.hpp>
#include <quorate/service/port/turns.hpp>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Everything of a port runs on one strand.
using port_executor = boost::asio::strand<boost::asio::any_io_executor>;
using port_socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, port_executor>;

/// Sends the response. Call it once, on the port's strand. It does not keep the connection alive.
using http_responder = std::function<void(http_response)>;

/// What a port serves. The functions run on its strand, and not after the port is closed.
struct http_service {
    /// Gives the verdict on a request, and changes nothing: it may be asked again for the same one.
    std::function<http_verdict(http_head const&, http_client const&)> judge;
    /// Executes an admitted request.
    std::function<void(http_request, http_client const&, http_responder)> run;
    http_limits limits{};
    http_style style = http_style::persistent;
    any_tls tls{};
};

/// Moves bytes between a socket and an `http_conversation`. It reads nothing while it owes an
/// answer, so a client that does not read is slowed down by TCP.
class http_connection : public std::enable_shared_from_this<http_connection> {
    using error_code = boost::system::error_code;
    using phase = http_conversation::phase;
    using clock = std::chrono::steady_clock;

public:
    /// `service` and `handshakes` are used until the connection is closed.
    http_connection(port_socket socket, http_service const& service, turns& handshakes)
        : service_{service},
          handshakes_{handshakes},
          stream_{std::move(socket), service.tls ? service.tls.begin_session() : nullptr},
          client_{stream_.from()},
          conversation_{service.limits, service.style},
          deadline_{clock::now() + service.limits.head_time} {}

    void start() { advance(); }
    /// Whether its descriptor has been returned.
    bool is_gone() { return !stream_.socket().is_open(); }
    void close_now() {
        is_.closed = true;
        source_ = {};
        stream_.close_now();
        // Otherwise a flood of connections would stay in memory until each had its turn.
        if (std::exchange(is_.queued, false)) handshakes_.cancel(this);
    }

    occupant occupancy() {
        using enum occupant::kind;
        bool const waits = conversation_.now() == phase::answer;
        if (is_.closed || (waits && stream_.other_end() != client_end::open))
            return {leaving, client_.from};
        if (waits || source_) return {busy, client_.from};
        return {conversation_.now() == phase::idle && !is_sending() ? idle : slow, client_.from};
    }
    /// Closes at once, for lack of room. A client whose request was not admitted is told why, if
    /// that is possible without TLS and without waiting.
    void evict() {
        if (!is_.closed && conversation_.now() == phase::head && !is_sending() && !stream_.tls() &&
            service_.style == http_style::persistent) {
            auto const why =
                rejection(503, {errc::queue_full,
                                "this port has " + std::to_string(service_.limits.connections_max) +
                                    " connections, which is its limit: try again"});
            error_code ignored;
            stream_.socket().non_blocking(true, ignored);
            stream_.socket().write_some(boost::asio::buffer(head_text(why, false) + why.body),
                                        ignored);
        }
        close_now();
    }
    /// Ends the connection if the client has exceeded its time.
    void check_time(clock::time_point now) {
        if (is_.closed || now < deadline_) return;
        if (is_.writing || !stream_.is_open()) return close_now();
        conversation_.time_out();
        advance();
    }
    /// Ends the connection if its certificate, or the right to its download, is gone.
    void check_rights() {
        if (is_.closed) return;
        bool const is_trusted =
            !stream_.tls() || !stream_.is_open() || stream_.tls()->is_still_trusted();
        bool const is_admitted = source_ || conversation_.now() == phase::body;
        if (!is_trusted || (is_admitted && service_.judge(conversation_.head(), client_).answer))
            close_now();
    }

private:
    static constexpr std::size_t write_bytes_max = 256U << 10U;

    bool is_sending() const { return is_.writing || source_ || conversation_.has_output(); }

    /// Starts the next step that is possible.
    void advance() {
        if (is_.closed || is_.writing) return;
        if (!is_sending()) take_request();
        if (is_.closed || is_.writing) return;  // the service may have answered at once
        if (stream_.take(conversation_, write_bytes_max)) return write();
        deadline_ = clock::time_point::max();
        if (source_) return fetch_body();
        if (conversation_.now() == phase::answer) return;
        if (conversation_.now() == phase::ended || is_.input_ended) return finish();
        deadline_ = input_deadline();
        read();
    }
    void take_request() {
        auto request = conversation_.advance([this](http_head const& head) {
            if (stream_.tls()) client_.certificate_names = stream_.tls()->client_names();
            return service_.judge(head, client_);
        });
        if (!request) return;
        service_.run(std::move(*request), client_, [weak = weak_from_this()](http_response r) {
            if (auto const self = weak.lock()) self->respond(std::move(r));
        });
    }
    void respond(http_response r) {
        if (is_.closed) return;
        if (conversation_.respond(r)) {
            source_ = std::move(r.source);
            source_left_ = r.source_size;
        }
        advance();
    }
    void fetch_body() {
        if (std::exchange(is_.fetching, true)) return;
        auto const source = source_;  // the callback may reset it
        source([weak = weak_from_this()](std::optional<std::string> const& piece) {
            auto const self = weak.lock();
            if (!self || self->is_.closed) return;
            // The status was sent already. The client sees that the body is too short.
            if (!piece || piece->empty() || piece->size() > self->source_left_)
                return self->close_now();
            self->is_.fetching = false;
            self->conversation_.append_body(*piece);
            self->source_left_ -= piece->size();
            if (self->source_left_ == 0) self->source_ = {};
            self->advance();
        });
    }

    /// The time runs from the start of a phase, so a client gains nothing by sending slowly.
    clock::time_point input_deadline() {
        std::pair const step{conversation_.now(), conversation_.responses()};
        auto const& limits = service_.limits;
        if (std::exchange(timed_.step, step) != step)
            timed_.until =
                clock::now() + (step.first == phase::head ? limits.head_time : limits.idle_time);
        return timed_.until;
    }
    void read() {
        if (std::exchange(is_.reading, true)) return;
        stream_.read([self = shared_from_this()](error_code ec, std::size_t size) {
            if (self->is_.closed) return;
            if (ec || self->stream_.is_open()) return self->received(ec, size);
            self->is_.queued = true;
            self->handshakes_.wait(
                self->client_.from, [self, size] { self->received({}, size); }, self.get());
        });
    }
    void received(error_code const& ec, std::size_t size) {
        is_.reading = is_.queued = false;
        constexpr char tls_handshake = '\x16';
        bool const is_first = !std::exchange(is_.heard, true);
        if (!ec && is_first && stream_.tls() &&
            !stream_.received(size).starts_with(tls_handshake)) {
            stream_.drop_tls();
            conversation_.refuse(
                rejection(400, {errc::request_invalid,
                                "this port needs TLS: use https://, or give quoratectl --cacert"}));
        } else if (ec ||
                   !stream_.open(size, [this](std::string_view s) { conversation_.receive(s); })) {
            is_.input_ended = true;
        }
        advance();
    }
    void write() {
        is_.writing = true;
        deadline_ = stream_.is_open() ? clock::now() + service_.limits.idle_time : timed_.until;
        stream_.write([self = shared_from_this()](error_code ec, std::size_t size) {
            self->is_.writing = false;
            if (ec || self->is_.closed) return self->close_now();
            if (!self->stream_.wrote(size)) return self->write();
            if (!self->is_sending()) self->stream_.free_memory();
            self->advance();
        });
    }
    void finish() {
        if (stream_.must_say_goodbye() && stream_.take(conversation_, 0)) return write();
        if (is_.queued) return close_now();
        is_.closed = true;
        stream_.close(shared_from_this());
    }

    http_service const& service_;
    turns& handshakes_;
    basic_client_stream<port_socket, any_tls_session> stream_;
    http_client client_;
    http_conversation conversation_;
    body_source source_;  ///< of the body that is being sent
    std::uint64_t source_left_ = 0;
    clock::time_point deadline_;  ///< for what the connection waits for now
    struct {
        std::pair<phase, std::uint64_t> step;
        clock::time_point until;
    } timed_{{phase::head, 0}, deadline_};
    struct {
        bool reading = false;
        bool queued = false;  ///< its input waits for a turn among the handshakes
        bool writing = false;
        bool fetching = false;
        bool heard = false;
        bool input_ended = false;
        bool closed = false;
    } is_;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
