// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_JSON_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_JSON_HPP

#include <cstddef>
#include <optional>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/version.hpp>
#include <span>
#include <string>
#include <string_view>

/// A host's answers in JSON; doc/reference/admin_http.md lists the fields. What is unknown is null.
namespace quorate::inline v1::service {

/// GET /v1/status
inline payloads::host_status to_message(host_status const& s, std::string const& name,
                                        std::size_t groups_max,
                                        payloads::text const& catalog_phase = {}) {
    auto const why_not = why_not_ready(s);
    payloads::host_status m{.host = true,
                            .id = s.id.value,
                            .name = name,
                            .state = to_string(s.state),
                            .address = text_or_null(s.address),
                            .version = QUORATE_VERSION_STRING,
                            .ready = why_not.empty(),
                            .why_not_ready = text_or_null(why_not),
                            .failure = text_or_null(s.failure.text),
                            .certificate_warning = text_or_null(s.certificate.warning),
                            .full = s.is_full,
                            .disk = to_string(s.disk.level),
                            .disk_hung = s.is_disk_hung,
                            .groups = s.groups,
                            .groups_max = groups_max,
                            .leading = s.leading,
                            .resting = s.resting,
                            .stopped = s.stopped,
                            .orphans = s.orphans,
                            .stalled = s.stalled,
                            .leaderless = s.leaderless,
                            .degraded = s.degraded,
                            .lagging = s.lagging,
                            .log = {s.log.bytes, s.log.live_bytes},
                            .program_version = text_or_null(s.program_version),
                            .witness = s.witness,
                            .exposed = s.exposed,
                            .catalog = catalog_phase};
    for (auto const& l : s.links)
        m.links.push_back({l.id.value, text_or_null(l.address), l.is_up, text_or_null(l.why.text),
                           text_or_null(l.client_address), text_or_null(l.admin_address),
                           text_or_null(l.program_version), l.witness});
    for (auto const& t : s.troubles)
        m.troubles.push_back({t.group.value, to_string(t.what), t.text});
    return m;
}

/// `view` is empty if the node has reported no membership, as after its stop.
inline payloads::replica to_message(node_status const& s, std::optional<cluster_view> const& view) {
    payloads::replica m{.cluster = uuid_or_null(s.cluster),
                        .state = to_string(s.state),
                        .role = role_or_null(s),
                        .term = s.term.value,
                        .leader = number_or_null(s.leader.value),
                        .resting = s.resting,
                        .commit = s.commit.value,
                        .applied = s.applied.value};
    if (s.is_leader()) m.exposed = s.exposed;
    m.pending = s.pending.has_value();
    auto& members = m.members.emplace();
    if (!view) {
        for (auto const& each : s.members)
            members.push_back(
                {each.who.id.value, each.address, {}, each.priority, is_witness(each.who.store)});
        return m;
    }
    m.level = view->level;
    m.level_known = view->level_known;
    m.changing = !view->change.empty() || !view->committed;
    m.system = view->system;
    for (auto const& each : view->members)
        members.push_back({each.id.value, each.address, each.votes, each.priority, each.witness});
    return m;
}

/// One item of GET /v1/groups.
inline void write_replica(json_writer& out, hosting::replica_status const& r,
                          std::optional<cluster_view> const& view,
                          std::span<link_status const> links) {
    auto m = r.node ? to_message(*r.node, view)
                    : payloads::replica{.text = "it is starting or stopping"};
    m.group = r.group.value;
    if (auto const found = hosting::trouble_of(r, links)) {
        m.trouble = to_string(found->what);
        m.text = text_or_null(found->text);
    }
    auto const omits = [&](std::string_view name) { return !r.node && name != "trouble"; };
    write_fields(out.begin_object(), m, omits).end_object();
}

}  // namespace quorate::inline v1::service

#endif
