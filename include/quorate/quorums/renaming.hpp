// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_RENAMING_HPP
#define QUORATE_QUORUMS_RENAMING_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <optional>
#include <quorate/detail/optional_members.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/any_of.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/dual.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/weighted.hpp>
#include <quorate/types.hpp>
#include <span>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// Node `to` takes the place of node `from` in a quorum system.
struct renaming {
    node_id from;
    node_id to;
    friend bool operator==(renaming const&, renaming const&) = default;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

using renamings = std::span<renaming const>;

inline node_id new_name(node_id id, renamings all) {
    for (renaming const& r : all)
        if (r.from == id) return r.to;
    return id;
}
template <has_members Q>
std::vector<node_id> new_names(Q const& q, renamings all) {
    std::vector<node_id> ids;
    for (node_id const id : q.members()) ids.push_back(new_name(id, all));
    return ids;
}

/// Renames the members of each type of system. The functions are in a class, so that those for
/// composed systems can call all others.
struct renamer {
    renamings all;

    std::optional<majority> of(majority const& q) const {
        return majority::make(new_names(q, all));
    }
    std::optional<flexible> of(flexible const& q) const {
        return flexible::make(new_names(q, all), q.needed());
    }
    std::optional<tie_break> of(tie_break const& q) const {
        return tie_break::make(new_names(q, all), new_name(q.breaker(), all));
    }
    std::optional<weighted> of(weighted const& q) const {
        std::vector<weight_of> weights;
        for (node_id const id : new_names(q, all))
            weights.push_back({id, q.weights()[weights.size()]});
        return weighted::make(weights, q.needed());
    }
    std::optional<sets> of(sets const& q) const {
        auto const ids = new_names(q, all);
        std::vector<std::vector<node_id>> lists;
        for (slot_set const quorum : q.minimal()) {
            auto& list = lists.emplace_back();
            for (std::size_t slot = 0; slot < ids.size(); ++slot)
                if (quorum.contains(slot)) list.push_back(ids[slot]);
        }
        return sets::make(lists);
    }
    std::optional<threshold_tree> of(threshold_tree const& q) const {
        auto const ids = id_list::make(new_names(q, all));
        if (!ids) return std::nullopt;
        slot_map const places{q, [&](node_id id) { return *ids->slot_of(new_name(id, all)); }};
        threshold_tree tree;
        auto const error = threshold_tree::make(
            {*ids, q.rule(question::commits).moved(places), q.rule(question::elects).moved(places)},
            tree);
        return error ? std::nullopt : std::optional{tree};
    }
    template <class Group>
    std::optional<hierarchical<Group>> of(hierarchical<Group> const& q) const {
        std::vector<Group> groups;
        for (Group const& group : q.groups()) {
            auto renamed = of(group);
            if (!renamed) return std::nullopt;
            groups.push_back(std::move(*renamed));
        }
        return hierarchical<Group>::make(groups, q.needed());
    }
    template <class... Parts>
    std::optional<joint<Parts...>> of(joint<Parts...> const& q) const {
        return of_parts<joint<Parts...>>(q, std::index_sequence_for<Parts...>{});
    }
    template <class... Parts>
    std::optional<any_of<Parts...>> of(any_of<Parts...> const& q) const {
        return of_parts<any_of<Parts...>>(q.systems(), std::index_sequence_for<Parts...>{});
    }
    template <class Rule>
    std::optional<leased<Rule>> of(leased<Rule> const& q) const {
        auto rule = of(q.rule());
        return rule ? leased<Rule>::make(std::move(*rule), q.lease()) : std::nullopt;
    }
    template <class Rule, bool Both>
    std::optional<completed_rule<Rule, Both>> of(completed_rule<Rule, Both> const& q) const {
        auto rule = of(q.rule());
        if (!rule) return std::nullopt;
        return completed_rule<Rule, Both>{std::move(*rule)};
    }
    template <class... Kinds>
    std::optional<one_of<Kinds...>> of(one_of<Kinds...> const& q) const {
        return q.visit([this](auto const& held) -> std::optional<one_of<Kinds...>> {
            auto renamed = this->of(held);
            if (!renamed) return std::nullopt;
            return one_of<Kinds...>{std::move(*renamed)};
        });
    }
    /// A type of the user's.
    template <class Q>
    std::optional<Q> of(Q const& q) const {
        if (std::ranges::equal(q.members(), new_names(q, all))) return q;
        if constexpr (requires { std::optional<Q>{q.renamed(all)}; }) {
            return q.renamed(all);
        } else {
            QUORATE_WARN_IF_PUBLIC(Q, renamed,
                                   "quorum_system: renamed is ignored; it must be public "
                                   "std::optional<Q> renamed(std::span<renaming const>) const");
            if constexpr (requires { Q::from_tree(*threshold_tree::from(q)); })
                if (auto const before = threshold_tree::from(q))
                    if (auto const after = of(*before)) return Q::from_tree(*after);
            return std::nullopt;
        }
    }

private:
    template <class Q, class Parts, std::size_t... I>
    std::optional<Q> of_parts(Parts const& parts, std::index_sequence<I...>) const {
        auto const make = [](auto... each) -> std::optional<Q> {
            if (!(each && ...)) return std::nullopt;
            return Q::make(std::move(*each)...);
        };
        return make(of(parts.template get<I>())...);
    }
};

/// Whether `after` has the renamed members of `before`, and decides alike. With more than 12
/// members, the decisions are compared for a sample of the sets.
template <quorum_rule Q>
bool is_renaming_of(Q const& after, Q const& before, renamings all) {
    auto const ids = new_names(before, all);
    auto const& members = after.members();
    if (!std::ranges::is_permutation(ids, members) || lease_of(after) != lease_of(before))
        return false;
    return quorums::decide_alike(before, ids, after, 12);
}

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// The system in which each `to` has the weight and position of its `from`. All systems of the
/// library can be renamed. Your own type needs either
/// `std::optional<Q> renamed(std::span<renaming const>) const`, or `gates` and `from_tree`.
///
/// Returns nothing if the type has neither, if two members would have the same ID, or if the
/// type's function returns a system that decides differently. With more than 12 members, only a
/// sample of the sets is compared.
template <quorum_system Q>
std::optional<Q> renamed(Q const& q, std::span<renaming const> all) {
    if (!id_list::make(quorums::new_names(q, all))) return std::nullopt;
    auto after = quorums::renamer{all}.of(q);
    if (after && !quorums::is_renaming_of(*after, q, all)) after.reset();
    return after;
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
