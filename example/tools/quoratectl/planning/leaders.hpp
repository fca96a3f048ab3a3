// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_LEADERS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_LEADERS_HPP

#include <algorithm>
#include <utility>
#include "plan.hpp"
#include "request.hpp"
#include "survey.hpp"
#include "voters.hpp"

/// Plans the commands that choose leaders, for one group. Precondition of each: `guide` is its
/// leader. Pure.
namespace quorate::inline v1::service::planning {

inline void plan_priority(host_request const& request, group_id g, seen_replica const& guide,
                          host_plan& plan) {
    if (guide.is_changing || guide.data_voters().empty())
        return plan.wait(g, "a membership change is unfinished");
    step s{step_kind::priority, g, {guide.host}};
    if (request.hosts.empty()) s.edits = edits_to_spread(g, guide);
    for (auto const id : request.hosts)
        if (guide.priority_of(id) != request.priority)
            s.edits.push_back(priority_edit(id, request.priority));
    for (auto& edit : s.edits) edit.force = request.force;
    if (s.edits.empty()) ++plan.unchanged;
    else plan.steps.push_back(std::move(s));
}

inline void plan_transfer(host_request const& request, group_id g, seen_replica const& guide,
                          host_plan& plan) {
    auto const host = request.hosts.front();
    if ((guide.host == host) != request.is_away) {
        ++plan.unchanged;
        return;
    }
    auto const voters = guide.data_voters();
    auto targets = voters;
    std::erase_if(targets, [&](node_id id) { return (id == host) == request.is_away; });
    if (targets.empty())
        return plan.refuse(
            g, request.is_away ? "it has no other voter that could lead: add one"
                               : host_name(host) + " is a learner or a witness, so it cannot lead");
    step s{step_kind::transfer, g, {guide.host}, guide.host};
    s.edits = {{.verb = cluster_verb::transfer, .id = request.is_away ? node_id{} : host}};
    auto const priority = [&](node_id id) { return guide.priority_of(id); };
    auto const first = *std::ranges::max_element(voters, {}, priority);
    if (priority(*std::ranges::max_element(targets, {}, priority)) < priority(first))
        s.warning = host_name(first) +
                    " has a higher priority, and will lead again; 'priority' changes that";
    plan.steps.push_back(std::move(s));
}

}  // namespace quorate::inline v1::service::planning

#endif
