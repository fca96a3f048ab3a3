// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_MACHINE_SERVICE_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_MACHINE_SERVICE_HPP

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/json.hpp>
#include <quorate/service/detail/admin/admin_service.hpp>
#include <quorate/service/detail/admin/redirect.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <quorate/service/detail/machine/call_desk.hpp>
#include <quorate/service/detail/machine/client_views.hpp>
#include <quorate/service/detail/machine/openapi.hpp>
#include <quorate/service/detail/machine/port_openers.hpp>
#include <quorate/service/detail/machine/responses.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <quorate/service/detail/machine/session_monitor.hpp>
#include <quorate/service/detail/machine/watch_desk.hpp>
#include <quorate/service/detail/process/client_limit.hpp>
#include <quorate/service/detail/stream/server_stream.hpp>
#include <quorate/service/detail/text/loopback.hpp>
#include <quorate/service/machine/options.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The body of POST /v1/sessions/limit.
struct session_limit_request {
    std::uint32_t limit = 0;
};

/// Executes the routes of a state machine, on the strand of the port that has them.
class machine_service : public std::enable_shared_from_this<machine_service> {
public:
    [[gnu::cold]] machine_service(port_context const& port, view_makers views, machine_desks desks,
                                  std::vector<std::string> origins)
        : owner_{port.owner},
          strand_{port.strand},
          timer_{port.strand},
          views_{std::move(views)},
          desks_{std::move(desks)},
          origins_{std::move(origins)},
          has_tls_{port.options.tls},
          sessions_{std::make_shared<session_monitor>(
              desks_.calls, desks_.metrics, [hooks = port.hooks](auto const& line) {
                  hooks->log(line, events::severity::warning);
              })} {
        desks_.calls->on_session_change = [weak = std::weak_ptr{sessions_}](auto... change) {
            if (auto const s = weak.lock()) s->changed(change..., std::chrono::steady_clock::now());
        };
        // The port keeps this object as long as it answers.
        desks_.metrics->port.answered = [this, &port](auto const& head, auto route, auto const& r,
                                                      auto took) {
            desks_.metrics->count(route ? *route : counted_route_of(port.routes.match(head), head),
                                  r.status, r.error, took);
        };
    }

    route_set routes(std::span<route_row const> rows) {
        return {.rows = rows,
                .object = shared_from_this(),
                .start = object_hook<&machine_service::tick_later>,
                .drain = object_hook<&machine_service::end_watches>,
                .finish = object_hook<&machine_service::end_watches>,
                .close = object_hook<&machine_service::close>,
                .judge = judge,
                .lacks = lacks};
    }

    void open_stream(route_call const& call) {
        if (auto const full = call.respond.begin(long_request::stream))
            return call.respond(rejection(503, full));
        std::make_shared<server_stream>(desks_, views_for(call.is_local()), call.request,
                                        call.respond)
            ->start();
    }
    void describe(route_call const& call) {
        if (auto const& o = call.port.options; openapi_.empty())
            openapi_ = openapi_text(call.route.set->rows, machine(), !o.access.empty(),
                                    call.port.routes.layout, o.unknown_status);
        call.respond({200, "application/json", openapi_});
    }
    void call_node(route_call const& call) {
        auto const route = machine_route_of(call.route, machine());
        if (node_calls served; call.port.refer && desks_.calls->nodes().find(route.group, served) &&
                               call.port.refer(call, true))
            return;
        if (auto const bad = submit(route, call))
            call.respond(refusal_response(bad.code, bad.text));
        if (body_.size() > memory_share::free_bytes) body_ = {};
    }

private:
    /// What the response needs to know of its request.
    struct reply_context {
        machine_route route;
        json_integers integers{};
        bool is_local = false;
        bool is_repeatable = false;  ///< a session makes it safe to send the request again
        std::string target{};        ///< from `redirect_target`; only for a read at a host
    };

    machine_operations const& machine() const { return desks_.machine.operations; }

    /// For a request that `judge` has not seen.
    std::size_t counted_route_of(route_match const& found, http_head const& head) const {
        if (head.method == "OPTIONS") return service_metrics::other;
        if (found.has_bad_group) return service_metrics::admin;
        if (!found.row || found.set->object.get() == this) return service_metrics::other;
        if (found.row->method == route_method::probe) return service_metrics::ready;
        return found.row->path == "/metrics" ? service_metrics::metrics : service_metrics::admin;
    }

    void end_watches() const { desks_.watches->close(); }
    void tick_later() {
        timer_.expires_after(std::clamp<std::chrono::milliseconds>(
            desks_.limits.request_time / 4, std::chrono::milliseconds{1}, std::chrono::seconds{1}));
        timer_.async_wait([self = shared_from_this()](error_code) {
            if (self->is_closed_) return;
            auto const now = std::chrono::steady_clock::now();
            self->desks_.calls->expire(now);
            self->desks_.watches->expire(now);
            self->desks_.metrics->watches = self->desks_.watches->size();
            self->sessions_->sample(now);
            self->tick_later();
        });
    }
    void close() {
        is_closed_ = true;
        timer_.cancel();
        desks_.watches->close();
        desks_.calls->close();
    }

    static bool lacks(void* object, route_row const& row) {
        return bool{why_machine_lacks(row, static_cast<machine_service*>(object)->machine())};
    }
    static http_verdict judge(void* object, route_match const& found, http_head const& head,
                              http_client const& client, http_policy const& of_port) {
        auto const& self = *static_cast<machine_service*>(object);
        auto const route = machine_route_of(found, self.machine());
        auto policy = of_port;
        // Web pages never administer (rule: browsers-only-read).
        if (found.row->needs != right::admin) policy.origins = self.origins_;
        auto verdict =
            judge_machine_request(head, *found.row, route, self.machine(), client, policy);
        if (route.operation) verdict.body_bytes_max = self.desks_.limits.body_bytes_max;
        verdict.route = self.desks_.metrics->route_of(route, head);
        return verdict;
    }

    /// Nothing reaches the node unless the whole request is well-formed.
    failure submit(machine_route const& route, route_call const& call) {
        using enum machine_route::kind;
        auto const& r = call.request;
        auto const& respond = call.respond;
        request_parameters p;
        if (auto bad = read_parameters(r.head, route, p)) return bad;
        if (auto bad = route.is == set_session_limit ? read_limit(r.body, p.number)
                                                     : read_body(route, r.body))
            return bad;
        reply_context context{route, p.integers, call.is_local(),
                              p.session || route.is == open_session};
        if (route.is_read() && !call.port.routes.layout.redirect.empty())
            context.target = redirect_target(r.head, has_tls_ || call.port.options.trust_network);
        auto to = std::make_shared<reply_receiver>();
        to->deliver = [weak = weak_from_this(), respond, context = std::move(context)](
                          pending_request const&, reply_message const& reply) {
            auto const self = weak.lock();
            if (!self) return;
            if (reply.error != errc::ok || respond.has_room(reply.value.size()))
                return respond(self->response_to(context, reply));
            if (context.route.is_read()) return respond(rejection(503, lack_of_memory()));
            auto const bad = dropped_result();
            respond(refusal_response(bad.code, bad.text));
        };
        request_label const label{0, route.group};
        if (p.unlike) {
            auto on_departure = [weak = std::weak_ptr{desks_.watches}, to] {
                if (auto const watches = weak.lock())
                    watches->cancel(*to, {},
                                    "the watch ended because the client closed the connection: "
                                    "keep it open until the response arrives");
            };
            if (auto full = respond.begin(long_request::watch, std::move(on_departure)))
                return full;
            return desks_.watches->add({*p.unlike, body_.view()}, std::move(to), label,
                                       std::chrono::steady_clock::now() + p.wait);
        }
        if (route.is_read()) desks_.calls->read({p.mode, body_.view()}, std::move(to), label);
        else desks_.calls->write(write_of(route, r, p), std::move(to), label);
        return {};
    }
    static failure read_limit(std::string_view json, std::uint64_t& limit) {
        session_limit_request request;
        if (auto bad = from_json(json, request)) return bad;
        limit = request.limit;
        if (1 <= limit && limit <= 1U << 20U) return {};
        return invalid_parameter("limit", "must be from 1 to 1048576");
    }
    failure read_body(machine_route const& route, std::string_view json) {
        body_.clear();
        if (!route.operation) return read_empty_request(json);
        if (trimmed(json).empty() && route.operation->input->form == json_form::object) json = "{}";
        BOOST_TRY {
            auto const& l = desks_.limits;
            return route.operation->encode(
                json, {l.body_bytes_max, l.json_tokens_max, l.json_value_bytes_max}, body_);
        }
        BOOST_CATCH(...) { return machine_threw("reading the body"); }
        BOOST_CATCH_END
    }
    client_write write_of(machine_route const& route, http_request const& r,
                          request_parameters const& p) const {
        client_write w{.session = p.session,
                       .number = p.number,
                       .lowest = p.number,
                       .owner = session_owner::named(r.caller),
                       .command = body_.view(),
                       .may = r.may,
                       .caller = r.caller};
        if (route.is == machine_route::kind::open_session) w.is = client_write::kind::open_session;
        if (route.is == machine_route::kind::close_session)
            w.is = client_write::kind::close_session;
        if (route.is == machine_route::kind::set_session_limit)
            w.is = client_write::kind::limit_sessions;
        return w;
    }
    http_response error_response(reply_context const& to, errc error, std::string_view text) const {
        if (error == errc::outcome_unknown && to.is_repeatable) text = repeatable_text(text);
        // A full server stays behind, so the client would repeat the read in vain.
        bool const needs_leader =
            error == errc::queue_full && to.route.is_read() && owner_->status().is_full;
        auto const leader = needs_leader || error == errc::not_leader
                                ? leader_for(to.route.group, to.is_local)
                                : "";
        auto response = refusal_response(error, text, leader);
        if (needs_leader) redirect(response, has_tls_, leader, to.target);
        return response;
    }
    http_response response_to(reply_context const& to, reply_message const& reply) const {
        if (reply.error != errc::ok) return error_response(to, reply.error, chars_of(reply.value));
        auto const& route = to.route;
        BOOST_TRY { return reply_response(route, reply, to.integers); }
        BOOST_CATCH(...) {
            auto const bad = machine_threw("writing the result");
            return refusal_response(
                route.is == machine_route::kind::query ? bad.code : errc::outcome_unknown,
                bad.text);
        }
        BOOST_CATCH_END
    }
    /// Gets the node of a group that clients may use.
    failure find_node(group_id group, node_handle& node) const {
        node_calls served;
        if (auto bad = desks_.calls->nodes().find(group, served)) return bad;
        return owner_->find(group, node);
    }
    /// Empty unless another server leads, at an address that this client can use.
    std::string leader_for(group_id group, bool is_local_client) const {
        node_handle node;
        if (find_node(group, node)) return "";
        auto const status = node.status();
        if (status.is_leader()) return "";
        auto const& address = status.leader_client_address;
        return is_dialable(address) && (is_local_client || !is_loopback(address)) ? address : "";
    }

    view_source views_for(bool is_local) {
        return [this, is_local](group_id group, std::function<void(view_message)> done) {
            auto give = [self = shared_from_this(), done = std::move(done)](view_message view) {
                view.has_sessions = self->machine().has_sessions;
                post_job(self->strand_, [done, view = std::move(view)] { done(view); });
            };
            if (!group && views_.of_port) {
                views_.of_port(is_local, std::move(give));
                return failure{};
            }
            node_handle node;
            if (auto bad = find_node(group, node)) return bad;
            node.run(
                {}, [make = views_.of_node, is_local, status = node.status, give = std::move(give)](
                        cluster_answer a) { give(make(status(), std::move(a.view), is_local)); });
            return failure{};
        };
    }

    owner_pointer owner_;  ///< comes first, as in `port_context`
    port_executor strand_;
    boost::asio::steady_timer timer_;
    view_makers views_;
    machine_desks desks_;
    std::vector<std::string> origins_;
    bool has_tls_;
    std::shared_ptr<session_monitor> sessions_;
    bool is_closed_ = false;
    writer body_;          ///< the command or query of the present request
    std::string openapi_;  ///< made when it is first asked for
};

constexpr route_row machine_row(machine_route::kind is, route_row row) {
    row.verb = static_cast<std::uint8_t>(is);
    return row;
}

inline constexpr route_row machine_routes[] = {
    machine_row(machine_route::kind::command,
                {route_scope::node, route_method::post, "commands/{name}", right::write,
                 on_object<&machine_service::call_node>, "Proposes a command.", "command"}),
    machine_row(machine_route::kind::query,
                {route_scope::node, route_method::post, "queries/{name}", right::read,
                 on_object<&machine_service::call_node>,
                 "Reads the state, linearizably unless one of the query parameters is given. They "
                 "exclude each other.",
                 "query"}),
    machine_row(machine_route::kind::open_session,
                {route_scope::node, route_method::post, "sessions", right::write,
                 on_object<&machine_service::call_node>,
                 "Opens a session, in which each write is applied at most once.", "open_session"}),
    machine_row(machine_route::kind::close_session,
                {route_scope::node, route_method::post, "sessions/close", right::write,
                 on_object<&machine_service::call_node>, "Closes a session.", "close_session"}),
    machine_row(machine_route::kind::set_session_limit,
                {route_scope::node, route_method::post, "sessions/limit", right::admin,
                 on_object<&machine_service::call_node>, "Sets the maximum number of sessions.",
                 "limit_sessions", nullptr,
                 request_fields{"limit", 1, &json_type_of<session_limit_request>}}),
    machine_row(machine_route::kind::time,
                {route_scope::node, route_method::get, "time", right::read,
                 on_object<&machine_service::call_node>,
                 "Estimates the time of the replicated clock, in nanoseconds. Subtract it from a "
                 "deadline to display the time that is left, but do not count a lease with it.",
                 "time"}),
    machine_row(machine_route::kind::stream, {route_scope::port, route_method::upgrade, stream_path,
                                              right::read, on_object<&machine_service::open_stream>,
                                              "Switches to the protocol of the C++ client."}),
    machine_row(machine_route::kind::openapi,
                {route_scope::port, route_method::get, "/v1/openapi.json", right::read,
                 on_object<&machine_service::describe>,
                 "Describes the state machine's routes in OpenAPI 3.1."}),
};

template <class>
[[gnu::cold]] failure open_machine_port(port_setup const& setup, view_makers views,
                                        served_nodes nodes, machine_table const& machine,
                                        server_options o, opened_port& out) {
    http_limits http{.head_bytes_max = o.limits.head_bytes_max,
                     .head_time = o.limits.head_time,
                     .idle_time = o.limits.idle_time,
                     .strangers_max = o.limits.new_connections_max};
    if (std::min({http.idle_time, http.head_time, o.limits.request_time}).count() <= 0 ||
        http.head_bytes_max == 0 || http.strangers_max == 0)
        return {errc::option_invalid,
                "server_limits: head_time, head_bytes_max, new_connections_max, idle_time and "
                "request_time must be positive"};
    for (auto const& origin : o.origins)
        if (auto bad = refuse_origin(origin); !bad.empty())
            return {errc::option_invalid, "server_options::origins: " + bad};
    auto const for_links = o.limits.connections_max == 0 ? setup.link_descriptors : 0;
    if (auto bad = limit_clients(o.limits.connections_max, open_files_limit(),
                                 reserved_descriptors({}, for_links), http.connections_max,
                                 "server_limits::connections_max");
        !bad.empty())
        return {errc::option_invalid, std::move(bad)};
    auto const metrics = std::make_shared<service_metrics>(machine.operations);
    metrics->connections_limit = http.connections_max;
    metrics->watches_limit = std::min<std::size_t>(
        o.limits.watches_max, long_requests_max(long_request::watch, http.connections_max));
    metrics->certificate = o.tls.certificate;
    o.more_metrics = [metrics, more = std::move(o.more_metrics)] {
        return metrics->text() + (more ? more() : "");
    };
    admin_options options{.listen = std::move(o.listen),
                          .advertise = std::move(o.advertise),
                          .access = std::move(o.access),
                          .tls = std::move(o.tls),
                          .trust_network = o.trust_network,
                          .hosts = std::move(o.hosts),
                          .metrics = o.metrics,
                          .more_metrics = std::move(o.more_metrics),
                          .log = std::move(o.log),
                          .outlive_node = o.outlive_node,
                          .limits = http,
                          .hints = std::move(o.hints),
                          .unknown_status = o.unknown_status,
                          .catalog = std::move(o.catalog)};
    auto const admin = std::make_shared<admin_service>(setup.owner, std::move(options));
    auto const& strand = admin->strand();
    auto const desk = std::make_shared<call_desk>(strand, std::move(nodes), machine, o.limits);
    machine_desks const desks{machine,
                              o.limits,
                              std::make_shared<client_memory>(strand, o.limits.memory_bytes_max),
                              desk,
                              std::make_shared<watch_desk>(strand, desk, o.limits),
                              metrics,
                              admin->drain()};
    auto& port = admin->context();
    auto const service =
        std::make_shared<machine_service>(port, std::move(views), desks, std::move(o.origins));
    port.routes.sets.push_back(service->routes(machine_routes));
    if (auto bad = admin->open(setup, desks.memory, {metrics, &metrics->port})) return bad;
    out = admin->controls();
    return {};
}
template <class Unused>
failure open_server_port(node_handle const& node, served_nodes nodes, machine_table const& machine,
                         server_options options, opened_port& out) {
    return open_machine_port<Unused>(setup_of(node), {}, std::move(nodes), machine,
                                     std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
