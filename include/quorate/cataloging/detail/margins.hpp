// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_MARGINS_HPP
#define QUORATE_CATALOGING_DETAIL_MARGINS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <quorate/cataloging/detail/creation.hpp>
#include <quorate/cataloging/detail/seat_rule.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/membership/detail/failure_margin.hpp>
#include <string_view>
#include <tuple>
#include <vector>

/// Collects from the reports the facts that membership/detail/failure_margin.hpp judges. Pure.
namespace quorate::inline v1::cataloging {

/// `&host_condition::zone` or `&host_condition::machine`.
using failure_domain = std::string_view (host_condition::*)() const;

/// The seats in the zone, or on the machine, of that host; none if that has no name.
inline slot_set seats_near(situation const& all, std::vector<seat> const& seats,
                           host_condition const& h, failure_domain domain = &host_condition::zone) {
    auto const name = (h.*domain)();
    if (name.empty()) return {};
    return seat_rule::select(seats,
                             [&](seat const& s) { return (all.host(s.who.id).*domain)() == name; });
}
/// The sets of two or more seats that fail together.
inline std::vector<slot_set> shared_domains(situation const& all, std::vector<seat> const& seats,
                                            failure_domain domain = &host_condition::zone) {
    std::vector<slot_set> shared;
    for (auto const& s : seats)
        if (auto const together = seats_near(all, seats, all.host(s.who.id), domain);
            1 < together.size() && std::ranges::count(shared, together) == 0)
            shared.push_back(together);
    return shared;
}

/// The facts if exactly the voters in `up` work, and are up to date.
inline membership::voter_facts assume_working(std::vector<seat> const& seats,
                                              slot_set up = slot_set::first(seat_rule::slots_max)) {
    up = up & seat_rule::select(seats, &seat::votes);
    return {up, up, seat_rule::select(seats, &seat::witness)};
}

/// Where this member's log ends; none unless it runs without a leader.
inline log_id log_end_of(group_view const& g, seat const& s) {
    return g.runs(s) ? *g.on(s.who.id)->log_end : log_id{};
}

/// The facts as they are now. Precondition: the group has a guide, and `rule` is the guide's.
inline membership::voter_facts present_facts(group_view const& g, seat_rule const& rule) {
    assert(g.guide);
    auto const& seats = g.guide->seats;
    auto const voters = [&](auto holds) { return seat_rule::select(seats, holds) & rule.voters(); };
    auto const working =
        voters([&](seat const& s) { return g.health_of(s) == seat_health::working; });
    auto const following =
        voters([&](seat const& s) { return g.runs(s) && *g.on(s.who.id)->follows; });
    membership::voter_facts facts{working, working | following, voters(&seat::witness)};
    facts.broken_links =
        membership::find_broken_links(facts.any(), [&](std::size_t from, std::size_t to) {
            auto const& missing = g.all.host(seats[from].who.id).missing_links;
            return std::ranges::count(missing, seats[to].who.id) != 0;
        });
    if (g.leader) {
        // Reports have no positions that change with each write, so only the leader is certain.
        if (*g.leader->is_exposed)
            facts.newest =
                seat_rule::select(seats, [&](seat const& s) { return s.who.id == g.leader->host; });
    } else if (facts.any().empty()) {
        log_id longest;
        for (auto const& s : seats)
            if (s.votes && !s.witness) longest = std::max(longest, log_end_of(g, s));
        facts.newest = voters(
            [&](seat const& s) { return !s.witness && g.runs(s) && log_end_of(g, s) == longest; });
    } else if (!facts.witnesses.empty()) {
        facts.newest.emplace();
    }
    return facts;
}

/// Whether the members for which `is_up(seat const&)` holds may commit, and elect one of their
/// servers. No voter elects a server with a shorter log. Precondition: the group has a guide.
template <class Predicate>
bool may_elect(group_view const& g, Predicate is_up) {
    assert(g.guide);
    auto const& seats = g.guide->seats;
    membership::voter_facts facts{seat_rule::select(seats, is_up), {}};
    // These sets are nested, so their union is the votes for the server with the longest log.
    for (auto const& candidate : seats) {
        if (candidate.witness || !is_up(candidate)) continue;
        auto const end = log_end_of(g, candidate);
        auto const grants = [&](seat const& s) { return !end.index || log_end_of(g, s) <= end; };
        facts.electing = facts.electing | (facts.committing & seat_rule::select(seats, grants));
    }
    return !membership::effect_of_loss(seat_rule{g.all.quorums, *g.guide}, facts, {}).stops_writes;
}

/// Whether a group cannot have a leader again, even if its silent hosts return.
inline bool is_beyond_repair(group_view const& g) {
    return g.guide && !g.leader &&
           !may_elect(g, [&](seat const& s) { return g.may_have_store(s); });
}

/// How many more of its hosts may fail, up to three. Precondition: the group has a guide.
inline std::size_t failures_survived(group_view const& g) {
    assert(g.guide);
    seat_rule const rule{g.all.quorums, *g.guide};
    return membership::margin_of(rule, present_facts(g, rule),
                                 &membership::loss_effect::stops_writes, {}, 3)
        .survived;
}

/// Compares placements: by the failures of hosts that they survive, then by whether writes are in
/// two zones, and then by whether they survive a zone and a machine.
inline auto strength_of(situation const& all, std::vector<seat> const& seats, seat_rule const& rule,
                        membership::voter_facts const& facts) {
    using membership::loss_effect;
    auto const survived = [&](membership::harm which, failure_domain domain) {
        return membership::margin_of(rule, facts, which, shared_domains(all, seats, domain), 1)
            .survived;
    };
    return std::tuple{
        membership::margin_of(rule, facts, &loss_effect::stops_writes, {}, 3).survived,
        survived(&loss_effect::loses_writes, &host_condition::zone),
        survived(&loss_effect::stops_writes, &host_condition::zone),
        survived(&loss_effect::stops_writes, &host_condition::machine)};
}

/// See `catalog_counts::weakened`. Precondition: the group has a guide, and `rule` is the guide's.
inline bool is_weakened(group_view const& g, seat_rule const& rule, slot_set working) {
    assert(g.guide);
    auto const& seats = g.guide->seats;
    auto const voters = group_view::voters_in(seats) + g.guide->vacant->size();
    bool const is_majority = g.guide->quorum.empty();
    auto const wanted = is_majority ? std::max(voters, g.wanted_voters()) : voters;
    if (wanted <= static_cast<std::size_t>(working.size()) &&
        (!is_majority || (shared_domains(g.all, seats).empty() &&
                          shared_domains(g.all, seats, &host_condition::machine).empty())))
        return false;
    std::vector<seat> best;
    add_seats(g, best, wanted,
              [](node_id, host_view const& h) { return h.health == host_health::working; });
    // Only the operator knows where the votes of another system belong.
    if (!is_majority) return best.size() == wanted;
    while (!best.empty() && !g.decides(best, {}, [](seat const& s) { return !s.witness; }))
        best.pop_back();
    return strength_of(g.all, seats, rule, assume_working(seats, working)) <
           strength_of(g.all, best, {g.all.quorums, best, {}}, assume_working(best));
}

}  // namespace quorate::inline v1::cataloging

#endif
