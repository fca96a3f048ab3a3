// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_PEER_PLACE_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_PEER_PLACE_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/system/error_code.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <stdexcept>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

using ip_addresses = std::vector<boost::asio::ip::address>;

/// Where this node listens for the others, and what they dial.
struct peer_place {
    std::string listen;     ///< with a numeric address
    std::string advertise;  ///< empty: the same
};

/// Chooses where a node listens that the others reach by a host name; empty means every interface.
/// `own` are the addresses of that name, `here` is whether this host has all of them, and
/// `together` whether all other members are on this host too.
///
/// A single address is preferred. But many systems resolve their own name to a loopback address,
/// which no other host can reach.
inline ip_addresses narrowest_place(ip_addresses const& own, bool here, bool together) {
    if (!here || own.size() != 1) return {};
    auto const text = own[0].to_string();
    bool const may_mean_nothing = text == "127.0.0.1" || text == "127.0.1.1" || text == "::1";
    return together || !may_mean_nothing ? own : ip_addresses{};
}

/// The distinct addresses of a host name; none if it cannot be resolved yet. Blocks.
inline ip_addresses addresses_of_host(std::string const& host) {
    boost::asio::io_context context;
    boost::asio::ip::tcp::resolver resolver{context};
    boost::system::error_code ignored;
    ip_addresses all;
    for (auto const& found : resolver.resolve(host, "", resolver.numeric_service, ignored)) {
        auto const address = found.endpoint().address();
        if (std::ranges::find(all, address) == all.end()) all.push_back(address);
    }
    return all;
}

/// Whether this host can listen at the address.
inline bool is_own_address(boost::asio::ip::address const& address) {
    boost::asio::io_context context;
    boost::asio::ip::tcp::socket probe{context};
    boost::asio::ip::tcp::endpoint const at{address, 0};
    auto ec = transports::open_socket(probe, at.protocol());
    if (!ec) probe.bind(at, ec);
    return !ec;
}

/// "[::]", if that accepts IPv4 too on this host, otherwise "0.0.0.0".
inline std::string every_interface() {
    boost::asio::io_context context;
    boost::asio::ip::tcp::socket probe{context};
    boost::asio::ip::v6_only only;
    auto ec = transports::open_socket(probe, boost::asio::ip::tcp::v6());
    if (!ec) probe.get_option(only, ec);
    bool const takes_both =
        !ec && !only.value() && is_own_address(boost::asio::ip::address_v6::any());
    return takes_both ? "[::]" : "0.0.0.0";
}

/// Resolves the host name of `o.peer`, if it has one. Blocks. Throws std::runtime_error, whose text
/// says what to do, if this host lacks the address.
inline peer_place place_of(process_options const& o) {
    auto const given = transports::parse_address(o.peer);
    if (!given) return {o.peer, o.advertise};
    auto const port = std::to_string(given->port);
    if (auto const numeric = transports::numeric_endpoint(*given)) {
        if (is_own_address(numeric->address())) return {o.peer, o.advertise};
        throw std::runtime_error{"cannot listen on " + o.peer +
                                 ": this host does not have that address; "
                                 "if the other nodes connect to it, give --peer 0.0.0.0:" +
                                 port + " --advertise " + o.peer};
    }
    auto const own = addresses_of_host(given->host);
    if (own.empty() && given->host.find_first_not_of("0123456789.") == std::string::npos)
        throw std::runtime_error{"--peer: " + o.peer + " is not an address: check its numbers"};
    bool const here = std::ranges::all_of(own, is_own_address);
    bool const together = std::ranges::all_of(o.members, [](first_member const& m) {
        auto const all = addresses_of_host(
            transports::parse_address(m.address).value_or(transports::host_and_port{}).host);
        return !all.empty() &&
               std::ranges::all_of(all, [](auto const& a) { return a.is_loopback(); });
    });
    auto const narrow = narrowest_place(own, here, together && !o.members.empty());
    return {narrow.empty() ? every_interface() + ":" + port
                           : transports::to_text({narrow[0], given->port}),
            o.advertise.empty() ? o.peer : o.advertise};
}

}  // namespace quorate::inline v1::service

#endif
