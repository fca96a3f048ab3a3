// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_FALLBACK_TARGET_HPP
#define QUORATE_MEMBERSHIP_DETAIL_FALLBACK_TARGET_HPP

#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <utility>

/// The membership to which a fallback leads, for the core and for a dry run. Pure.
namespace quorate::inline v1::membership {

/// The same members with another system. Those that it lacks become learners.
template <class Quorum>
[[gnu::cold]] electorate<Quorum> with_system(electorate<Quorum> const& now, Quorum const& system) {
    electorate<Quorum> next{system, now.members, {}, now.autopilot_paused};
    for (member const& m : now.members) {
        auto place = now.placement_of(m.who.id);
        place.spare = place.spare && !next.is_voter(m.who);
        if (place.spare || !place.zone.empty()) next.placements.push_back(std::move(place));
    }
    next.rule_digest = now.rule_digest;  // if there is one, the plan computes it anew
    return next;
}

/// The error of every fallback if the term policy lacks `elections_must_meet`.
[[gnu::cold]] inline failure distinct_terms_refusal() {
    return {errc::configuration_invalid,
            "fall back: with distinct terms, two election quorums need not share a node, so "
            "they cannot commit; start the lost servers, or recover the lost quorum"};
}

}  // namespace quorate::inline v1::membership

#endif
