// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_MONITOR_ROUTES_HPP
#define QUORATE_SERVICE_ADMIN_MONITOR_ROUTES_HPP

#include <quorate/service/admin/ports.hpp>
#include <quorate/service/http/message.hpp>
#include <string>

/// The routes for Prometheus and load balancers. Pure.
namespace quorate::inline v1::service {

/// HAProxy asks for the options of "/" unless it is configured otherwise.
inline bool is_readiness_probe(http_head const& head) {
    if (head.method == "OPTIONS")
        return head.path == "/ready" || head.path == "/" || head.path == "*";
    return head.is_get() && head.path == "/ready";
}

inline http_response readiness_response(std::string const& why_unfit) {
    return why_unfit.empty() ? text_response(200, "ready\n") : text_response(503, why_unfit + "\n");
}

/// The answer of a metrics port. Such a port asks for no credentials and is often open to the
/// network, so it must never gain a route (rule: old-ports-gain-nothing).
inline http_response monitor_response(http_head const& head, monitor_answers const& answers) {
    if (!head.is_get() && head.method != "OPTIONS") {
        auto refusal = text_response(405, "this port accepts only GET, HEAD and OPTIONS\n");
        refusal.fields = "Allow: GET, HEAD, OPTIONS\r\n";
        return refusal;
    }
    if (head.path == "/metrics") return text_response(200, answers.metrics());
    if (is_readiness_probe(head)) return readiness_response(answers.why_unfit());
    return text_response(404, "this port serves only /metrics and /ready\n");
}

}  // namespace quorate::inline v1::service

#endif
