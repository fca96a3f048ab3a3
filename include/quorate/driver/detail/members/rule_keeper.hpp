// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_RULE_KEEPER_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_RULE_KEEPER_HPP

#include <cassert>
#include <cstddef>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/start.hpp>
#include <string>
#include <utility>
#include <vector>

/// A cluster serves clients only under a quorum system that the program's rule gave, or that
/// somebody ordered. Any other configuration is pending (rule: served-systems-are-chosen). Pure.
namespace quorate::inline v1::driver {

/// It reads only what is stored, so an edit of the rule cannot stop a cluster.
template <class Quorum>
bool is_pending(membership::configuration<Quorum> const* c) {
    return c && *c->current.sole_voter;
}

/// The members of the system, or of the pending one, with their roles and stored zones.
template <class Quorum>
[[gnu::cold]] std::vector<first_member> ruled_voters(membership::electorate<Quorum> const& e) {
    std::vector<first_member> voters;
    for (node_id const id : e.quorum.members()) {
        auto const* const m = e.find(id);
        voters.push_back(
            {id, {}, 0, m && is_witness(m->who.store), false, e.placement_of(id).zone});
    }
    return voters;
}

/// The value with which a cluster may begin to follow its rule. A rule that asks about zones has
/// none while a voter lacks its zone.
template <class Quorum>
[[gnu::cold]] ruling::rule_value<Quorum> first_value(ruling::shared_rule<Quorum> const& rule,
                                                     std::vector<first_member> const& voters,
                                                     Quorum const& now) {
    auto value = rule.value_for(voters, now);
    for (first_member const& m : voters)
        if (value.uses_zones && m.zone.empty())
            return {std::nullopt, codecs::concat({"the program's rule needs the zone of node ",
                                                  m.id.value, " (--zone)"})};
    return value;
}

/// Whether the system is in effect, and gives the rule's answers for its voters and their zones.
template <class Quorum>
[[gnu::cold]] bool follows_rule(ruling::shared_rule<Quorum> const& rule,
                                membership::electorate<Quorum> const& e) {
    if (!rule || *e.sole_voter) return false;
    auto const value = rule.value_for(driver::ruled_voters(e), e.quorum).system;
    return value && rule.is_value(*value, e.quorum);
}

/// Whether the rule would give other answers if this voter left its stored zone for another.
template <class Quorum>
[[gnu::cold]] bool depends_on_zone(ruling::shared_rule<Quorum> const& rule,
                                   membership::electorate<Quorum> const& e, node_id id,
                                   std::string const& zone) {
    auto const stored = e.placement_of(id).zone;
    if (!rule || *e.sole_voter || stored.empty() || zone.empty() || zone == stored) return false;
    auto voters = driver::ruled_voters(e);
    auto const before = rule.value_for(voters, e.quorum).system;
    for (first_member& m : voters)
        if (m.id == id) m.zone = zone;
    auto const after = rule.value_for(voters, e.quorum).system;
    return before && after ? !rule.is_value(*before, *after) : before || after;
}

/// Fails if this node runs in a zone in which its vote breaks the rule that the cluster follows.
template <class Quorum>
[[gnu::cold]] failure check_own_zone(ruling::shared_rule<Quorum> const& rule,
                                     membership::electorate<Quorum> const& e, node_id self,
                                     std::string const& zone) {
    if (!driver::depends_on_zone(rule, e, self, zone) || !driver::follows_rule(rule, e)) return {};
    auto const stored = e.placement_of(self).zone;
    return {
        errc::option_invalid,
        codecs::concat(
            {"this node was started in zone ", zone, ", but the program's rule counts it in zone ",
             stored, "; start it with --zone ", stored, ". To move it, next run `quoratectl zone ",
             self.value, " ", zone, "`, and change the flag last; in C++, set first_member::zone",
             ", and move it with async_change_membership"})};
}

/// Gives a new cluster the rule's value, or else leaves it pending with this sole voter.
template <class Quorum>
[[gnu::cold]] void found_by_rule(ruling::shared_rule<Quorum> const& rule,
                                 membership::electorate<Quorum>& e, node_id sole_voter) {
    auto value = driver::first_value(rule, driver::ruled_voters(e), e.quorum);
    if (value.system) e.quorum = std::move(*value.system);
    else e.sole_voter = sole_voter;
}

/// Applies the rule to a change from `now` to `next`, or says why the change must not be made.
template <class Quorum>
[[gnu::cold]] failure keep_rule(ruling::shared_rule<Quorum> const& rule,
                                membership::electorate<Quorum> const& now,
                                membership::electorate<Quorum>& next, system_source source) {
    bool const names_voters = source == system_source::rule || source == system_source::derived;
    bool const is_order =
        source == system_source::given || !(names_voters || next.quorum == now.quorum);
    if (!rule && source == system_source::rule)
        return {errc::configuration_invalid,
                "membership change: the leader has no rule; set node_options::rule on each node"};
    if (!rule || is_order || *next.sole_voter) return {};
    bool const adopts = source == system_source::rule || *now.sole_voter;
    if (!adopts && !driver::follows_rule(rule, now)) return {};
    auto const voters = driver::ruled_voters(next);
    auto value = adopts ? driver::first_value(rule, voters, next.quorum)
                        : rule.value_for(voters, next.quorum);
    if (value.system) {
        if (adopts || !rule.is_value(*value.system, next.quorum))
            next.quorum = std::move(*value.system);
        return {};
    }
    if (source == system_source::rule || !*now.sole_voter)
        return {errc::configuration_invalid, "membership change: " + value.why_not};
    next.sole_voter = now.sole_voter;
    return {};
}

/// The change with which a leader ends the pending state by itself, as after a correction of the
/// zones or of the rule, if `keep_rule` finds a value. Nothing until all awaited voters have the
/// log. Spares are left to the autopilot that has admitted them.
template <class Quorum>
[[gnu::cold]] std::optional<wanted_membership<Quorum>> opening_change(
    membership_report<Quorum> const& now) {
    auto wanted = now.wanted();
    if (now.configuration.target || !now.committed || !id_list::make(wanted.quorum.members()))
        return std::nullopt;
    for (node_id const id : wanted.quorum.members()) {
        std::size_t at = 0;
        while (at < wanted.members.size() && wanted.members[at].id != id) ++at;
        if (at == wanted.members.size()) return std::nullopt;
        member_report const& m = now.members[at];
        assert(m.what.who.id == id);
        bool const has_log = m.reachable == reachability::yes && now.commit <= m.match;
        if (m.spare || !(m.votes || has_log) || *m.is_full) return std::nullopt;
        if ((now.level & levels::with_zones) != 0 && !m.announced_zone.empty() &&
            membership::is_valid_zone(m.announced_zone))
            wanted.members[at].zone = m.announced_zone;
    }
    return wanted;
}

}  // namespace quorate::inline v1::driver

#endif
