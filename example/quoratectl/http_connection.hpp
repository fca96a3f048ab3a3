// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HTTP_CONNECTION_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HTTP_CONNECTION_HPP

#include <sys/socket.h>
#include <sys/time.h>
#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/system/error_code.hpp>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <kv_client/access.hpp>
#include <memory>
#include <optional>
#include <quorate/service/text/addresses.hpp>
#include <span>
#include <string>
#include <string_view>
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

    /// Uses TLS if `files` has authorities, and then verifies the host of the address.
    bool connect(std::string const& address, kv_client::access const& files) {
        auto const parts = service::parse_strict_address(address);
        if (!parts) return fail(trouble::unknown_name);
        error_code ec;
        auto const all = tcp::resolver{context_}.resolve(parts->host, std::to_string(parts->port),
                                                         tcp::resolver::numeric_service, ec);
        why_ = trouble::unknown_name;
        // A server may listen at only one address of its name, so each gets a part of the time.
        auto turns = static_cast<int>(all.size());
        for (auto const& each : all)
            if (!socket_.is_open()) dial(each.endpoint(), (deadline_ - steady::now()) / turns--);
        if (!socket_.is_open() || !limit_wait()) return false;
        if (files.authorities.empty()) return true;
        tls_ = kv_client::tls_client::begin(socket_.native_handle(), files, parts->host);
        return tls_ || fail(deadline_ <= steady::now() ? trouble::silence : trouble::untrusted);
    }

    /// Sends a whole request, and reads the head of the response.
    bool request(std::string_view bytes) {
        parser_.emplace();
        parser_->header_limit(head_bytes_max);
        parser_->body_limit(UINT64_MAX);  // the caller takes the body piece by piece
        while (!bytes.empty()) {
            if (!limit_wait()) return false;
            auto const size =
                tls_ ? tls_->send(bytes.data(), bytes.size())
                     : ::send(socket_.native_handle(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
            if (size > 0) bytes.remove_prefix(static_cast<std::size_t>(size));
            else if (size == 0 || !may_repeat()) return fail(trouble::closed);
        }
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
    /// After a timeout of the system, `limit_wait` decides whether the deadline has passed.
    static bool may_repeat() { return errno == EINTR || errno == EAGAIN; }

    void dial(tcp::endpoint const& to, steady::duration patience) {
        error_code result = boost::asio::error::timed_out;
        error_code ignored;
        socket_.async_connect(to, [&](error_code const& ec) { result = ec; });
        context_.restart();
        context_.run_for(patience);
        if (!result) {
            socket_.native_non_blocking(false, ignored);
            socket_.set_option(tcp::no_delay{true}, ignored);
            return;
        }
        if (why_ != trouble::refused)
            why_ = result == boost::asio::error::connection_refused ? trouble::refused
                   : result == boost::asio::error::timed_out        ? trouble::silence
                                                                    : trouble::unreachable;
        socket_.close(ignored);
        context_.run();  // a pending handler refers to `result`
    }

    /// Makes the next call on the socket end at the deadline. False if that has passed.
    bool limit_wait() {
        auto const left = std::chrono::ceil<std::chrono::microseconds>(deadline_ - steady::now());
        if (left.count() <= 0) return fail(trouble::silence);
        ::timeval const wait{static_cast<::time_t>(left.count() / 1'000'000),
                             static_cast<::suseconds_t>(left.count() % 1'000'000)};
        for (int const option : {SO_RCVTIMEO, SO_SNDTIMEO})
            ::setsockopt(socket_.native_handle(), SOL_SOCKET, option, &wait, sizeof(wait));
        return true;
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
        if (!limit_wait()) return false;
        auto const have = input_.size();
        input_.resize(have + piece_bytes);
        auto const size = tls_ ? tls_->receive(&input_[have], piece_bytes)
                               : ::recv(socket_.native_handle(), &input_[have], piece_bytes, 0);
        bool const is_interrupted = size < 0 && may_repeat();
        input_.resize(have + static_cast<std::size_t>(std::max<::ssize_t>(size, 0)));
        if (size > 0 || is_interrupted) return true;
        if (size < 0 || !p.is_header_done() || !p.need_eof()) return fail(trouble::closed);
        error_code ec;
        p.put_eof(ec);
        return !ec || fail(trouble::closed);
    }

    boost::asio::io_context context_{1};
    tcp::socket socket_{context_};
    std::unique_ptr<kv_client::tls_client> tls_;  ///< null if the connection is plain
    steady::time_point deadline_;
    std::optional<parser> parser_;
    std::string input_;
    std::size_t parsed_ = 0;  ///< bytes of `input_`
    trouble why_ = trouble::none;
};

}  // namespace quoratectl

#endif
