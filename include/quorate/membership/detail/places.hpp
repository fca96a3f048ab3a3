// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_PLACES_HPP
#define QUORATE_MEMBERSHIP_DETAIL_PLACES_HPP

#include <string_view>

/// Compares the address that a configuration has for a member with the one that it listens at.
namespace quorate::inline v1::membership {

/// Includes the colon. Empty if the address has no port, as with in_process.
inline std::string_view port_of(std::string_view address) {
    auto const colon = address.rfind(':');
    return colon == address.npos ? std::string_view{} : address.substr(colon);
}

/// Whether two addresses are different places. If one has a host name and the other an IP address,
/// only their ports are compared.
inline bool are_different_places(std::string_view a, std::string_view b) {
    if (port_of(a) != port_of(b)) return true;
    auto const is_name = [](std::string_view s) {
        return !s.starts_with('[') && s.find_first_not_of("0123456789.:") != s.npos;
    };
    return a != b && (port_of(a).empty() || is_name(a) == is_name(b));
}

/// Whether none of the `configured` addresses, which are separated by commas, leads to a member
/// that listens at `actual`. If it listens on every interface, only the ports are compared.
inline bool is_outdated_address(std::string_view configured, std::string_view actual) {
    bool const is_wildcard = actual.starts_with("0.0.0.0:") || actual.starts_with("[::]:");
    for (;;) {
        auto const one = configured.substr(0, configured.find(','));
        if (is_wildcard ? port_of(one) == port_of(actual) : !are_different_places(one, actual))
            return false;
        if (one.size() == configured.size()) return true;
        configured.remove_prefix(one.size() + 1);
    }
}

}  // namespace quorate::inline v1::membership

#endif
