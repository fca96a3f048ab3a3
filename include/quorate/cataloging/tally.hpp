// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_TALLY_HPP
#define QUORATE_CATALOGING_TALLY_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/cataloging/situation.hpp>
#include <quorate/cataloging/status.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::cataloging {

enum class group_condition : std::uint8_t {
    fine,
    unrecorded,
    destroying,
    degraded,
    leaderless,
    lost,
};

/// What one group adds to the figures of the hosts and of the status.
struct group_share {
    struct of_host {
        node_id id;
        bool is_member = false;
        bool is_planned = false;  ///< it is a member once the change in flight is done
        bool is_preferred = false;
        bool leads = false;
        bool is_needed = false;
        bool is_awaited = false;  ///< the group waits for a new replica there
    };
    group_condition condition = group_condition::fine;
    bool has_conflict = false;
    bool is_catalog = false;
    std::vector<of_host> hosts{};
    std::vector<std::string> needed_zones{};

    of_host& at(node_id id) {
        auto const found = std::ranges::find(hosts, id, &of_host::id);
        return found == hosts.end() ? hosts.emplace_back(of_host{id}) : *found;
    }
};

inline group_condition condition_of(group_view const& g) {
    using enum group_condition;
    if (!g.record) return g.replicas.empty() ? fine : unrecorded;
    if (g.is(group_state::destroyed))
        return std::ranges::all_of(g.replicas, [&](auto const& r) { return g.is_unknown(r); })
                   ? fine
                   : destroying;
    if (g.is(group_state::creating) || g.all.known.first_entries.contains(g.group)) return fine;
    if (!g.guide) return lost;
    auto const& seats = g.guide->seats;
    auto const working = static_cast<std::size_t>(std::ranges::count_if(
        seats, [&](seat const& s) { return s.votes && g.health_of(s) == seat_health::working; }));
    if (working == 0 && !g.leader) return leaderless;
    auto const wanted = g.guide->quorum.empty() ? g.wanted_voters() : 0;
    return working < std::max(wanted, group_view::voters_in(seats)) ? degraded : fine;
}

/// Adds the hosts and zones without which the group would have no quorum of working members. A
/// group that has lost its quorum needs all that are left. Precondition: it has a guide.
inline void add_needs(group_view const& g, group_share& out) {
    auto const& seats = g.guide->seats;
    auto const zone_of = [&](seat const& s) -> auto& { return g.all.host(s.who.id).record.zone; };
    auto const survives = [&](auto has_failed) {
        return g.decides(seats, g.guide->quorum, [&](seat const& s) {
            return !has_failed(s) && g.health_of(s) == seat_health::working;
        });
    };
    for (auto const& s : seats) {
        if (!s.votes || seat_health::lagging < g.health_of(s)) continue;
        out.at(s.who.id).is_needed = !survives([&](seat const& other) { return &other == &s; });
        auto const& zone = zone_of(s);
        if (!zone.empty() && std::ranges::count(out.needed_zones, zone) == 0 &&
            !survives([&](seat const& other) { return zone_of(other) == zone; }))
            out.needed_zones.push_back(zone);
    }
}

/// `planned` are the members after the change in flight; empty if there is none.
inline group_share share_of(group_view const& g, std::vector<seat> const& planned) {
    group_share out{condition_of(g),
                    std::ranges::any_of(g.replicas, [&](auto const& r) { return g.is_unknown(r); }),
                    g.is_catalog()};
    auto const& future = planned.empty() && g.guide ? g.guide->seats : planned;
    seat const* preferred = nullptr;
    for (auto const& s : future) {
        if (s.leaves) continue;
        out.at(s.who.id).is_planned = true;
        if ((preferred ? preferred->priority : 0) < s.priority) preferred = &s;
    }
    if (preferred) out.at(preferred->who.id).is_preferred = true;
    if (!g.guide) return out;
    if (g.leader) out.at(g.leader->host).leads = true;
    auto const may_vote = [&](seat const& s) { return g.health_of(s) <= seat_health::lagging; };
    bool const has_quorum = g.leader || g.decides(g.guide->seats, g.guide->quorum, may_vote);
    // Silent members may return, and the next host to be wiped may have the last other copy.
    bool const may_heal =
        has_quorum || g.decides(g.guide->seats, g.guide->quorum, [&](seat const& s) {
            return g.health_of(s) != seat_health::missing && !g.all.known.is_gone(s.who.id);
        });
    for (auto const& s : g.guide->seats) {
        auto& h = out.at(s.who.id);
        h.is_member = true;
        h.is_awaited = may_heal && (g.health_of(s) == seat_health::missing ||
                                    !g.guide->is_committed || (g.guide->has_target && !s.votes));
    }
    add_needs(g, out);
    return out;
}

/// The sums of the shares of all groups. They change with each share, so no figure needs a pass
/// over all groups.
struct tally {
    struct of_host {
        std::uint64_t members = 0;
        std::uint64_t leaders = 0;
        std::uint64_t needed_by = 0;
        std::uint64_t awaited_by = 0;
        std::uint64_t catalogs = 0;
    };

    /// Also updates the loads in `all.hosts`.
    void replace(group_share& held, group_share now, situation& all) {
        add(held, ~std::uint64_t{0}, all);
        held = std::move(now);
        add(held, 1, all);
    }
    std::uint64_t count(group_condition c) const { return conditions[static_cast<std::size_t>(c)]; }
    of_host host(node_id id) const { return hosts.contains(id) ? hosts.at(id) : of_host{}; }

    std::map<node_id, of_host> hosts;
    std::map<std::string, std::uint64_t> zones;  ///< the groups that need each
    std::array<std::uint64_t, 6> conditions{};   ///< that of `fine` has no meaning
    std::uint64_t conflicts = 0;

private:
    /// `sign` is 1 or -1, modulo 2^64.
    void add(group_share const& s, std::uint64_t sign, situation& all) {
        auto const count_if = [&](bool holds, std::uint64_t& sum) { sum += holds ? sign : 0; };
        count_if(!s.is_catalog, conditions[static_cast<std::size_t>(s.condition)]);
        count_if(s.has_conflict, conflicts);
        for (auto const& zone : s.needed_zones) zones[zone] += sign;
        for (auto const& h : s.hosts) {
            auto& sums = hosts[h.id];
            count_if(h.is_needed, sums.needed_by);
            count_if(h.is_awaited, sums.awaited_by);
            count_if(h.is_member || h.is_planned, s.is_catalog ? sums.catalogs : sums.members);
            if (s.is_catalog) continue;
            count_if(h.leads, sums.leaders);
            count_if(h.is_planned, all.hosts[h.id].replicas);
            count_if(h.is_preferred, all.hosts[h.id].preferred);
        }
    }
};

}  // namespace quorate::inline v1::cataloging

#include <quorate/macros/pop.hpp>

#endif
