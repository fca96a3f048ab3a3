// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HTTP_CONNECTION_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HTTP_CONNECTION_HPP

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/error.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/service/client/options.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "common/seen_server.hpp"

namespace quoratectl {

/// Why there is no connection, or no answer.
enum class trouble : std::uint8_t {
    none,
    unknown_name,
    refused,
    unreachable,
    silence,
    untrusted,
    closed,
    not_http,
    too_large,
};

/// A blocking client of HTTP/1.1, plain or with TLS. Waits end at a deadline, and the memory that a
/// server can make it take is bounded. It follows no redirection and never repeats a request.
class http_connection {
public:
    explicit http_connection(steady::time_point deadline) : deadline_{deadline} {}

    void set_deadline(steady::time_point deadline) { deadline_ = deadline; }
    /// The reason for the last failure.
    trouble why() const { return why_; }

    /// Uses TLS unless `tls` is empty, and then verifies the host of the address.
    bool connect(std::string const& address, service::any_client_tls const& tls) {
        auto const parts = service::parse_strict_address(address);
        if (!parts) return fail(trouble::unknown_name);
        error_code ec;
        auto const all = tcp::resolver{context_}.resolve(parts->host, std::to_string(parts->port),
                                                         tcp::resolver::numeric_service, ec);
        why_ = trouble::unknown_name;
        // A server may listen at only one address of its name, so each gets a part of the time.
        auto turns = static_cast<int>(all.size());
        auto const& socket = stream_.socket();
        for (auto const& each : all)
            if (!socket.is_open()) dial(each.endpoint(), (deadline_ - steady::now()) / turns--);
        if (!socket.is_open() || !tls) return socket.is_open();
        tls_ = tls.begin_session(parts->host);
        auto bad = send({});
        while (!bad && !tls_->is_open()) bad = fill_input();
        return !bad || fail_with(bad, trouble::untrusted);
    }

    /// Sends a whole request, and reads the head of the response.
    bool request(std::string_view bytes) {
        parser_.emplace();
        parser_->header_limit(head_bytes_max);
        parser_->body_limit(UINT64_MAX);  // the caller takes the body piece by piece
        if (auto const ec = send(std::as_bytes(std::span{bytes})))
            return fail_with(ec, trouble::closed);
        while (!parser_->is_header_done())
            if (!advance(*parser_)) return false;
        return true;
    }
    unsigned status() const { return parser_ ? parser_->get().result_int() : 0; }
    std::string field(char const* name) const {
        return parser_ ? std::string{parser_->get()[name]} : "";
    }
    /// Whether the response was read to its end, and the server will take another request.
    bool is_reusable() const { return parser_ && parser_->is_done() && parser_->keep_alive(); }

    /// Reads the next bytes of the body, and returns their number. That is less than the room only
    /// at the end of the body. Nothing after a failure.
    std::optional<std::size_t> read(std::span<std::byte> room) {
        if (!parser_) return std::nullopt;
        auto& body = parser_->get().body();
        body.data = room.data();
        body.size = room.size();
        while (body.size != 0 && !parser_->is_done())
            if (!advance(*parser_)) return std::nullopt;
        return room.size() - body.size;
    }
    /// Reads the rest of the body, which may have at most `bytes_max` bytes.
    bool read_rest(std::string& out, std::size_t bytes_max) {
        for (std::size_t got = piece_bytes; got == piece_bytes;) {
            auto const have = out.size();
            out.resize(have + piece_bytes);
            auto const size = read(std::as_writable_bytes(std::span{out}).subspan(have));
            if (!size) return false;
            got = *size;
            out.resize(have + got);
            if (bytes_max < out.size()) return fail(trouble::too_large);
        }
        return true;
    }

private:
    using error_code = boost::system::error_code;
    using tcp = boost::asio::ip::tcp;
    using parser = boost::beast::http::response_parser<boost::beast::http::buffer_body>;

    static constexpr std::uint32_t head_bytes_max = 16U << 10U;
    static constexpr std::size_t piece_bytes = 64U << 10U;

    bool fail(trouble why) {
        why_ = why;
        return false;
    }
    bool fail_with(error_code const& ec, trouble otherwise) {
        return fail(ec == boost::beast::error::timeout ? trouble::silence : otherwise);
    }

    /// Completes an operation of the stream.
    struct store_result {
        http_connection* self;
        void operator()(error_code const& ec, std::size_t size = 0) const {
            self->result_ = ec;
            self->transferred_ = size;
        }
    };
    /// Calls `start(handler)`, and waits for that operation. The stream closes at the deadline.
    template <class Start>
    error_code run_until(steady::time_point deadline, Start start) {
        if (deadline <= steady::now()) return boost::beast::error::timeout;
        stream_.expires_at(deadline);
        start(store_result{this});
        context_.restart();
        context_.run();
        return result_;
    }

    void dial(tcp::endpoint const& to, steady::duration patience) {
        auto ec =
            run_until(steady::now() + patience, [&](auto h) { stream_.async_connect(to, h); });
        if (!ec) stream_.socket().set_option(tcp::no_delay{true}, ec);
        if (!ec) return;
        if (ec == boost::asio::error::connection_refused) why_ = trouble::refused;
        if (why_ != trouble::refused) fail_with(ec, trouble::unreachable);
        stream_.close();
    }

    /// Sends the bytes. With TLS, it also sends what the handshake has produced.
    error_code send(std::span<std::byte const> bytes) {
        if (tls_ && !bytes.empty()) tls_->seal(bytes);
        std::vector<std::byte> sealed;
        if (tls_) bytes = sealed = std::exchange(tls_->output(), {});
        for (; !bytes.empty(); bytes = bytes.subspan(transferred_)) {
            boost::asio::const_buffer const rest{bytes.data(), bytes.size()};
            if (auto ec = run_until(deadline_, [&](auto h) { stream_.async_write_some(rest, h); }))
                return ec;
        }
        return {};
    }
    /// Waits for more bytes, and appends their plain text, if any, to `input_`.
    error_code fill_input() {
        namespace error = boost::asio::error;
        if (tls_ && tls_->is_over())
            return tls_->why() ? error::connection_reset : error_code{error::eof};
        auto const room = boost::asio::buffer(piece_);
        auto const ec = run_until(deadline_, [&](auto h) { stream_.async_read_some(room, h); });
        // Unless TLS itself reports the end, somebody else may have cut the answer off.
        if (ec) return tls_ && ec == error::eof ? error::connection_reset : ec;
        std::span const received{piece_.data(), transferred_};
        if (!tls_) {
            input_.append(received.data(), received.size());
            return {};
        }
        tls_->receive(std::as_bytes(received));
        std::array<char, 16U << 10U> plain{};
        while (auto const size = tls_->read(std::as_writable_bytes(std::span{plain})))
            input_.append(plain.data(), size);
        return send({});
    }

    /// Gives the parser what has arrived, or waits for more.
    bool advance(parser& p) {
        namespace http = boost::beast::http;
        error_code ec = http::error::need_more;
        if (parsed_ < input_.size()) parsed_ += p.put(boost::asio::buffer(input_) + parsed_, ec);
        if (!ec || ec == http::error::need_buffer) return true;
        if (ec == http::error::need_more) return receive(p);
        return fail(is_limit(ec) ? trouble::too_large : trouble::not_http);
    }
    /// Whether the parser failed at one of its limits. Newer versions of Beast limit the line that
    /// starts a chunk, and report a line that has not ended by then as a bad extension.
    bool is_limit(error_code const& ec) const {
        namespace http = boost::beast::http;
        auto const line = parsed_ + 2;  // after the CRLF of the previous chunk, if there is one
        return ec == http::error::header_limit || (ec == http::error::bad_chunk_extension &&
                                                   input_.find('\n', line) == std::string::npos);
    }
    bool receive(parser& p) {
        input_.erase(0, parsed_);
        parsed_ = 0;
        // Older parsers would wait for ever for the end of a chunk's extension, or of a trailer.
        if (head_bytes_max < input_.size()) return fail(trouble::too_large);
        auto ec = fill_input();
        if (!ec) return true;
        if (ec != boost::asio::error::eof || !p.is_header_done() || !p.need_eof())
            return fail_with(ec, trouble::closed);
        ec = {};
        p.put_eof(ec);
        return !ec || fail(trouble::closed);
    }

    boost::asio::io_context context_{1};
    boost::beast::tcp_stream stream_{context_};
    std::unique_ptr<service::any_client_tls_session> tls_;  ///< null if the connection is plain
    error_code result_;  ///< of the stream's last operation, as is `transferred_`
    std::size_t transferred_ = 0;
    std::array<char, piece_bytes> piece_{};
    steady::time_point deadline_;
    std::optional<parser> parser_;
    std::string input_;
    std::size_t parsed_ = 0;  ///< bytes of `input_`
    trouble why_ = trouble::none;
};

}  // namespace quoratectl

#endif
