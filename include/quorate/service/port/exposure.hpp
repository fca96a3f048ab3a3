// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PORT_EXPOSURE_HPP
#define QUORATE_SERVICE_PORT_EXPOSURE_HPP

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/system/error_code.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/words.hpp>
#include <span>
#include <string>
#include <string_view>

/// Who can reach a port.
namespace quorate::inline v1::service {

/// Also true for 127.0.0.1 as a socket of IPv6 reports it.
inline bool is_loopback(boost::asio::ip::address const& a) {
    namespace ip = boost::asio::ip;
    if (a.is_v6() && a.to_v6().is_v4_mapped())
        return ip::make_address_v4(ip::v4_mapped, a.to_v6()).is_loopback();
    return a.is_loopback();
}
/// Whether the host of "host:port" is "localhost" or a loopback address. It looks up no name.
inline bool is_loopback(std::string_view address) {
    auto const parts = parse_strict_address(address);
    if (!parts) return false;
    boost::system::error_code ec;
    auto const numeric = boost::asio::ip::make_address(parts->host, ec);
    return ec ? same_word(parts->host, "localhost") : is_loopback(numeric);
}

struct port_protection {
    bool has_tls = false;
    bool has_access_file = false;
    bool trusts_network = false;  ///< the operator has said that no protection is needed
};

/// A port that other hosts can reach needs TLS and an access file, unless the operator trusts the
/// network (rule: open-ports-need-consent). `address` was resolved to `all`. `remedy` names the
/// options of the program. Errors: option_invalid.
inline failure check_exposure(std::string const& address,
                              std::span<boost::asio::ip::tcp::endpoint const> all,
                              port_protection const& p, std::string const& remedy) {
    bool const is_local =
        std::ranges::all_of(all, [](auto const& at) { return is_loopback(at.address()); });
    if (is_local || p.trusts_network || (p.has_tls && p.has_access_file)) return {};
    auto const* const lacks = p.has_tls           ? "no access file"
                              : p.has_access_file ? "no TLS"
                                                  : "neither TLS nor an access file";
    return {errc::option_invalid,
            "other hosts can reach " + address + ", and it has " + lacks + ": " + remedy};
}

}  // namespace quorate::inline v1::service

#endif
