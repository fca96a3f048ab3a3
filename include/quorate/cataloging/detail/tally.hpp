// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_TALLY_HPP
#define QUORATE_CATALOGING_DETAIL_TALLY_HPP

#include <algorithm>
#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/cataloging/detail/margins.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/cataloging/status.hpp>
#include <string>
#include <utility>
#include <vector>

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
        bool is_awaited = false;   ///< the group waits for a new replica there
        bool is_unfilled = false;  ///< the group runs, and this host's vote has no replica
        bool has_sole_copy = false;
        std::uint64_t bytes = 0;     ///< of a member's replica
        std::uint64_t incoming = 0;  ///< as in `host_view`
        std::uint64_t outgoing = 0;
    };
    group_condition condition = group_condition::fine;
    bool has_conflict = false;
    bool is_catalog = false;
    std::vector<of_host> hosts{};
    std::vector<std::string> needed_zones{};
    std::vector<std::string> sole_copy_zones{};
    bool is_weakened = false;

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
    auto const votes = group_view::voters_in(seats) + g.guide->vacant->size();
    return working < std::max(wanted, votes) ? degraded : fine;
}

/// Adds what the loss of each host and zone would do. A group that has lost its quorum needs all
/// that are left, even silent ones. Precondition: it has a guide.
inline void add_margins(group_view const& g, group_share& out) {
    assert(g.guide);
    auto const& seats = g.guide->seats;
    seat_rule const rule{g.all.quorums, *g.guide};
    auto facts = present_facts(g, rule);
    auto const stored =
        seat_rule::select(seats, [&](seat const& s) { return g.may_have_store(s); });
    bool const has_stopped = membership::effect_of_loss(rule, facts, {}).stops_writes;
    auto const judged =
        rule.voters() &
        (has_stopped ? stored : seat_rule::select(seats, [&](seat const& s) { return g.runs(s); }));
    if (has_stopped && !g.leader) facts.stored = stored & seat_rule::select(seats, &seat::votes);
    slot_set in_judged_zones;
    for (auto const& s : seats) {
        auto const own = seat_rule::select(seats, [&](seat const& other) { return &other == &s; });
        if ((own & judged).empty()) continue;
        auto const alone = membership::effect_of_loss(rule, facts, own);
        out.at(s.who.id).is_needed = alone.stops_writes || alone.loses_writes;
        out.at(s.who.id).has_sole_copy = alone.loses_writes;
        auto const& host = g.all.host(s.who.id);
        auto const zone = seats_near(g.all, seats, host) - in_judged_zones;
        if (zone.empty()) continue;
        in_judged_zones = in_judged_zones | zone;
        auto const together = membership::effect_of_loss(rule, facts, zone);
        if (together.stops_writes || together.loses_writes)
            out.needed_zones.push_back(host.record.zone);
        if (together.loses_writes) out.sole_copy_zones.push_back(host.record.zone);
    }
    out.is_weakened =
        !g.is_catalog() && !g.guide->has_target && is_weakened(g, rule, facts.committing);
}

/// Adds the members, and the hosts that must not become ready yet. Precondition: it has a guide.
inline void add_members(group_view const& g, group_share& out) {
    assert(g.guide);
    auto const& guide = *g.guide;
    bool const has_quorum = g.leader || may_elect(g, [&](seat const& s) { return g.runs(s); });
    // The next host to be wiped may have the last other copy.
    bool const may_heal = g.may_be_misjudged || !is_beyond_repair(g);
    for (auto const& s : guide.seats) {
        auto& h = out.at(s.who.id);
        bool const is_new = guide.has_target && !s.votes;
        bool const is_readmitted = is_new && std::ranges::count(*guide.vacant, s.who.id) != 0;
        h.is_member = true;
        h.is_awaited = may_heal && (g.lacks(s) || !guide.is_committed || is_new);
        h.is_unfilled = has_quorum && ((s.votes && g.lacks(s)) || is_readmitted);
    }
    // Until the last step of a change is committed, an election may still need the old voters.
    for (auto const& r : g.replicas) {
        if (guide.is_committed || !may_heal || r.cluster != g.uuid || !r.has_target) continue;
        for (auto const& s : r.seats)
            if (s.votes && g.lacks(s)) out.at(s.who.id).is_awaited = true;
    }
    if (guide.has_target ||
        (guide.quorum.empty() && g.wanted_voters() <= group_view::voters_in(guide.seats)))
        return;
    for (auto const id : *guide.vacant)
        out.at(id).is_unfilled = has_quorum && g.all.host(id).is_active();
}

/// Adds what the replicas take on their disks. The reports show the changes that an operator or an
/// earlier leader has begun. Precondition: it has a guide, and `is_planned` is set.
inline void add_bytes(group_view const& g, std::vector<seat> const& planned, group_share& out) {
    assert(g.guide);
    auto const receive = [&](node_id id) {
        out.at(id).incoming = g.all.host(id).disk.cost_of(g.bytes_on(id));
    };
    bool const is_changing =
        g.guide->has_target && (g.leader || may_elect(g, [&](seat const& s) { return g.runs(s); }));
    for (auto const& s : g.guide->seats) {
        out.at(s.who.id).bytes = g.bytes_on(s.who.id);
        if (is_changing && !s.votes && !s.leaves) receive(s.who.id);
    }
    for (auto const& s : planned)
        if (g.is_newcomer(s)) receive(s.who.id);
    for (auto const& r : g.replicas)
        if (g.leader && r.cluster == g.uuid && g.all.host(r.host).disk.is_known() &&
            !out.at(r.host).is_planned)
            out.at(r.host).outgoing = g.all.host(r.host).disk.footprint_of(g.bytes_on(r.host));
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
        out.at(s.who.id).is_unfilled = !g.guide && g.is(group_state::live) && !s.who.store;
        if ((preferred ? preferred->priority : 0) < s.priority) preferred = &s;
    }
    if (preferred) out.at(preferred->who.id).is_preferred = true;
    if (!g.guide) return out;
    if (g.leader) out.at(g.leader->host).leads = true;
    add_members(g, out);
    add_margins(g, out);
    add_bytes(g, planned, out);
    // A host without room for this replica would never become ready for its other groups.
    for (auto& h : out.hosts) h.is_unfilled = h.is_unfilled && g.has_room(h.id);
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
        std::uint64_t unfilled = 0;
        std::uint64_t sole_copies = 0;
        std::uint64_t bytes = 0;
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
    std::map<std::string, std::uint64_t> sole_copy_zones;
    std::array<std::uint64_t, 6> conditions{};  ///< that of `fine` has no meaning
    std::uint64_t conflicts = 0;
    std::uint64_t weakened = 0;

private:
    /// `sign` is 1 or -1, modulo 2^64.
    void add(group_share const& s, std::uint64_t sign, situation& all) {
        auto const count_if = [&](bool holds, std::uint64_t& sum) { sum += holds ? sign : 0; };
        count_if(!s.is_catalog, conditions[static_cast<std::size_t>(s.condition)]);
        count_if(s.has_conflict, conflicts);
        for (auto const& zone : s.needed_zones) zones[zone] += sign;
        for (auto const& zone : s.sole_copy_zones) sole_copy_zones[zone] += sign;
        count_if(s.is_weakened, weakened);
        for (auto const& h : s.hosts) {
            auto& sums = hosts[h.id];
            count_if(h.is_needed, sums.needed_by);
            count_if(h.is_awaited, sums.awaited_by);
            count_if(h.is_unfilled, sums.unfilled);
            count_if(h.has_sole_copy, sums.sole_copies);
            count_if(h.is_member || h.is_planned, s.is_catalog ? sums.catalogs : sums.members);
            count_if(s.is_catalog && h.is_planned, all.hosts[h.id].catalogs);
            if (s.is_catalog) continue;
            count_if(h.leads, sums.leaders);
            count_if(h.is_planned, all.hosts[h.id].replicas);
            count_if(h.is_preferred, all.hosts[h.id].preferred);
            sums.bytes += sign * h.bytes;
            all.hosts[h.id].incoming += sign * h.incoming;
            all.hosts[h.id].outgoing += sign * h.outgoing;
        }
    }
};

}  // namespace quorate::inline v1::cataloging

#endif
