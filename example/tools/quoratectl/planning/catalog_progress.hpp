// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_CATALOG_PROGRESS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_CATALOG_PROGRESS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <quorate/service/detail/groups/catalog/space.hpp>
#include <string>
#include <utility>
#include <vector>
#include "survey.hpp"
#include "voters.hpp"

/// Judges how far a catalog has come with an operator's request. Pure.
namespace quorate::inline v1::service::planning {

struct intent_progress {
    bool is_done = false;
    std::uint64_t remaining = 0;  ///< groups; it may be 0 before the request is done
    std::string why{};            ///< it is not done
    bool is_stuck = false;        ///< waiting does not help
    std::uint64_t moves = 0;      ///< changes while the autopilot gets on with any work
    bool needs_operator = false;  ///< it is stuck, unless a host is just joining
};

/// Null if the catalog does not list it.
inline payloads::listed_host const* find_host(payloads::catalog_overview const& all, node_id id) {
    auto const at = std::ranges::find(all.hosts, id.value, &payloads::listed_host::id);
    return at == all.hosts.end() ? nullptr : &*at;
}
inline bool responds(payloads::listed_host const& h) {
    return h.health == "working" || h.health == "starting";
}

/// `live`: how many of the groups must be live in the end.
inline intent_progress progress_of_groups(payloads::catalog_progress const& now,
                                          std::uint64_t live) {
    if (now.remaining == 0)
        return {now.live == live, 0,
                "another command has changed these groups, or the catalog was rebuilt", true};
    return {false, now.remaining, now.obstacle.value_or("the hosts have not finished"),
            now.error == "host_full" || now.error == "wrong_group" ||
                now.error == "configuration_invalid"};
}

/// Done when nothing is left to do.
inline intent_progress progress_of_autopilot(payloads::catalog_overview const& all) {
    return {all.phase == "settled",
            all.groups.creating + all.groups.degraded + all.groups.leaderless, all.text,
            all.phase == "paused", all.moves_done};
}

/// For `autopilot wait`. Other commands go on, because the trouble may be that of other groups.
inline intent_progress progress_of_settling(payloads::catalog_overview const& all) {
    auto p = progress_of_autopilot(all);
    p.needs_operator = all.needs_operator.value_or(false);
    if (p.needs_operator) p.why = "it needs an operator: " + p.why;
    return p;
}

/// What a dry run tells of emptying a host.
struct emptying_plan {
    bool lacks_space = false;
    std::string text;
};
inline emptying_plan plan_emptying(payloads::listed_host const& h) {
    auto const name = host_name({h.id});
    auto const why = why_data_does_not_fit(h.space);
    if (h.space.missing_bytes.value_or(0) != 0)
        return {true, "the data of " + name + " would not fit: " + why +
                          (h.space.stranded.value_or(0) != 0 ? "; add a host first"
                                                             : "; add a host or disk space first")};
    auto text = count_text(h.replicas) + " would be moved from " + name +
                " to hosts that the autopilot chooses";
    if (!why.empty()) text += "\nWARNING: this would not finish, because " + why;
    else if (!h.space.missing_bytes && h.replicas != 0)
        text += "\nWARNING: the catalog cannot tell whether they would fit";
    return {false, std::move(text)};
}

/// Why the disk of a host that is down may still be needed; empty if it is not. The catalog learns
/// a group's members only from its replicas (rule: silent-disks-may-have-last-copies).
inline std::string why_disk_is_needed(payloads::catalog_overview const& all, node_id id) {
    auto const* const h = find_host(all, id);
    auto const unserved = all.groups.lost + all.groups.leaderless + all.groups.creating;
    if (h && responds(*h)) return "";
    if (!all.complete)
        return "the catalog cannot tell yet whether " + host_name(id) +
               " has a last copy; keep its disk";
    if (unserved == 0) return "";
    return host_name(id) + " does not respond, and may have the last copy of up to " +
           count_text(unserved) + " without a leader; keep its disk, and start it if you can";
}

/// Done when the host is in no group, and has deleted its replicas unless it is down.
inline intent_progress progress_of_emptying(payloads::catalog_overview const& all, node_id id) {
    auto p = progress_of_autopilot(all);
    auto const* const h = find_host(all, id);
    if (h && h->state == "active")
        return {false, h->replicas, host_name(id) + " has become active again", true};
    p.remaining = h ? h->replicas : 0;
    // A move that began before the drain may still bring a replica, and no figure has it yet.
    bool const may_have_more = h && responds(*h) && (h->stored != 0 || all.groups.moving != 0);
    p.is_done = all.complete && p.remaining == 0 && !(h && h->catalog) && !may_have_more;
    if (auto why = why_disk_is_needed(all, id); all.complete && !why.empty()) {
        p.is_done = false;
        p.why = std::move(why);
    }
    return p;
}

/// Done when each group of the survey that decides by a majority has this many voters.
inline intent_progress progress_of_resizing(payloads::catalog_overview const& all,
                                            survey const& seen, std::size_t voters) {
    auto p = progress_of_autopilot(all);
    if (!seen.refusal.empty()) return {false, 0, seen.refusal, true};
    std::map<std::string, std::uint64_t> unfinished;  // by quorum system, because parsing is slow
    for (auto const& each : seen.groups)
        if (auto const& g = each.second.guide(); g.is_changing || g.voters().size() != voters)
            ++unfinished[g.is_changing ? "" : g.system];
    p.remaining = 0;
    for (auto const& [system, count] : unfinished)
        if (system.empty() || is_plain_majority(system)) p.remaining += count;
    p.is_done = p.remaining == 0 && !seen.groups.empty() && all.groups.creating == 0;
    return p;
}

/// The catalog's leader takes a while to miss a host, so a member counts only if it is ready in the
/// survey too.
inline bool catalog_survives(payloads::listed_host const& stopped,
                             payloads::catalog_overview const& all, survey const& seen) {
    std::vector<node_id> members;
    for (auto const& h : all.hosts)
        if (h.catalog) members.push_back({h.id});
    auto const rule = flexible::make(members, thresholds::majority_of(members.size()));
    if (!rule) return false;
    auto const ready = slots_where(*rule, [&](node_id id) {
        return responds(*find_host(all, id)) && seen.hosts.contains(id) &&
               seen.hosts.at(id).why_not_ready.empty();
    });
    auto const lost = slots_where(*rule, [&](node_id id) { return id.value == stopped.id; });
    membership::voter_facts facts{ready, ready};
    facts.broken_links =
        membership::find_broken_links(ready, [&](std::size_t from, std::size_t to) {
            return seen.lacks_link(rule->members()[from], rule->members()[to]);
        });
    return !membership::effect_of_loss(*rule, facts, lost).stops_writes;
}

/// Why the catalog forbids the stop of this host; empty if it does not.
inline std::string why_catalog_needs(node_id id, payloads::catalog_overview const& all,
                                     survey const& seen) {
    auto const* const own = find_host(all, id);
    if (all.phase == "joining" || (all.phase == "leaderless" && own && !own->catalog)) return "";
    if (!all.complete) return "the catalog has no leader that has heard from all hosts";
    if (own && own->catalog && !catalog_survives(*own, all, seen))
        return "the catalog would have no quorum";
    if (!own || own->needed_by == 0) return "";
    return "the catalog reports that it is needed by " + count_text(own->needed_by) +
           ", counting the catalog itself";
}

}  // namespace quorate::inline v1::service::planning

#endif
