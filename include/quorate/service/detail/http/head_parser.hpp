// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_HEAD_PARSER_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_HEAD_PARSER_HPP

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <string>
#include <string_view>

/// Beast parses the head of a request. This adds the checks that leave no doubt about where the
/// request ends, so that a proxy in front of the server cannot see other requests than the server.
namespace quorate::inline v1::service {

struct parsed_head {
    std::size_t size = 0;  ///< in bytes; 0 if the head is incomplete or refused
    http_head head{};
    std::optional<http_response> refusal{};
    bool is_http = false;  ///< the refusal is of a whole, well-formed head
};

/// Sets the path, the query and the authority.
inline void split_target(std::string_view target, http_head& head) {
    target = target.substr(0, target.find('#'));
    if (auto const mark = target.find('?'); mark != std::string_view::npos) {
        head.query = target.substr(mark + 1);
        target = target.substr(0, mark);
    }
    if (auto const scheme = target.find("://");
        scheme != std::string_view::npos && !target.starts_with('/')) {
        target.remove_prefix(scheme + 3);
        head.authority = target.substr(0, target.find('/'));
        target.remove_prefix(head.authority.size());
    }
    if (target.ends_with('/')) target.remove_suffix(1);
    head.path = target.empty() ? "/" : target;
}

/// RFC 9112, 6.3 requires status 400 unless the last transfer coding is chunked.
inline http_response length_required(bool ends_with_chunked) {
    return bad_request(
        "send either a Content-Length or, with HTTP/1.1, Transfer-Encoding: "
        "chunked; the server accepts neither both nor another encoding",
        ends_with_chunked ? 411 : 400);
}

/// The refusal of a head that Beast accepted and that others could read in another way.
inline std::optional<http_response> refuse_ambiguous(http_head const& head, std::string_view text) {
    // Beast accepts "gzip" beside a length, and lists of encodings (rule: length-is-required).
    if (head.count("Transfer-Encoding") != 0 && !head.is_chunked) {
        std::string_view last;
        for (auto const& [name, value] : head.fields)
            if (same_word(name, "Transfer-Encoding")) last = value;
        return length_required(same_word(last.substr(last.find_last_of(", \t") + 1), "chunked"));
    }
    for (auto const* name : {"Content-Length", "Host", "Authorization", "Content-Type"})
        if (head.count(name) > 1)
            return bad_request(std::string{"the header "} + name + " is given twice: send it once");
    if (text.find("\n ") != std::string_view::npos || text.find("\n\t") != std::string_view::npos)
        return bad_request("a header field continues on the next line: put it on one line");
    return std::nullopt;
}

/// Beast stores the sizes of a field in 16 bits, and some of its versions throw beyond that.
inline constexpr std::size_t field_bytes_max = 65'534;

/// Whether a header field of the head with which `input` begins exceeds `field_bytes_max`.
inline bool has_oversized_field(std::string_view input) {
    constexpr std::string_view line_end = "\r\n";
    for (auto end = input.find(line_end); end != std::string_view::npos;) {
        input.remove_prefix(end + line_end.size());
        if (input.size() <= field_bytes_max + 1 || input.starts_with(line_end)) return false;
        end = input.find(line_end);
        if (field_bytes_max < end) return true;
    }
    return false;
}

/// Parses the head with which `input` begins, and looks at `bytes_max` bytes at most. Pure.
inline parsed_head parse_head(std::string_view input, std::size_t bytes_max) {
    namespace http = boost::beast::http;
    input = input.substr(0, bytes_max);
    if (has_oversized_field(input))
        return {.refusal =
                    rejection(431, {errc::request_too_large, "a header field exceeds " +
                                                                 std::to_string(field_bytes_max) +
                                                                 " bytes: shorten it"})};
    http::request_parser<http::empty_body> parser;
    parser.header_limit(UINT32_MAX);
    parser.body_limit(UINT64_MAX);
    boost::system::error_code ec;
    auto const size = parser.put(boost::asio::buffer(input.data(), input.size()), ec);
    if (ec == http::error::need_more && input.size() < bytes_max) return {};
    if (ec == http::error::need_more)
        return {.refusal = rejection(431, {errc::request_too_large,
                                           "the request line and the header fields exceed " +
                                               std::to_string(bytes_max) +
                                               " bytes: send fewer or shorter headers"})};
    if (ec == http::error::bad_transfer_encoding) return {.refusal = length_required(false)};
    if (ec && input.starts_with('\x16'))
        return {.refusal = bad_request("this port has no TLS: use http://, not https://")};
    if (ec)
        return {.refusal = bad_request("the request is not valid HTTP/1.1: " + ec.message() +
                                       "; check the client and the port number")};

    auto const& request = parser.get();
    auto const copy = [](auto const& text) { return std::string{text.data(), text.size()}; };
    http_head head{copy(request.method_string()), {}};
    split_target(copy(request.target()), head);
    head.fields.reserve(static_cast<std::size_t>(std::distance(request.begin(), request.end())));
    for (auto const& f : request) head.fields.emplace_back(copy(f.name_string()), copy(f.value()));
    head.content_length = parser.content_length().value_or(0);
    head.is_http_1_0 = request.version() == 10;
    head.keep_alive = !head.is_http_1_0 && request.keep_alive();
    head.is_chunked = same_word(head.field("Transfer-Encoding"), "chunked") && !head.is_http_1_0 &&
                      head.count("Transfer-Encoding") == 1 && head.count("Content-Length") == 0;
    if (auto refusal = refuse_ambiguous(head, input.substr(0, size)))
        return {.refusal = std::move(refusal), .is_http = true};
    return {size, std::move(head)};
}

}  // namespace quorate::inline v1::service

#endif
