// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_DIALED_HOSTS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_DIALED_HOSTS_HPP

#include <quorate/node/detail/text/addresses.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The hosts that clients of a port are told to dial. If it has no advertised address, and listens
/// on every interface, those are the hosts of the server's peer addresses. Pure.
inline std::vector<std::string> dialed_hosts(std::string_view advertised, std::string_view listen,
                                             std::vector<std::string> const& peer_addresses) {
    std::vector<std::string> hosts;
    auto const add = [&hosts](std::string_view address) {
        if (auto parts = parse_strict_address(address); parts && !is_wildcard(parts->host))
            hosts.push_back(std::move(parts->host));
    };
    add(advertised.empty() ? listen : advertised);
    if (hosts.empty())
        for (std::string_view const address : peer_addresses)
            add(address.substr(0, address.find(',')));
    return hosts;
}

}  // namespace quorate::inline v1::service

#endif
