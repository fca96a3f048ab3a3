// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_MESSAGE_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_MESSAGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/http/route_match.hpp>
#include <quorate/service/detail/json/error_names.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/port/right.hpp>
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
    /// From the verdict. Its name refers to the head that was judged, not to the copy above.
    route_match match{};
};

/// Calls its argument, at once or later, with the next piece of a body; with nothing on an error.
using body_source = std::function<void(std::function<void(std::optional<std::string>)>)>;

struct http_response {
    unsigned status = 200;
    std::string_view content_type{};  ///< a literal
    std::string body{};
    /// More header fields, each with its "\r\n". Text of a client or a peer must be encoded.
    std::string fields{};
    /// If set, the body has `source_size` bytes, and comes from here piece by piece.
    body_source source{};
    std::uint64_t source_size = 0;
    errc error = errc::ok;  ///< for the metrics, where the status is ambiguous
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
/// The rejection of a request that the client must correct.
inline http_response bad_request(std::string text, unsigned status = 400) {
    return rejection(status, {errc::request_invalid, std::move(text)});
}
inline http_response body_too_large(std::string const& how, std::size_t bytes_max) {
    return rejection(413, {errc::request_too_large,
                           "the body " + how + "; the limit is " + std::to_string(bytes_max) +
                               " bytes: send less, or have the server's limit raised"});
}

}  // namespace quorate::inline v1::service

#endif
