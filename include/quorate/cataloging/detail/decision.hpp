// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_DECISION_HPP
#define QUORATE_CATALOGING_DETAIL_DECISION_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/cataloging/detail/creation.hpp>
#include <quorate/cataloging/detail/margins.hpp>
#include <quorate/cataloging/detail/seat_planner.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <vector>

/// Decides what to do about one group. Pure.
namespace quorate::inline v1::cataloging {

inline step erase(seen_replica const& r, cluster_id uuid, log_id proof) {
    return step::local({r.host}, {order_kind::erase, r.group, uuid, r.store, proof});
}

inline step conflict(seen_replica const& r) {
    return {step_kind::obstacle, r.host,
            "has another group under this number; keep one with 'quoratectl catalog choose'"};
}

/// The edits that make this replica's group the one that its number stands for.
inline std::vector<edit> record_as_live(group_view const& g, seen_replica const& r) {
    group_record live{group_state::live, group_record::base_of(g.group, r.cluster),
                      g.record ? g.record->replicas : 0};
    if (g.all.known.set.keeps_replicas && !r.is_pending())
        live.replicas = static_cast<std::uint32_t>(group_view::voters_in(r.seats));
    std::vector<edit> all;
    if (g.is(group_state::destroyed))
        all.emplace_back(edits::replaced{g.group, g.record->uuid_of(g.group)});
    if (g.all.known.first_entries.contains(g.group)) all.emplace_back(edits::first{g.group});
    all.emplace_back(edits::groups{{g.group.value, g.group.value}, live});
    return all;
}

/// Records a group that the hosts have and the catalog lacks. In a survey, the reports also win
/// over the records (rule: new-catalogs-survey-first).
inline step adopt(group_view const& g) {
    if (g.is_catalog() || (g.all.known.set.is_surveyed && g.record && !g.is(group_state::creating)))
        return {};
    seen_replica const* found = nullptr;
    for (auto const& r : g.replicas)
        if (g.is_unknown(r) && (!found || found->configured < r.configured)) found = &r;
    if (!found) return {};
    auto const is_rival = [&](seen_replica const& r) {
        return r.cluster && r.cluster != found->cluster &&
               !g.all.known.has_ended(g.group, r.cluster);
    };
    // A survey waits for the operator. Later, one copy is recorded and the others are suspended.
    if (!g.all.known.set.is_surveyed && std::ranges::any_of(g.replicas, is_rival))
        return conflict(*found);
    return step::record(record_as_live(g, *found));
}

/// Deletes a replica of a group that has ended, and stops one that must not serve its number.
///
/// An empty replica of an unknown number is deleted too. An earlier catalog may have named it in a
/// first entry, which a host that was declared gone still has.
inline step tidy(group_view const& g) {
    bool const is_wanted = g.record && !g.is(group_state::destroyed);
    // (rule: chosen-copies-run-first)
    bool const awaits_leader = g.is(group_state::live) && !g.leader;
    for (auto const& r : g.replicas) {
        if (!g.responds(r)) continue;
        if (r.cluster ? g.all.known.has_ended(g.group, r.cluster) && !awaits_leader : !is_wanted)
            return erase(r, r.cluster, end_of_group);
        if (bool const must_stop = r.cluster && r.cluster != g.uuid;
            must_stop != (r.state == replica_state::suspended))
            return step::local({r.host}, {must_stop ? order_kind::suspend : order_kind::resume,
                                          g.group, r.cluster, r.store});
    }
    return {};
}

/// Deletes a replica that the leader's committed configuration lacks (rule: deletion-needs-proof).
inline step erase_outdated(group_view const& g) {
    for (auto const& r : g.replicas) {
        auto const is_needed = [&](seat const& s) {
            return s.who.id == r.host &&
                   (s.who.store == r.store || (!r.cluster && r.state < replica_state::stopped));
        };
        if (g.responds(r) && !g.is_unknown(r) && std::ranges::none_of(g.leader->seats, is_needed))
            return erase(r, g.uuid, g.leader->horizon());
    }
    return {};
}

/// Precondition: the group is live.
inline step place(group_view const& g) {
    assert(g.is(group_state::live));
    auto const may_vote = [&](seat const& s) { return g.runs(s); };
    if (g.replicas.empty())
        return {step_kind::obstacle,
                {},
                "no host has reported a replica; start its hosts, or restore it; destroying it "
                "gives up its data"};
    // (rule: autopilot-leaves-lost-quorums)
    if (!g.leader && !(g.guide && g.decides(g.guide->seats, g.guide->quorum, may_vote)))
        return {step_kind::obstacle,
                {},
                "too few of its replicas run; start their hosts, or recover it "
                "(doc/groups_operation.md)"};
    if (!g.leader && !may_elect(g, may_vote))
        return {
            step_kind::obstacle,
            {},
            "no running server can be elected, because its newest writes or a needed vote are on "
            "another host; start that host with its disk, or recover the group "
            "(doc/groups_operation.md)"};
    if (!g.leader || g.leader->has_target || !g.leader->is_committed) return {};
    if (g.all.known.set.is_surveyed && (g.all.known.set.is_paused || g.all.is_halted)) return {};
    auto next = seat_planner{g}.next();
    // A removed replica usually deletes itself.
    if (next.kind <= step_kind::repair || !g.is_quiet) return next;
    if (auto outdated = erase_outdated(g)) return outdated;
    return next;
}

/// The next step for one number. Its caller acts on it only after the survey has reached all hosts.
inline step decide(group_view const& g) {
    auto const& known = g.all.known;
    if (auto s = adopt(g)) return s;
    if (auto s = tidy(g)) return s;
    if (!known.set.is_surveyed && !g.is_catalog()) return {};
    if (g.is(group_state::creating)) return create(g);
    if (auto const first = known.first_entries.find(g.group); first != known.first_entries.end())
        if (auto s = seed(g, first->second)) return s;
    auto next = g.is(group_state::live) ? place(g) : step{};
    for (auto const& r : g.replicas)
        if (!next.is_possible() && g.is_unknown(r)) return conflict(r);
    for (auto const& r : g.replicas)
        if (next.kind == step_kind::obstacle && !g.leader && known.has_ended(g.group, r.cluster) &&
            g.responds(r) && !is_witness(r.store))
            return {step_kind::obstacle, r.host,
                    "keeps a replaced copy until the chosen copy has a leader; to undo the choice, "
                    "run 'quoratectl catalog rebuild force', and choose again"};
    return next;
}

}  // namespace quorate::inline v1::cataloging

#endif
