// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_PLACEMENT_HPP
#define QUORATE_MEMBERSHIP_DETAIL_PLACEMENT_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::membership {

/// Where a member runs, and whether it may take a voter's place (doc/autopilot.md).
struct placement {
    node_id id;
    std::string zone{};  ///< empty if unknown
    bool spare = false;  ///< it has no vote, and the autopilot may give it one
    friend bool operator==(placement const&, placement const&) = default;
};

/// The vote of a dead member, which the autopilot has given to a spare of another zone or role.
struct lent_vote {
    node_id holder;
    std::string zone{};    ///< to which it returns
    bool witness = false;  ///< it returns to a witness
    friend bool operator==(lent_vote const&, lent_vote const&) = default;
};

/// A lent vote is stored as the placement of this unused ID.
constexpr node_id lender_of(node_id holder) { return {~holder.value}; }

inline constexpr std::size_t zone_size_max = announced_addresses::zone_size_max;

/// Whether this is empty, or has at most 63 ASCII letters, digits, '.', '-' and '_'.
inline bool is_valid_zone(std::string_view zone) {
    for (char const c : zone) {
        bool const is_letter = ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z');
        if (!is_letter && (c < '0' || '9' < c) && c != '.' && c != '-' && c != '_') return false;
    }
    return zone.size() <= zone_size_max;
}

/// Adds a node to the zone of that name, unless the name is empty. A zone has `name` and `nodes`.
template <class Zone>
void add_to_zone(std::vector<Zone>& zones, std::string const& name, node_id id) {
    if (name.empty()) return;
    auto zone = std::ranges::find(zones, name, &Zone::name);
    if (zone == zones.end()) zone = zones.insert(zone, {name, {}});
    if (std::ranges::find(zone->nodes, id) == zone->nodes.end()) zone->nodes.push_back(id);
}

inline constexpr char const* zone_rule =
    "must have at most 63 characters: ASCII letters, digits, '.', '-' and '_'";

/// Fails with configuration_invalid at an invalid zone, or a spare that is one of `voters`. The
/// text begins with `call`.
template <class Ids>
[[gnu::cold]] failure check_placements(std::string_view call, std::vector<placement> const& all,
                                       Ids const& voters) {
    for (placement const& p : all) {
        if (!is_valid_zone(p.zone))
            return {errc::configuration_invalid,
                    codecs::concat({call, ": the zone of node ", p.id.value, " ", zone_rule})};
        for (node_id const id : voters)
            if (p.spare && id == p.id)
                return {errc::configuration_invalid,
                        codecs::concat({call, ": node ", id.value,
                                        " votes, so it cannot be a spare; remove it from the "
                                        "quorum system, or do not mark it as a spare"})};
    }
    return {};
}

}  // namespace quorate::inline v1::membership

#endif
