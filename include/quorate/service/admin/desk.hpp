// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_DESK_HPP
#define QUORATE_SERVICE_ADMIN_DESK_HPP

#include <boost/asio/post.hpp>
#include <memory>
#include <quorate/service/admin/answer_json.hpp>
#include <quorate/service/admin/cluster_answer.hpp>
#include <quorate/service/admin/group_path.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <quorate/service/admin/program_hooks.hpp>
#include <quorate/service/admin/routes.hpp>
#include <quorate/service/http/port.hpp>
#include <string>
#include <utility>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// What the objects that execute the operator's routes share.
namespace quorate::inline v1::service {

/// A callback for any thread, which calls `f(self, values...)` on `self.strand()`, unless `self` is
/// gone by then.
template <class... Values, class Self, class F>
callback<Values...> on_strand(Self& self, F f) {
    return [weak = self.weak_from_this(), f = std::move(f)](Values... values) {
        auto const alive = weak.lock();
        if (!alive) return;
        boost::asio::post(alive->strand(), [alive, f, ... values = std::move(values)]() mutable {
            f(*alive, values...);
        });
    };
}

/// A request that was admitted. The references are valid only during the call that gets it.
struct admin_call {
    admin_route const& route;
    http_request const& request;
    http_client const& client;
    http_responder const& respond;
    std::shared_ptr<program_hooks> const& hooks;
    bool has_tls;
    bool is_stopping;  ///< a planned stop has begun at the port

    /// The start of a log line: the caller, the group, and `what`.
    std::string subject(std::string const& what) const {
        return caller_text(request, client) + (route.group ? group_name(route.group) + ": " : "") +
               what;
    }
};

/// The node or host runs until the port is drained, but monitors must see the stop before that.
template <class Status>
Status showing_stop(Status s, bool is_stopping) {
    if (is_stopping && s.state < run_state::stopping) s.state = run_state::stopping;
    return s;
}

/// Logs the request for a change, unless it is a plan. Returns the function that logs the outcome.
inline auto log_change(admin_call const& call, bool is_plan, std::string const& what) {
    auto subject = is_plan ? "" : call.subject(what);
    if (!is_plan) call.hooks->log(subject);
    return [hooks = call.hooks, subject = std::move(subject)](cluster_answer const& a) {
        if (!subject.empty()) hooks->log(subject + ": " + outcome_name(a.kind) + ": " + a.text);
    };
}

/// The same, with a function that also responds.
inline callback<cluster_answer const&> begin_change(admin_call const& call, bool is_plan,
                                                    std::string const& what) {
    return
        [log = log_change(call, is_plan, what), respond = call.respond](cluster_answer const& a) {
            log(a);
            respond(answer_response(a));
        };
}

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
