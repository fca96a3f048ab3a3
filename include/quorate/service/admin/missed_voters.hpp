// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_MISSED_VOTERS_HPP
#define QUORATE_SERVICE_ADMIN_MISSED_VOTERS_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/analysis/analyze.hpp>
#include <quorate/membership/configuration_text.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

template <class Quorum>
std::string decider_text(membership::configuration<Quorum> const& c) {
    auto const now = membership::rule_text(c.current.quorum);
    return c.joint ? now + " and " + membership::rule_text(c.target->quorum) : now;
}

/// The voters for which `is_down(reachability)` is true, if the step has no quorum without them;
/// otherwise empty. A new member counts as up, since the change does not begin without its answer.
template <class Quorum, class IsDown>
std::vector<node_id> missed_in(membership::configuration<Quorum> const& step,
                               membership_report<Quorum> const& now, IsDown is_down) {
    membership::deciders const rule{step};
    slot_set down;
    std::vector<node_id> missed;
    std::size_t slot = 0;
    for (auto who : rule.voters().nodes()) {
        auto const at =
            std::ranges::find(now.members, who, [](auto const& m) { return m.what.who; });
        if (at != now.members.end() && is_down(at->reachable)) {
            down.insert(slot);
            missed.push_back(who.id);
        }
        ++slot;
    }
    if (survives(rule, down)) missed.clear();
    return missed;
}

/// Why the members that answer would not be a quorum in some step of a plan.
struct missed_members {
    std::string text{};  ///< empty if they would
    /// The missed members are new to the leader, which soon knows whether they answer.
    bool may_come = false;
};

/// Checks the steps against what the leader knows of the members. Finds nothing at a follower.
template <class Quorum>
missed_members missed_by(membership_report<Quorum> const& now,
                         membership::plan<Quorum> const& plan) {
    if (!now.leads) return {};
    auto const text = [](auto const& step, std::vector<node_id> const& missed, char const* one,
                         char const* several) {
        std::string names;
        for (auto id : missed) names += (names.empty() ? "" : ", ") + std::to_string(id.value);
        auto const who = missed.size() == 1 ? "node " + names + one + ": without it, "
                                            : "nodes " + names + several + ": without them, ";
        return who + decider_text(step) + " has no quorum";
    };
    for (auto const& step : plan.steps)
        if (auto const missed =
                missed_in(step, now, [](reachability a) { return a == reachability::no; });
            !missed.empty())
            return {text(step, missed, " does not answer", " do not answer"), false};
    for (auto const& step : plan.steps)
        if (auto const missed =
                missed_in(step, now, [](reachability a) { return a != reachability::yes; });
            !missed.empty())
            return {text(step, missed, " has not answered yet", " have not answered yet"), true};
    return {};
}

}  // namespace quorate::inline v1::service

#endif
