// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_EVICTION_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_EVICTION_HPP

#include <boost/asio/ip/address.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <set>
#include <utility>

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

/// The order in which a full port closes connections for new ones. Connections are numbered by age,
/// the oldest lowest. No function visits all of them. Pure.
///
/// Among slow connections the first is the oldest one of the host that has most of them. A flood
/// then displaces only its own host's connections, and silent clients keep nobody out, whatever
/// their rights are. (`strangers` closes the newest, because a login there can take seconds.)
class eviction_order {
    using enum occupant::kind;

public:
    /// Adds a connection, or records what it is doing now.
    void set(std::uint64_t number, occupant const& o) {
        group const g{o.is, o.is == slow ? transports::machine_of(o.from) : address{}};
        if (auto const old = all_.find(number); old != all_.end() && old->second == g) return;
        erase(number);
        all_.emplace(number, g);
        change(g, [number](members& m) { m.insert(number); });
    }
    void erase(std::uint64_t number) {
        if (auto const old = all_.extract(number))
            change(old.mapped(), [number](members& m) { m.erase(number); });
    }
    std::size_t size() const { return all_.size(); }
    /// Nothing if all connections are busy, and the new one must be refused.
    std::optional<std::uint64_t> first() const {
        return ranks_.empty() ? std::nullopt : std::optional{ranks_.begin()->second};
    }

private:
    using address = boost::asio::ip::address;
    using group = std::pair<occupant::kind, address>;
    using members = std::set<std::uint64_t>;
    using rank = std::pair<std::size_t, std::uint64_t>;  ///< the lowest is closed first

    static rank rank_of(occupant::kind is, members const& m) {
        // A host's only slow connection is probably a client whose request has not arrived yet.
        std::size_t const priority = is == leaving ? SIZE_MAX : is == slow ? 2 * m.size() - 1 : 2;
        return {SIZE_MAX - priority, *m.begin()};
    }
    template <class Edit>
    void change(group const& g, Edit edit) {
        if (g.first == occupant::kind::busy) return;
        auto& m = groups_[g];
        if (!m.empty()) ranks_.erase(rank_of(g.first, m));
        edit(m);
        if (m.empty()) groups_.erase(g);
        else ranks_.insert(rank_of(g.first, m));
    }

    std::map<std::uint64_t, group> all_;
    std::map<group, members> groups_;  ///< each host's slow connections form a group of their own
    std::set<rank> ranks_;             ///< of the oldest connection of each group
};

}  // namespace quorate::inline v1::service

#endif
