// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_FALLBACK_DECISION_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_FALLBACK_DECISION_HPP

#include <algorithm>
#include <optional>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/fallback_target.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/service/detail/admin/change_decision.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <quorate/service/detail/admin/way_back.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// What a node answers to an operator's order to fall back (doc/site_loss.md). Only its core finds
/// out which members respond, so the core makes the refusals that depend on that. Pure.
namespace quorate::inline v1::service {

/// An order that the node is to be given.
template <class Quorum>
struct approved_fallback {
    Quorum system;
    std::string way_back;
};

/// The dry run of a fallback, without the way back. A change that the log has is ended first.
template <class Terms, class Quorum>
[[gnu::cold]] cluster_answer plan_fallback(membership_report<Quorum> now, Quorum const& system,
                                           std::vector<named_zone> const& zones) {
    auto& c = now.configuration;
    std::string note = c.target ? "the membership change in progress is ended first\n" : "";
    c = {membership::settled_half(c), std::nullopt, c.next_number, false, c.era};
    auto const next = membership::with_system(c.current, system);
    auto const plan = membership::make_plan<Terms>(c, next);
    if (auto const* const bad = std::get_if<failure>(&plan))
        return {answer_kind::refused, bad->code, bad->text};

    auto const stays = [&](node_id id) { return std::ranges::count(system.members(), id) != 0; };
    auto learners = c.current.voters();
    std::erase_if(learners, stays);
    if (!learners.empty())
        note += "writes no longer wait for the nodes " + membership::ids_text(learners) +
                ", which become learners\n";
    if (membership::deciders const old{c}; !old.elects(slots_where(old, stays)))
        note += "WARNING: the nodes " + membership::ids_text(system.members()) +
                " are no election quorum now, so the fallback needs further voters to respond\n";
    now.leads = false;  // a leader would warn that the lost voters are needed
    return {answer_kind::planned, errc::ok,
            plan_text(now, std::get<0>(plan), zones, "", Terms::elections_must_meet) + note};
}

/// How to undo a fallback to `system`. If the order is repeated, the log has the old system.
template <class Quorum>
[[gnu::cold]] std::string way_back_from(membership_report<Quorum> const& now, cluster_view view,
                                        Quorum const& system, group_id group,
                                        ruling::shared_rule<Quorum> const& rule) {
    auto old = now.configuration.current.quorum;
    if (system == old) {
        auto const& former = *now.former_voters;
        if (!former)
            return "An earlier command has set this system, and the log no longer has the old "
                   "one. That command's server has logged it.";
        old = former->quorum;
        view.system = system_text(old);
        view.rule = driver::follows_rule(rule, *former) ? "follows" : "";
        for (member_view& m : view.members) m.votes = std::ranges::count(old.members(), m.id) != 0;
    }
    return way_back_text(view, group, read_system(view.system, old).empty());
}

/// Returns the answer, or the order to give to the node. `view` shows `now`.
template <class Terms, class Quorum>
[[gnu::cold]] std::variant<cluster_answer, approved_fallback<Quorum>> decide_fallback(
    cluster_request const& r, membership_report<Quorum> const& now, cluster_view const& view,
    admin_hints const& hints, ruling::shared_rule<Quorum> const& rule = {}) {
    auto const refuse = [](std::string why, errc code = errc::configuration_invalid) {
        return cluster_answer{answer_kind::refused, code, std::move(why)};
    };
    if (r.based_on != log_id{} && r.based_on != now.at)
        return change_error(errc::membership_changed, {}, {}, hints);
    if (!Terms::elections_must_meet) return refuse(membership::distinct_terms_refusal().text);
    auto const& c = now.configuration;
    auto const& settled = membership::settled_half(c);
    auto system = settled.quorum;
    if (auto bad = read_system(r.system, system, hints); !bad.empty()) return refuse(bad);
    std::vector<node_id> named{system.members().begin(), system.members().end()};
    for (named_zone const& z : r.zones) named.insert(named.end(), z.nodes.begin(), z.nodes.end());
    for (node_id const id : named)
        if (!settled.find(id))
            return refuse("node " + std::to_string(id.value) +
                              " is not a member; the command 'members' lists them",
                          errc::unknown_node);

    auto way_back = service::way_back_from(now, view, system, r.hosted_group, rule);
    if (!r.plan) return approved_fallback<Quorum>{std::move(system), std::move(way_back)};
    auto answer = service::plan_fallback<Terms>(now, system, r.zones);
    if (answer.kind == answer_kind::planned) answer.text += way_back + "\n";
    return answer;
}

/// The answer to an order that has ended. One that is repeated does no harm.
[[gnu::cold]] inline cluster_answer fallback_answer(error_code const& ec,
                                                    change_report const& report,
                                                    std::string const& way_back) {
    using enum answer_kind;
    auto const what = report.text.empty() ? message_of(ec) : report.text;
    switch (auto const code = code_of(ec)) {
        case errc::ok: return {done, code, what + ". " + way_back, report.index};
        case errc::outcome_unknown: return {unknown, code, what + ". " + way_back};
        case errc::quorum_in_reach:
            return {refused, code,
                    what + ", with the command 'system', and 'force' if that asks for it"};
        case errc::change_in_progress:
        case errc::no_configuration:
        case errc::not_running:
        case errc::timed_out: return {try_again, code, what};
        default: return {refused, code, what};
    }
}

}  // namespace quorate::inline v1::service

#endif
