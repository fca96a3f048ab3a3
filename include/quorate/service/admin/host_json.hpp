// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_HOST_JSON_HPP
#define QUORATE_SERVICE_ADMIN_HOST_JSON_HPP

#include <cstddef>
#include <optional>
#include <quorate/hosting/status.hpp>
#include <quorate/service/admin/answer_json.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/service/json/writer.hpp>
#include <quorate/version.hpp>
#include <span>
#include <string_view>

/// A host's answers in JSON; doc/admin_http.md lists the fields. What is unknown is null.
namespace quorate::inline v1::service {

/// GET /v1/status
inline void write_host_status(json_writer& out, host_status const& s, std::string_view name,
                              std::size_t groups_max) {
    auto const why_not = why_not_ready(s);
    out.begin_object().field("host", true).field("id", s.id.value).field("name", name);
    out.field("state", to_string(s.state)).text_or_null("address", s.address);
    out.field("version", QUORATE_VERSION_STRING).field("ready", why_not.empty());
    out.text_or_null("why_not_ready", why_not).text_or_null("failure", s.failure.text);
    out.text_or_null("certificate_warning", s.certificate.warning);
    out.field("full", s.is_full).field("disk", to_string(s.disk.level));
    out.field("disk_hung", s.is_disk_hung).field("lagging", s.lagging);
    out.field("groups", s.groups).field("groups_max", groups_max).field("leading", s.leading);
    out.field("resting", s.resting).field("stopped", s.stopped).field("orphans", s.orphans);
    out.field("stalled", s.stalled).field("leaderless", s.leaderless).field("degraded", s.degraded);
    out.key("log").begin_object().field("bytes", s.log.bytes);
    out.field("live_bytes", s.log.live_bytes).end_object().key("links").begin_array();
    for (auto const& l : s.links) {
        out.begin_object().field("id", l.id.value).text_or_null("address", l.address);
        out.field("up", l.is_up).text_or_null("why", l.why.text);
        out.text_or_null("client_address", l.client_address);
        out.text_or_null("admin_address", l.admin_address).end_object();
    }
    out.end_array().key("troubles").begin_array();
    for (auto const& t : s.troubles) {
        out.begin_object().field("group", t.group.value).field("trouble", to_string(t.what));
        out.field("text", t.text).end_object();
    }
    out.end_array().end_object();
}

/// `view` is empty if the node has reported no membership, as after its stop.
inline void write_replica_node(json_writer& out, node_status const& s,
                               std::optional<cluster_view> const& view) {
    auto const if_known = [&](auto get) { return view ? std::optional{get(*view)} : std::nullopt; };
    out.field("cluster", uuid_or_null(s.cluster)).field("state", to_string(s.state));
    out.text_or_null("role", s.state == run_state::running ? to_string(s.role) : "");
    out.field("term", s.term.value).field("leader", id_or_null(s.leader));
    out.field("resting", s.resting).field("commit", s.commit.value);
    out.field("applied", s.applied.value);
    out.field("level", if_known([](auto const& v) { return v.level; }));
    out.field("level_known", if_known([](auto const& v) { return v.level_known; }));
    out.field("changing",
              if_known([](auto const& v) { return !v.change.empty() || !v.committed; }));
    out.key("members").begin_array();
    auto const put = [&](node_id id, auto const& m, std::optional<bool> votes) {
        out.begin_object().field("id", id.value).field("address", m.address);
        out.field("votes", votes).field("priority", m.priority).end_object();
    };
    if (view)
        for (auto const& m : view->members) put(m.id, m, m.votes);
    else
        for (auto const& m : s.members) put(m.who.id, m, std::nullopt);
    out.end_array();
}

/// One item of GET /v1/groups.
inline void write_replica(json_writer& out, hosting::replica_status const& r,
                          std::optional<cluster_view> const& view,
                          std::span<link_status const> links) {
    out.begin_object().field("group", r.group.value);
    if (r.node) write_replica_node(out, *r.node, view);
    auto const found = hosting::trouble_of(r, links);
    out.text_or_null("trouble", found ? to_string(found->what) : "");
    out.text_or_null("text", found ? found->text : r.node ? "" : "it is starting").end_object();
}

}  // namespace quorate::inline v1::service

#endif
