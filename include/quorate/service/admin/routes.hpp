// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_ROUTES_HPP
#define QUORATE_SERVICE_ADMIN_ROUTES_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/service/admin/cluster_request.hpp>
#include <quorate/service/admin/group_path.hpp>
#include <quorate/service/admin/monitor_routes.hpp>
#include <quorate/service/http/guard.hpp>
#include <quorate/service/http/message.hpp>
#include <quorate/service/port/right.hpp>
#include <string>
#include <string_view>

/// The operator's routes, and the right that each needs. Pure.
namespace quorate::inline v1::service {

struct admin_route {
    enum class kind : std::uint8_t {
        unknown,
        ready,
        page,
        metrics,
        status,
        members,
        cluster_request,
        snapshot,
        take_backup,
        fetch_backup,
        openapi,
        bad_group,  ///< the path has no number after /v1/groups/
        // Only on a host.
        groups,
        create_group,
        destroy_group,
        drop_replica,
        catalog,  ///< /v1/catalog, and all below it
        // Refused on a host.
        autopilot,
    };
    kind is = kind::unknown;
    right needs = right::read;
    bool is_post = false;  ///< otherwise it takes GET and HEAD, and changes nothing
    cluster_verb verb = cluster_verb::members;  ///< of a cluster request
    std::string backup{};                       ///< the name of the backup to fetch
    group_id group{};                           ///< none unless the path is below /v1/groups/ID/
    /// The same on a host. None on a single node, which has the same routes without the prefix.
    group_id hosted_group{};
    std::optional<std::size_t> body_bytes_max{};  ///< in place of the port's limit
    bool for_clients = true;                      ///< of a probe: see `why_probe_fails`
};

inline admin_route node_route_of(std::string const& path) {
    using enum admin_route::kind;
    constexpr std::string_view backups = "/v1/backups/";
    if (path == "/") return {page};
    if (path == "/metrics") return {metrics};
    if (path == "/v1/status") return {status};
    if (path == "/v1/members") return {members};
    if (path == "/v1/autopilot") return {autopilot};
    if (path == "/v1/leader") return {cluster_request, right::admin, true, cluster_verb::transfer};
    if (path == "/v1/snapshots") return {snapshot, right::admin, true};
    if (path == "/v1/backups") return {take_backup, right::admin, true};
    if (path.starts_with(backups))
        return {.is = fetch_backup, .needs = right::admin, .backup = path.substr(backups.size())};
    for (auto const verb : membership_verbs)
        if (path == "/v1/" + verb_path(verb)) return {cluster_request, right::admin, true, verb};
    for (auto const verb : autopilot_verbs)
        if (path == "/v1/" + verb_path(verb)) return {cluster_request, right::admin, true, verb};
    return {};
}

inline admin_route group_route_of(group_path const& path, bool is_host) {
    using enum admin_route::kind;
    if (!path.group) return {bad_group};
    if (path.rest == "members/move")
        return {cluster_request, right::admin, true, cluster_verb::move};
    if (is_host) {
        if (path.rest == "create") return {create_group, right::admin, true};
        if (path.rest == "destroy") return {destroy_group, right::admin, true};
        if (path.rest == "drop") return {drop_replica, right::admin, true};
    }
    return node_route_of(path.node_path());
}

inline admin_route route_of(http_head const& head, bool is_host) {
    using enum admin_route::kind;
    if (is_readiness_probe(head) || is_probe_path(head))
        return {.is = ready, .needs = right::none, .for_clients = !is_health_path(head)};
    if (head.path == "/v1/admin/openapi.json") return {openapi};
    if (auto const path = split_group_path(head.path)) {
        auto route = group_route_of(*path, is_host);
        route.group = path->group;
        if (is_host) route.hosted_group = path->group;
        return route;
    }
    auto route = node_route_of(head.path);
    if (!is_host) return route;
    if (head.path == "/v1/groups") return {groups};
    if (head.path == "/v1/catalog" || head.path.starts_with("/v1/catalog/"))
        return {catalog, right::read, head.method == "POST"};
    return route.is == page || route.is == metrics || route.is == status ? route : admin_route{};
}

/// `others` lists the routes that the port has in addition, each followed by ", ".
inline http_response no_such_route(http_head const& head, std::string_view others, bool is_host) {
    auto known =
        std::string{others} + "/, /ready, /healthy, /metrics, /v1/admin/openapi.json, /v1/status, ";
    known += !is_host
                 ? "/v1/members, /v1/leader, /v1/snapshots, /v1/backups, /v1/autopilot, "
                   "/v1/autopilot/pause, /v1/autopilot/resume, and below /v1/members/: zone spare"
                 : "/v1/catalog, /v1/groups, below /v1/groups/ID/: create, destroy, drop, status, "
                   "members, leader, "
                   "snapshots, backups, and below /v1/groups/ID/members/: move";
    for (auto const verb : membership_verbs) known.append(" ").append(to_string(verb));
    return rejection(404, {errc::request_invalid,
                           in_quotes(head.path) + " is not a route; the routes are " + known});
}

/// The verdict on a request for this route.
inline http_verdict judge_admin_request(admin_route const& route, http_head const& head,
                                        http_client const& client, http_policy const& policy,
                                        std::string_view others, bool is_host) {
    auto verdict = check_request(head, route.needs, client, policy);
    if (verdict.answer) return verdict;
    verdict.body_bytes_max = route.body_bytes_max;
    if (route.is == admin_route::kind::unknown) {
        verdict.answer = no_such_route(head, others, is_host);
    } else if (route.is == admin_route::kind::bad_group) {
        verdict.answer = rejection(400, bad_group_id(head.path));
    } else if (route.is_post ? head.method != "POST"
                             : !head.is_get() && !is_readiness_probe(head)) {
        // A GET must change nothing, since any web page can cause one (rule: browsers-only-read).
        std::string const allowed = route.is_post ? "POST" : "GET, HEAD";
        verdict.answer =
            rejection(405, {errc::request_invalid, head.path + " takes only " + allowed},
                      "Allow: " + allowed + "\r\n");
    } else if (route.is_post && !head.query.empty()) {
        // Otherwise "?plan=true" would make the change.
        verdict.answer = rejection(
            400,
            {errc::request_invalid, "this route takes no query: put its fields into the body"});
    }
    return verdict;
}

}  // namespace quorate::inline v1::service

#endif
