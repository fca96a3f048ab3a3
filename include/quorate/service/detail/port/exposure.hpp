// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_EXPOSURE_HPP
#define QUORATE_SERVICE_DETAIL_PORT_EXPOSURE_HPP

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/loopback.hpp>
#include <span>
#include <string>

/// Who can reach a port.
namespace quorate::inline v1::service {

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
    bool const is_local = std::ranges::all_of(
        all, [](auto const& at) { return transports::is_loopback(at.address()); });
    if (is_local || p.trusts_network || (p.has_tls && p.has_access_file)) return {};
    auto const* const lacks = p.has_tls           ? "no access file"
                              : p.has_access_file ? "no TLS"
                                                  : "neither TLS nor an access file";
    return {errc::option_invalid,
            "other hosts can reach " + address + ", and it has " + lacks + ": " + remedy};
}

/// A port that asks for credentials must not have a way around it, even for local users.
/// Errors: option_invalid.
inline failure check_bypass(bool asks_for_credentials, bool has_unprotected_peer_port,
                            bool trusts_network) {
    if (!asks_for_credentials || !has_unprotected_peer_port || trusts_network) return {};
    return {errc::option_invalid,
            "this port asks for credentials, but anybody can bypass them through the peer port, "
            "which has no TLS: use transports::tls with tls_mode::only, or set "
            "options.transport.trust_network if you trust everybody who can reach the peer port"};
}

}  // namespace quorate::inline v1::service

#endif
