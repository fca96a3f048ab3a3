// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_PENDING_TEXT_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_PENDING_TEXT_HPP

#include <algorithm>
#include <cassert>
#include <concepts>
#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// What a pending cluster tells its clients and operators. Pure.
namespace quorate::inline v1::driver {

/// Whether this quorum type certainly has a majority of any voters.
template <class Q>
inline constexpr bool has_majorities =
    std::constructible_from<Q, majority> || std::same_as<Q, flexible> || std::same_as<Q, sets> ||
    std::same_as<Q, threshold_tree> || std::same_as<Q, weighted>;
template <class Rule>
inline constexpr bool has_majorities<leased<Rule>> = has_majorities<Rule>;
template <class... Kinds>
inline constexpr bool has_majorities<one_of<Kinds...>> = (has_majorities<Kinds> || ...);

/// What the text depends on, besides the configuration and the rule.
struct pending_context {
    bool is_group = false;  ///< of a host
    bool has_autopilot = false;
    std::span<first_member const> list{};  ///< of the node's start
    node_id self{};
    std::string_view own_zone{};  ///< a restore has not stored it
};

/// Why the cluster is pending. Precondition: it is.
template <class Quorum>
[[gnu::cold]] std::string pending_reason(ruling::shared_rule<Quorum> const& rule,
                                         membership::configuration<Quorum> const& c,
                                         pending_context const& context) {
    assert(driver::is_pending(&c));
    auto const& e = c.current;
    bool const stores_zones = (c.era.level & levels::with_zones) != 0;
    if (c.target) return "its voters are catching up";
    if (context.has_autopilot && !stores_zones) return "its autopilot needs `quoratectl upgrade`";
    if (!id_list::make(e.quorum.members())) return "it has no quorum system";
    std::vector<node_id> missing;
    std::vector<node_id> listed;
    for (node_id const id : e.quorum.members())
        if (!e.find(id)) missing.push_back(id);
    for (first_member const& m : context.list)
        if (context.has_autopilot && !m.spare && !e.find(m.id)) listed.push_back(m.id);
    if (context.is_group && !missing.empty()) return "it waits for its other replicas";
    auto const or_listed = listed.empty() || listed == missing
                               ? ""
                               : ", or for the listed nodes " + membership::ids_text(listed);
    if (!missing.empty())
        return "it waits for the nodes " + membership::ids_text(missing) + or_listed;
    auto voters = driver::ruled_voters(e);
    for (first_member& m : voters)
        if (m.id == context.self && m.zone.empty()) m.zone = context.own_zone;
    auto const value =
        rule ? driver::first_value(rule, voters, e.quorum) : ruling::rule_value<Quorum>{};
    if (value.why_not.empty()) return "its members have no votes yet";
    return value.why_not + (value.uses_zones && !stores_zones
                                ? ", and zones are stored only after `quoratectl upgrade`"
                                : "");
}

/// The servers that are members, as in "1,2", without the spares that are not awaited.
template <class Quorum>
[[gnu::cold]] std::string present_servers(membership::electorate<Quorum> const& e) {
    auto const& awaited = e.quorum.members();
    std::string ids;
    std::size_t count = 0;
    for (membership::member const& m : e.members) {
        auto const id = m.who.id;
        bool const is_meant = !e.placement_of(id).spare || std::ranges::count(awaited, id) != 0;
        if (is_meant && !is_witness(m.who.store) && ++count <= quorum_members_max)
            ids += codecs::concat({ids.empty() ? "" : ",", id.value});
    }
    return ids;
}

/// What a pending cluster waits for, and how to accept less.
template <class Quorum>
[[gnu::cold]] std::string pending_text(ruling::shared_rule<Quorum> const& rule,
                                       membership::configuration<Quorum> const& c,
                                       pending_context const& context = {}) {
    auto const head = codecs::concat({context.is_group ? "this group" : "this cluster",
                                      " serves no clients yet, because ",
                                      driver::pending_reason(rule, c, context)});
    if (!has_majorities<Quorum>)
        return head +
               "; add its voters with `quoratectl add`, or add others and name them in "
               "`quoratectl rule ID...` or `quoratectl system`";
    auto const ids = driver::present_servers(c.current);
    bool const has_others = !context.is_group && ids.find(',') != std::string::npos;
    return codecs::concat(
        {head, "; to accept less, make sure that no other server has newer data, and run ",
         has_others ? "this without the servers that are down: " : "", "`quoratectl ",
         context.is_group ? "open" : "system 'majority of (" + ids + ")'", "`"});
}

}  // namespace quorate::inline v1::driver

#endif
