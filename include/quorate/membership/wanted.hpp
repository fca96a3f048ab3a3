// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_WANTED_HPP
#define QUORATE_MEMBERSHIP_WANTED_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::membership {

/// The electorate that is wanted, with a store for each member. `store_of(id)` gives the store of a
/// node that is no member yet, or nothing if that is not known; the member then has no store.
/// Member numbers are not given here.
template <class Quorum, class StoreOf>
[[gnu::cold]] electorate<Quorum> name_stores(wanted_membership<Quorum> const& w,
                                             configuration<Quorum> const& now, StoreOf store_of) {
    electorate<Quorum> e{w.quorum, {}};
    for (wanted_member const& m : w.members) {
        auto const* known = now.current.find(m.id);
        auto store = m.store;
        if (!store && known) store = known->who.store;
        if (!store) store = store_of(m.id).value_or(incarnation{});
        e.members.push_back({{m.id, store},
                             m.address.empty() && known ? known->address : m.address,
                             {},
                             m.priority});
    }
    std::ranges::sort(e.members, {}, [](member const& m) { return m.who.id; });
    if (*w.source == system_source::pending) {
        e.sole_voter = now.current.sole_voter;
    } else if (*now.current.sole_voter && w.quorum == now.current.quorum &&
               *w.source != system_source::given) {
        auto const seats = id_list::make(e.quorum.members());
        if (!seats || e.held() != seats->all()) e.sole_voter = now.current.sole_voter;
    }
    auto const voters = e.voters();
    for (member const& m : e.members) {
        auto const& wanted = *std::ranges::find(w.members, m.who.id, &wanted_member::id);
        auto p = now.current.placement_of(m.who.id);
        bool const votes = std::ranges::find(voters, p.id) != std::ranges::end(voters);
        p = {p.id, wanted.zone.value_or(p.zone), wanted.spare.value_or(p.spare && !votes)};
        if (p.spare || !p.zone.empty()) e.placements.push_back(std::move(p));
    }
    bool const keeps_votes = w.lent_votes->empty() && w.quorum == now.current.quorum;
    for (lent_vote const& v : keeps_votes ? now.current.lent_votes() : *w.lent_votes) {
        auto const id = lender_of(v.holder);
        auto at = e.placements.begin();
        while (at != e.placements.end() && at->id < id) ++at;
        bool const is_free = id && !e.find(id) && (at == e.placements.end() || at->id != id);
        if (is_free && e.placements.size() < members_max && (v.witness || !v.zone.empty()))
            e.placements.insert(at, {id, v.zone, v.witness});
    }
    e.autopilot_paused = w.autopilot_paused.value_or(now.current.autopilot_paused);
    return e;
}

/// Gives a member that the leader has asked, because it is new or has a new store or address, the
/// zone that it announces, unless the caller has chosen another zone than the stored one. Fails if
/// the caller counts on a voter's stored zone, because the quorum system may have been made for it.
template <class Quorum>
[[gnu::cold]] failure take_announced_zone(wanted_member& m, std::string const& announced,
                                          electorate<Quorum> const& now) {
    auto const* const known = now.find(m.id);
    auto const stored = now.placement_of(m.id).zone;
    if (announced.empty() || (m.zone && (!known || *m.zone != stored))) return {};
    if (!std::is_same_v<Quorum, majority> && m.zone && !stored.empty() && stored != announced &&
        now.is_voter(known->who))
        return {errc::configuration_invalid,
                codecs::concat({"membership change: node ", m.id.value, " announces zone ",
                                announced, ", but the change counts it in zone ", stored,
                                "; start it there, or accept the new zone with `quoratectl "
                                "replace`, or in its wanted_member"})};
    m.zone = announced;
    return {};
}

/// Fails if a store in `named`, the result of `name_stores`, has another role than is wanted
/// (rule: role-is-for-life).
template <class Quorum>
[[gnu::cold]] failure check_roles(wanted_membership<Quorum> const& w,
                                  electorate<Quorum> const& named) {
    for (wanted_member const& m : w.members) {
        auto const store = named.find(m.id)->who.store;
        if (!store || is_witness(store) == m.witness) continue;
        return {errc::configuration_invalid,
                codecs::concat({"membership change: node ", m.id.value,
                                m.witness ? " is not a witness; list it as a server"
                                          : " is a witness; list it as one",
                                ", or start it in the other role with an empty directory, and "
                                "add or replace it then"})};
    }
    return {};
}

/// `make_plan`, where `adjust(electorate&)` may first change or refuse the wanted electorate.
template <term_policy Terms, class Quorum, class Adjust>
std::variant<plan<Quorum>, failure> make_adjusted_plan(membership_report<Quorum> const& now,
                                                       wanted_membership<Quorum> const& wanted,
                                                       Adjust adjust) {
    if (now.configuration.target)
        return failure{errc::change_in_progress,
                       "another membership change is in progress; wait for it to finish"};
    auto next = name_stores(wanted, now.configuration, [&](node_id id) {
        bool const witness = std::ranges::find(wanted.members, id, &wanted_member::id)->witness;
        return std::optional{incarnation{witness ? witness_mark : 1, id.value}};
    });
    if (auto bad = check_roles(wanted, next)) return bad;
    if (failure bad = adjust(next)) return bad;
    return make_plan<Terms>(now.configuration, next, era{{1, 1}, wanted.level});
}

/// The steps that the wanted change would take, or why it would be refused: to look before asking
/// for it. Appends and sends nothing. A new node has not told its store yet, so a made-up one
/// stands for it. It does not know `node_options::rule`. Errors: change_in_progress,
/// configuration_invalid.
template <term_policy Terms, class Quorum>
std::variant<plan<Quorum>, failure> make_plan(membership_report<Quorum> const& now,
                                              wanted_membership<Quorum> const& wanted) {
    return membership::make_adjusted_plan<Terms>(now, wanted, [](auto&) { return failure{}; });
}

}  // namespace quorate::inline v1::membership

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
