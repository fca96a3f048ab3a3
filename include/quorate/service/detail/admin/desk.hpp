// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_DESK_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_DESK_HPP

#include <cstddef>
#include <functional>
#include <memory>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/service/detail/admin/port_owner.hpp>
#include <quorate/service/detail/admin/program_hooks.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/admin/visible_addresses.hpp>
#include <quorate/service/detail/http/port.hpp>
#include <quorate/transports/detail/loopback.hpp>
#include <string>
#include <utility>

/// What the handlers of routes share.
namespace quorate::inline v1::service {

/// A callback for any thread, which calls `f(self, values...)` on `self.strand()`, unless `self` is
/// gone by then.
template <class... Values, class Self, class F>
std::function<void(Values...)> on_strand(Self& self, F f) {
    return [weak = self.weak_from_this(), f = std::move(f)](Values... values) {
        auto const alive = weak.lock();
        if (!alive) return;
        post_job(alive->strand(),
                 [alive, f, ... values = std::move(values)]() mutable { f(*alive, values...); });
    };
}

/// For `on_strand` in a handler that has no object. It lives as long as the port.
class strand_anchor : public std::enable_shared_from_this<strand_anchor> {
public:
    explicit strand_anchor(port_executor strand) : strand_{std::move(strand)} {}
    port_executor const& strand() const { return strand_; }

private:
    port_executor strand_;
};

/// What the route sets of one port share. It is constant once the port listens.
struct port_context {
    /// Shares the node's engine, which owns the context of a `threaded_node`. It comes first, so
    /// that the strand and the timers are destroyed before that context.
    owner_pointer owner;
    admin_options options;
    node_id id = owner->status().id;
    port_executor strand{owner->executor};
    std::shared_ptr<strand_anchor> anchor = std::make_shared<strand_anchor>(strand);
    std::shared_ptr<program_hooks> hooks =
        std::make_shared<program_hooks>(codecs::concat({owner->noun, " ", id.value}), options);
    route_list routes{};

    // With these optional functions, one set takes part in the requests of the others.

    /// Answers a request for a missing group with a server that has it. False if it does not.
    std::function<bool(route_call const&, bool is_for_machine)> refer{};
    /// Why the nodes of this port do not take the request.
    failure (*refuse)(cluster_request const&) = nullptr;
    /// Whether this request for a backup gets its own line in the log.
    std::function<bool(std::string const& caller)> logs_backup{};
};

/// What a node or a host brings to its port.
struct port_setup {
    owner_pointer owner;
    std::function<failure(port_context&)> add_routes;  ///< Errors: option_invalid.
    std::size_t link_descriptors = 0;  ///< that clients must leave, beyond those of a node
};

/// A request that was admitted. The references are valid only during the call that gets it.
struct route_call {
    port_context const& port;
    route_match route;
    http_request const& request;
    http_client const& client;
    http_responder const& respond;
    bool is_stopping;  ///< a planned stop has begun at the port

    bool is_local() const { return transports::is_loopback(client.from); }
    /// None for the default group, whether the path names it or not.
    group_id group_key() const {
        return route.group == port.owner->default_group ? group_id{} : route.group;
    }
    /// Gets the node of the path's group, or else responds and returns false.
    [[gnu::cold]] bool find_node(node_handle& node) const {
        auto const bad = port.owner->find(route.group, node);
        if (bad && !(port.refer && port.refer(*this, false))) respond(missing_group_response(bad));
        return !bad;
    }
    /// Asks the node, and calls `done` on the strand, with the addresses that this client can use.
    [[gnu::cold]] void ask(node_handle const& node, cluster_request const& what,
                           std::function<void(cluster_answer const&)> done) const {
        auto answered = [is_local_client = is_local(), done = std::move(done)](strand_anchor&,
                                                                               cluster_answer& a) {
            if (a.view) hide_unreachable_addresses(*a.view, is_local_client);
            done(a);
        };
        node.run(what, on_strand<cluster_answer>(*port.anchor, std::move(answered)));
    }
    /// The start of a log line: the caller, the group, and `what`.
    std::string subject(std::string const& what) const {
        return caller_text(request, client) + (route.group ? group_name(route.group) + ": " : "") +
               what;
    }
};

template <class Member, class Object>
Object& object_of(Member Object::*, void* object) {
    return *static_cast<Object*>(object);
}
/// Makes a handler of a member function of the set's object.
template <auto Function>
void on_object(route_call const& call) {
    (object_of(Function, call.route.set->object.get()).*Function)(call);
}
/// The same for a `route_set::hook`.
template <auto Function>
void object_hook(void* object) {
    (object_of(Function, object).*Function)();
}
/// Makes a handler of a function that needs the node of the path's group.
template <void (*Function)(node_handle const&, route_call const&)>
[[gnu::cold]] void on_node(route_call const& call) {
    if (node_handle node; call.find_node(node)) Function(node, call);
}

/// The node or host runs until the port is drained, but monitors must see the stop before that.
template <class Status>
Status showing_stop(Status s, bool is_stopping) {
    if (is_stopping && s.state < run_state::stopping) s.state = run_state::stopping;
    return s;
}

/// Logs the request for a change, unless it is a plan. Returns the function that logs the outcome.
inline auto log_change(route_call const& call, bool is_plan, std::string const& what) {
    auto subject = is_plan ? "" : call.subject(what);
    if (!is_plan) call.port.hooks->log(subject);
    return [hooks = call.port.hooks, subject = std::move(subject)](cluster_answer const& a) {
        if (!subject.empty()) hooks->log(subject + ": " + outcome_name(a.kind) + ": " + a.text);
    };
}

/// The same, with a function that also responds.
inline std::function<void(cluster_answer const&)> begin_change(route_call const& call, bool is_plan,
                                                               std::string const& what) {
    return
        [log = log_change(call, is_plan, what), respond = call.respond](cluster_answer const& a) {
            log(a);
            respond(answer_response(a));
        };
}

}  // namespace quorate::inline v1::service

#endif
