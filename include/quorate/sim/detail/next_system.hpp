// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_NEXT_SYSTEM_HPP
#define QUORATE_SIM_DETAIL_NEXT_SYSTEM_HPP

#include <concepts>
#include <cstddef>
#include <optional>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <vector>

/// The quorum systems that the simulator makes for a subject that does not make its own.
namespace quorate::inline v1::sim {

/// A quorum type of which the simulator can make a first value for any number of voters.
template <class Quorum>
concept made_of_voters =
    std::constructible_from<Quorum, majority> || quorums::made_of<Quorum, std::vector<node_id>>;

/// A majority of these voters, or else `Quorum::of(voters)`. For other types it does not compile,
/// and says what to do.
template <class Quorum>
Quorum first_system(std::vector<node_id> const& voters) {
    static_assert(made_of_voters<Quorum>,
                  "subject: the simulator cannot make a value of this quorum type; pass one over "
                  "the nodes 1, 2, 3, ..., as in run_seeds<S>(first, count, system) or "
                  "basic_simulation<S>{replay, system}");
    if constexpr (std::constructible_from<Quorum, majority>) return Quorum{majority{voters}};
    else if constexpr (made_of_voters<Quorum>) return Quorum::of(voters);
    else return {};
}

/// `first` with randomly chosen `nodes` in the places of its members. Nothing if there are too few
/// nodes, or if the type cannot be renamed.
template <class Quorum>
std::optional<Quorum> moved_to(random& dice, Quorum const& first, std::vector<node_id> nodes) {
    if (nodes.size() < std::ranges::size(first.members())) return std::nullopt;
    std::vector<renaming> all;
    for (node_id const from : first.members()) {
        auto const to = nodes.begin() + static_cast<std::ptrdiff_t>(dice.below(nodes.size()));
        all.push_back({from, *to});
        nodes.erase(to);
    }
    return quorate::renamed(first, all);
}

/// Either the run's first system moved to some of the `usable` nodes, or a majority of `voters`.
/// Nothing if the type has neither value.
template <class Quorum>
std::optional<Quorum> draw_next_system(random& dice, Quorum const& first,
                                       std::vector<node_id> const& usable,
                                       std::vector<node_id> const& voters) {
    auto moved = moved_to(dice, first, usable);
    auto plain = quorums::majority_of(voters, first);
    return !plain || (moved && dice.chance(1, 2)) ? moved : plain;
}

}  // namespace quorate::inline v1::sim

#endif
