// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_RULE_FOLLOWER_HPP
#define QUORATE_PILOTING_DETAIL_RULE_FOLLOWER_HPP

#include <cassert>
#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

/// A program's quorum rule, which follows the voters and their zones (doc/serve.md). Pure.
namespace quorate::inline v1::piloting {

using ruling::rule_value;

/// How the stored quorum system relates to the program's rule.
enum class rule_standing : std::uint8_t {
    no_rule,      ///< or the cluster is pending
    follows,      ///< it gives the rule's answers for the present voters and zones
    differs,      ///< the rule was edited, or an operator has set the system
    provisional,  ///< it is a majority that nobody has chosen; see `provisional_majority`
};

/// The majority with which a cluster of quorate 0.4 serves until its voters allow the rule. If the
/// type can hold a majority in two forms, this is the tree, which `quorums::from_tree` never
/// yields. So every later leader can tell it from a majority that an operator has set.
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

/// Compares the stored system of one report with a program's rule. Refers to both arguments.
template <class Quorum>
class rule_follower {
public:
    [[gnu::cold]] rule_follower(ruling::shared_rule<Quorum> const& rule,
                                membership_report<Quorum> const& now)
        : rule_{rule}, now_{now} {
        if (!rule || *now.configuration.current.sole_voter) return;
        auto const& stored = now.configuration.current.quorum;
        std::vector<node_id> const ids{stored.members().begin(), stored.members().end()};
        bool const is_majority = quorums::is_majority(stored);
        auto const provisional = is_majority ? provisional_majority(ids, stored) : std::nullopt;
        bool const has_two_forms = provisional && provisional != quorums::majority_of(ids, stored);
        bool const is_marked = has_two_forms && *provisional == stored;
        present_ = is_marked ? driver::first_value(rule, voters(ids, true), stored)
                             : value_for(voters(ids, false));
        // With only one form, a majority counts as chosen if the rule was an alternative.
        if (is_marked || (provisional && !has_two_forms && !present_.system))
            standing_ = rule_standing::provisional;
        else if (present_.system && rule.is_value(*present_.system, stored))
            standing_ = rule_standing::follows;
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
        return rule_.value_for(voters, now_.configuration.current.quorum);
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
    ruling::shared_rule<Quorum> const& rule_;
    membership_report<Quorum> const& now_;
    rule_standing standing_ = rule_standing::no_rule;
    rule_value<Quorum> present_;
};

}  // namespace quorate::inline v1::piloting

#endif
