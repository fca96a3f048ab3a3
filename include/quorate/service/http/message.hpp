// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HTTP_MESSAGE_HPP
#define QUORATE_SERVICE_HTTP_MESSAGE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/service/json/error_names.hpp>
#include <quorate/service/json/writer.hpp>
#include <quorate/service/port/right.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Requests and responses of HTTP/1.1, as values.
namespace quorate::inline v1::service {

/// The request line and the header fields.
struct http_head {
    std::string method;
    std::string path;         ///< not decoded, and without a query or a final '/'
    std::string query{};      ///< without its '?'
    std::string authority{};  ///< of a target that begins with "http://", as proxies send it
    std::vector<std::pair<std::string, std::string>> fields{};
    std::uint64_t content_length = 0;
    bool is_http_1_0 = false;
    bool keep_alive = true;
    bool is_chunked = false;  ///< if so, `content_length` is 0 until the body is complete

    std::size_t count(std::string_view name) const {
        return static_cast<std::size_t>(
            std::ranges::count_if(fields, [&](auto const& f) { return same_word(f.first, name); }));
    }
    /// The value of the first field with this name; empty if there is none.
    std::string_view field(std::string_view name) const {
        for (auto const& f : fields)
            if (same_word(f.first, name)) return f.second;
        return {};
    }
    bool has_body() const { return content_length != 0 || is_chunked; }
    /// Whether the method is GET or HEAD.
    bool is_get() const { return method == "GET" || method == "HEAD"; }
};

/// A request that was admitted, with its whole body.
struct http_request {
    http_head head;
    std::string caller;  ///< its name in the access file; empty if there is no such file
    std::string body;
    right may = right::none;  ///< of the caller
};

/// Calls its argument, at once or later, with the next piece of a body; with nothing on an error.
using body_source = std::function<void(std::function<void(std::optional<std::string>)>)>;

struct http_response {
    unsigned status = 200;
    std::string_view content_type{};  ///< a literal
    std::string body{};
    /// More header fields, each with its "\r\n". They never contain text of a client or a peer.
    std::string fields{};
    /// If set, the body has `source_size` bytes, and comes from here piece by piece.
    body_source source{};
    std::uint64_t source_size = 0;
};

inline http_response json_response(unsigned status, json_writer& out) {
    return {status, "application/json", out.take()};
}
/// The content type is the one that Prometheus expects; others ignore its version.
inline http_response text_response(unsigned status, std::string text) {
    return {status, "text/plain; version=0.0.4; charset=utf-8", std::move(text)};
}
/// The answer to a request that was certainly not executed.
inline http_response rejection(unsigned status, failure const& why, std::string fields = {}) {
    json_writer out;
    out.begin_object().field("outcome", "rejected").field("error", error_name(why.code));
    out.field("text", why.text).end_object();
    auto response = json_response(status, out);
    response.fields = std::move(fields);
    return response;
}
inline http_response body_too_large(std::string const& how, std::size_t bytes_max) {
    return rejection(413, {errc::request_too_large,
                           "the body " + how + "; the limit is " + std::to_string(bytes_max) +
                               " bytes: send less, or have the server's limit raised"});
}

inline std::string_view reason_phrase(unsigned status) {
    switch (status) {
        case 200: return "OK";
        case 204: return "No Content";
        case 206: return "Partial Content";
        case 304: return "Not Modified";
        case 400: return "Bad Request";
        case 401: return "Unauthorized";
        case 403: return "Forbidden";
        case 404: return "Not Found";
        case 405: return "Method Not Allowed";
        case 408: return "Request Timeout";
        case 409: return "Conflict";
        case 411: return "Length Required";
        case 412: return "Precondition Failed";
        case 413: return "Content Too Large";
        case 415: return "Unsupported Media Type";
        case 416: return "Range Not Satisfiable";
        case 421: return "Misdirected Request";
        case 422: return "Unprocessable Content";
        case 424: return "Failed Dependency";
        case 431: return "Request Header Fields Too Large";
        case 500: return "Internal Server Error";
        case 502: return "Bad Gateway";
        case 503: return "Service Unavailable";
        case 504: return "Gateway Timeout";
        case 507: return "Insufficient Storage";
        case 520: return "Outcome Unknown";
        default: return "Error";
    }
}

/// Appends a time of the years 1970 to 9999, as in "Sun, 06 Nov 1994 08:49:37 GMT".
inline void append_http_date(std::string& out, std::chrono::system_clock::time_point time) {
    constexpr std::string_view weekdays = "SunMonTueWedThuFriSat";
    constexpr std::string_view months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    auto const day = std::chrono::floor<std::chrono::days>(time);
    std::chrono::year_month_day const date{day};
    auto const second = std::chrono::floor<std::chrono::seconds>(time - day).count();
    auto const number = [&out](char before, std::int64_t n) {
        out.append(1, before).append(n < 10 ? 1U : 0U, '0').append(std::to_string(n));
    };
    out.append(weekdays, std::size_t{3} * std::chrono::weekday{day}.c_encoding(), 3).append(",");
    number(' ', unsigned{date.day()});
    out.append(" ").append(months, std::size_t{3} * (unsigned{date.month()} - 1), 3);
    number(' ', int{date.year()});
    number(' ', second / 3600);
    number(':', second / 60 % 60);
    number(':', second % 60);
    out.append(" GMT");
}

/// The status line and the header fields, with the empty line that ends them.
inline std::string head_text(http_response const& r, bool keep_alive,
                             std::chrono::system_clock::time_point now,
                             std::string_view more_fields = {}) {
    std::string out;
    out.reserve(320 + r.fields.size() + more_fields.size());
    out.append("HTTP/1.1 ").append(std::to_string(r.status)).append(" ");
    out.append(reason_phrase(r.status));
    if (r.status != 204 && r.status != 304) {
        out.append("\r\nContent-Length: ");
        out.append(std::to_string(r.source ? r.source_size : r.body.size()));
        out.append("\r\nContent-Type: ").append(r.content_type);
    }
    append_http_date(out.append("\r\nDate: "), now);
    out.append(keep_alive ? "\r\n" : "\r\nConnection: close\r\n").append(more_fields);
    // A browser must not store an answer, guess its type, or let another site embed it.
    out.append("Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\n");
    out.append("Cross-Origin-Resource-Policy: same-origin\r\n").append(r.fields).append("\r\n");
    return out;
}

}  // namespace quorate::inline v1::service

#endif
