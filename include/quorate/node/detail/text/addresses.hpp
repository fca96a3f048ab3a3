// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_TEXT_ADDRESSES_HPP
#define QUORATE_NODE_DETAIL_TEXT_ADDRESSES_HPP

#include <cstdint>
#include <optional>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>

/// Node ids and addresses as operators type them.
namespace quorate::inline v1::service {

/// Parses a decimal from 1.
inline std::optional<node_id> parse_id(std::string_view text) {
    auto const id = parse_integer(text);
    if (!id || *id <= 0) return std::nullopt;
    return node_id{static_cast<std::uint64_t>(*id)};
}

/// Whether the text is a host name or an IPv4 address. Addresses appear in lists, lines and links,
/// so they must not contain the characters that have a meaning there.
inline bool is_host(std::string_view text) {
    constexpr std::string_view allowed =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
    return !text.empty() && text.find_first_not_of(allowed) == std::string_view::npos;
}
/// Whether the text has the characters of an IPv6 address, perhaps with a zone: "fe80::1%eth0".
inline bool is_ipv6(std::string_view text) {
    auto const number = text.substr(0, text.find('%'));
    bool const good_zone = number.size() == text.size() || is_host(text.substr(number.size() + 1));
    bool const good =
        number.find_first_not_of("0123456789abcdefABCDEF:.") == std::string_view::npos;
    return good && good_zone && number.find(':') != std::string_view::npos;
}

/// `transports::parse_address`, but only for a host that `is_host` or `is_ipv6` accepts, and for a
/// port without leading zeros.
inline std::optional<transports::host_and_port> parse_strict_address(std::string_view text) {
    auto parts = transports::parse_address(text);
    if (!parts || !parse_integer(text.substr(text.rfind(':') + 1))) return std::nullopt;
    bool const is_valid = text.starts_with('[') ? is_ipv6(parts->host) : is_host(parts->host);
    return is_valid ? parts : std::nullopt;
}

/// Whether a server with this host listens on every interface.
inline bool is_wildcard(std::string_view host) { return host == "0.0.0.0" || host == "::"; }

/// Whether this is an address that others can connect to: it has a host and a port that is not 0.
inline bool is_dialable(std::string_view address) {
    auto const parts = parse_strict_address(address);
    return parts && parts->port != 0 && !is_wildcard(parts->host);
}

/// Returns one line that says what is wrong with the address of an option, or an empty string.
inline std::string refuse_address(std::string const& option, std::string_view address) {
    if (parse_strict_address(address)) return "";
    bool const lacks_port = parse_strict_address(std::string{address} + ":1").has_value();
    return option + ": " + in_quotes(address) +
           (lacks_port ? " lacks the port: give host:port"
                       : " is not an address: give host:port or [IPv6]:port");
}

}  // namespace quorate::inline v1::service

#endif
