// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_HOST_JSON_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_HOST_JSON_HPP

#include <cstdint>
#include <optional>
#include <quorate/service/detail/client/address_book.hpp>
#include <string>
#include "../json.hpp"
#include "planning.hpp"

/// The bodies of the requests and answers of a host's admin port (doc/reference/admin_http.md).
/// Pure.
namespace quoratectl {

/// GET /v1/status. Nothing if this is not the status of a host.
inline std::optional<seen_host> read_host(json_tokens body) {
    auto const m = read_host_status(body);
    if (!m) return std::nullopt;
    seen_host h{.id = {m->id},
                .name = m->name,
                .address = m->address.value_or(""),
                .state = m->state,
                .version = m->version,
                .groups = m->groups,
                .groups_max = m->groups_max,
                .is_full = m->full,
                .leading = m->leading,
                .resting = m->resting,
                .in_trouble =
                    m->stopped + m->orphans + m->stalled + m->leaderless + m->degraded + m->lagging,
                .program_version = m->program_version.value_or(""),
                .why_not_ready = m->why_not_ready.value_or(""),
                .is_disk_hung = m->disk_hung,
                .is_witness = m->witness,
                .exposed = m->exposed,
                .catalog = m->catalog.value_or("")};
    h.is_reload_pending = m->reload_pending.value_or(false);
    h.reload_error = m->reload_error.value_or("");
    for (auto const& l : m->links)
        if (l.id != 0)
            h.links.push_back({{l.id}, l.up, l.admin_address.value_or(""), l.address.value_or("")});
    return h;
}

inline seen_replica read_replica(payloads::replica const& m, node_id host) {
    seen_replica r{.host = host,
                   .cluster = parse_uuid<quorate::cluster_id>(m.cluster.value_or("")),
                   .state = m.state.value_or(""),
                   .leads = m.role == "leader",
                   .term = m.term.value_or(0),
                   .leader = {m.leader.value_or(0)},
                   .is_resting = m.resting.value_or(false),
                   .is_changing = m.changing.value_or(false),
                   .commit = m.commit.value_or(0),
                   .level = m.level.value_or(0),
                   .level_known = m.level_known.value_or(0),
                   .trouble = m.trouble.value_or(""),
                   .text = m.text.value_or(""),
                   .applied = m.applied.value_or(0),
                   .system = m.system.value_or(""),
                   .is_exposed = m.exposed.value_or(false)};
    r.is_pending = m.pending.value_or(false);
    if (!m.members) return r;
    for (auto const& each : *m.members) {
        auto const id = r.members.emplace_back(node_id{each.id});
        r.addresses[id] = each.address;
        if (!each.votes.value_or(false)) r.learners.push_back(id);
        if (each.witness) r.witnesses.push_back(id);
        if (each.priority != 0) r.priorities[id] = each.priority;
    }
    return r;
}

/// Below the group's prefix. Precondition: the step has no edits, and is no `backup`.
inline char const* path_of(step_kind kind) {
    return kind == step_kind::create    ? "/v1/create"
           : kind == step_kind::destroy ? "/v1/destroy"
           : kind == step_kind::drop    ? "/v1/drop"
           : kind == step_kind::move    ? "/v1/members/move"
           : kind == step_kind::address ? "/v1/members/address"
                                        : "/v1/members/upgrade";
}

/// Precondition: the step was planned from `seen`.
inline std::string body_of(step const& s, survey const& seen, bool is_dry_run) {
    payloads::request m;
    if (s.kind == step_kind::move || s.kind == step_kind::address) {
        m.id = (s.kind == step_kind::move ? s.from : s.to.front()).value;
        if (s.kind == step_kind::move) m.to = s.to.front().value;
        m.address = seen.hosts.at(s.to.front()).address;
        m.witness = s.new_role_is_witness;
    }
    if (s.force) m.force = true;
    if (is_dry_run) m.plan = true;
    if (s.kind == step_kind::create) {
        auto& members = m.members.emplace();
        for (auto const id : s.to)
            members.push_back({id.value, seen.hosts.at(id).address, 0, seen.is_witness(id)});
    }
    return body_of(m);
}

}  // namespace quoratectl

#endif
