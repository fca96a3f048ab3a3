// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_PLACEMENT_HPP
#define QUORATE_HOSTING_PLACEMENT_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/splitmix64.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <tuple>
#include <vector>

namespace quorate::inline v1::hosting {

/// A host that could take a replica.
struct candidate {
    node_id id;
    std::uint64_t replicas = 0;  ///< that it has, or is about to get
    std::string_view zone{};     ///< empty: it shares its zone with no other host
    bool witness = false;
};

/// Chooses `count` hosts for new replicas of a group, or all candidates if there are fewer. `zones`
/// are those of the replicas that stay. Servers come before witnesses, then the zone with the
/// fewest replicas of this group, and then the least loaded host.
///
/// A hash breaks ties. By ID, six hosts would form two sets that share no group, and the leaders of
/// a failed host would go to only two others.
inline std::vector<node_id> choose_hosts(group_id group, std::vector<candidate> candidates,
                                         std::size_t count,
                                         std::vector<std::string_view> zones = {}) {
    auto const rank = [&](candidate const& c) {
        auto state = (group.value << 16U) + c.id.value;
        return std::tuple{c.witness, c.zone.empty() ? 0 : std::ranges::count(zones, c.zone),
                          c.replicas, codecs::splitmix64(state)};
    };
    std::vector<node_id> chosen;
    while (chosen.size() < count && !candidates.empty()) {
        auto const best = std::ranges::min_element(candidates, {}, rank);
        chosen.push_back(best->id);
        zones.push_back(best->zone);
        candidates.erase(best);
    }
    return chosen;
}

}  // namespace quorate::inline v1::hosting

#endif
