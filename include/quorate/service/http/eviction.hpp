// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HTTP_EVICTION_HPP
#define QUORATE_SERVICE_HTTP_EVICTION_HPP

#include <boost/asio/ip/address.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/transports/tcp_socket.hpp>
#include <span>

namespace quorate::inline v1::service {

/// What a connection is doing, as far as it matters for its place at a full port.
struct occupant {
    enum class kind : std::uint8_t {
        leaving,  ///< it is being closed, or its client has gone while it waits for an answer
        slow,     ///< the port waits for its client to complete a request, or to read an answer
        idle,     ///< between two requests
        busy,     ///< its client waits for the node, or downloads a backup
    };
    kind is;
    boost::asio::ip::address from;
};

/// Chooses the connection that a full port closes for a new one; nothing if all are busy, and the
/// new one must be refused. `all` is ordered by age, oldest first.
///
/// Among slow connections it is the oldest one of the host that has most of them. A flood then
/// displaces only its own host's connections, and silent clients keep nobody out, whatever their
/// rights are. (`strangers` closes the newest, because a login there can take seconds.)
inline std::optional<std::size_t> choose_eviction(std::span<occupant const> all) {
    using enum occupant::kind;
    std::map<boost::asio::ip::address, std::size_t> counts;
    for (auto const& o : all)
        if (o.is == slow) ++counts[transports::machine_of(o.from)];
    auto const priority = [&](occupant const& o) -> std::size_t {
        if (o.is == leaving) return SIZE_MAX;
        // A host's only slow connection is probably a client whose request has not arrived yet.
        if (o.is == slow) return 2 * counts[transports::machine_of(o.from)] - 1;
        return o.is == idle ? 2 : 0;
    };
    std::optional<std::size_t> chosen;
    std::size_t highest = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        auto const p = priority(all[i]);
        if (p <= highest) continue;
        highest = p;
        chosen = i;
    }
    return chosen;
}

}  // namespace quorate::inline v1::service

#endif
