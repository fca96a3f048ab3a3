// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_ADMIN_SERVICE_HPP
#define QUORATE_SERVICE_ADMIN_ADMIN_SERVICE_HPP

#include <boost/asio/post.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/observers/exposition.hpp>
#include <quorate/observers/hints.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/admin/answer_json.hpp>
#include <quorate/service/admin/backup_desk.hpp>
#include <quorate/service/admin/backup_download.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/admin/ports.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <quorate/service/admin/routes.hpp>
#include <quorate/service/admin/status_page.hpp>
#include <quorate/service/admin/visible_addresses.hpp>
#include <quorate/service/http/port.hpp>
#include <quorate/service/port/access.hpp>
#include <quorate/service/port/client_memory.hpp>
#include <quorate/service/port/exposure.hpp>
#include <quorate/service/text/escape.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Routes that share a port with the operator's. The functions run on the port's strand.
struct more_routes {
    std::string_view list;  ///< see `no_such_route`
    /// Nothing if the path is not one of these routes.
    std::function<std::optional<http_verdict>(http_head const&, http_client const&,
                                              http_policy const&)>
        judge;
    /// False if the path is not one of these routes.
    std::function<bool(http_request const&, http_client const&, http_responder const&)> run;
    std::function<void()> start;
    std::function<void()> finish;  ///< answers the requests that would wait without a limit
    std::function<void()> close;
    std::shared_ptr<client_memory> memory;
};

/// Executes the operator's routes: it asks the node, and responds with what the pure functions of
/// this folder make of its answers. It runs on the port's strand, except where noted.
class admin_service : public std::enable_shared_from_this<admin_service> {
public:
    admin_service(node_handle node, admin_options options)
        : node_{std::move(node)},
          options_{std::move(options)},
          strand_{node_.executor},
          backups_{node_, strand_} {}

    /// Reads the files and listens. Called once, before anything runs on the strand.
    failure open(std::optional<more_routes> more = {}) {
        more_ = std::move(more);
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
        if (auto bad = read_files(access_)) return bad;
        // The port calls this object until it is closed, and pending operations keep both alive.
        auto const port = std::make_shared<http_port>(
            strand_,
            http_service{
                [self = shared_from_this()](auto const&... all) { return self->judge(all...); },
                [this](auto&&... all) { run(std::forward<decltype(all)>(all)...); },
                options_.limits, http_style::persistent, options_.tls,
                more_ ? more_->memory : nullptr});
        if (auto bad = port->listen(found, listen, more_ ? "clients" : "operators")) return bad;
        port_ = port;
        address_ = port->address();
        boost::asio::post(strand_, [self = shared_from_this(), port] { self->start(*port); });
        return {};
    }
    port_executor const& strand() const { return strand_; }
    /// Precondition: `open` has succeeded.
    opened_port controls() {
        auto const self = shared_from_this();
        return {address_, [self] { self->close(); }, [self] { return self->reload(); },
                [self](callback<> done) {
                    boost::asio::post(self->strand_,
                                      [self, done = std::move(done)] { self->finish(done); });
                }};
    }

private:
    /// From any thread. The program's functions and numbers are not used after this returns.
    void close() {
        {
            std::lock_guard const lock{hooks_guard_};
            has_hooks_ = false;
        }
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
            self->log(bad ? "admin: the reload failed, and what was read before stays valid: " +
                                bad.text
                          : "admin: the credentials were read again");
        });
        return bad;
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
                                                  " names a certificate, but the port asks for "
                                                  "none: give its TLS a file of authorities"};
        access = std::move(list);
        return {};
    }
    void start(http_port& port) {
        port.start();
        if (more_) more_->start();
        if (options_.outlive_node) return;
        stop_waiting_ = node_.when_stopped(on_strand<>([](admin_service& s) {
            if (s.more_) s.finish([] {});
            else s.close_port();
        }));
    }
    void finish(callback<> const& done) {
        auto const port = port_.lock();
        if (!port) return done();
        finished_.push_back(done);
        if (finished_.size() > 1) return;
        if (more_) more_->finish();
        port->finish([self = shared_from_this()] {
            self->close_port();
            for (auto const& each : std::exchange(self->finished_, {})) each();
        });
    }
    void close_port() {
        if (auto const port = std::exchange(port_, {}).lock()) port->close();
        if (more_) more_->close();
        backups_.close();
        if (stop_waiting_) stop_waiting_();  // the wait counts as work of the context
    }
    /// A callback for the node, which calls `f(*this, values...)` on the strand.
    template <class... Values, class F>
    callback<Values...> on_strand(F f) {
        return [weak = weak_from_this(), f = std::move(f)](Values... values) {
            auto const self = weak.lock();
            if (!self) return;
            boost::asio::post(self->strand_, [self, f, ... values = std::move(values)]() mutable {
                f(*self, values...);
            });
        };
    }

    http_verdict judge(http_head const& head, http_client const& client) const {
        if (access_) return judge_by({&*access_}, head, client);
        // Most requests name an IP address, and need no copy of the node's status.
        if (head.authority.empty() && is_own_host(head.field("Host"), options_.hosts))
            return judge_by({nullptr, options_.hosts}, head, client);
        auto const status = node_.status();
        auto hosts = options_.hosts;
        auto const add = [&](std::string const& address) {
            if (auto parts = parse_strict_address(address)) hosts.push_back(std::move(parts->host));
        };
        for (auto const& own : {options_.listen, options_.advertise, status.address}) add(own);
        for (auto const& m : status.members)
            if (m.who.id == status.id) add(m.address);
        return judge_by({nullptr, hosts}, head, client);
    }
    http_verdict judge_by(http_policy const& policy, http_head const& head,
                          http_client const& client) const {
        if (!more_) return judge_admin_request(head, client, policy);
        if (auto verdict = more_->judge(head, client, policy)) return std::move(*verdict);
        return judge_admin_request(head, client, policy, more_->list);
    }

    void run(http_request const& r, http_client const& client, http_responder const& respond) {
        using enum admin_route::kind;
        if (more_ && more_->run(r, client, respond)) return;
        auto const route = route_of(r.head);
        switch (route.is) {
            case unknown: return respond(no_such_route(r.head));
            case ready: return respond(readiness_response(why_not_ready(node_.status())));
            case metrics: return respond(text_response(200, metrics_text()));
            case status: {
                json_writer out;
                write_status(out, node_.status());
                return respond(json_response(200, out));
            }
            case page:
            case members: return show_members(route.is == page, client, respond);
            case cluster_request: return run_cluster(route.verb, r, client, respond);
            case snapshot: return run_snapshot(r, client, respond);
            case take_backup: return open_backup(r, client, respond);
            case fetch_backup: return send_backup(route.backup, r, client, respond);
        }
    }

    std::string metrics_text() {
        auto const status = node_.status();
        std::lock_guard const lock{hooks_guard_};
        observers::exposition out;
        observers::put_node(out, status);
        observers::put_progress(out, status);
        if (has_hooks_ && options_.metrics) {
            observers::put_cluster_counts(out, *options_.metrics);
            observers::put_work_counts(out, *options_.metrics);
        }
        return out.take() + (has_hooks_ && options_.more_metrics ? options_.more_metrics() : "");
    }

    /// Asks the node, and calls `f(*this, answer)` with the addresses that this client can use.
    template <class F>
    void ask_cluster(cluster_request const& request, http_client const& client, F f) {
        auto answered = [is_local = is_loopback(client.from), f = std::move(f)](admin_service& s,
                                                                                cluster_answer& a) {
            if (a.view) hide_unreachable_addresses(*a.view, is_local);
            f(s, a);
        };
        node_.run(request, on_strand<cluster_answer>(std::move(answered)));
    }
    void show_members(bool as_page, http_client const& client, http_responder const& respond) {
        ask_cluster({}, client, [as_page, respond](admin_service& s, cluster_answer const& a) {
            if (as_page)
                return respond(status_page(s.node_.status(), a.view, bool{s.options_.tls}));
            if (!a.view) return respond(answer_response(a));
            json_writer out;
            write_members(out, *a.view);
            respond(json_response(200, out));
        });
    }
    void run_cluster(cluster_verb verb, http_request const& r, http_client const& client,
                     http_responder const& respond) {
        cluster_request request;
        if (auto bad = read_cluster_request(verb, r.body, request))
            return respond(rejection(400, bad));
        auto const subject = request.plan ? "" : log_request(r, client, to_text(request));
        ask_cluster(request, client, [subject, respond](admin_service& s, cluster_answer const& a) {
            if (!subject.empty()) s.log(subject + ": " + outcome_name(a.kind) + ": " + a.text);
            respond(answer_response(a));
        });
    }
    void run_snapshot(http_request const& r, http_client const& client,
                      http_responder const& respond) {
        if (auto bad = read_empty_request(r.body)) return respond(rejection(400, bad));
        log_request(r, client, "snapshot");
        node_.take_snapshot(on_strand<error_code, snapshot_report>(
            [respond](admin_service&, error_code const& ec, snapshot_report const& report) {
                respond(ec ? storage_rejection({code_of(ec), message_of(ec)})
                           : snapshot_response(report));
            }));
    }
    void open_backup(http_request const& r, http_client const& client,
                     http_responder const& respond) {
        std::string key;
        if (auto bad = read_backup_request(r.body, key)) return respond(rejection(400, bad));
        // The desk is a member, and drops its callbacks when the port closes.
        backups_.open(key, [this, subject = subject_of(r, client, "backup "), respond](
                               failure const& bad, backup_pointer const& b) {
            if (!bad) log(subject + b->name);
            respond(bad ? storage_rejection(bad) : backup_response(*b));
        });
    }
    void send_backup(std::string const& name, http_request const& r, http_client const& client,
                     http_responder const& respond) {
        auto const b = backups_.find(name);
        if (!b)
            return respond(rejection(
                404, {errc::store_not_found, "this server holds no backup " + in_quotes(name) +
                                                 ": POST /v1/backups takes a new one"}));
        struct download {
            std::string name;  // another request may replace the backup by an equal one
            backup_image image;
            byte_range left;
        };
        auto const d = std::make_shared<download>(download{name, backup_image{b->from}, {}});
        auto response = download_response(r.head, *b, d->image.size(), d->left);
        if (response.source_size == 0) return respond(std::move(response));
        log_request(r, client, "download " + name + " from byte " + std::to_string(d->left.begin));
        // The connection drops its source when the port closes.
        response.source = [this, d](callback<std::optional<std::string>> const& take) {
            auto const give = [d, take](failure const& bad, backup_chunk const& c) {
                if (bad) return take(std::nullopt);
                auto piece = d->image.first_piece(d->left, c.checksum, c.bytes);
                d->left.begin += piece.size();
                take(std::move(piece));
            };
            auto const number = d->image.chunk_at(d->left.begin);
            if (!number) return give({}, {});
            if (auto const held = backups_.find(d->name)) backups_.read(held, *number, give);
            else take(std::nullopt);
        };
        respond(std::move(response));
    }

    static std::string subject_of(http_request const& r, http_client const& client,
                                  std::string const& what) {
        return "admin: " + (r.caller.empty() ? "" : r.caller + " at ") + client.from.to_string() +
               ": " + what;
    }
    /// Logs who asks for what, and returns that line.
    std::string log_request(http_request const& r, http_client const& client,
                            std::string const& what) {
        auto line = subject_of(r, client, what);
        log(line);
        return line;
    }
    void log(std::string const& text) {
        auto const line =
            "node " + std::to_string(node_.status().id.value) + ": " + terminal_text(text);
        std::lock_guard const lock{hooks_guard_};
        if (!options_.log) observers::to_stderr{}(line);
        else if (has_hooks_) options_.log(line);
    }

    node_handle node_;
    admin_options options_;
    port_executor strand_;
    backup_desk backups_;
    std::optional<more_routes> more_;
    std::vector<callback<>> finished_;   ///< who waits for the last answers to be sent
    std::optional<access_list> access_;  ///< empty if there is no access file
    std::weak_ptr<http_port> port_;      ///< it owns this object
    std::string address_;
    std::function<void()> stop_waiting_;
    std::mutex reload_guard_;
    std::mutex hooks_guard_;  ///< held while the program's functions run
    bool has_hooks_ = true;
};

template <class>
failure open_admin_port(node_handle node, admin_options options, opened_port& out) {
    auto const service = std::make_shared<admin_service>(std::move(node), std::move(options));
    if (auto bad = service->open()) return bad;
    out = service->controls();
    return {};
}

}  // namespace quorate::inline v1::service

#endif
