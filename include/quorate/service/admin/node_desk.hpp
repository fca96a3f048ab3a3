// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_NODE_DESK_HPP
#define QUORATE_SERVICE_ADMIN_NODE_DESK_HPP

#include <memory>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/admin/answer_json.hpp>
#include <quorate/service/admin/autopilot_message.hpp>
#include <quorate/service/admin/desk.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <quorate/service/admin/status_page.hpp>
#include <quorate/service/admin/visible_addresses.hpp>
#include <quorate/service/port/exposure.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// Executes the routes of a node's status, membership and snapshots, for a single node or for any
/// replica of a host. It asks the node, and responds with what the pure functions of this folder
/// make of its answers. It runs on the port's strand.
class node_desk : public std::enable_shared_from_this<node_desk> {
public:
    explicit node_desk(port_executor strand) : strand_{std::move(strand)} {}

    port_executor const& strand() const { return strand_; }

    /// Precondition: the route is one of a node, and not one of backups.
    void run(node_handle const& node, admin_call const& call) {
        using enum admin_route::kind;
        if (call.route.is == metrics) return show_metrics(node.status(), call);
        if (call.route.is == page) return show_page(node, call);
        if (call.route.is == members) return show_members(node, call);
        if (call.route.is == autopilot) return show_autopilot(node, call);
        if (call.route.is == cluster_request) return change(node, call);
        if (call.route.is == snapshot) return take_snapshot(node, call);
        auto const now = showing_stop(node.status(), call.is_stopping);
        call.respond(call.route.is == ready
                         ? readiness_response(why_probe_fails(now, call.route.for_clients))
                         : status_response(now, bool{call.route.group}));
    }

    /// Asks the node, and calls `done` on the strand, with the addresses that this client can use.
    void ask(node_handle const& node, cluster_request const& request, admin_call const& call,
             callback<cluster_answer const&> done) {
        auto answered = [is_local = is_loopback(call.client.from), done = std::move(done)](
                            node_desk&, cluster_answer& a) {
            if (a.view) hide_unreachable_addresses(*a.view, is_local);
            done(a);
        };
        node.run(request, on_strand<cluster_answer>(*this, std::move(answered)));
    }

private:
    static void show_metrics(node_status const& status, admin_call const& call) {
        observers::exposition out;
        observers::put_node(out, status);
        observers::put_progress(out, status);
        call.respond(text_response(200, call.hooks->metrics_text(std::move(out))));
    }
    void show_page(node_handle const& node, admin_call const& call) {
        page_place const place{call.has_tls, call.route.hosted_group, call.hooks->program()};
        ask(node, {}, call,
            [place, status = node.status, is_stopping = call.is_stopping,
             respond = call.respond](cluster_answer const& a) {
                respond(status_page(showing_stop(status(), is_stopping), a.view, place));
            });
    }
    void show_members(node_handle const& node, admin_call const& call) {
        ask(node, {}, call, [respond = call.respond](cluster_answer const& a) {
            respond(a.view ? message_response(to_message(*a.view)) : answer_response(a));
        });
    }
    void show_autopilot(node_handle const& node, admin_call const& call) {
        if (call.route.hosted_group) return refuse_for_group(call);
        ask(node, {.verb = cluster_verb::autopilot}, call,
            [respond = call.respond](cluster_answer const& a) {
                respond(a.kind == answer_kind::done ? message_response(autopilot_message(*a.view))
                                                    : answer_response(a));
            });
    }
    static void refuse_for_group(admin_call const& call) {
        call.respond(rejection(422, {errc::request_invalid, no_autopilot_for_hosts}));
    }
    void change(node_handle const& node, admin_call const& call) {
        cluster_request request;
        if (auto bad = read_cluster_request(call.route.verb, call.request.body, request))
            return call.respond(rejection(400, bad));
        if (call.route.hosted_group && concerns_autopilot(request)) return refuse_for_group(call);
        ask(node, request, call, begin_change(call, request.plan, to_text(request)));
    }
    void take_snapshot(node_handle const& node, admin_call const& call) {
        if (auto bad = read_empty_request(call.request.body))
            return call.respond(rejection(400, bad));
        call.hooks->log(call.subject("snapshot"));
        node.take_snapshot(on_strand<error_code, snapshot_report>(
            *this, [respond = call.respond](node_desk&, error_code const& ec,
                                            snapshot_report const& report) {
                respond(ec ? storage_rejection({code_of(ec), message_of(ec)})
                           : snapshot_response(report));
            }));
    }

    port_executor strand_;
};

}  // namespace quorate::inline v1::service

#endif
