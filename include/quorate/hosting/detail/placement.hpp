// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_PLACEMENT_HPP
#define QUORATE_HOSTING_DETAIL_PLACEMENT_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <tuple>
#include <vector>

namespace quorate::inline v1::hosting {

/// The name or IP address in a host's first peer address. Empty if it tells no machines apart.
inline std::string_view machine_of(std::string_view address) {
    address = address.substr(0, address.find(','));
    auto const colon = address.rfind(':');
    auto const name = address.substr(0, colon == address.npos ? 0 : colon);
    bool const is_local = name.starts_with("127.") || name == "[::1]" || name == "localhost";
    return is_local ? std::string_view{} : name;
}

/// A host that could take a replica.
struct candidate {
    node_id id;
    std::uint64_t replicas = 0;  ///< that it has, or is about to get
    std::string_view zone{};     ///< empty: it shares its zone with no other host
    bool witness = false;
    std::string_view machine{};       ///< from `machine_of`
    std::uint64_t missing_bytes = 0;  ///< that its disk lacks for the replica
};

/// Chooses `count` hosts for new replicas of a group, or all candidates if there are fewer. `taken`
/// are the hosts of the replicas that stay. Servers come before witnesses, then the zone and then
/// the machine with the fewest replicas of this group, and then the least loaded host with room.
///
/// A hash breaks ties. By ID, six hosts would form two sets that share no group, and the leaders of
/// a failed host would go to only two others.
inline std::vector<node_id> choose_hosts(group_id group, std::vector<candidate> candidates,
                                         std::size_t count, std::vector<candidate> taken = {}) {
    auto const rank = [&](candidate const& c) {
        auto state = (group.value << 16U) + c.id.value;
        auto const sharing = [&](std::string_view candidate::*domain) {
            return (c.*domain).empty() ? 0 : std::ranges::count(taken, c.*domain, domain);
        };
        return std::tuple{
            c.witness,  sharing(&candidate::zone), sharing(&candidate::machine), c.missing_bytes,
            c.replicas, codecs::splitmix64(state)};
    };
    std::vector<node_id> chosen;
    while (chosen.size() < count && !candidates.empty()) {
        auto const best = std::ranges::min_element(candidates, {}, rank);
        chosen.push_back(best->id);
        taken.push_back(*best);
        candidates.erase(best);
    }
    return chosen;
}

}  // namespace quorate::inline v1::hosting

#endif
