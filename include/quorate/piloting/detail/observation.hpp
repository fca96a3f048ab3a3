// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_OBSERVATION_HPP
#define QUORATE_PILOTING_DETAIL_OBSERVATION_HPP

#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/membership/detail/deciders.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <ranges>
#include <utility>
#include <vector>

namespace quorate::inline v1::piloting {

/// What a leader reports at one tick, for any quorum type.
struct observation {
    driver::autopilot_tick tick;
    node_status status;
    any_quorum quorum{};
    std::vector<member_report> members{};
    log_id configuration{};
    bool is_changing = false;
    bool is_paused = false;
    std::vector<membership::lent_vote> lent_votes{};
    log_index commit{};  ///< at the time of `members`
    bool is_exposed = false;
    std::optional<any_quorum> deciding{};  ///< see `situation`
    voter_set listed_voters{};             ///< see `situation`
    voter_set former_voters{};
    rule_values rule{};
    std::vector<node_id> pending_voters{};
    bool is_pending = false;
};

/// The system of a sole voter, whose seat no other server can take.
inline any_quorum alone(node_id voter) {
    return {{voter},
            [](question, slot_set s) { return s.contains(0); },
            [](quorums::renamings) { return false; },
            [] { return true; }};
}

template <class Quorum>
std::optional<any_quorum> deciding_voters(membership::configuration<Quorum> const& c) {
    auto const seats = std::ranges::size(c.current.quorum.members());
    if (!c.joint && (*c.current.sole_voter || std::cmp_equal(c.current.held().size(), seats)))
        return std::nullopt;
    auto const held = std::make_shared<membership::owning_deciders<Quorum> const>(c);
    return any_quorum{
        held->rule.members(),
        [held](question which, slot_set s) { return quorums::decides(held->rule, which, s); },
        nullptr, nullptr};
}

/// See `situation::rule`.
template <class Quorum>
rule_values values_of(ruling::shared_rule<Quorum> const& rule,
                      membership::electorate<Quorum> const& e) {
    return [rule, now = e.quorum, is_pending = bool{*e.sole_voter}](
               std::vector<first_member> const& voters) -> std::optional<ruled_system> {
        auto const value =
            (is_pending ? driver::first_value(rule, voters, now) : rule.value_for(voters, now))
                .system;
        if (!value) return std::nullopt;
        return ruled_system{view_of(*value), piloting::voter_set_of(value).encoded};
    };
}

template <class Quorum>
observation observation_of(membership_report<Quorum> r, driver::autopilot_tick tick,
                           node_status status, ruling::shared_rule<Quorum> const& rule = {}) {
    auto const standing = rule_follower{rule, r}.standing();
    auto const& c = r.configuration;
    observation seen{
        std::move(tick),
        std::move(status),
        *c.current.sole_voter ? alone(*c.current.sole_voter) : view_of(c.current.quorum),
        std::move(r.members),
        r.at,
        c.target || !r.committed,
        c.current.autopilot_paused,
        c.current.lent_votes(),
        r.commit,
        r.exposed_for.has_value(),
        deciding_voters(c)};
    seen.is_pending = driver::is_pending(&c);
    if (seen.is_pending)
        for (node_id const id : c.current.quorum.members()) seen.pending_voters.push_back(id);
    // A cluster that 0.4 has restored is not pending, but has one provisional voter.
    bool const awaits_voters = seen.is_pending || (standing == rule_standing::provisional &&
                                                   c.current.voters().size() == 1);
    if (rule && (awaits_voters || standing == rule_standing::follows))
        seen.rule = piloting::values_of(rule, c.current);
    // Only an operator moves a voter to a zone in which the rule gives other answers.
    for (member_report& m : seen.members)
        if (m.votes && standing != rule_standing::provisional &&
            driver::depends_on_zone(rule, c.current, m.what.who.id, m.announced_zone))
            m.announced_zone.clear();
    // A store that would not join is no new disk (rule: servers-join-their-own-list).
    for (member_report& m : seen.members)
        for (member_id const who : seen.tick.declining)
            if (m.other_store == who.store) m.other_store.reset();
    seen.listed_voters = piloting::voter_set_of(decoded_system<Quorum>(seen.tick.listed_system));
    seen.former_voters = voter_set_in<Quorum>(seen.tick.former_configuration);
    return seen;
}

}  // namespace quorate::inline v1::piloting

#endif
