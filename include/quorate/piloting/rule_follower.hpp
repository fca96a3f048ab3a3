// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_RULE_FOLLOWER_HPP
#define QUORATE_PILOTING_RULE_FOLLOWER_HPP

#include <algorithm>
#include <cassert>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/from_tree.hpp>
#include <quorate/quorums/slot_map.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// A program's quorum rule, which follows the voters and their zones (doc/serve_options.md). Pure.
namespace quorate::inline v1::piloting {

/// A quorum system for some voters, or why there is none.
template <class Quorum>
struct rule_value {
    std::optional<Quorum> system{};
    std::string why_not{};
    bool uses_zones = true;  ///< false if no zones could change this result
};

/// Applies a rule to voters whose IDs ascend. It does not throw. Empty if a program has no rule.
using rule_function = std::function<rule_value<threshold_tree>(std::vector<first_member> const&)>;

/// How the stored quorum system relates to the program's rule.
enum class rule_standing : std::uint8_t {
    no_rule,      ///< or the stored system is only pending (`electorate::sole_voter`)
    follows,      ///< it gives the rule's answers for the present voters and zones
    differs,      ///< the rule was edited, or an operator has set the system
    provisional,  ///< it is a majority that nobody has chosen; see `provisional_majority`
};

/// The majority that a cluster has until its voters allow the rule, as after a restore. If the type
/// can hold a majority in two forms, this is the tree, which `quorums::from_tree` never yields. So
/// every later leader can tell it from a majority that an operator has set.
template <class Quorum>
std::optional<Quorum> provisional_majority(std::vector<node_id> const& voters,
                                           Quorum const& now = {}) {
    if constexpr (std::constructible_from<Quorum, threshold_tree>) {
        auto const plain = majority::make(voters);
        auto const tree = plain ? threshold_tree::from(*plain) : std::nullopt;
        if (tree && quorums::lease_of(now) == duration{}) return Quorum{*tree};
    }
    return quorums::majority_of(voters, now);
}

/// Whether two systems agree on all sets. `slot_in_b` maps the ID of each member of `a` to its
/// slot in `b`. Precondition: `a` has at most 16 members.
template <class A, class B, class SlotOf>
bool have_same_answers(A const& a, B const& b, SlotOf slot_in_b) {
    assert(std::ranges::size(a.members()) <= quorums::truth_table::members_max);
    quorums::slot_map const to_b{a, slot_in_b};
    for (std::uint64_t bits = 0; bits >> std::ranges::size(a.members()) == 0; ++bits)
        for (auto const which : {question::commits, question::elects})
            if (quorums::decides(a, which, slot_set{bits}) !=
                quorums::decides(b, which, to_b.places(slot_set{bits})))
                return false;
    return true;
}

/// The rule's value for these voters, which may be in any order, with the lease of `now`.
template <class Quorum>
[[gnu::cold]] rule_value<Quorum> apply_rule(rule_function const& rule,
                                            std::vector<first_member> const& voters,
                                            Quorum const& now = {}) {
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
    auto [tree, why, uses_zones] = rule(ascending);
    // (rule: data-decides-alone)
    if (tree && !(tree->commits(with_data) && tree->elects(with_data)))
        why = "the voters that are not witnesses must be able to commit and elect alone";
    else if (auto system = tree ? quorums::from_tree(*tree, now) : std::nullopt)
        return {std::move(system), {}, uses_zones};
    else if (tree) why = "the program's quorum type cannot express " + tree->text();
    return {std::nullopt,
            codecs::concat(
                {"the program's rule has no safe value for the voters {", names, "}: ", why}),
            uses_zones};
}

/// Compares the stored system of one report with a program's rule. Refers to both arguments.
template <class Quorum>
class rule_follower {
public:
    [[gnu::cold]] rule_follower(rule_function const& rule, membership_report<Quorum> const& now)
        : rule_{rule}, now_{now} {
        if (!rule || *now.configuration.current.sole_voter) return;
        auto const& stored = now.configuration.current.quorum;
        std::vector<node_id> const ids{stored.members().begin(), stored.members().end()};
        bool const is_majority = quorums::is_majority(stored);
        auto const provisional = is_majority ? provisional_majority(ids, stored) : std::nullopt;
        bool const has_two_forms = provisional && provisional != quorums::majority_of(ids, stored);
        bool const is_marked = has_two_forms && *provisional == stored;
        present_ = value_for(voters(ids, is_marked));
        // With only one form, a majority counts as chosen if the rule was an alternative.
        if (is_marked || (provisional && !has_two_forms && !present_.system))
            standing_ = rule_standing::provisional;
        else if (present_.system && is_stored(*present_.system)) standing_ = rule_standing::follows;
        else standing_ = rule_standing::differs;
    }

    rule_standing standing() const { return standing_; }
    /// Whether a change of the voters or their zones applies the rule.
    bool applies() const {
        return standing_ == rule_standing::follows || standing_ == rule_standing::provisional;
    }
    /// The rule's value for the present voters.
    rule_value<Quorum> const& present() const { return present_; }
    /// Precondition: the program has a rule.
    rule_value<Quorum> value_for(std::vector<first_member> const& voters) const {
        assert(rule_);
        return piloting::apply_rule(rule_, voters, now_.configuration.current.quorum);
    }
    /// What is known of these IDs. With `adds_zones`, a member without a stored zone has the one
    /// that it announces, if the cluster can store that. A restore or a recovery keeps no zone.
    [[gnu::cold]] std::vector<first_member> voters(std::vector<node_id> const& ids,
                                                   bool adds_zones) const {
        std::vector<first_member> all;
        for (node_id const id : ids) {
            first_member voter{id, {}};
            voter.zone = now_.configuration.current.placement_of(id).zone;
            for (member_report const& m : now_.members) {
                if (m.what.who.id != id) continue;
                voter.address = m.what.address;
                voter.priority = m.what.priority;
                voter.witness = is_witness(m.what.who.store);
                if (adds_zones && stores_zones() && voter.zone.empty() &&
                    membership::is_valid_zone(m.announced_zone))
                    voter.zone = m.announced_zone;
            }
            all.push_back(std::move(voter));
        }
        return all;
    }
    bool stores_zones() const { return (now_.level & levels::with_zones) != 0; }

private:
    /// Precondition: `value` has the stored system's members, in any order.
    bool is_stored(Quorum const& value) const {
        auto const& stored = now_.configuration.current.quorum;
        auto const& ids = stored.members();
        assert(std::ranges::size(value.members()) == std::ranges::size(ids));
        return value == stored || piloting::have_same_answers(value, stored, [&](node_id id) {
                   return static_cast<std::size_t>(std::ranges::find(ids, id) - ids.begin());
               });
    }

    rule_function const& rule_;
    membership_report<Quorum> const& now_;
    rule_standing standing_ = rule_standing::no_rule;
    rule_value<Quorum> present_;
};

}  // namespace quorate::inline v1::piloting

#include <quorate/macros/pop.hpp>

#endif
