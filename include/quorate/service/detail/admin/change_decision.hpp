// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_CHANGE_DECISION_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_CHANGE_DECISION_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/analysis/analyze.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/members/edit_decision.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/admin/membership_edit.hpp>
#include <string>
#include <variant>
#include <vector>

/// Decides what a request to change the membership leads to. Pure.
namespace quorate::inline v1::service {

/// A change that the node is to be asked for.
template <class Quorum>
struct approved_change {
    wanted_membership<Quorum> wanted;
    std::string note;      ///< see `membership_edit`
    std::string newcomer;  ///< likewise
    /// Nothing is approved yet: ask this node for its zone, and decide again.
    node_id zone_of{};
};

/// A line for each zone with a voter, which says what its loss would mean. Without `zones`, it uses
/// those that the configuration has stored.
template <class Quorum>
[[gnu::cold]] std::string zone_losses_text(char const* when,
                                           membership::configuration<Quorum> const& c,
                                           std::vector<membership::zone> zones,
                                           bool has_sequential_terms) {
    if (zones.empty()) membership::add_zones(zones, c.current.placements);
    membership::deciders const rule{c};
    auto const all = rule.voters().all();
    membership::voter_facts facts{all, all};
    for (std::size_t slot = 0; slot < rule.voters().size(); ++slot)
        if (is_witness(rule.voters().nodes()[slot].store)) facts.witnesses.insert(slot);
    std::string text;
    for (membership::zone const& z : zones) {
        auto const lost =
            slots_where(rule, [&](node_id id) { return std::ranges::count(z.nodes, id) != 0; });
        if (lost.empty()) continue;
        auto const loss = membership::site_loss_of(rule, facts, lost, has_sequential_terms);
        text += codecs::concat({when, ", if zone ", z.name, " is lost, the cluster ",
                                membership::to_text(loss), "\n"});
    }
    return text;
}

/// The steps of a plan with what each survives, and warnings.
template <class Quorum>
std::string plan_text(membership_report<Quorum> const& now, membership::plan<Quorum> const& plan,
                      std::vector<named_zone> const& named, std::string const& note,
                      bool has_sequential_terms = true) {
    std::vector<membership::zone> zones;
    zones.reserve(named.size());
    for (auto const& z : named) zones.push_back({z.name, z.nodes});
    auto text = membership::describe(plan, now.configuration, zones);
    text += zone_losses_text("now", now.configuration, zones, has_sequential_terms);
    if (!plan.steps.empty())
        text += zone_losses_text("afterwards", plan.steps.back(), zones, has_sequential_terms);
    if (!note.empty()) text += note + "\n";
    if (auto const risk = driver::missed_by(now, plan).text; !risk.empty())
        text += "WARNING: " + risk + "\n";
    if (driver::drops_newest_copies(now, plan))
        text.append("WARNING: ").append(driver::dropped_copies_text) += "\n";
    else if (now.exposed_for)
        text += "WARNING: the cluster is exposed, so it now survives fewer failures than shown\n";
    for (auto const& m : now.members) {
        auto const warning = "WARNING: node " + std::to_string(m.what.who.id.value);
        if (!m.votes && (plan.steps.empty() || !plan.steps.back().is_voter(m.what.who))) continue;
        if (m.reachable == reachability::no || m.other_store)
            text += warning + " is down, so the cluster now survives fewer failures than shown\n";
        if (m.refuses)
            text += warning +
                    " refuses the leader's log entries, so it cannot help to commit (see "
                    "doc/repair.md): stop no other node\n";
        if (m.is_full)
            text += warning + " has a full disk, so it cannot help to commit: stop no other node\n";
        if (m.is_far_behind && m.reachable == reachability::yes)
            text += warning + " is catching up, so it cannot help to commit yet\n";
        if (m.repairs)
            text += warning + " is repairing its log, so it cannot vote: stop no other node\n";
    }
    return text;
}

/// Returns the answer, or the change to ask the node for.
/// Precondition: `changes_membership(r.verb)`, and it is no fallback.
template <class Terms, class Quorum>
std::variant<cluster_answer, approved_change<Quorum>> decide_change(
    cluster_request const& r, membership_report<Quorum> const& now, node_status const& status,
    admin_hints const& hints, program_rule<Quorum> const& program = {}) {
    if (!now.leads && !r.plan) return not_leader(status, hints);
    if (r.based_on != log_id{} && r.based_on != now.at)
        return change_error(errc::membership_changed, {}, status, hints);
    auto const refusal = [](bool may_pass) {
        return may_pass ? answer_kind::try_again : answer_kind::refused;
    };
    membership_edit<Quorum> edit{now, hints, program};
    if (auto bad = edit.apply(r))
        return cluster_answer{refusal(edit.may_be_possible_soon()), bad.code, bad.text};
    if (edit.is_done())
        return cluster_answer{r.plan ? answer_kind::planned : answer_kind::done, errc::ok,
                              edit.note()};
    if (edit.needs_zone()) return approved_change<Quorum>{edit.wanted(), {}, {}, r.id};

    auto const plan = driver::plan_of<Terms>(now, edit.wanted(), program.rule);
    auto const* const steps = std::get_if<0>(&plan);
    if (r.plan && steps)
        return cluster_answer{
            answer_kind::planned, errc::ok,
            plan_text(now, *steps, r.zones, edit.note(), Terms::elections_must_meet)};
    if (r.plan) {
        auto const& bad = std::get<failure>(plan);
        return cluster_answer{answer_kind::refused, bad.code, bad.text};
    }
    // Without steps, the node refuses the change and says why.
    if (auto const risk = steps && !r.force
                              ? driver::risk_of(now, *steps, ", or repeat the change with 'force'")
                              : driver::missed_members{};
        !risk.text.empty())
        return cluster_answer{refusal(risk.may_come), errc::configuration_invalid, risk.text};
    return approved_change<Quorum>{edit.wanted(), edit.note(), edit.newcomer()};
}

}  // namespace quorate::inline v1::service

#endif
