// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_CATALOG_METRICS_HPP
#define QUORATE_OBSERVERS_CATALOG_METRICS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstdint>
#include <quorate/cataloging/status.hpp>
#include <quorate/observers/detail/exposition.hpp>

namespace quorate::inline v1::observers {

inline void put_catalog_groups(exposition& out, catalog_counts const& n) {
    out.begin("gauge", "quorate_catalog_groups", "Number of groups in the catalog, by state.");
    out.sample(n.creating, {{"state", "creating"}});
    out.sample(n.live, {{"state", "live"}});
    out.sample(n.destroying, {{"state", "destroying"}});
    out.sample(n.destroyed, {{"state", "destroyed"}});
    out.begin("gauge", "quorate_catalog_groups_in_trouble",
              "Number of groups in trouble, on all hosts together.");
    out.sample(n.degraded, {{"trouble", "degraded"}});
    out.sample(n.leaderless, {{"trouble", "leaderless"}});
    out.sample(n.lost, {{"trouble", "lost"}});
    out.sample(n.conflicting, {{"trouble", "conflicting"}});
    out.gauge("quorate_catalog_moves_in_flight",
              "Number of the autopilot's membership changes in flight.", n.moving);
    out.begin("counter", "quorate_catalog_moves_total",
              "Membership changes since the catalog's leader was elected.");
    out.sample(n.moves_done, {{"result", "done"}});
    out.sample(n.moves_failed, {{"result", "failed"}});
    out.counter("quorate_catalog_deleted_replicas_total",
                "Replicas that the catalog's leader has had deleted since it was elected.",
                n.replicas_deleted);
}

inline void put_catalog_hosts(exposition& out, catalog_status const& now) {
    using enum host_health;
    auto const count = [](auto const& all, auto holds) {
        return static_cast<std::uint64_t>(std::ranges::count_if(all, holds));
    };
    out.begin("gauge", "quorate_catalog_hosts", "Number of hosts that are not gone, by health.");
    for (auto const health : {working, starting, silent, dead}) {
        auto const has_it = [&](catalog_host const& h) {
            return h.health == health && h.state != host_state::gone;
        };
        out.sample(count(now.hosts, has_it), {{"health", to_string(health)}});
    }
    auto const is_needed = [](auto const& each) { return each.needed_by != 0; };
    out.gauge("quorate_catalog_needed_hosts",
              "Number of hosts whose failure would stop a group or the catalog now.",
              count(now.hosts, is_needed));
    out.gauge("quorate_catalog_needed_zones",
              "Number of zones whose failure would stop a group or the catalog now.",
              count(now.zones, is_needed));
    if (!*now.has_margins) return;
    auto const has_sole_copy = [](auto const& each) { return *each.sole_copies != 0; };
    out.gauge("quorate_catalog_sole_copy_hosts",
              "Number of hosts whose destruction could lose acknowledged writes now.",
              count(now.hosts, has_sole_copy));
    out.gauge("quorate_catalog_sole_copy_zones",
              "Number of zones whose destruction could lose acknowledged writes now.",
              count(now.zones, has_sole_copy));
    out.gauge("quorate_catalog_weakened_groups",
              "Number of groups that survive less than the working hosts allow.",
              *now.groups.weakened);
}

inline void put_catalog_space(exposition& out, catalog_status const& now) {
    std::uint64_t without_room = 0;
    std::uint64_t without_host = 0;
    std::uint64_t missing = 0;
    for (auto const& h : now.hosts) {
        if (h.space->missing_bytes != 0) ++without_room;
        if (h.space->stranded != 0) ++without_host;
        if (missing < h.space->missing_bytes) missing = h.space->missing_bytes;
    }
    out.begin("gauge", "quorate_catalog_undrainable_hosts",
              "Number of hosts whose replicas the others could not take, by what is lacking.");
    out.sample(without_room, {{"lacking", "space"}});
    out.sample(without_host, {{"lacking", "host"}});
    out.gauge("quorate_catalog_missing_bytes",
              "The most disk space that the other hosts lack for the replicas of one host.",
              missing);
    out.gauge("quorate_catalog_groups_without_room",
              "Number of groups whose repair, drain or growth waits for disk space.",
              *now.groups.without_room);
    out.gauge("quorate_catalog_needs_operator",
              "1 if the autopilot cannot go on without an operator.", *now.needs_operator);
}

/// Writes the metrics of `catalog::status()`; nothing for a host without a catalog. All hosts have
/// the same figures, so no series has a host as a label. Figures are left out while they may be
/// outdated or too low.
inline void put_catalog(exposition& out, catalog_status const& now) {
    using enum catalog_phase;
    if (now.phase == none) return;
    out.begin("gauge", "quorate_catalog_phase",
              "1 for what the catalog is doing, as this host knows it.");
    for (auto const phase :
         {joining, leaderless, surveying, paused, halted, working, waiting, settled})
        out.sample(now.phase == phase, {{"phase", to_string(phase)}});
    out.gauge("quorate_catalog_foreign_hosts",
              "Number of hosts of another catalog that this host hears.",
              std::uint64_t{now.foreign_hosts->size()});
    if (!now.is_complete) return;
    put_catalog_groups(out, now.groups);
    put_catalog_hosts(out, now);
    if (*now.has_margins) put_catalog_space(out, now);
}

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
