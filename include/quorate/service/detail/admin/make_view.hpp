// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_MAKE_VIEW_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_MAKE_VIEW_HPP

#include <algorithm>
#include <memory>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/error_category.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/deciders.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <ranges>

namespace quorate::inline v1::service {

inline member_view view_of(member_report const& m, bool leads, log_index last_index,
                           node_status const& status) {
    member_view v{m.what.who.id, m.what.address,  m.what.who.store,
                  m.votes,       m.what.priority, m.reachable};
    bool const is_self = v.id == status.id;
    // A new leader does not know what a silent member holds.
    if (leads && (is_self || m.match || m.reachable == reachability::yes))
        v.lag = is_self ? 0 : last_index - m.match;
    auto const& sends = status.snapshots.sends;
    if (auto const s = std::ranges::find(sends, v.id, &sent_snapshot::to); s != sends.end()) {
        v.snapshot_percent = s->waits ? 0 : percent_of(s->done, s->of);
        v.waits_for_snapshot = s->waits;
    }
    v.other_store = m.other_store;
    v.repairs = m.repairs;
    v.refuses = m.refuses;
    v.round_trip = m.round_trip;
    v.client_address = m.client_address;
    v.admin_address = m.admin_address;
    v.program_version = m.program_version;
    v.level_known = m.level_known;
    v.witness = is_witness(v.store);
    v.match = m.match;
    v.zone = m.zone;
    v.spare = m.spare;
    v.is_full = m.is_full;
    v.is_far_behind = m.is_far_behind;
    if (leads || is_self) v.missing_links = *m.missing_links;
    if (v.witness && v.lag) {
        // A witness is not owed uncommitted entries (rule: witness-trails).
        auto const lag = std::max(status.commit, m.match) - m.match;
        v.lag = m.reachable == reachability::no || witness_lag_allowed < lag ? lag : 0;
    }
    return v;
}

/// The leader's autopilot reports up to a second late. This keeps its status from contradicting an
/// election, a pause or a resumption that has just happened.
inline autopilot_status view_of(autopilot_status a, bool is_paused) {
    using enum autopilot_state;
    bool const is_invalid = a.state == blocked && a.servers.empty();
    if (a.state == changing || is_invalid) return a;
    if (a.state != standby && is_paused == (a.state == paused)) return a;
    a.text = is_paused            ? "paused by an operator"
             : a.state == standby ? "the leader is new, and has not checked the servers yet"
                                  : "resumed a moment ago";
    a.state = is_paused ? paused : waiting;
    a.next.reset();
    return a;
}

/// Keeps the autopilot's last report from calling a member silent that has returned since.
inline void note_returned_members(autopilot_status& a, cluster_view const& view) {
    auto const* const leader = view.find(view.asked);
    node_id returned;
    for (auto& s : a.servers) {
        auto const* const m = view.find(s.id);
        if (s.health != server_health::silent || !leader || !m || m->answers != reachability::yes ||
            leader->lacks_link_to(s.id))
            continue;
        s = {s.id, s.address, s.zone, s.role, s.witness, server_health::catching_up};
        if (s.role == server_role::voter) returned = s.id;
    }
    auto const is_failing_voter = [](autopilot_server const& s) {
        return s.role == server_role::voter && s.is_failing();
    };
    // Only failing voters are in the text. A voter that keeps crashing stays there.
    if (!returned || a.needs_operator || std::ranges::any_of(a.servers, is_failing_voter) ||
        (a.state != autopilot_state::waiting && a.state != autopilot_state::blocked))
        return;
    a.state = autopilot_state::waiting;
    a.text = "node " + std::to_string(returned.value) + " has returned a moment ago";
    a.next.reset();
}

/// `held` are the seats that are not vacant.
template <class Quorum>
system_view system_view_of(Quorum const& q, slot_set held) {
    return {system_text(q),
            {q.members().begin(), q.members().end()},
            quorums::gates_of(q, question::commits),
            quorums::gates_of(q, question::elects),
            slot_set::first(std::ranges::size(q.members())) - held};
}

template <class Quorum>
quorum_view view_of(membership::configuration<Quorum> const& c) {
    auto const r = std::make_shared<membership::owning_deciders<Quorum> const>(c);
    quorum_view v;
    auto const add = [&](membership::electorate<Quorum> const& e) {
        v.systems.push_back(*e.sole_voter ? system_view_of(majority::of(e.voters()), slot_set{1})
                                          : system_view_of(e.quorum, e.held()));
    };
    add(c.current);
    if (c.joint) add(*c.target);
    for (member_id who : r->rule.voters().nodes()) v.voters.push_back(who);
    v.commits = [r](slot_set s) { return r->rule.commits(s); };
    v.elects = [r](slot_set s) { return r->rule.elects(s); };
    return v;
}

/// What an operator sees of a node's report and status.
template <class Quorum>
cluster_view view_of(membership_report<Quorum> const& r, node_status const& status) {
    cluster_view v{status.id, status.leader, r.leads, r.at, r.committed, r.commit};
    v.quorum = service::view_of(r.configuration);
    v.system = v.quorum.systems.front().text;
    auto const& current = r.configuration.current;
    v.is_pending = driver::is_pending(&r.configuration);
    if (!v.is_pending) v.lease = quorums::lease_of(current.quorum);
    else v.system_warning = status.pending ? *status.pending : to_string(errc::voters_pending);
    if (r.configuration.target) v.change = membership::to_text(r.configuration);
    v.level = r.level;
    v.level_possible = r.level_possible;
    v.level_known = r.level_known;
    v.last = {r.last_term, r.last_index};
    v.exposed_for = r.exposed_for;
    if (status.result_difference) v.result_difference = *status.result_difference;
    v.autopilot_paused = r.configuration.current.autopilot_paused;
    if (r.leads && status.autopilot)
        v.autopilot = service::view_of(*status.autopilot, v.autopilot_paused);
    for (auto const& m : r.members) v.members.push_back(view_of(m, r.leads, r.last_index, status));
    if (v.autopilot) note_returned_members(*v.autopilot, v);
    return v;
}

/// What to do if the rule has no value for the voters. After a fallback, the rule and the zones are
/// right, and the missing voters are learners.
template <class Quorum>
[[gnu::cold]] std::string advice_without_value(cluster_view const& v,
                                               piloting::rule_follower<Quorum> const& follower) {
    std::vector<node_id> ids;
    std::string command = "`quoratectl rule";
    for (member_view const& m : v.members)
        if (!m.spare) {
            ids.push_back(m.id);
            command += codecs::concat({" ", m.id.value});
        }
    if (follower.value_for(follower.voters(ids, false)).system)
        return "which needs more voters; once the learners work, return to it with " + command +
               "`";
    return "and " + follower.present().why_not +
           "; correct the rule or the zones, or name other voters with `quoratectl rule ID...`";
}

/// Adds how the stored system relates to the program's rule.
template <class Quorum>
[[gnu::cold]] void describe_rule(cluster_view& v, piloting::rule_follower<Quorum> const& follower) {
    using enum piloting::rule_standing;
    auto const standing = follower.standing();
    if (standing == no_rule) return;
    v.rule = standing == follows ? "follows" : standing == differs ? "differs" : "provisional";
    if (standing == follows) return;
    auto const& value = follower.present().system;
    auto const& why_not = follower.present().why_not;
    if (standing == differs) {
        v.system_warning =
            value ? "the quorum system differs from the program's rule, which gives " +
                        system_text(*value) +
                        "; once all servers run this program, adopt it with `quoratectl rule`"
                  : "the quorum system is not the rule's, " +
                        service::advice_without_value(v, follower);
        return;
    }
    // One voter has only one system. A change would also keep the autopilot from returning the
    // voters of a backup (rule: voters-return-once).
    v.is_rule_due = value && v.quorum.voters.size() != 1;
    if (v.is_rule_due)
        v.system_warning = "a majority decides until the leader has adopted the program's rule";
    else if (!value)
        v.system_warning = "a majority decides until the voters allow the rule, because " +
                           why_not + "; correct the rule, add servers, or store their zones";
}

}  // namespace quorate::inline v1::service

#endif
