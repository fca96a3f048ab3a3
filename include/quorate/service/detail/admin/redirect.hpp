// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_REDIRECT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_REDIRECT_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <string>
#include <string_view>

/// Sends an HTTP client to another host. Pure.
namespace quorate::inline v1::service {

/// Encodes what must not be in a URL, or in a header field (rule: text-stays-text).
inline std::string url_target(http_head const& head) {
    std::string out;
    for (char const c : head.query.empty() ? head.path : head.path + "?" + head.query) {
        auto const code = static_cast<unsigned char>(c);
        if (' ' < code && code < 0x7F &&
            std::string_view{"\"#<>\\^`{|}"}.find(c) == std::string_view::npos)
            out += c;
        else out.append("%").append(codecs::hex_digits(code, 2, codecs::letter_case::upper));
    }
    return out;
}

/// The path and query for a redirect; empty if the request must not be redirected. Some clients
/// send their token wherever they are redirected (rule: credentials-need-trust). A web page cannot
/// read a redirect, and would follow it with `Origin: null`, which no server allows.
inline std::string redirect_target(http_head const& head, bool may_send_token) {
    bool const is_allowed = head.count(server_field) == 0 && head.count("Origin") == 0 &&
                            (may_send_token || head.count("Authorization") == 0);
    return is_allowed ? url_target(head) : "";
}

/// Turns a rejection into a redirect to `address`, unless that or the `redirect_target` is empty.
inline void redirect(http_response& rejected, bool has_tls, std::string_view address,
                     std::string_view target) {
    // The zone of an IPv6 address means nothing to a client.
    if (target.empty() || address.empty() || address.find('%') != std::string_view::npos) return;
    rejected.status = 307;
    rejected.fields =
        codecs::concat({"Location: ", has_tls ? "https://" : "http://", address, target, "\r\n"});
}

}  // namespace quorate::inline v1::service

#endif
