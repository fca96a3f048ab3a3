// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_ANNOUNCED_ADDRESS_HPP
#define QUORATE_NODE_DETAIL_ANNOUNCED_ADDRESS_HPP

#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/transports/detail/address.hpp>
#include <string>
#include <string_view>

/// The form of the addresses that a node announces to its peers (doc/autopilot.md). Pure.
namespace quorate::inline v1::announcements {

/// Whether this is "host:port" or ":port" in at most 255 bytes of printable ASCII, with a port that
/// can be dialled.
inline bool is_valid(std::string_view address) {
    if (address.size() > announced_addresses::size_max) return false;
    for (char const c : address)
        if (c < ' ' || '~' < c) return false;
    std::string whole{address.starts_with(':') ? "host" : ""};
    auto const parsed = transports::parse_address(whole.append(address));
    return parsed && parsed->port != 0;
}

/// Success if `address` is empty or may be announced; otherwise option_invalid, naming `what`.
inline failure validate(char const* what, std::string_view address) {
    if (address.empty() || is_valid(address)) return {};
    return {errc::option_invalid,
            std::string{what} +
                ": must be host:port or :port, with a port from 1 to 65535, in at "
                "most 255 bytes of printable ASCII"};
}

/// The first of a member's peer addresses, which are separated by commas.
inline std::string_view first_address(std::string_view list) {
    return list.substr(0, list.find(','));
}

/// `announced` as a client can dial it: a missing or wildcard host is replaced by the host of
/// `peer_address`, where peers dial that node. Empty if the result is no address.
inline std::string complete(std::string_view announced, std::string_view peer_address) {
    if (!is_valid(announced)) return {};
    auto const colon = announced.rfind(':');
    auto const host = announced.substr(0, colon);
    if (!host.empty() && host != "0.0.0.0" && host != "[::]") return std::string{announced};
    auto const first = first_address(peer_address);
    std::string whole{first.substr(0, first.rfind(':'))};
    if (whole.empty()) return {};
    whole.append(announced.substr(colon));
    return is_valid(whole) ? whole : std::string{};
}

}  // namespace quorate::inline v1::announcements

#endif
