// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_CONVERSATION_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_CONVERSATION_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/service/detail/http/body_buffer.hpp>
#include <quorate/service/detail/http/chunked_body.hpp>
#include <quorate/service/detail/http/head_parser.hpp>
#include <quorate/service/detail/http/limits.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/http/response_head.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// What a server decides from the head of a request.
struct http_verdict {
    /// If set, this is the whole answer, and the body is not read.
    std::optional<http_response> answer{};
    std::string caller{};  ///< see `http_request`
    right may = right::none;
    std::optional<std::size_t> body_bytes_max{};  ///< in place of the port's limit
    std::string fields{};  ///< header fields for any response to this request, each with "\r\n"
    bool closes = false;   ///< the connection ends after the response
    std::optional<std::size_t> route{};  ///< for `port_meter::answered`
    route_match match{};                 ///< see `http_request`
};

struct unlimited_memory {
    std::optional<http_response> operator()(std::size_t) const { return std::nullopt; }
};

enum class http_style : std::uint8_t {
    persistent,  ///< any number of requests, and a refusal for what is malformed
    terse,       ///< one request, and no answer unless a whole head of HTTP has arrived
};

/// The protocol of one connection, without its socket: bytes go in, and requests and bytes come
/// out. One request is handled at a time. Pure, except that it reads the clock for `Date`.
class http_conversation {
public:
    enum class phase : std::uint8_t {
        idle,      ///< between two requests
        head,      ///< waits for the rest of a head, or for the first request
        body,      ///< waits for the rest of a body
        answer,    ///< waits for `respond`
        ended,     ///< the connection is closed once the output is written
        upgraded,  ///< another protocol continues after the output
    };

    explicit http_conversation(http_limits const& limits, http_style style = http_style::persistent)
        : limits_{limits}, style_{style} {}

    phase now() const { return phase_; }
    /// The head of the request in progress. Precondition: the phase is `body`, `answer` or
    /// `upgraded`.
    http_head const& head() const { return request_.head; }
    /// Whether a later verdict on that request gives its caller as much as the first one did.
    bool is_confirmed_by(http_verdict const& v) const {
        return !v.answer && v.caller == request_.caller && request_.may <= v.may;
    }
    /// How many responses it has written.
    std::uint64_t responses() const { return responses_; }

    /// Call it only after `advance` has asked for more, or while `has_input` is false, so that the
    /// input stays bounded.
    void receive(std::string_view bytes) {
        bool const is_within_body = phase_ == phase::body && !chunks_ && input_.empty() &&
                                    body_.size() + bytes.size() <= request_.head.content_length;
        if (is_within_body) body_.append(bytes);
        else input_ += bytes;
    }
    bool has_input() const { return !input_.empty(); }
    /// Whether the whole body has arrived with its head. For use inside `reserve`.
    bool has_whole_body() const {
        return !request_.head.is_chunked && request_.head.content_length <= input_.size();
    }

    /// Continues with the input, up to the end of one request. `judge(http_head)` gives the verdict
    /// on each request before its body is read (rule: each-request-is-checked). Returns a request
    /// that needs `respond`. If it returns nothing and there is no output, more input is needed.
    /// `reserve(bytes)` returns a refusal if there is no memory for so many more bytes of a body.
    template <class Judge, class Reserve = unlimited_memory>
    std::optional<http_request> advance(Judge judge, Reserve reserve = {}) {
        if ((phase_ == phase::idle || phase_ == phase::head) && read_head())
            admit(judge(request_.head), reserve);
        if (phase_ != phase::body) return std::nullopt;
        return chunks_ ? read_chunks(reserve) : read_body();
    }

    /// Writes the response. True if its `source` has to supply the body, by `append_body`.
    /// Precondition: the phase is `answer`.
    bool respond(http_response const& r) {
        assert(phase_ == phase::answer);
        return write(r, true);
    }
    void append_body(std::string_view bytes) { output_ += bytes; }
    /// Accepts the request for another protocol, and returns the input that followed the request.
    /// Precondition: the phase is `answer`.
    std::string upgrade(std::string_view protocol) {
        assert(phase_ == phase::answer);
        output_.append("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ");
        output_.append(protocol).append("\r\n\r\n");
        phase_ = phase::upgraded;
        return std::exchange(input_, {});
    }
    /// Takes no further request. One that waits for `respond` still gets its answer.
    void finish() {
        request_.head.keep_alive = false;
        if (phase_ != phase::answer && phase_ != phase::upgraded) phase_ = phase::ended;
    }

    /// The client has exceeded the time for this phase.
    void time_out() {
        bool const has_begun = phase_ == phase::body || !input_.empty();
        auto const limit = phase_ == phase::body ? limits_.idle_time : limits_.head_time;
        if (has_begun && phase_ != phase::ended)
            refuse(bad_request("the server did not receive the whole request within " +
                                   std::to_string(limit.count()) + " ms: send it again",
                               408));
        phase_ = phase::ended;
    }
    /// Ends the conversation with this answer to whatever the client has sent.
    void refuse(http_response const& r, bool is_http = false) {
        request_ = {};
        if (phase_ != phase::body) fields_.clear();
        if (is_http || style_ == http_style::persistent) write(r, false);
        phase_ = phase::ended;
    }
    /// Frees the input and the output of a connection that is closed.
    void discard() {
        std::string{}.swap(input_);
        std::string{}.swap(output_);
        body_ = {};
        chunks_.reset();
    }

    bool has_output() const { return !output_.empty(); }
    /// Moves output to `out`, until that has `bytes_max` bytes.
    void take(std::string& out, std::size_t bytes_max) {
        auto const size = std::min(output_.size(), bytes_max - std::min(bytes_max, out.size()));
        out.append(output_, 0, size);
        output_.erase(0, size);
        if (output_.empty() && output_.capacity() > limits_.head_bytes_max) output_.shrink_to_fit();
    }

    /// Optional. Called for each response that is written, including refusals. Meanwhile, `head` is
    /// that of its request, or empty.
    std::function<void(http_response const&)> on_response;

private:
    /// True if a head was read.
    bool read_head() {
        // Empty lines may precede a request (RFC 9112, 2.2).
        std::size_t blank = 0;
        while (input_.compare(blank, 2, "\r\n") == 0) blank += 2;
        input_.erase(0, blank);
        if (input_.empty() || input_ == "\r") return false;
        phase_ = phase::head;
        if (!is_worth_parsing()) return false;
        auto parsed = parse_head(input_, limits_.head_bytes_max);
        if (parsed.refusal) refuse(*parsed.refusal, parsed.is_http);
        if (parsed.size == 0) return false;
        input_.erase(0, parsed.size);
        examined_ = 0;
        request_ = {std::move(parsed.head), {}, {}};
        return true;
    }
    /// A head that arrives byte by byte is not parsed for each byte: only its first bytes, so that
    /// another protocol is refused at once, and then when it may have ended.
    bool is_worth_parsing() {
        auto const before = std::exchange(examined_, input_.size());
        if (before == 0 || input_.size() >= limits_.head_bytes_max) return true;
        auto const fresh =
            std::string_view{input_}.substr(before - std::min<std::size_t>(before, 2));
        return fresh.find("\n\r\n") != std::string_view::npos ||
               fresh.find("\n\n") != std::string_view::npos;
    }

    template <class Reserve>
    void admit(http_verdict verdict, Reserve const& reserve) {
        auto& head = request_.head;
        fields_ = std::move(verdict.fields);
        if (verdict.closes) head.keep_alive = false;
        auto const bytes_max = verdict.body_bytes_max.value_or(limits_.body_bytes_max);
        if (!verdict.answer && head.content_length > bytes_max)
            verdict.answer =
                body_too_large("has " + std::to_string(head.content_length) + " bytes", bytes_max);
        if (!verdict.answer)
            verdict.answer = reserve(static_cast<std::size_t>(head.content_length));
        if (verdict.answer) {
            // Otherwise the body of a refused request would be read as the next request, and a web
            // page can choose that body (rule: unread-body-ends-the-connection).
            write(*verdict.answer, !head.has_body());
            return;
        }
        request_.caller = std::move(verdict.caller);
        request_.may = verdict.may;
        request_.match = verdict.match;
        phase_ = phase::body;
        if (head.is_chunked) chunks_.emplace(bytes_max, limits_.head_bytes_max);
        else body_.expect(static_cast<std::size_t>(head.content_length));
        if (input_.size() < (head.is_chunked ? 1 : head.content_length) && !head.is_http_1_0 &&
            same_word(head.field("Expect"), "100-continue"))
            output_ += "HTTP/1.1 100 Continue\r\n\r\n";
    }
    std::optional<http_request> read_body() {
        auto const missing = static_cast<std::size_t>(request_.head.content_length) - body_.size();
        if (input_.size() < missing) {
            body_.append(input_);
            std::string{}.swap(input_);
            return std::nullopt;
        }
        auto body = body_.take(std::string_view{input_}.substr(0, missing));
        input_.erase(0, missing);
        if (body.size() > limits_.head_bytes_max) input_.shrink_to_fit();
        return complete(std::move(body));
    }
    template <class Reserve>
    std::optional<http_request> read_chunks(Reserve const& reserve) {
        std::string_view rest = input_;
        auto const refusal = chunks_->read(rest, reserve);
        input_.erase(0, input_.size() - rest.size());
        if (input_.capacity() > limits_.head_bytes_max) input_.shrink_to_fit();
        if (refusal) write(*refusal, false);
        if (refusal || !chunks_->is_complete()) return std::nullopt;
        return complete(std::exchange(chunks_, std::nullopt)->take());
    }
    http_request complete(std::string body) {
        phase_ = phase::answer;
        request_.head.content_length = body.size();
        return {request_.head, request_.caller, std::move(body), request_.may, request_.match};
    }

    /// After a request for an upgrade, a client or a proxy may send another protocol. But common
    /// libraries offer HTTP/2 or TLS with ordinary requests, and switch only after status 101.
    static bool may_switch_protocol(http_head const& head) {
        auto const offer = head.field("Upgrade");
        bool const is_optional = same_word(offer, "h2c") || same_word(offer.substr(0, 4), "TLS/");
        return head.count("Upgrade") > (is_optional ? 1U : 0U);
    }
    bool write(http_response const& r, bool is_all_read) {
        auto const& head = request_.head;
        bool const continues = is_all_read && head.keep_alive && !may_switch_protocol(head) &&
                               style_ == http_style::persistent;
        bool const has_body = head.method != "HEAD";
        output_ += head_text(r, continues, std::chrono::system_clock::now(), fields_);
        if (has_body) output_ += r.body;
        ++responses_;
        if (on_response) on_response(r);
        phase_ = continues ? phase::idle : phase::ended;
        return has_body && r.source && r.source_size != 0;
    }

    http_limits limits_;
    http_style style_;
    phase phase_ = phase::head;
    std::string input_;
    std::size_t examined_ = 0;  ///< bytes of an incomplete head that were searched for its end
    http_request request_;      ///< without its body
    std::string fields_;        ///< of the verdict on that request
    body_buffer body_;          ///< the start of a body with a Content-Length
    std::optional<chunked_body> chunks_;  ///< set while a chunked body arrives
    std::string output_;
    std::uint64_t responses_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
