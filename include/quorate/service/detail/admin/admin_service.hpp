// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_ADMIN_SERVICE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_ADMIN_SERVICE_HPP

#include <boost/assert.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/admin/download_desk.hpp>
#include <quorate/service/detail/admin/node_routes.hpp>
#include <quorate/service/detail/admin/port_owner.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/admin/program_hooks.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/http/port.hpp>
#include <quorate/service/detail/port/access.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/port/dialed_hosts.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/port/exposure.hpp>
#include <quorate/service/detail/process/planned_stop.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The port of a node or a host. It listens, checks rights, and hands each request to the handler
/// of its route. It runs on the port's strand, except where noted.
class admin_service : public std::enable_shared_from_this<admin_service> {
public:
    [[gnu::cold]] admin_service(owner_pointer owner, admin_options options)
        : context_{std::move(owner), std::move(options)} {}

    /// Adds the operator's routes, reads the files and listens. Called once, before anything runs
    /// on the strand. Only a port for clients has `memory` and `meter`.
    [[gnu::cold]] failure open(port_setup const& setup,
                               std::shared_ptr<client_memory> const& memory = {},
                               std::shared_ptr<port_meter> const& meter = {}) {
        if (auto bad = setup.add_routes(context_)) return bad;
        context_.routes.sets.push_back({node_routes});
        context_.routes.sets.push_back(backup_route_set(context_));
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
        if (auto bad =
                check_bypass(access_ || options_.tls.verifies_clients,
                             context_.owner->has_unprotected_peer_port, options_.trust_network))
            return bad;
        // The port calls this object until it is closed, and pending operations keep both alive.
        auto const port = std::make_shared<http_port>(
            strand_,
            http_service{
                [self = shared_from_this()](auto const&... all) { return self->judge(all...); },
                [this](auto&&... all) { run(std::forward<decltype(all)>(all)...); },
                options_.limits, http_style::persistent, options_.tls, memory,
                options_.unknown_status, meter});
        if (auto bad = port->listen(found, listen, memory ? "clients" : "operators")) return bad;
        port_ = port;
        address_ = port->address();
        post_job(strand_, [self = shared_from_this(), port] { self->start(*port); });
        return {};
    }
    port_executor const& strand() const { return strand_; }
    /// Route sets may be added before `open`.
    port_context& context() { return context_; }
    std::shared_ptr<drain_progress> const& drain() const { return drain_; }
    /// Precondition: `open` has succeeded.
    [[gnu::cold]] opened_port controls() {
        auto const self = shared_from_this();
        return {address_,
                [self] { self->close(); },
                [self](port_files which) { return self->reload(which); },
                [self](std::function<void()> done) {
                    post_job(self->strand_, [self, done = std::move(done)] { self->finish(done); });
                },
                drainer(),
                [self](stop_options const& o, std::function<void()> const& stop) {
                    self->stop_on_signal(o, stop);
                },
                options_.more_metrics,
                [hooks = hooks_](std::string text) { hooks->set_reload_error(std::move(text)); },
                [hooks = hooks_](bool is_pending) { hooks->set_reload_pending(is_pending); }};
    }

private:
    /// From any thread. The program's functions and numbers are not used after this returns.
    void close() {
        hooks_->revoke();
        post_job(strand_, [self = shared_from_this()] { self->close_port(); });
    }
    /// From any thread. Blocks while it reads.
    failure reload(port_files which) {
        std::lock_guard const one_at_a_time{reload_guard_};
        std::optional<access_list> fresh;
        auto bad = read_files(fresh, which);
        bool const is_refused = !fresh && !options_.access.empty() && which != port_files::tls;
        auto const text = is_refused ? read_refused_access(options_.access) : std::nullopt;
        if (text) bad.text += " (credentials that the access file lacks are revoked anyway)";
        if (which == port_files::all) hooks_->set_reload_error(bad.text);
        post_job(strand_, [self = shared_from_this(), fresh = std::move(fresh), text, bad, which] {
            if (fresh) self->access_ = fresh;
            // A mistake in one line must not keep a revoked token alive.
            if (text && self->access_) self->access_->revoke_missing(*text);
            if (auto const port = self->port_.lock()) port->check_rights();
            if (bad && which != port_files::all) return;
            if (!bad) return self->hooks_->log("admin: the credentials were reloaded");
            self->hooks_->log("reloading failed, so nothing new is in use: " + bad.text,
                              events::severity::warning);
        });
        return bad;
    }

    port_drainer drainer() {
        return on_strand<stop_stage, std::function<void(bool)>>(*this, &admin_service::enter);
    }
    /// See `port_drainer`.
    static void enter(admin_service& s, stop_stage stage, std::function<void(bool)> const& done) {
        auto const port = s.port_.lock();
        if (!port) return done(true);
        auto const now = std::chrono::steady_clock::now();
        s.drain_->enter(stage, now);
        port->begin_stop();
        if (s.drain_->is_draining()) s.context_.routes.notify(&route_set::drain);
        done(s.drain_->is_complete(port->owes_answers(), now));
    }
    /// From any thread. The signals are caught when this returns.
    [[gnu::cold]] void stop_on_signal(stop_options const& o, std::function<void()> const& stop) {
        auto warn = [hooks = hooks_](std::string const& line) {
            hooks->log(line, events::severity::warning);
        };
        auto const plan = std::make_shared<planned_stop>(
            strand_, o, planned_stop::parts{[] {}, stop, std::move(warn)});
        plan->add_port(drainer());
        post_job(strand_, [self = shared_from_this(), plan] {
            if (self->planned_stop_) self->planned_stop_->cancel();
            self->planned_stop_ = plan;
            if (!self->port_.expired()) plan->await_signal();
        });
    }

    /// Reads the access file and the files of TLS, each whatever is wrong with the other.
    failure read_files(std::optional<access_list>& access,
                       port_files which = port_files::all) const {
        bool const reads_access = !options_.access.empty() && which != port_files::tls;
        bool const reads_tls = options_.tls && which != port_files::access;
        auto bad = reads_access ? read_access_file(access) : failure{};
        auto const of_tls = reads_tls ? read_tls_files() : failure{};
        if (bad && of_tls) bad.text += "; " + of_tls.text;
        return bad ? bad : of_tls;
    }
    failure read_tls_files() const {
        auto const& tls = options_.tls;
        // The first load has no certificate to compare the new one with.
        if (!tls.reload || address_.empty()) return tls.load();
        auto hosts =
            dialed_hosts(options_.advertise, options_.listen, context_.owner->status().addresses);
        hosts.insert(hosts.end(), options_.hosts.begin(), options_.hosts.end());
        return tls.reload(hosts);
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
        context_.routes.notify(&route_set::start);
        if (options_.outlive_node) return;
        stop_waiting_ = context_.owner->when_stopped(on_strand<>(*this, [](admin_service& s) {
            for (auto const& set : s.context_.routes.sets)
                if (set.finish) return s.finish([] {});
            s.close_port();
        }));
    }
    [[gnu::cold]] void finish(std::function<void()> const& done) {
        auto const port = port_.lock();
        if (!port) return done();
        finished_.push_back(done);
        if (finished_.size() > 1) return;
        context_.routes.notify(&route_set::finish);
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
        context_.routes.notify(&route_set::close);
        if (stop_waiting_) stop_waiting_();  // the wait counts as work of the context
    }

    http_verdict judge(http_head const& head, http_client const& client) const {
        http_policy policy{access_ ? &*access_ : nullptr, options_.hosts};
        std::vector<std::string> hosts;
        // Most requests name an IP address, and need no copy of the node's status.
        if (!access_ &&
            !(head.authority.empty() && is_own_host(head.field("Host"), policy.hosts))) {
            hosts = options_.hosts;
            auto addresses = context_.owner->status().addresses;
            addresses.push_back(options_.listen);
            addresses.push_back(options_.advertise);
            for (auto const& own : addresses)
                if (auto parts = parse_strict_address(own)) hosts.push_back(std::move(parts->host));
            policy.hosts = hosts;
        }
        auto verdict = context_.routes.judge(head, client, policy);
        if (!verdict.answer && !access_ && !options_.trust_network && verdict.match.row &&
            verdict.match.row->needs == right::admin)
            verdict.answer = refuse_unless_owner(head, user_of(client.ends), options_.hosts);
        return verdict;
    }

    void run(http_request const& r, http_client const& client, http_responder const& respond) {
        // This follows the body, so that the connection is not reset before the client has read it.
        if (r.head.count(server_field) != 0 &&
            r.head.field(server_field) != std::to_string(context_.id.value))
            return respond(misdirected_response(context_.id));
        auto const route = r.match.with_path(r.head.path);
        BOOST_ASSERT(route.row);  // `judge` has admitted the request
        // Operators can still watch a port that drains.
        if (drain_->is_draining() && (route.set->drain || r.head.method == "POST"))
            return respond(rejection(503, shutting_down()));
        route.row->run({context_, route, r, client, respond, drain_->has_begun()});
    }

    port_context context_;  ///< comes first, for the reason given at its `owner`
    admin_options& options_ = context_.options;
    port_executor const& strand_ = context_.strand;
    std::shared_ptr<program_hooks> const& hooks_ = context_.hooks;
    std::vector<std::function<void()>> finished_;  ///< who waits for the last answers to be sent
    std::optional<access_list> access_;            ///< empty if there is no access file
    std::weak_ptr<http_port> port_;                ///< it owns this object
    std::string address_;
    std::function<void()> stop_waiting_;
    std::mutex reload_guard_;
    std::shared_ptr<drain_progress> drain_ = std::make_shared<drain_progress>();
    std::shared_ptr<planned_stop> planned_stop_;  ///< null unless `stop_on_signal` was called
};

template <class>
failure open_admin_port(port_setup const& setup, admin_options options, opened_port& out) {
    auto const service = std::make_shared<admin_service>(setup.owner, std::move(options));
    if (auto bad = service->open(setup)) return bad;
    out = service->controls();
    return {};
}
template <class Unused>
failure open_admin_port(node_handle const& node, admin_options options, opened_port& out) {
    return open_admin_port<Unused>(setup_of(node), std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
