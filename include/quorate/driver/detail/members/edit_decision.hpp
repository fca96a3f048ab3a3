// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_EDIT_DECISION_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_EDIT_DECISION_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/members/member_edit.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/errc.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/deciders.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/membership/wanted.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// Decides whether an edit of the members is made, so that no change stops a working cluster. Pure.
namespace quorate::inline v1::driver {

template <class Quorum>
std::string decider_text(membership::configuration<Quorum> const& c) {
    auto const now = membership::rule_text(c.current);
    return c.joint ? now + " and " + membership::rule_text(*c.target) : now;
}

/// The voters that are down, if the step has no quorum without them; otherwise empty. A new member
/// counts as up, since the change does not begin without its answer.
template <class Quorum>
std::vector<node_id> missed_in(membership::configuration<Quorum> const& step,
                               membership_report<Quorum> const& now, bool unknown_is_down) {
    membership::deciders const rule{step};
    slot_set down;
    std::vector<node_id> missed;
    std::size_t slot = 0;
    for (auto who : rule.voters().nodes()) {
        auto const at =
            std::ranges::find(now.members, who, [](auto const& m) { return m.what.who; });
        if (at != now.members.end() && (unknown_is_down ? at->reachable != reachability::yes
                                                        : at->reachable == reachability::no)) {
            down.insert(slot);
            missed.push_back(who.id);
        }
        ++slot;
    }
    auto const up = rule.voters().all() - down;
    if (rule.commits(up) && rule.elects(up)) missed.clear();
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
    // Members that are known to be down are named first.
    for (bool const may_come : {false, true})
        for (auto const& step : plan.steps) {
            auto const missed = driver::missed_in(step, now, may_come);
            if (missed.empty()) continue;
            bool const is_one = missed.size() == 1;
            std::string text = is_one ? "node " : "nodes ";
            for (auto id : missed)
                text += (id == missed.front() ? "" : ", ") + std::to_string(id.value);
            if (may_come) text += is_one ? " has not answered yet" : " have not answered yet";
            else text += is_one ? " does not answer" : " do not answer";
            text += is_one ? ": without it, " : ": without them, ";
            return {text + driver::decider_text(step) + " has no quorum", may_come};
        }
    return {};
}

/// Whether the cluster is exposed, and the plan takes the vote from every server that has the
/// newest committed entry. The change itself would wait for a copy, but an operator who has asked
/// for it is about to stop these servers.
template <class Quorum>
bool drops_newest_copies(membership_report<Quorum> const& now,
                         membership::plan<Quorum> const& plan) {
    if (!now.exposed_for || plan.steps.empty()) return false;
    for (auto const& m : now.members)
        if (!is_witness(m.what.who.store) && now.commit <= m.match &&
            m.reachable == reachability::yes && plan.steps.back().is_voter(m.what.who))
            return false;
    return true;
}
inline constexpr char const* dropped_copies_text =
    "the cluster is exposed, and no server that would still vote has the newest writes";

/// Why the plan is not carried out now; no text if it is. `other_remedy` ends the advice to start
/// the missing nodes.
template <class Quorum>
[[gnu::cold]] missed_members risk_of(membership_report<Quorum> const& now,
                                     membership::plan<Quorum> const& plan,
                                     char const* other_remedy = "") {
    if (auto risk = driver::missed_by(now, plan); !risk.text.empty())
        return {risk.text + ", so nothing was done; start the missing nodes" + other_remedy,
                risk.may_come};
    if (!driver::drops_newest_copies(now, plan)) return {};
    return {
        std::string{dropped_copies_text} + ", so nothing was done; try again when it is protected",
        true};
}

/// The steps that the leader would take, after it has applied the rule.
template <class Terms, class Quorum>
auto plan_of(membership_report<Quorum> const& now, wanted_membership<Quorum> const& wanted,
             ruling::shared_rule<Quorum> const& rule) {
    return membership::make_adjusted_plan<Terms>(now, wanted, [&](auto& next) {
        return driver::keep_rule(rule, now.configuration.current, next, *wanted.source);
    });
}

/// What the leader does about a call of `node::async_add` or one of its siblings.
template <class Terms, class Quorum>
[[gnu::cold]] edit_decision<Quorum> decide_edit(member_request const& r,
                                                membership_report<Quorum> const& now,
                                                ruling::shared_rule<Quorum> const& rule) {
    member_edit<Quorum> edit{now, rule};
    if (auto bad = edit.apply(r))
        return {.result = std::move(bad), .may_pass = edit.may_be_possible_soon()};
    if (edit.is_done()) return {.result = {errc::ok, edit.note()}};
    if (edit.needs_zone()) return {.wanted = edit.wanted(), .zone_of = r.id};
    // Without steps, the core refuses the change and says why.
    auto const plan = driver::plan_of<Terms>(now, edit.wanted(), rule);
    auto const* const steps = std::get_if<0>(&plan);
    if (auto risk = steps ? driver::risk_of(now, *steps) : missed_members{}; !risk.text.empty())
        return {.result = {errc::configuration_invalid, std::move(risk.text)},
                .may_pass = risk.may_come};
    return {.result = {errc::ok, edit.note()}, .wanted = edit.wanted()};
}

}  // namespace quorate::inline v1::driver

#endif
