// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_RECOVERY_PLAN_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_RECOVERY_PLAN_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/rules.hpp>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/deciders.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/intersection.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

/// Whether a recovery can keep all writes. A stopped node does not know which members are lost, so
/// it names every set of survivors that would be enough. Pure.
namespace quorate::inline v1::driver {

/// See `lost_quorum_report::compare`. Of more than 16 voters, only the zone of `self` is examined.
/// Precondition: `c` has no target.
template <class Quorum>
std::vector<std::vector<node_id>> sets_to_compare(membership::configuration<Quorum> const& c,
                                                  node_id self) {
    assert(!c.target);
    membership::deciders const rule{c};
    auto const count = rule.members().size();
    auto const own = slots_where(rule, [&](node_id id) { return id == self; });
    auto const zone = slots_where(rule, [&](node_id id) {
        return c.current.placement_of(id).zone == c.current.placement_of(self).zone;
    });
    auto const is_enough = [&](slot_set s) {
        return membership::meets_every_commit(rule, slot_set::first(count), s);
    };
    auto const needs_recovery = [&](slot_set s) { return !rule.commits(s) || !rule.elects(s); };
    auto const is_minimal = [&](slot_set s) {
        for (auto rest = (s - own).bits(); rest != 0; rest &= rest - 1)
            if (is_enough(s - slot_set{rest & ~(rest - 1)})) return false;
        return true;
    };
    std::vector<slot_set> found;
    if (quorums::is_enumerable(count)) {
        for (std::uint64_t bits = 0; bits < std::uint64_t{1} << count; ++bits)
            if (slot_set const s{bits};
                (own - s).empty() && is_enough(s) && needs_recovery(s) && is_minimal(s))
                found.push_back(s);
    } else if (is_enough(zone) && needs_recovery(zone)) {
        found.push_back(zone);
    }
    std::multimap<std::pair<int, int>, slot_set> nearest_first;
    for (slot_set const s : found) nearest_first.emplace(std::pair{(s - zone).size(), s.size()}, s);

    std::vector<std::vector<node_id>> sets;
    for (auto const& [rank, s] : nearest_first) {
        auto& ids = sets.emplace_back();
        if (own.empty()) ids.push_back(self);
        for (std::size_t slot = 0; slot < count; ++slot)
            if (s.contains(slot)) ids.push_back(rule.members()[slot]);
    }
    return sets;
}

/// "{1, 2} or {1, 3}"; empty if there are no sets.
inline std::string alternatives_text(std::vector<std::vector<node_id>> const& sets) {
    constexpr std::size_t shown_max = 6;
    std::string text;
    for (std::size_t i = 0; i < std::min(sets.size(), shown_max); ++i)
        text += (i == 0 ? "" : " or ") + membership::ids_text(sets[i]);
    if (sets.size() <= shown_max) return text;
    return text + ", or of another set that shares a node with every commit quorum";
}

/// `plan_survival`, whose report also says whether all writes can be kept.
template <class Terms, class Quorum>
std::pair<lone_survivor<Quorum>, failure> plan_recovery(recovered_log const& log,
                                                        lone_start<Quorum> const& start) {
    auto planned = driver::plan_survival<Terms>(log, start);
    if (planned.second) return planned;
    auto& report = planned.first.report;
    failure none;  // plan_survival has decoded them
    auto const all =
        driver::decode_configurations<core::rules<Quorum, Terms, false>>(log.configurations, none);
    auto const& newest = all.back().value;
    // Until a change is committed, the other members may still commit by the system before it.
    bool const is_committed = all.size() == 1 || log.configurations.back().at.index <=
                                                     std::max(log.commit, log.base.index);
    std::string doubt;
    if (newest.target || !is_committed)
        doubt =
            "The log has a membership change that is unfinished, or not known to be "
            "committed.\n";
    else if (membership::check_rules<Terms>(newest))
        doubt = "This program's quorum rule differs from the one that the cluster has used.\n";
    else report.compare = driver::sets_to_compare(newest, report.survivor);
    report.advice = doubt + membership::recovery_advice(alternatives_text(*report.compare));
    return planned;
}

}  // namespace quorate::inline v1::driver

#endif
