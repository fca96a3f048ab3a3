// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_NODE_ROUTES_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_NODE_ROUTES_HPP

#include <cstdint>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/autopilot_message.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/admin/monitor_routes.hpp>
#include <quorate/service/detail/admin/openapi.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <quorate/service/detail/admin/status_page.hpp>
#include <string_view>
#include <utility>

/// The routes of a node's status, membership and snapshots. The handlers ask the node, and respond
/// with what the pure functions of this folder make of its answers.
namespace quorate::inline v1::service {

template <bool ForClients>
void probe_node(node_handle const& node, route_call const& call) {
    call.respond(readiness_response(
        why_probe_fails(showing_stop(node.status(), call.is_stopping), ForClients)));
}
inline void get_node_status(node_handle const& node, route_call const& call) {
    bool const is_pending = call.port.hooks->is_reload_pending();
    call.respond(status_response(showing_stop(node.status(), call.is_stopping),
                                 bool{call.route.group}, call.port.hooks->reload_error(),
                                 is_pending));
}
inline void get_node_metrics(node_handle const& node, route_call const& call) {
    auto const status = node.status();
    observers::exposition out;
    observers::put_node(out, status);
    observers::put_progress(out, status);
    call.respond(text_response(200, call.port.hooks->metrics_text(std::move(out))));
}
inline void get_node_page(node_handle const& node, route_call const& call) {
    page_place const place{bool{call.port.options.tls}, call.group_key(),
                           call.port.hooks->program()};
    call.ask(node, {},
             [place, status = node.status, is_stopping = call.is_stopping,
              respond = call.respond](cluster_answer const& a) {
                 respond(status_page(showing_stop(status(), is_stopping), a.view, place));
             });
}
inline void get_members(node_handle const& node, route_call const& call) {
    call.ask(node, {}, [respond = call.respond](cluster_answer const& a) {
        respond(a.view ? message_response(to_message(*a.view)) : answer_response(a));
    });
}
/// Responds if the port refuses the request.
inline bool port_refuses(cluster_request const& request, route_call const& call) {
    auto const bad = call.port.refuse ? call.port.refuse(request) : failure{};
    if (bad) call.respond(rejection(422, bad));
    return bool{bad};
}
inline void get_autopilot(node_handle const& node, route_call const& call) {
    cluster_request const request{.verb = cluster_verb::autopilot};
    if (port_refuses(request, call)) return;
    call.ask(node, request, [respond = call.respond](cluster_answer const& a) {
        respond(a.kind == answer_kind::done ? message_response(autopilot_message(*a.view))
                                            : answer_response(a));
    });
}
inline void post_change(node_handle const& node, route_call const& call) {
    cluster_request request;
    if (auto bad = read_cluster_request(*call.route.row, call.request.body, request))
        return call.respond(rejection(400, bad));
    if (port_refuses(request, call)) return;
    call.ask(node, request, begin_change(call, request.plan, to_text(request)));
}
inline void post_snapshot(node_handle const& node, route_call const& call) {
    if (auto bad = read_empty_request(call.request.body)) return call.respond(rejection(400, bad));
    call.port.hooks->log(call.subject("snapshot"));
    auto taken = [respond = call.respond](strand_anchor&, error_code const& ec,
                                          snapshot_report const& report) {
        respond(ec ? storage_rejection({code_of(ec), message_of(ec)}) : snapshot_response(report));
    };
    node.take_snapshot(on_strand<error_code, snapshot_report>(*call.port.anchor, std::move(taken)));
}
inline void get_admin_openapi(route_call const& call) {
    call.respond({200, "application/json",
                  admin_openapi::text(call.port.routes, !call.port.options.access.empty())});
}

/// The row of a membership change.
constexpr route_row change_route(cluster_verb verb, std::string_view path, request_fields fields,
                                 std::string_view summary, route_scope scope = route_scope::node) {
    route_row row{scope, route_method::post, path, right::admin, on_node<post_change>, summary};
    row.id = path.substr(path.rfind('/') + 1);
    row.result = &json_type_of<payloads::change_result>;
    row.fields = {fields.names, fields.required, fields.type, "plan,zones,force,based_on"};
    row.verb = static_cast<std::uint8_t>(verb);
    return row;
}

/// The row of a fallback, which cannot be forced.
constexpr route_row fallback_route() {
    auto row = change_route(cluster_verb::fall_back, "members/fall-back", {},
                            "Changes the quorum system although only an election quorum responds. "
                            "Send it to a voter with the newest log.");
    row.id = "fall_back";
    row.fields = {"system,plan,zones,based_on", 1};
    return row;
}

/// Every admin port has these routes.
inline constexpr route_row node_routes[] = {
    {route_scope::port, route_method::get, "/v1/admin/openapi.json", right::read, get_admin_openapi,
     "Describes the operator's routes in OpenAPI 3.1."},
    {route_scope::group, route_method::get, "", right::read, on_node<get_node_page>,
     "The replica's status page."},
    {route_scope::node, route_method::get, "status", right::read, on_node<get_node_status>,
     "The node's status.", "status", &json_type_of<payloads::status>},
    {route_scope::node, route_method::get, "members", right::read, on_node<get_members>,
     "Lists the members of the cluster or group.", "members", &json_type_of<payloads::member_list>},
    change_route(cluster_verb::add, "members/add", {"id,address,learner,priority,witness,spare", 2},
                 "Adds a member. Leader only."),
    change_route(cluster_verb::remove, "members/remove", {"id", 1},
                 "Removes a member. Leader only."),
    change_route(cluster_verb::replace, "members/replace", {"id,address,store,witness", 2},
                 "Gives a member's place to a new data directory. Leader only."),
    change_route(cluster_verb::promote, "members/promote", {"id", 1},
                 "Makes a member a voter. Leader only."),
    change_route(cluster_verb::demote, "members/demote", {"id", 1},
                 "Makes a member a learner. Leader only."),
    change_route(cluster_verb::system, "members/system", {"system", 1},
                 "Changes the quorum system. Leader only."),
    fallback_route(),
    change_route(cluster_verb::address, "members/address", {"id,address", 2},
                 "Changes a member's peer address. Leader only."),
    change_route(cluster_verb::priority, "members/priority", {"id,priority", 2},
                 "Sets a member's priority for leadership. Leader only."),
    change_route(cluster_verb::upgrade, "members/upgrade", {},
                 "Enables the features that all members support. Leader only."),
    change_route(cluster_verb::move, "members/move", {"id,to,address,witness", 3},
                 "Replaces member `id` by `to` in one change. Leader only.", route_scope::group),
    change_route(cluster_verb::zone, "members/zone", {"id,zone", 2},
                 "Sets a member's zone. Leader only.", route_scope::single_node),
    change_route(cluster_verb::rule, "members/rule", {"voters"},
                 "Adopts the program's quorum rule. Leader only.", route_scope::single_node),
    change_route(cluster_verb::spare, "members/spare", {"id", 1},
                 "Makes a member a spare. Leader only.", route_scope::single_node),
    {route_scope::single_node, route_method::get, "autopilot", right::read, on_node<get_autopilot>,
     "What the autopilot sees, and what it will do. Leader only.", "autopilot",
     &json_type_of<payloads::autopilot>},
    change_route(cluster_verb::pause, "autopilot/pause", {}, "Pauses the autopilot. Leader only.",
                 route_scope::single_node),
    change_route(cluster_verb::resume, "autopilot/resume", {},
                 "Resumes the autopilot. Leader only.", route_scope::single_node),
    {route_scope::node, route_method::post, "leader", right::admin, on_node<post_change>,
     "Transfers leadership to `id`, by default the best voter. Leader only.", "leader", nullptr,
     request_fields{"id"}, static_cast<std::uint8_t>(cluster_verb::transfer)},
    {route_scope::node, route_method::post, "snapshots", right::admin, on_node<post_snapshot>,
     "Takes a snapshot, and returns its `index` and `bytes`.", "snapshots",
     &json_type_of<payloads::snapshot_result>},
};

inline constexpr route_row single_node_routes[] = {
    {route_scope::port, route_method::get, "/", right::read, on_node<get_node_page>,
     "The node's status page."},
    {route_scope::port, route_method::probe, "/ready", right::none, on_node<probe_node<true>>,
     "200 if the node accepts requests, otherwise 503."},
    {route_scope::port, route_method::probe, "/healthy", right::none, on_node<probe_node<false>>,
     "Like `/ready`, but also 200 for a working witness, and while the cluster is pending."},
    {route_scope::port, route_method::get, "/metrics", right::read, on_node<get_node_metrics>,
     "The node's metrics, for Prometheus."},
};

inline port_setup setup_of(node_handle const& node) {
    auto const add_routes = [](port_context& port) -> failure {
        if (port.options.catalog)
            return {errc::option_invalid, "catalog: only the server of a host takes this option"};
        port.routes.sets.push_back({single_node_routes});
        return {};
    };
    return {owner_of(node), add_routes};
}

}  // namespace quorate::inline v1::service

#endif
