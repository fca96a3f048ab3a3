// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_SEATING_HPP
#define QUORATE_PILOTING_DETAIL_SEATING_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::piloting {

/// The server in each seat of the quorum system, by slot.
using seating = std::vector<server const*>;

/// The voters of a situation; empty if a seat is vacant. Refers to the situation.
inline seating seating_of(situation const& s) {
    seating all;
    for (node_id const id : s.quorum.seats) {
        all.push_back(s.member(id));
        if (!all.back()) return {};
    }
    return all;
}

template <class Predicate>
slot_set seats_where(seating const& all, Predicate is_meant) {
    slot_set seats;
    for (std::size_t slot = 0; slot < all.size(); ++slot)
        if (is_meant(*all[slot])) seats.insert(slot);
    return seats;
}

/// The zones of the voters and spares, in ascending order.
inline std::vector<std::string> zones_of(situation const& s) {
    std::vector<std::string> zones;
    for (server const& each : s.servers)
        if (each.role <= server_role::spare && !each.zone.empty()) zones.push_back(each.zone);
    std::ranges::sort(zones);
    zones.erase(std::unique(zones.begin(), zones.end()), zones.end());
    return zones;
}

inline slot_set seats_in(seating const& all, std::string const& zone) {
    return seats_where(all, [&](server const& s) { return s.zone == zone; });
}

/// The facts for comparing seatings. A server that is not working counts as failed.
inline membership::voter_facts working_voters_of(seating const& all) {
    auto const working =
        seats_where(all, [](server const& s) { return s.health == server_health::working; });
    return {working, working, seats_where(all, [](server const& s) { return s.witness; })};
}

/// See `voter_facts::broken_links`.
inline std::vector<slot_set> broken_links_of(seating const& all, slot_set among) {
    return membership::find_broken_links(among, [&](std::size_t from, std::size_t to) {
        return all[from]->lacks_link_to(*all[to]);
    });
}
/// Whether one working server of these cannot connect to another.
inline bool has_broken_link(seating const& all) {
    return !broken_links_of(all, working_voters_of(all).any()).empty();
}

/// Up to how many failures the autopilot counts, because it runs on the node's executor.
inline std::size_t failures_counted(std::size_t seats) {
    return seats <= any_quorum::few_seats ? seats : 2;
}

/// Whether `voter` holds a lent vote that belongs to the zone and role of `other`.
inline bool owes_vote(server const& voter, server const& other) {
    auto const& vote = voter.lent_vote;
    auto const fits = [&](server const& s) {
        return s.witness == vote->witness && s.zone == vote->zone;
    };
    return vote && fits(other) && !fits(voter);
}

/// Whether the servers outside the list of the automatic start can commit or elect alone.
inline bool unlisted_decide(any_quorum const& quorum, seating const& all) {
    auto const unlisted = seats_where(all, [](server const& s) { return !s.is_listed; });
    return quorum.commits(unlisted) || quorum.elects(unlisted);
}

}  // namespace quorate::inline v1::piloting

#endif
