// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_NODE_DESK_HPP
#define QUORATE_SERVICE_ADMIN_NODE_DESK_HPP

#include <memory>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/admin/answer_json.hpp>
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
    node_desk(port_executor strand, std::shared_ptr<program_hooks> hooks, bool has_tls)
        : strand_{std::move(strand)}, hooks_{std::move(hooks)}, has_tls_{has_tls} {}

    port_executor const& strand() const { return strand_; }

    void show_metrics(node_handle const& node, admin_call const& call) const {
        auto const status = node.status();
        observers::exposition out;
        observers::put_node(out, status);
        observers::put_progress(out, status);
        call.respond(text_response(200, hooks_->metrics_text(std::move(out))));
    }
    void show_status(node_handle const& node, admin_call const& call) const {
        call.respond(status_response(node.status(), bool{call.route.group}));
    }
    void show_page(node_handle const& node, admin_call const& call) {
        page_place const place{has_tls_, call.route.hosted_group, hooks_->program()};
        ask(node, {}, call,
            [place, status = node.status, respond = call.respond](cluster_answer const& a) {
                respond(status_page(status(), a.view, place));
            });
    }
    void show_members(node_handle const& node, admin_call const& call) {
        ask(node, {}, call, [respond = call.respond](cluster_answer const& a) {
            respond(a.view ? message_response(to_message(*a.view)) : answer_response(a));
        });
    }
    void change(node_handle const& node, admin_call const& call) {
        cluster_request request;
        if (auto bad = read_cluster_request(call.route.verb, call.request.body, request))
            return call.respond(rejection(400, bad));
        ask(node, request, call, begin_change(hooks_, call, request.plan, to_text(request)));
    }
    void take_snapshot(node_handle const& node, admin_call const& call) {
        if (auto bad = read_empty_request(call.request.body))
            return call.respond(rejection(400, bad));
        hooks_->log(call.subject("snapshot"));
        node.take_snapshot(on_strand<error_code, snapshot_report>(
            *this, [respond = call.respond](node_desk&, error_code const& ec,
                                            snapshot_report const& report) {
                respond(ec ? storage_rejection({code_of(ec), message_of(ec)})
                           : snapshot_response(report));
            }));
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
    port_executor strand_;
    std::shared_ptr<program_hooks> hooks_;
    bool has_tls_;
};

}  // namespace quorate::inline v1::service

#endif
