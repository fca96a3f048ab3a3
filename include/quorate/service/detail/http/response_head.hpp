// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_RESPONSE_HEAD_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_RESPONSE_HEAD_HPP

#include <boost/beast/http/status.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/http/options.hpp>
#include <string>
#include <string_view>

/// Formats the head of an HTTP response. Pure.
namespace quorate::inline v1::service {

inline std::string_view reason_phrase(unsigned status) {
    if (status == 413) return "Content Too Large";  // Beast has older names for these two
    if (status == 422) return "Unprocessable Content";
    if (status == unknown_outcome_status) return "Outcome Unknown";
    auto const known = obsolete_reason(boost::beast::http::int_to_status(status));
    return {known.data(), known.size()};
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
