// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_STOP_CHECK_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_STOP_CHECK_HPP

#include <set>
#include <string>
#include <utility>
#include "../planning/stop_check.hpp"
#include "planning.hpp"

/// Prepares the surveys of `safe-to-stop`. Pure.
namespace quoratectl {

/// Says that no server has this ID, and which IDs exist. Empty if one has it, or may have it: a
/// cluster has no leader, or an address of --at does not tell which host it is.
inline std::string why_unknown(node_id id, survey const& seen, bool is_host) {
    std::set<node_id> known;
    for (auto const& each : seen.hosts) known.insert(each.first);
    for (auto const& [number, group] : seen.groups) {
        if (!is_host && (!group.guide().leads || group.guide().members.empty())) return "";
        known.insert(group.guide().members.begin(), group.guide().members.end());
    }
    if (is_host)
        for (auto const& m : seen.missing) known.insert(m.id);
    if (seen.hosts.empty() || known.contains(id) || known.contains({})) return "";
    return "there is no " + (is_host ? host_name(id) : node_name(id)) + ": the " +
           (is_host ? "hosts" : "members") + " are " + ids_text({known.begin(), known.end()}) +
           "; check the ID, and --at";
}

/// A single cluster as a survey of one group.
inline survey survey_of(sight const& found) {
    survey seen{.refusal = found.conflict};
    if (found.servers.empty() && !found.denied.empty()) seen.refusal = joined(found.missing, "; ");
    for (auto const& why : found.missing) seen.missing.push_back({{}, why});
    auto const* const leader = leader_of(found.servers);
    for (auto const& s : found.servers) {
        auto& host = seen.hosts[s.id] = {.id = s.id, .why_not_ready = s.why_unfit};
        host.is_full = s.disk == "full" || s.disk == "exhausted";
        host.reload_error = s.reload_error;
        host.is_reload_pending = s.is_reload_pending;
        auto const* const known = leader && leader->members ? leader->members->find(s.id) : nullptr;
        if (known && (known->refuses || known->answers == quorate::reachability::no))
            host.why_not_ready = "the leader cannot replicate to it";
        auto const view = s.members.value_or(service::cluster_view{});
        auto const* const self = view.find(s.id);
        host.reports_links = self && self->missing_links;
        if (host.reports_links)
            for (auto const id : *self->missing_links) host.links.push_back({id, false});
        seen_replica r{.host = s.id,
                       .cluster = s.cluster,
                       .state = s.state,
                       .leads = s.leads(),
                       .term = s.term,
                       .leader = s.leader,
                       .is_changing = !view.change.empty() || !view.committed,
                       .commit = view.commit.value,
                       .applied = s.applied,
                       .system = view.system,
                       .is_exposed = view.exposed_for.has_value(),
                       .newest_on = view.newest_on,
                       .may_fail = view.may_fail};
        for (auto const& m : view.members) {
            r.members.push_back(m.id);
            if (!m.votes) r.learners.push_back(m.id);
            if (m.witness) r.witnesses.push_back(m.id);
        }
        seen.groups[{1}].replicas.push_back(std::move(r));
    }
    return seen;
}

}  // namespace quoratectl

#endif
