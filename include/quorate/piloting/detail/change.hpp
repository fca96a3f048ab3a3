// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_CHANGE_HPP
#define QUORATE_PILOTING_DETAIL_CHANGE_HPP

#include <algorithm>
#include <cassert>
#include <quorate/membership/report.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/quorums/renaming.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::piloting {

/// A membership change. The quorum system stays the same, except for `seats` or `system`.
struct change {
    autopilot_action action{};
    std::string reason{};                  ///< one line: what it does, and why
    std::vector<wanted_member> members{};  ///< all members afterwards
    std::vector<renaming> seats{};
    std::vector<node_id> relies_on{};  ///< if it fails, these servers are not tried for a while
    std::vector<membership::lent_vote> lent_votes{};  ///< all of them afterwards, if seats move
    std::string system{};                             ///< see `voter_set::encoded`
    bool needs_warning = false;
    system_source source{};

    /// Precondition: the ID is a member's.
    wanted_member& member(node_id id) {
        auto const at = std::ranges::find(members, id, &wanted_member::id);
        assert(at != members.end());
        return *at;
    }
};

}  // namespace quorate::inline v1::piloting

#endif
