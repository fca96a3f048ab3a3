// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_ADMIN_SERVICE_HPP
#define QUORATE_SERVICE_ADMIN_ADMIN_SERVICE_HPP

#include <boost/asio/post.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/admin/catalog_port.hpp>
#include <quorate/service/admin/desk.hpp>
#include <quorate/service/admin/download_desk.hpp>
#include <quorate/service/admin/host_desk.hpp>
#include <quorate/service/admin/node_desk.hpp>
#include <quorate/service/admin/openapi.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/admin/port_owner.hpp>
#include <quorate/service/admin/ports.hpp>
#include <quorate/service/admin/program_hooks.hpp>
#include <quorate/service/admin/routes.hpp>
#include <quorate/service/http/port.hpp>
#include <quorate/service/port/access.hpp>
#include <quorate/service/port/client_memory.hpp>
#include <quorate/service/port/drain.hpp>
#include <quorate/service/port/exposure.hpp>
#include <quorate/service/process/planned_stop.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Routes that share a port with the operator's. The functions run on the port's strand.
struct more_routes {
    std::string_view list;  ///< see `no_such_route`
    /// Nothing if the path is not one of these routes. Otherwise the verdict has a handler.
    std::function<std::optional<http_verdict>(http_head const&, http_client const&,
                                              http_policy const&)>
        judge;
    std::function<void()> start;
    std::function<void()> finish;  ///< answers the requests that would wait without a limit
    std::function<void()> close;
    std::shared_ptr<client_memory> memory;
    std::shared_ptr<port_meter> meter{};
};

/// The operator's port of a node or a host. It listens, checks rights, and hands each request to
/// the desk that executes its route. It runs on the port's strand, except where noted.
class admin_service : public std::enable_shared_from_this<admin_service> {
public:
    admin_service(port_owner owner, admin_options options)
        : owner_{std::move(owner)},
          options_{std::move(options)},
          id_{owner_.host ? owner_.host->status().id : owner_.node.value().status().id} {}

    /// Reads the files and listens. Called once, before anything runs on the strand.
    failure open(std::optional<more_routes> more = {}) {
        more_ = std::move(more);
        if (options_.catalog && !is_host())
            return {errc::option_invalid, "catalog: only the server of a host takes this option"};
        auto& listen = options_.listen;
        if (parse_integer(listen)) listen.insert(0, "127.0.0.1:");
        endpoints found;
        auto const& hints = options_.hints;
        if (auto bad = resolve_for_listening(strand_, hints.listen_option, listen, found))
            return bad;
        port_protection const protection{bool{options_.tls}, !options_.access.empty(),
                                         options_.trust_network};
        if (auto bad = check_exposure(listen, found, protection, hints.open_port_remedy))
            return bad;
        if (auto bad = refuse_unknown_status(options_.unknown_status); !bad.empty())
            return {errc::option_invalid, "unknown_status: " + bad};
        if (auto bad = read_files(access_)) return bad;
        // The port calls this object until it is closed, and pending operations keep both alive.
        auto const port = std::make_shared<http_port>(
            strand_,
            http_service{
                [self = shared_from_this()](auto const&... all) { return self->judge(all...); },
                [this](auto&&... all) { run(std::forward<decltype(all)>(all)...); },
                options_.limits, http_style::persistent, options_.tls,
                more_ ? more_->memory : nullptr, options_.unknown_status,
                more_ ? more_->meter : nullptr});
        if (auto bad = port->listen(found, listen, more_ ? "clients" : "operators")) return bad;
        port_ = port;
        address_ = port->address();
        boost::asio::post(strand_, [self = shared_from_this(), port] { self->start(*port); });
        return {};
    }
    port_executor const& strand() const { return strand_; }
    std::shared_ptr<program_hooks> const& hooks() const { return hooks_; }
    std::shared_ptr<drain_progress> const& drain() const { return drain_; }
    /// Null without `admin_options::catalog`.
    std::shared_ptr<catalog_port const> const& catalog() const { return catalog_; }
    /// Precondition: `open` has succeeded.
    opened_port controls() {
        auto const self = shared_from_this();
        return {address_,
                [self] { self->close(); },
                [self] { return self->reload(); },
                [self](callback<> done) {
                    boost::asio::post(self->strand_,
                                      [self, done = std::move(done)] { self->finish(done); });
                },
                drainer(),
                [self](stop_options const& o, callback<> const& stop) {
                    self->stop_on_signal(o, stop);
                },
                options_.more_metrics};
    }

private:
    bool is_host() const { return owner_.host.has_value(); }
    std::shared_ptr<catalog_port const> open_catalog() const {
        if (!options_.catalog || !owner_.host) return nullptr;
        return std::make_shared<catalog_port>(options_.catalog->open(
            {strand_, *owner_.host, options_.hints.program, bool{options_.tls},
             !options_.access.empty(), options_.trust_network}));
    }
    admin_route route_for(http_head const& head) const {
        auto route = route_of(head, is_host());
        return catalog_ && route.is == admin_route::kind::catalog ? catalog_->route_of(head.path)
                                                                  : route;
    }

    /// From any thread. The program's functions and numbers are not used after this returns.
    void close() {
        hooks_->revoke();
        boost::asio::post(strand_, [self = shared_from_this()] { self->close_port(); });
    }
    /// From any thread. Blocks while it reads.
    failure reload() {
        std::lock_guard const one_at_a_time{reload_guard_};
        std::optional<access_list> fresh;
        auto bad = read_files(fresh);
        boost::asio::post(strand_, [self = shared_from_this(), fresh = std::move(fresh), bad] {
            if (fresh) self->access_ = fresh;
            if (auto const port = self->port_.lock()) port->check_rights();
            if (!bad) return self->hooks_->log("admin: the credentials were reloaded");
            self->hooks_->log("reloading failed, so the old credentials stay in use: " + bad.text,
                              events::severity::warning);
        });
        return bad;
    }

    port_drainer drainer() {
        return on_strand<stop_stage, callback<bool>>(*this, &admin_service::enter);
    }
    /// See `port_drainer`.
    static void enter(admin_service& s, stop_stage stage, callback<bool> const& done) {
        auto const port = s.port_.lock();
        if (!port) return done(true);
        auto const now = std::chrono::steady_clock::now();
        s.drain_->enter(stage, now);
        port->begin_stop();
        if (s.more_ && s.drain_->is_draining()) s.more_->finish();
        done(s.drain_->is_complete(port->owes_answers(), now));
    }
    /// From any thread. The signals are caught when this returns.
    void stop_on_signal(stop_options const& o, callback<> const& stop) {
        auto warn = [hooks = hooks_](std::string const& line) {
            hooks->log(line, events::severity::warning);
        };
        auto const plan = std::make_shared<planned_stop>(
            strand_, o, planned_stop::parts{[] {}, stop, std::move(warn)});
        plan->add_port(drainer());
        boost::asio::post(strand_, [self = shared_from_this(), plan] {
            if (self->planned_stop_) self->planned_stop_->cancel();
            self->planned_stop_ = plan;
            if (!self->port_.expired()) plan->await_signal();
        });
    }

    /// Reads the access file and the files of TLS, each whatever is wrong with the other.
    failure read_files(std::optional<access_list>& access) const {
        auto bad = options_.access.empty() ? failure{} : read_access_file(access);
        auto const of_tls = options_.tls ? options_.tls.load() : failure{};
        if (bad && of_tls) bad.text += "; " + of_tls.text;
        return bad ? bad : of_tls;
    }
    failure read_access_file(std::optional<access_list>& access) const {
        access_list list;
        if (auto bad = read_access(options_.access, list)) return bad;
        for (auto const& e : list.entries())
            if (!e.is_token && !options_.tls.verifies_clients)
                return {errc::option_invalid, options_.access + ": the line of " + e.name +
                                                  " names a certificate, but the port requests no "
                                                  "client certificates: add a CA file to its TLS"};
        access = std::move(list);
        return {};
    }
    void start(http_port& port) {
        port.start();
        if (more_) more_->start();
        if (options_.outlive_node) return;
        stop_waiting_ = owner_.when_stopped(on_strand<>(*this, [](admin_service& s) {
            if (s.more_ || s.host_) s.finish([] {});
            else s.close_port();
        }));
    }
    void finish(callback<> const& done) {
        auto const port = port_.lock();
        if (!port) return done();
        finished_.push_back(done);
        if (finished_.size() > 1) return;
        if (more_) more_->finish();
        if (host_) host_->finish();
        auto last_answers = [self = shared_from_this(), port] {
            port->finish([self] {
                self->close_port();
                for (auto const& each : std::exchange(self->finished_, {})) each();
            });
        };
        if (!drain_->has_begun()) return last_answers();
        port->await_requests(std::chrono::steady_clock::now() + std::chrono::seconds{1},
                             std::move(last_answers));
    }
    void close_port() {
        if (planned_stop_) planned_stop_->cancel();
        if (auto const port = std::exchange(port_, {}).lock()) port->close();
        if (more_) more_->close();
        if (host_) host_->close();
        downloads_->close();
        if (stop_waiting_) stop_waiting_();  // the wait counts as work of the context
    }

    http_verdict judge(http_head const& head, http_client const& client) const {
        http_policy policy{access_ ? &*access_ : nullptr, options_.hosts};
        std::vector<std::string> hosts;
        // Most requests name an IP address, and need no copy of the node's status.
        if (!access_ &&
            !(head.authority.empty() && is_own_host(head.field("Host"), policy.hosts))) {
            hosts = options_.hosts;
            for (auto const& own : own_addresses())
                if (auto parts = parse_strict_address(own)) hosts.push_back(std::move(parts->host));
            policy.hosts = hosts;
        }
        if (more_)
            if (auto verdict = more_->judge(head, client, policy)) return std::move(*verdict);
        return judge_admin_request(route_for(head), head, client, policy, more_ ? more_->list : "",
                                   is_host());
    }
    std::vector<std::string> own_addresses() const {
        if (owner_.host)
            return {options_.listen, options_.advertise, owner_.host->status().address};
        auto const status = owner_.node.value().status();
        std::vector<std::string> all{options_.listen, options_.advertise, status.address};
        for (auto const& m : status.members)
            if (m.who.id == status.id) all.push_back(m.address);
        return all;
    }

    void run(http_request const& r, http_client const& client, http_responder const& respond) {
        // This follows the body, so that the connection is not reset before the client has read it.
        if (r.head.count(server_field) != 0 &&
            r.head.field(server_field) != std::to_string(id_.value))
            return respond(misdirected_response(id_));
        if (r.handler) return r.handler(r, respond);
        auto const route = route_for(r.head);
        if (route.is_post && drain_->is_draining()) return respond(rejection(503, shutting_down()));
        admin_call const call{
            route, r, client, respond, hooks_, bool{options_.tls}, drain_->has_begun()};
        if (catalog_ && catalog_->run(call)) return;
        if (route.is == admin_route::kind::openapi)
            return respond(
                {200, "application/json", admin_openapi::text(is_host(), bool{access_})});
        if (host_ && host_->run(call)) return;
        auto const node = owner_.find(route.group);
        if (!node) return respond(missing_group_response(owner_.why_missing(route.group)));
        if (route.is == admin_route::kind::take_backup) return downloads_->take(call);
        if (route.is == admin_route::kind::fetch_backup) return downloads_->send(call);
        nodes_->run(*node, call);
    }

    /// Shares the node's engine, which owns the context of a `threaded_node`. It comes first, so
    /// that the strand and the timers are destroyed before that context.
    port_owner owner_;
    admin_options options_;
    node_id id_;
    port_executor strand_{owner_.executor};
    std::shared_ptr<program_hooks> hooks_ = std::make_shared<program_hooks>(
        (is_host() ? "host " : "node ") + std::to_string(id_.value), options_);
    std::shared_ptr<node_desk> nodes_ = std::make_shared<node_desk>(strand_);
    std::shared_ptr<download_desk> downloads_ =
        std::make_shared<download_desk>(strand_, hooks_, owner_);
    std::shared_ptr<catalog_port const> catalog_ = open_catalog();
    std::shared_ptr<host_desk> host_ =
        owner_.host ? std::make_shared<host_desk>(*owner_.host, nodes_, catalog_) : nullptr;
    std::optional<more_routes> more_;
    std::vector<callback<>> finished_;   ///< who waits for the last answers to be sent
    std::optional<access_list> access_;  ///< empty if there is no access file
    std::weak_ptr<http_port> port_;      ///< it owns this object
    std::string address_;
    std::function<void()> stop_waiting_;
    std::mutex reload_guard_;
    std::shared_ptr<drain_progress> drain_ = std::make_shared<drain_progress>();
    std::shared_ptr<planned_stop> planned_stop_;  ///< null unless `stop_on_signal` was called
};

inline failure open_alone(port_owner owner, admin_options options, opened_port& out) {
    auto const service = std::make_shared<admin_service>(std::move(owner), std::move(options));
    if (auto bad = service->open()) return bad;
    out = service->controls();
    return {};
}
template <class>
failure open_admin_port(node_handle node, admin_options options, opened_port& out) {
    return open_alone(std::move(node), std::move(options), out);
}
template <class>
failure open_admin_port(host_handle host, admin_options options, opened_port& out) {
    return open_alone(std::move(host), std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
