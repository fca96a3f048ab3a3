// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_MARGIN_REPORT_HPP
#define QUORATE_PILOTING_DETAIL_MARGIN_REPORT_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/quorum_system.hpp>
#include <string>

/// What the autopilot reports of the failures that a cluster survives. Pure.
namespace quorate::inline v1::piloting {

/// Sets the fields of the status that say what the cluster survives now.
inline void report_margin(situation const& s, autopilot_status& status) {
    using membership::loss_effect;
    auto const& rule = s.deciding ? *s.deciding : s.quorum;
    seating voters;
    for (node_id const id : rule.seats) voters.push_back(s.member(id));
    if (std::ranges::count(voters, nullptr) != 0) return;
    auto facts = working_voters_of(voters);
    facts.electing =
        facts.electing | seats_where(voters, [](server const& v) { return v.can_vote; });
    facts.broken_links = broken_links_of(voters, facts.any());
    if (s.is_exposed)
        facts.newest = membership::sure_holders(
            rule, seats_where(voters, [](server const& v) { return v.has_newest && !v.witness; }),
            seats_where(voters, [](server const& v) { return v.leads; }));
    auto const survived = [&](membership::harm which) {
        return static_cast<std::uint32_t>(
            margin_of(rule, facts, which, {}, failures_counted(voters.size())).survived);
    };
    status.failures_survived = survived(&loss_effect::stops_writes);
    auto disks = survived(&loss_effect::loses_writes);
    // A silent voter may have returned, and made a smaller commit quorum than the others can.
    if (auto const all = slot_set::first(voters.size()); all != facts.any()) {
        auto const copies = membership::count_copies(rule, all, facts.witnesses, {}, disks + 1);
        disks = std::min(disks, static_cast<std::uint32_t>(copies.while_protected - 1));
    }
    status.disk_losses_survived = disks;
    for (auto const& zone : zones_of(s)) {
        auto const effect = effect_of_loss(rule, facts, seats_in(voters, zone));
        (effect.stops_writes ? status.zones_needed : status.zones_survived).push_back(zone);
        if (effect.loses_writes) status.zones_with_only_copy->push_back(zone);
    }
}

/// Why the voters survive less than the working servers would allow; empty if they do not, or if a
/// voter is in trouble. Another system than a majority is the operator's choice, so it counts only
/// if a spare could help.
inline std::string why_margin_is_unused(situation const& s, autopilot_status const& status) {
    std::size_t servers = 0;
    std::size_t with_data = 0;
    situation working;
    auto const seats = seating_of(s);
    bool has_idle_zone = false;
    for (server const& each : s.servers) {
        bool const works = each.health == server_health::working;
        if (each.role == server_role::voter && !works) return "";
        if (server_role::spare < each.role || !works) continue;
        ++servers;
        with_data += each.witness ? 0U : 1U;
        working.servers.push_back(each);
        has_idle_zone = has_idle_zone || (!each.zone.empty() && seats_in(seats, each.zone).empty());
    }
    if (seats.empty() || s.is_exposed || servers < 3 || with_data < 2) return "";
    if (has_broken_link(seats)) return "";
    if (seats.size() < servers && status.failures_survived == 0)
        return "the cluster survives no failure, and the autopilot adds no voters; give spares "
               "votes with `quoratectl promote` or `system`";
    if (seats.size() < servers && seats.size() % 2 == 0 && s.quorum.is_majority())
        return "one more voter would let the cluster survive one more failure; give a spare a vote "
               "with `quoratectl promote`";
    if (status.zones_needed.empty() || zones_of(working).size() < 3) return "";
    std::erase_if(working.servers, [](server const& each) { return each.witness; });
    if (zones_of(working).size() < 2 || !(has_idle_zone || s.quorum.is_majority())) return "";
    return codecs::concat(
        {"the cluster stops without zone ", status.zones_needed.front(),
         ", although its servers are in three or more zones; see `quoratectl advise`"});
}

/// Names a working member that this working member cannot connect to; empty if there is none.
inline std::string missing_link_text(situation const& s, server const& from) {
    if (from.health != server_health::working) return "";
    for (node_id const id : from.missing_links)
        if (auto const* const to = s.member(id); to && to->health == server_health::working)
            return codecs::concat(
                {"it has no link to node ", id.value, "; the logs of both have the reason"});
    return "";
}

/// What a voter's note says of its lent vote; empty if it holds none, or if no member awaits it.
inline std::string lent_vote_text(situation const& s, server const& voter) {
    auto const awaits = [&](server const& other) {
        return other.role == server_role::spare && other.is_failing() && owes_vote(voter, other);
    };
    if (!voter.lent_vote || std::ranges::none_of(s.servers, awaits)) return "";
    auto const& vote = *voter.lent_vote;
    return codecs::concat({"it votes until a ", vote.witness ? "witness" : "server",
                           vote.zone.empty() ? "" : " in zone ", vote.zone, " can take over"});
}

}  // namespace quorate::inline v1::piloting

#endif
