// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PEER_PLACE_HPP
#define QUORATE_EXAMPLE_KV_PEER_PLACE_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/system/error_code.hpp>
#include <quorate/transports/address.hpp>
#include <quorate/transports/close_on_exec.hpp>
#include <quorate/transports/tcp_socket.hpp>
#include <stdexcept>
#include <string>
#include <vector>
#include "options.hpp"

namespace kv {

using ip_addresses = std::vector<boost::asio::ip::address>;

/// Where this node listens for the others, and what they dial.
struct peer_place {
    std::string listen;     ///< with a numeric address
    std::string advertise;  ///< empty: the same
};

/// Where a node listens that the others reach by a name. `own`: the addresses that the name has on
/// this machine; `here`: whether this machine has all of them; `together`: whether it has the other
/// members, too. Without an address the answer is every interface.
///
/// One address of this machine is the narrowest right answer. But many systems give the machine's
/// own name one of these, where no other machine gets through.
inline ip_addresses narrowest_place(ip_addresses const& own, bool here, bool together) {
    if (!here || own.size() != 1) return {};
    auto const text = own[0].to_string();
    bool const may_mean_nothing = text == "127.0.0.1" || text == "127.0.1.1" || text == "::1";
    return together || !may_mean_nothing ? own : ip_addresses{};
}

/// The addresses that a name has now, each of them once; none if nobody knows it yet.
inline ip_addresses look_up(std::string const& host) {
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

/// Whether this machine can listen there, at any port.
inline bool is_here(boost::asio::ip::address const& address) {
    boost::asio::io_context context;
    boost::asio::ip::tcp::socket probe{context};
    boost::asio::ip::tcp::endpoint const at{address, 0};
    auto ec = quorate::transports::open_socket(probe, at.protocol());
    if (!ec) probe.bind(at, ec);
    return !ec;
}

/// "[::]", which takes IPv4 as well, unless this machine wants it otherwise.
inline std::string every_interface() {
    boost::asio::io_context context;
    boost::asio::ip::tcp::socket probe{context};
    boost::asio::ip::v6_only only;
    auto ec = quorate::transports::open_socket(probe, boost::asio::ip::tcp::v6());
    if (!ec) probe.get_option(only, ec);
    bool const takes_both = !ec && !only.value() && is_here(boost::asio::ip::address_v6::any());
    return takes_both ? "[::]" : "0.0.0.0";
}

/// Looks up the name in --peer, or in the list of members, if there is one. Blocks the thread.
/// Throws if this machine lacks the address that was given; the text says what to do.
inline peer_place place_of(server_options const& o) {
    namespace t = quorate::transports;
    auto const given = t::parse_address(o.peer);
    if (!given) return {o.peer, o.advertise};
    auto const port = std::to_string(given->port);
    if (auto const numeric = t::numeric_endpoint(*given)) {
        if (is_here(numeric->address())) return {o.peer, o.advertise};
        throw std::runtime_error{"cannot listen on " + o.peer +
                                 ": this machine lacks that address; "
                                 "if the other nodes reach it by that, give --peer 0.0.0.0:" +
                                 port + " --advertise " + o.peer};
    }
    auto const own = look_up(given->host);
    if (own.empty() && given->host.find_first_not_of("0123456789.") == std::string::npos)
        throw std::runtime_error{"--peer: " + o.peer + " is no address"};
    bool const here = std::ranges::all_of(own, is_here);
    bool const together = std::ranges::all_of(o.members, [](listed_member const& m) {
        auto const all = look_up(t::parse_address(m.address).value_or(t::host_and_port{}).host);
        return !all.empty() &&
               std::ranges::all_of(all, [](auto const& a) { return a.is_loopback(); });
    });
    auto const narrow = narrowest_place(own, here, together && !o.members.empty());
    return {narrow.empty() ? every_interface() + ":" + port : t::to_text({narrow[0], given->port}),
            o.advertise.empty() ? o.peer : o.advertise};
}

}  // namespace kv

#endif
