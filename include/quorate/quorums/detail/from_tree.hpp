// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_FROM_TREE_HPP
#define QUORATE_QUORUMS_DETAIL_FROM_TREE_HPP

#include <concepts>
#include <cstddef>
#include <optional>
#include <quorate/detail/optional_members.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/weighted.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <vector>

/// Makes a value of any quorum type from a tree of thresholds.
namespace quorate::inline v1::quorums {

/// The value of a quorum type that decides as the tree does; nothing if the type has no such value.
/// `now` is the present value, whose lease is kept. Any other type than those below takes part by a
/// function `static std::optional<Quorum> from_tree(threshold_tree const&)`, or by a constructor
/// from `majority` or `threshold_tree`.
template <class Quorum>
std::optional<Quorum> from_tree(threshold_tree const& tree, Quorum const& /* now */) {
    if constexpr (requires { Quorum::from_tree(tree); }) {
        static_assert(std::convertible_to<decltype(Quorum::from_tree(tree)), std::optional<Quorum>>,
                      "quorum_system: from_tree must return std::optional<Q>");
        return Quorum::from_tree(tree);
    } else {
        QUORATE_WARN_IF_DECLARED(Quorum, from_tree,
                                 "quorum_system: from_tree is ignored; it must be public static "
                                 "std::optional<Q> from_tree(threshold_tree const&)");
        // A majority is preferred, because servers that know only majorities can read it, too.
        if constexpr (std::constructible_from<Quorum, majority>)
            if (is_majority(tree)) return Quorum{majority{tree.members()}};
        if constexpr (std::constructible_from<Quorum, threshold_tree>) return Quorum{tree};
        else return std::nullopt;
    }
}
inline std::optional<threshold_tree> from_tree(threshold_tree const& tree, threshold_tree const&) {
    return tree;
}

inline thresholds outer_thresholds(threshold_tree const& tree) {
    return {tree.rule(question::commits).gates().front().threshold,
            tree.rule(question::elects).gates().front().threshold};
}
inline std::optional<flexible> from_tree(threshold_tree const& tree, flexible const&) {
    auto const q = flexible::make(tree.members(), outer_thresholds(tree));
    return q && gates_of_system(*q) == gates_of_system(tree) ? q : std::nullopt;
}
inline std::optional<weighted> from_tree(threshold_tree const& tree, weighted const&) {
    std::vector<quorums::weight_of> weights;
    for (std::size_t slot = 0; slot < tree.members().size(); ++slot) {
        weights.push_back({tree.members()[slot], 1});
        for (auto const& gate : tree.rule(question::commits).gates())
            if (gate.members.contains(slot)) weights.back().weight = gate.weight;
    }
    auto const q = weighted::make(weights, outer_thresholds(tree));
    return q && gates_of_system(*q) == gates_of_system(tree) ? q : std::nullopt;
}
inline std::optional<sets> from_tree(threshold_tree const& tree, sets const&) {
    auto const ids = tree.members();
    if (!tree.symmetric() || ids.size() > quorums::truth_table::members_max) return std::nullopt;
    std::vector<std::vector<node_id>> lists;
    quorums::truth_table{ids.size(), [&](slot_set s) { return tree.commits(s); }}.for_each_minimal(
        [&](slot_set quorum) {
            auto& list = lists.emplace_back();
            for (std::size_t slot = 0; slot < ids.size(); ++slot)
                if (quorum.contains(slot)) list.push_back(ids[slot]);
        });
    return sets::make(lists);
}

template <class Rule>
std::optional<leased<Rule>> from_tree(threshold_tree const& tree, leased<Rule> const& now);
template <class... Kinds>
std::optional<one_of<Kinds...>> from_tree(threshold_tree const& tree, one_of<Kinds...> const& now) {
    std::optional<one_of<Kinds...>> found;
    auto const try_kind = [&]<class Kind>(std::type_identity<Kind>, bool is_candidate) {
        if (found || !is_candidate) return;
        auto const* const held = now.template get_if<Kind>();
        if (auto q = quorums::from_tree(tree, held ? *held : Kind{})) found.emplace(std::move(*q));
    };
    // A kind with a lease stays, since another kind would end the lease unnoticed.
    (try_kind(std::type_identity<Kinds>{},
              quorums::lease_holder<Kinds> && now.template get_if<Kinds>() != nullptr),
     ...);
    if (!found && quorums::lease_of(now) != duration{}) return std::nullopt;
    (try_kind(std::type_identity<Kinds>{}, std::same_as<Kinds, majority>), ...);
    (try_kind(std::type_identity<Kinds>{}, true), ...);
    return found;
}
template <class Rule>
std::optional<leased<Rule>> from_tree(threshold_tree const& tree, leased<Rule> const& now) {
    auto rule = quorums::from_tree(tree, now.rule());
    return rule ? leased<Rule>::make(std::move(*rule), now.lease()) : std::nullopt;
}

/// The majority of these voters, with the lease of `now`. Nothing if there are no voters, too many,
/// or if the type has no such value.
template <class Quorum>
std::optional<Quorum> majority_of(std::vector<node_id> const& voters, Quorum const& now = {}) {
    auto const m = majority::make(voters);
    auto const tree = m ? threshold_tree::from(*m) : std::nullopt;
    return tree ? quorums::from_tree(*tree, now) : std::nullopt;
}

}  // namespace quorate::inline v1::quorums

#endif
