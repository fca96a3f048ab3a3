// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_LOOPBACK_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_LOOPBACK_HPP

#include <boost/asio/ip/address.hpp>
#include <boost/system/error_code.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/transports/detail/loopback.hpp>
#include <string_view>

namespace quorate::inline v1::service {

/// Whether the host of "host:port" is "localhost" or a loopback address. It looks up no name.
inline bool is_loopback(std::string_view address) {
    auto const parts = parse_strict_address(address);
    if (!parts) return false;
    boost::system::error_code ec;
    auto const numeric = boost::asio::ip::make_address(parts->host, ec);
    return ec ? same_word(parts->host, "localhost") : transports::is_loopback(numeric);
}

}  // namespace quorate::inline v1::service

#endif
