// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_HOST_JSON_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_HOST_JSON_HPP

#include <cstdint>
#include <optional>
#include <quorate/service/client/address_book.hpp>
#include <quorate/service/json/writer.hpp>
#include <string>
#include <utility>
#include <vector>
#include "../json.hpp"
#include "plan.hpp"
#include "survey.hpp"

/// The bodies of the requests and answers of a host's admin port (doc/admin_http.md). Pure.
namespace quoratectl {

/// GET /v1/status. Nothing if this is not the status of a host.
inline std::optional<seen_host> read_host(json::value const& v) {
    auto const number = [&](char const* name) { return number_in(v, name).value_or(0); };
    seen_host h{.id = {number("id")},
                .name = text_in(v, "name"),
                .address = text_in(v, "address"),
                .state = text_in(v, "state"),
                .version = text_in(v, "version"),
                .groups = number("groups"),
                .groups_max = number_in(v, "groups_max").value_or(UINT64_MAX),
                .is_full = flag_in(v, "full"),
                .leading = number("leading"),
                .resting = number("resting")};
    for (auto const* const name :
         {"stopped", "orphans", "stalled", "leaderless", "degraded", "lagging"})
        h.in_trouble += number(name);
    for (auto const& l : array_in(v, "links"))
        if (node_id const id{number_in(l, "id").value_or(0)})
            h.links.push_back(
                {id, flag_in(l, "up"), text_in(l, "admin_address"), text_in(l, "address")});
    if (!is_host_status(v) || !h.id) return std::nullopt;
    return h;
}

inline seen_replica read_replica(json::value const& v, node_id host) {
    auto const number = [&](char const* name) { return number_in(v, name).value_or(0); };
    seen_replica r{.host = host,
                   .cluster = parse_uuid<quorate::cluster_id>(text_in(v, "cluster")),
                   .state = text_in(v, "state"),
                   .leads = text_in(v, "role") == "leader",
                   .term = number("term"),
                   .leader = {number("leader")},
                   .is_resting = flag_in(v, "resting"),
                   .is_changing = flag_in(v, "changing"),
                   .commit = number("commit"),
                   .level = static_cast<std::uint32_t>(number("level")),
                   .level_known = static_cast<std::uint32_t>(number("level_known")),
                   .trouble = text_in(v, "trouble"),
                   .text = text_in(v, "text")};
    for (auto const& m : array_in(v, "members")) {
        r.members.push_back({number_in(m, "id").value_or(0)});
        r.addresses[r.members.back()] = text_in(m, "address");
        if (!flag_in(m, "votes")) r.learners.push_back(r.members.back());
        if (auto const priority = number_in(m, "priority").value_or(0))
            r.priorities[r.members.back()] = priority;
    }
    return r;
}

struct replica_page {
    std::vector<std::pair<group_id, seen_replica>> replicas{};
    group_id last{};
    bool has_more = false;
};

/// GET /v1/groups. Nothing unless the groups ascend from `first`, so that paging always ends.
inline std::optional<replica_page> read_page(json::value const& v, node_id host, group_id first) {
    if (!field_of(v, "groups").is_array()) return std::nullopt;
    replica_page page{.last = {first.value - 1}, .has_more = !field_of(v, "next").is_null()};
    for (auto const& each : array_in(v, "groups")) {
        group_id const group{number_in(each, "group").value_or(0)};
        if (group <= page.last || group.value > group_number_max) return std::nullopt;
        page.replicas.emplace_back(group, read_replica(each, host));
        page.last = group;
    }
    if (page.has_more && page.replicas.empty()) return std::nullopt;
    return page;
}

/// Below the group's prefix. Precondition: the step is neither `backup` nor `add`.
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
    service::json_writer out;
    out.begin_object();
    if (s.kind == step_kind::create) {
        out.key("members").begin_array();
        for (auto const id : s.to) {
            out.begin_object().field("id", id.value);
            out.field("address", seen.hosts.at(id).address).end_object();
        }
        out.end_array();
    } else if (s.kind == step_kind::move) {
        out.field("id", s.from.value).field("to", s.to.front().value);
        out.field("address", seen.hosts.at(s.to.front()).address);
    } else if (s.kind == step_kind::address) {
        out.field("id", s.to.front().value).field("address", seen.hosts.at(s.to.front()).address);
    }
    if (s.force) out.field("force", true);
    if (is_dry_run) out.field("plan", true);
    return out.end_object().take();
}

}  // namespace quoratectl

#endif
