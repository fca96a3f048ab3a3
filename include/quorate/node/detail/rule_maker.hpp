// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_RULE_MAKER_HPP
#define QUORATE_NODE_DETAIL_RULE_MAKER_HPP

#include <algorithm>
#include <cassert>
#include <concepts>
#include <cstddef>
#include <mutex>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/detail/rule_converter.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <string>
#include <utility>
#include <vector>

/// Makes a `shared_rule` of a program's functions.
namespace quorate::inline v1::ruling {

/// Whether two systems agree on all sets. Precondition: they have the same members, at most 16.
template <class Quorum>
bool are_equivalent(Quorum const& a, Quorum const& b) {
    auto const& ids = a.members();
    assert(std::ranges::size(ids) == std::ranges::size(b.members()) &&
           std::ranges::size(ids) <= quorums::rule_voters_max);
    return a == b || quorums::decide_alike(a, ids, b, quorums::rule_voters_max);
}

/// Names two zones that differ only in case, and so are probably one; empty if there are none.
[[gnu::cold]] inline std::string similar_zones(std::vector<first_member> const& voters) {
    auto const lower = [](char c) { return 'A' <= c && c <= 'Z' ? c - 'A' + 'a' : c; };
    for (first_member const& a : voters)
        for (first_member const& b : voters)
            if (a.zone < b.zone && std::ranges::equal(a.zone, b.zone, {}, lower, lower))
                return codecs::concat({"the zones ", a.zone, " and ", b.zone,
                                       " differ only in case; correct one of them"});
    return "";
}

/// See `shared_rule::value_for`. `convert` gives the rule's tree for voters whose IDs ascend.
template <class Quorum, class Convert>
[[gnu::cold]] rule_value<Quorum> apply_rule(Convert convert,
                                            std::vector<first_member> const& voters,
                                            Quorum const& now) {
    std::vector<first_member> ascending;
    for (first_member const& m : voters) {
        auto at = ascending.begin();
        while (at != ascending.end() && at->id < m.id) ++at;
        ascending.insert(at, m);
    }
    std::string names;
    slot_set with_data;
    for (std::size_t slot = 0; slot < ascending.size(); ++slot) {
        auto const& m = ascending[slot];
        names += codecs::concat(
            {slot == 0 ? "" : ", ", m.id.value, m.zone.empty() ? "" : " in ", m.zone});
        if (!m.witness && slot < quorum_members_max) with_data.insert(slot);
    }
    auto [tree, why, uses_zones] = convert(ascending);
    if (auto similar = uses_zones ? similar_zones(ascending) : ""; !similar.empty())
        why = std::move(similar);
    // (rule: data-decides-alone)
    else if (tree && !(tree->commits(with_data) && tree->elects(with_data)))
        why = "the voters that are not witnesses must be able to commit and elect alone";
    else if (auto system = tree ? quorums::from_tree(*tree, now) : std::nullopt)
        return {std::move(system), {}, uses_zones};
    // `text()` could show weights, which the type might be able to express.
    else if (auto const gates = tree ? quorums::gates_of_system(*tree) : std::nullopt)
        why = "the program's quorum type cannot express " +
              quorums::gates_text(*gates, gates->members.ids());
    return {std::nullopt,
            codecs::concat(
                {"the program's rule has no safe value for the voters {", names, "}: ", why}),
            uses_zones};
}

/// `convert` is called like a `rule_converter`, by one thread at a time.
template <class Quorum, class Terms, class Convert>
shared_rule<Quorum> share_rule(Convert convert) {
    using table = rule_table<Quorum>;
    struct holder : table {
        explicit holder(Convert c) : convert{std::move(c)} {}
        std::mutex guard;  ///< protects `convert`
        Convert convert;
    };
    auto* const made = new holder{std::move(convert)};
    made->value_for = [](table& t, std::vector<first_member> const& voters, Quorum const& now) {
        auto& self = static_cast<holder&>(t);
        auto const locked = [&self](std::vector<first_member> const& ascending) {
            std::lock_guard const lock{self.guard};
            return self.convert(ascending, Terms::elections_must_meet);
        };
        return ruling::apply_rule(locked, voters, now);
    };
    made->are_equivalent = &ruling::are_equivalent<Quorum>;
    made->destroy = [](table* t) { delete static_cast<holder*>(t); };
    return shared_rule<Quorum>{made};
}

template <class Quorum>
concept holds_rules =
    !std::same_as<Quorum, majority> &&
    (quorums::is_shipped<Quorum> || std::constructible_from<Quorum, threshold_tree> ||
     requires(threshold_tree const& tree) { Quorum::from_tree(tree); });

template <holds_rules Quorum, class Terms, class Commits>
struct rule_maker<Quorum, Terms, Commits> {
    template <class Elects>
    static shared_rule<Quorum> make(Commits commits, Elects elects) {
        return ruling::share_rule<Quorum, Terms>(
            rule_converter<Commits, Elects>{std::move(commits), std::move(elects)});
    }
};

}  // namespace quorate::inline v1::ruling

#endif
