// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_PREFERRED_LEADER_HPP
#define QUORATE_HOSTING_PREFERRED_LEADER_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <vector>

namespace quorate::inline v1 {

/// Gives priority 1 to one voter of `quorum` and 0 to all other members, so that each host leads
/// an equal share of its groups. It never chooses a witness. `Member` is `first_member` or
/// `wanted_member`.
///
/// The voter is the one with the highest hash of group and id. Replacing another member therefore
/// changes the preferred leader only in favor of the new member.
template <class Member, class Quorum>
void spread_leader(group_id group, std::vector<Member>& members, Quorum const& quorum) {
    auto const rank = [&](node_id id) -> std::uint64_t {
        if constexpr (requires { members.front().witness; })
            for (Member const& m : members)
                if (m.id == id && m.witness) return 0;
        auto state = group.value;
        state = codecs::splitmix64(state) ^ id.value;
        return codecs::splitmix64(state);
    };
    auto const& voters = quorum.members();
    auto const best = std::ranges::max_element(voters, {}, rank);
    for (Member& m : members) m.priority = best != std::ranges::end(voters) && m.id == *best;
}

}  // namespace quorate::inline v1

#endif
