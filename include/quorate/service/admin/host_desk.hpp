// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_HOST_DESK_HPP
#define QUORATE_SERVICE_ADMIN_HOST_DESK_HPP

#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/service/admin/catalog_port.hpp>
#include <quorate/service/admin/desk.hpp>
#include <quorate/service/admin/group_removal.hpp>
#include <quorate/service/admin/group_requests.hpp>
#include <quorate/service/admin/host_handle.hpp>
#include <quorate/service/admin/host_json.hpp>
#include <quorate/service/admin/host_page.hpp>
#include <quorate/service/admin/host_survey.hpp>
#include <quorate/service/admin/node_desk.hpp>
#include <quorate/service/admin/visible_addresses.hpp>
#include <set>
#include <utility>

namespace quorate::inline v1::service {

/// Executes the routes that only a host has: its status, and the list, creation and deletion of
/// groups. It runs on the port's strand.
class host_desk : public std::enable_shared_from_this<host_desk> {
public:
    /// `catalog` may be null.
    host_desk(host_handle host, std::shared_ptr<node_desk> nodes,
              std::shared_ptr<catalog_port const> catalog)
        : host_{std::move(host)},
          nodes_{std::move(nodes)},
          catalog_{std::move(catalog)},
          survey_{std::make_shared<host_survey>(strand(), host_)} {}

    port_executor const& strand() const { return nodes_->strand(); }

    /// False if the route is one of a group's node.
    bool run(admin_call const& call) {
        using enum admin_route::kind;
        if (call.route.is == create_group) create(call);
        else if (call.route.is == destroy_group) destroy(call);
        else if (call.route.is == drop_replica) drop(call);
        else if (call.route.group) return false;
        else if (call.route.is == groups) list(call);
        else if (call.route.is == catalog)
            call.respond(rejection(404, {errc::no_configuration,
                                         "this port has no catalog: run a program that uses "
                                         "serve_groups or catalog_routes"}));
        else if (call.route.is == ready)
            call.respond(readiness_response(why_probe_fails(
                showing_stop(host_.status(), call.is_stopping), call.route.for_clients)));
        else show(call);
        return true;
    }
    /// Ends the waits for new groups, with an unknown outcome.
    void finish() {
        for (auto const& timer : creations_) timer->cancel();
        if (catalog_) catalog_->finish();
    }
    /// No function may be called afterwards.
    void close() {
        finish();
        survey_->close();
    }

private:
    void show(admin_call const& call) {
        // The survey drops its callbacks when the port closes.
        survey_->count([this, is = call.route.is, is_local = is_loopback(call.client.from),
                        hooks = call.hooks, has_tls = call.has_tls, is_stopping = call.is_stopping,
                        respond = call.respond](host_status const& found) {
            auto status = showing_stop(found, is_stopping);
            hide_unreachable_addresses(status, is_local);
            auto const phase = catalog_ ? catalog_->phase() : std::nullopt;
            if (is == admin_route::kind::page && phase)
                return respond(catalog_->page(status, is_local));
            if (is == admin_route::kind::page)
                return respond(
                    host_page(status, host_.name, host_.groups_max, has_tls, hooks->program()));
            if (is == admin_route::kind::status)
                return respond(
                    message_response(to_message(status, host_.name, host_.groups_max, phase)));
            observers::exposition out;
            observers::put_host(out, status);
            if (catalog_) catalog_->put_metrics(out);
            respond(text_response(200, hooks->metrics_text(std::move(out))));
        });
    }
    void list(admin_call const& call) {
        group_paging paging;
        if (auto bad = read_group_paging(call.request.head.query, paging))
            return call.respond(rejection(400, bad));
        // A tool would take an incomplete list for complete.
        if (auto const status = host_.status(); status.state < run_state::running || status.failure)
            return call.respond(rejection(503, {errc::not_running, why_not_ready(status)}));
        survey_->list(paging, call.respond);
    }

    void create(admin_call const& call) {
        creation_request r;
        if (auto bad = read_creation_request(call.request.body, r))
            return call.respond(rejection(400, bad));
        auto const timer =
            std::make_shared<boost::asio::steady_timer>(strand(), host_.creation_wait);
        creations_.insert(timer);
        auto ended = [timer = std::weak_ptr{timer}, done = begin_change(call, r.plan, to_text(r))](
                         host_desk& self, cluster_answer const& a) {
            self.creations_.erase(timer.lock());
            done(a);
        };
        auto give_up = host_.create(call.route.group, std::move(r),
                                    on_strand<cluster_answer>(*this, std::move(ended)));
        // After the answer, giving up changes nothing.
        timer->async_wait([give_up = std::move(give_up)](error_code) { give_up(); });
    }

    void destroy(admin_call const& call) {
        auto const group = call.route.group;
        removal_request r;
        if (auto bad = read_removal_request(call.request.body, false, r))
            return call.respond(rejection(400, bad));
        auto const node = host_.find(group);
        if (!node) return call.respond(missing_group_response(host_.why_missing(group)));
        nodes_->ask(*node, {}, call,
                    [self = shared_from_this(), group, r, status = node->status,
                     done = begin_change(call, r.plan, "destroy")](auto const& members) {
                        if (auto const a = decide_destruction(group, r, members, status()))
                            return done(*a);
                        auto ended = [=, view = members.view](host_desk&, error_code const& ec) {
                            auto a = destruction_answer(group, ec, status());
                            a.view = view;
                            a.view->leader = status().leader;
                            done(a);
                        };
                        self->host_.destroy(group, on_strand<error_code>(*self, std::move(ended)));
                    });
    }

    void drop(admin_call const& call) {
        auto const group = call.route.group;
        removal_request r;
        if (auto bad = read_removal_request(call.request.body, true, r))
            return call.respond(rejection(400, bad));
        auto const status = host_.status();
        if (status.state != run_state::running)
            return call.respond(rejection(503, {errc::not_running, why_not_ready(status)}));
        auto const replica = host_.replica(group);
        if (!replica) return call.respond(missing_group_response(host_.why_missing(group)));
        auto const done = begin_change(call, r.plan, r.force ? "drop force" : "drop");
        if (r.force || !catalog_ || !needs_other_leader(*replica, status.links))
            return end_drop(group, decide_drop(r, *replica, status.links), done);
        catalog_->find_leader(
            group, on_strand<bool>(*this, [=](host_desk& self, bool is_found) {
                auto const now = self.host_.replica(group);
                if (!now)
                    return done({answer_kind::try_again, errc::not_running,
                                 "the replica was deleted or closed meanwhile; try again"});
                self.end_drop(group, decide_drop(r, *now, self.host_.status().links, is_found),
                              done);
            }));
    }
    void end_drop(group_id group, std::optional<cluster_answer> const& decided,
                  callback<cluster_answer const&> const& done) {
        if (decided) return done(*decided);
        host_.drop(group, on_strand<error_code>(*this, [=](host_desk&, error_code const& ec) {
                       done(drop_answer(group, ec));
                   }));
    }

    host_handle host_;
    std::shared_ptr<node_desk> nodes_;
    std::shared_ptr<catalog_port const> catalog_;
    std::shared_ptr<host_survey> survey_;
    std::set<std::shared_ptr<boost::asio::steady_timer>> creations_;  ///< bound their waits
};

}  // namespace quorate::inline v1::service

#endif
