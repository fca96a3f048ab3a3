// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_REFUSAL_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_REFUSAL_HPP

#include <cstdint>
#include <quorate/detail/utf8.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/retry.hpp>
#include <string>
#include <string_view>

/// What the errors of servers mean for a client. Pure.
namespace quorate::inline v1::service {

/// Whether a request that got this error may succeed later or elsewhere. A server reports
/// `cancelled` for a request that has waited too long.
inline bool is_temporary(errc e) {
    return e == errc::not_running || e == errc::cancelled ||
           pause_before_retry(e, repeatable::counts_once).has_value();
}

/// How far the failure of a connection reaches.
enum class refusal_scope : std::uint8_t {
    none,     ///< the server may be back soon
    address,  ///< something else listens there, but other addresses may be right
    client,   ///< every server will probably refuse this client
};

inline refusal_scope scope_of(errc e) {
    if (is_temporary(e)) return refusal_scope::none;
    bool const is_about_client = e == errc::not_authenticated || e == errc::access_denied ||
                                 e == errc::wrong_policies || e == errc::certificate_invalid;
    return is_about_client ? refusal_scope::client : refusal_scope::address;
}

/// A server's explanation of an error, as a line of limited length (rule: text-stays-text).
inline std::string server_line(errc e, std::string_view text) {
    return text.empty() ? to_string(e) : codecs::printable_utf8(text.substr(0, 400));
}

}  // namespace quorate::inline v1::service

#endif
