// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_ZONE_COPIES_HPP
#define QUORATE_PILOTING_DETAIL_ZONE_COPIES_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/quorum_system.hpp>
#include <utility>
#include <vector>

/// What a move of seats means for the zones that hold a write. Pure.
namespace quorate::inline v1::piloting {

/// In how many zones a write is after the seats have moved from `now` to `next`, counted up to
/// `most`. A spare without a zone may be in any zone, if it takes the seat of a voter that had one.
/// A seat that a witness has lent counts as the witness's while exposed, so that it can return.
inline membership::copy_count zone_copies(any_quorum const& quorum, seating const& now,
                                          seating const& next, std::size_t most) {
    slot_set anywhere;
    for (std::size_t slot = 0; slot < now.size(); ++slot)
        if (next[slot]->zone.empty() && !now[slot]->zone.empty()) anywhere.insert(slot);
    std::vector<slot_set> zones;
    for (std::size_t slot = 0; slot < next.size(); ++slot) {
        auto zone =
            next[slot]->zone.empty() ? anywhere : seats_in(next, next[slot]->zone) | anywhere;
        zone.insert(slot);
        zones.push_back(zone);
    }
    auto const count = [&](slot_set witnesses) {
        return membership::count_copies(quorum, slot_set::first(now.size()), witnesses, zones,
                                        most);
    };
    auto const witnesses = working_voters_of(next).witnesses;
    auto const lent =
        seats_where(now, [](server const& s) { return s.lent_vote && s.lent_vote->witness; });
    auto copies = count(witnesses);
    if (!(lent - witnesses).empty()) copies.while_exposed = count(witnesses | lent).while_exposed;
    return copies;
}

/// The lent votes after the seats have moved. A vote need not return from a holder that has the
/// same role, and is the only voter in its zone (rule: autopilot-keeps-copies). That
/// settles a vote that its zone has lent in the other direction, too.
inline std::vector<membership::lent_vote> lent_votes_after(seating const& now,
                                                           seating const& next) {
    std::vector<membership::lent_vote> all;
    std::vector<std::pair<membership::lent_vote, server const*>> staying;
    for (std::size_t slot = 0; slot < now.size(); ++slot) {
        server const& from = *now[slot];
        server const& to = *next[slot];
        bool const moves = &from != &to;
        if (!from.lent_vote && !(moves && from.is_failing())) continue;
        auto vote = from.lent_vote.value_or(membership::lent_vote{{}, from.zone, from.witness});
        vote.holder = to.id;
        bool const is_alone = moves && !to.zone.empty() && seats_in(next, to.zone).size() == 1;
        bool const has_role = vote.witness == to.witness;
        if (has_role && (vote.zone.empty() || vote.zone == to.zone)) continue;
        if (has_role && is_alone) staying.emplace_back(std::move(vote), &to);
        else all.push_back(std::move(vote));
    }
    for (auto const& stays : staying) {
        auto const opposite = std::ranges::find_if(all, [&](membership::lent_vote const& v) {
            server const& holder = **std::ranges::find(next, v.holder, &server::id);
            return v.zone == stays.second->zone && holder.zone == stays.first.zone &&
                   v.witness == stays.first.witness && v.witness == holder.witness;
        });
        if (opposite != all.end()) all.erase(opposite);
    }
    return all;
}

}  // namespace quorate::inline v1::piloting

#endif
