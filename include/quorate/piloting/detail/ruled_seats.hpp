// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_RULED_SEATS_HPP
#define QUORATE_PILOTING_DETAIL_RULED_SEATS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/node/start.hpp>
#include <quorate/piloting/detail/change.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <string>
#include <utility>
#include <vector>

/// How the autopilot keeps a cluster on its program's rule while voters and zones change.
namespace quorate::inline v1::piloting {

/// Whether the quorum system was made by the program's rule for this member's stored zone.
inline bool counts_on_zone(situation const& s, server const& member) {
    return s.rule && member.role == server_role::voter && !member.zone.empty();
}

/// These members as the rule sees them after a change. Precondition: the change keeps them.
inline std::vector<first_member> voters_after(situation const& s, change& c,
                                              std::vector<node_id> const& ids) {
    std::vector<first_member> voters;
    for (node_id const id : ids) {
        auto const* const now = s.member(id);
        assert(now);
        voters.push_back({id, {}, 0, now->witness, false, c.member(id).zone.value_or(now->zone)});
    }
    return voters;
}

struct ruled_seating {
    std::string encoded;  ///< the rule's value
    any_quorum quorum;    ///< the same, with the slots of the seating; it only answers for sets
    /// It decides like the present system with the new servers in its seats.
    bool is_renaming = true;
};

/// The rule's value for these servers. Nothing if there is none, or if those of them that work
/// would be no quorum. Precondition: `s.rule` is set.
inline std::optional<ruled_seating> ruled_seating_of(situation const& s, seating const& all) {
    assert(s.rule);
    std::vector<first_member> voters;
    for (server const* const v : all)
        voters.push_back({v->id, v->address, v->priority, v->witness, false, v->zone});
    auto value = s.rule(voters);
    if (!value) return std::nullopt;
    std::vector<node_id> ids;
    std::vector<std::size_t> slots;
    auto const& ruled_ids = value->quorum.seats;
    for (server const* const v : all) {
        ids.push_back(v->id);
        slots.push_back(
            static_cast<std::size_t>(std::ranges::find(ruled_ids, v->id) - ruled_ids.begin()));
    }
    auto decides = [slots, q = std::move(value->quorum)](question which, slot_set seats) {
        slot_set mapped;
        for (std::size_t slot = 0; slot < slots.size(); ++slot)
            if (seats.contains(slot)) mapped.insert(slots[slot]);
        return q.answer(which, mapped);
    };
    ruled_seating ruled{std::move(value->encoded), {std::move(ids), std::move(decides), {}, {}}};
    auto const& next = ruled.quorum;
    auto const working = seats_where(all, [](server const& v) { return !v.is_failing(); });
    if (!next.commits(working) || !next.elects(working)) return std::nullopt;
    for (std::uint64_t bits = 0; ruled.is_renaming && bits >> all.size() == 0; ++bits) {
        slot_set const seats{bits};
        ruled.is_renaming = s.quorum.commits(seats) == next.commits(seats) &&
                            s.quorum.elects(seats) == next.elects(seats);
    }
    return ruled;
}

/// The system that would decide with these servers in the seats.
inline any_quorum quorum_with(situation const& s, seating const& all) {
    auto ruled = s.rule ? ruled_seating_of(s, all) : std::nullopt;
    if (ruled) return std::move(ruled->quorum);
    return s.quorum;
}

}  // namespace quorate::inline v1::piloting

#endif
