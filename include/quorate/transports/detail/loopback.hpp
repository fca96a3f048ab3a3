// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_LOOPBACK_HPP
#define QUORATE_TRANSPORTS_DETAIL_LOOPBACK_HPP

#include <boost/asio/ip/address.hpp>

namespace quorate::inline v1::transports {

/// Also true for 127.0.0.1 as a socket of IPv6 reports it.
inline bool is_loopback(boost::asio::ip::address const& a) {
    namespace ip = boost::asio::ip;
    if (a.is_v6() && a.to_v6().is_v4_mapped())
        return ip::make_address_v4(ip::v4_mapped, a.to_v6()).is_loopback();
    return a.is_loopback();
}

}  // namespace quorate::inline v1::transports

#endif
