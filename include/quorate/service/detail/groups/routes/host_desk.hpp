// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_DESK_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_DESK_HPP

#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/admin/monitor_routes.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/admin/visible_addresses.hpp>
#include <quorate/service/detail/groups/routes/catalog_port.hpp>
#include <quorate/service/detail/groups/routes/group_removal.hpp>
#include <quorate/service/detail/groups/routes/group_requests.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <quorate/service/detail/groups/routes/host_json.hpp>
#include <quorate/service/detail/groups/routes/host_page.hpp>
#include <quorate/service/detail/groups/routes/host_survey.hpp>
#include <quorate/service/detail/groups/routes/log_digest.hpp>
#include <set>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Executes the routes that only a host has: its status, and the list, creation and deletion of
/// groups. It runs on the port's strand.
class host_desk : public std::enable_shared_from_this<host_desk> {
public:
    /// `catalog` may be null.
    host_desk(host_handle host, port_context const& port,
              std::shared_ptr<catalog_port const> catalog)
        : host_{std::move(host)},
          hooks_{port.hooks},
          has_tls_{port.options.tls},
          catalog_{std::move(catalog)},
          survey_{std::make_shared<host_survey>(port.strand, host_)},
          digest_timer_{port.strand} {}

    port_executor const& strand() const { return survey_->strand(); }

    /// Ends the waits for new groups, with an unknown outcome.
    void finish() {
        for (auto const& timer : creations_) timer->cancel();
    }
    /// No function may be called afterwards.
    void close() {
        finish();
        survey_->close();
        digest_timer_.cancel();
        log_digest_lines();
    }
    /// See `port_context::logs_backup`. A backup of all groups would flood the log.
    bool logs_backup(std::string const& caller) {
        if (digest_.empty()) {
            digest_timer_.expires_after(log_digest::period);
            digest_timer_.async_wait([weak = weak_from_this()](error_code ec) {
                if (auto const self = weak.lock(); self && !ec) self->log_digest_lines();
            });
        }
        return digest_.admit(caller);
    }

    template <bool ForClients>
    void probe(route_call const& call) const {
        call.respond(readiness_response(
            why_probe_fails(showing_stop(host_.status(), call.is_stopping), ForClients)));
    }
    void show_page(route_call const& call) {
        show(call, [this, is_local = call.is_local()](host_status const& status) {
            if (phase()) return catalog_->page(status, is_local);
            return host_page(status, host_.name, host_.groups_max, has_tls_, hooks_->program());
        });
    }
    void show_status(route_call const& call) {
        show(call, [this](host_status const& status) {
            auto m = to_message(status, host_.name, host_.groups_max, phase());
            if (hooks_->is_reload_pending()) m.reload_pending = true;
            m.reload_error = text_or_null(hooks_->reload_error());
            return message_response(m);
        });
    }
    void show_metrics(route_call const& call) {
        show(call, [this](host_status const& status) {
            observers::exposition out;
            observers::put_host(out, status);
            if (catalog_) catalog_->put_metrics(out);
            return text_response(200, hooks_->metrics_text(std::move(out)));
        });
    }
    void list(route_call const& call) {
        group_paging paging;
        if (auto bad = read_group_paging(call.request.head.query, paging))
            return call.respond(rejection(400, bad));
        // A tool would take an incomplete list for complete.
        if (auto const status = host_.status(); status.state < run_state::running || status.failure)
            return call.respond(rejection(503, {errc::not_running, why_not_ready(status)}));
        survey_->list(paging, call.respond);
    }

    void create(route_call const& call) {
        if (phase()) return catalog_->create(call);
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

    void destroy(route_call const& call) {
        if (phase()) return catalog_->destroy(call);
        auto const group = call.route.group;
        removal_request r;
        if (auto bad = read_removal_request(call.request.body, false, r))
            return call.respond(rejection(400, bad));
        auto const node = host_.find(group);
        if (!node) return call.respond(missing_group_response(host_.why_missing(group)));
        call.ask(*node, {},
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

    /// A drop is about this host's replica, so it is never referred to another host.
    void drop(route_call const& call) {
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

private:
    payloads::text phase() const { return catalog_ ? catalog_->phase() : std::nullopt; }
    void log_digest_lines() {
        for (auto const& line : digest_.take()) hooks_->log(line);
    }
    void show(route_call const& call, std::function<http_response(host_status const&)> format) {
        // The survey drops its callbacks when the port closes.
        survey_->count([format = std::move(format), is_local = call.is_local(),
                        is_stopping = call.is_stopping,
                        respond = call.respond](host_status const& found) {
            auto status = showing_stop(found, is_stopping);
            hide_unreachable_addresses(status, is_local);
            respond(format(status));
        });
    }
    void end_drop(group_id group, std::optional<cluster_answer> const& decided,
                  std::function<void(cluster_answer const&)> const& done) {
        if (decided) return done(*decided);
        host_.drop(group, on_strand<error_code>(*this, [=](host_desk&, error_code const& ec) {
                       done(drop_answer(group, ec));
                   }));
    }

    host_handle host_;
    std::shared_ptr<program_hooks> hooks_;
    bool has_tls_;
    std::shared_ptr<catalog_port const> catalog_;
    std::shared_ptr<host_survey> survey_;
    std::set<std::shared_ptr<boost::asio::steady_timer>> creations_;  ///< bound their waits
    log_digest digest_;
    boost::asio::steady_timer digest_timer_;  ///< runs while `digest_` is not empty
};

inline constexpr route_row host_routes[] = {
    {route_scope::port, route_method::get, "/", right::read, on_object<&host_desk::show_page>,
     "The host's status page."},
    {route_scope::port, route_method::probe, "/ready", right::none,
     on_object<&host_desk::probe<true>>, "200 if the host accepts requests, otherwise 503."},
    {route_scope::port, route_method::probe, "/healthy", right::none,
     on_object<&host_desk::probe<false>>, "Like `/ready`, but also 200 for a working witness."},
    {route_scope::port, route_method::get, "/metrics", right::read,
     on_object<&host_desk::show_metrics>, "The host's metrics, for Prometheus."},
    {route_scope::port, route_method::get, "/v1/status", right::read,
     on_object<&host_desk::show_status>, "The host's status.", "host_status",
     &json_type_of<payloads::host_status>},
    {route_scope::port, route_method::get, "/v1/groups", right::read, on_object<&host_desk::list>,
     "Lists up to 1,000 replicas of this host. To get more, pass the result's `next` as `after`.",
     "groups", &json_type_of<payloads::replica_page>,
     request_fields{"after,limit", 0, &json_type_of<std::uint64_t>}},
    {route_scope::group, route_method::post, "create", right::admin, on_object<&host_desk::create>,
     "Creates the group.", "create", nullptr, creation_fields},
    {route_scope::group, route_method::post, "destroy", right::admin,
     on_object<&host_desk::destroy>,
     "Deletes the group on all hosts. Without a catalog, leader only.", "destroy", nullptr,
     removal_fields(false)},
    {route_scope::group, route_method::post, "drop", right::admin, on_object<&host_desk::drop>,
     "Deletes this host's replica.", "drop", nullptr, removal_fields(true)},
};

inline void report_no_catalog(route_call const& call) {
    call.respond(rejection(404, {errc::no_configuration,
                                 "this port has no catalog: run a program that uses "
                                 "serve_groups or catalog_routes"}));
}
inline constexpr route_row no_catalog_routes[] = {
    {route_scope::port, route_method::any, "/v1/catalog/{name}", right::read, report_no_catalog,
     ""},
};

inline constexpr route_layout host_layout{
    .node_prefix = "/v1/groups/{group}/",
    .unlisted = route_scope::single_node,
    .description =
        "Many groups of a replicated state machine; every host that has a replica of "
        "a group serves its routes. Sessions and positions belong to one group.",
    .not_found =
        "Rejected: this host has no replica of the group (`wrong_group`), so ask "
        "another host; or it has no such route.",
    .redirect =
        "Rejected: this host lacks the group, or is full and cannot answer this read. Send the "
        "request to the header Location."};

inline failure add_host_routes(host_handle const& host, port_context& port) {
    std::shared_ptr<catalog_port const> catalog;
    if (auto const& o = port.options; o.catalog) {
        catalog = std::make_shared<catalog_port>(
            o.catalog->open({port.strand, host, o.hints.program, bool{o.tls}, o.trust_network}));
        port.refer = catalog->refer;
    }
    auto const desk = std::make_shared<host_desk>(host, port, catalog);
    port.routes.layout = host_layout;
    port.routes.sets.push_back(catalog ? catalog->routes : route_set{no_catalog_routes});
    port.routes.sets.push_back({.rows = host_routes,
                                .object = desk,
                                .finish = object_hook<&host_desk::finish>,
                                .close = object_hook<&host_desk::close>});
    port.logs_backup = [desk](std::string const& caller) { return desk->logs_backup(caller); };
    port.refuse = [](cluster_request const& r) {
        return concerns_autopilot(r) ? failure{errc::request_invalid, no_autopilot_for_hosts}
                                     : failure{};
    };
    return {};
}

inline port_setup setup_of(host_handle const& host) {
    auto const owner = std::make_shared<port_owner>();
    static_cast<owner_handle&>(*owner) = static_cast<owner_handle const&>(host);
    owner->noun = "host";
    owner->status = [status = host.status] {
        auto const now = status();
        return port_owner::summary{now.id, now.disk, {now.address}, now.is_full};
    };
    owner->find = [host](group_id group, node_handle& found) {
        auto node = host.find(group);
        if (!node) return host.why_missing(group);
        found = std::move(*node);
        return failure{};
    };
    return {owner, [host](port_context& port) { return add_host_routes(host, port); }};
}

template <class Unused>
failure open_admin_port(host_handle const& host, admin_options options, opened_port& out) {
    return open_admin_port<Unused>(setup_of(host), std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
