// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_MONITOR_ROUTES_HPP
#define QUORATE_SERVICE_ADMIN_MONITOR_ROUTES_HPP

#include <quorate/service/admin/ports.hpp>
#include <quorate/service/http/message.hpp>
#include <string>

/// The routes for Prometheus and load balancers. Pure.
namespace quorate::inline v1::service {

/// Like /ready, but a working witness passes it too.
inline bool is_health_path(http_head const& head) { return head.path == "/healthy"; }
inline bool is_probe_path(http_head const& head) {
    return head.path == "/ready" || is_health_path(head);
}

/// HAProxy asks for the options of "/" unless it is configured otherwise.
inline bool is_readiness_probe(http_head const& head) {
    if (head.method == "OPTIONS")
        return is_probe_path(head) || head.path == "/" || head.path == "*";
    return head.is_get() && is_probe_path(head);
}

inline http_response readiness_response(std::string const& why_unfit) {
    return why_unfit.empty() ? text_response(200, "ready\n") : text_response(503, why_unfit + "\n");
}

/// The answer of a metrics port. Such a port asks for no credentials and is often open to the
/// network, so it must never reveal more (rule: old-ports-gain-nothing).
inline http_response monitor_response(http_head const& head, monitor_answers const& answers) {
    if (!head.is_get() && head.method != "OPTIONS") {
        auto refusal = text_response(405, "this port accepts only GET, HEAD and OPTIONS\n");
        refusal.fields = "Allow: GET, HEAD, OPTIONS\r\n";
        return refusal;
    }
    if (head.path == "/metrics") return text_response(200, answers.metrics());
    if (is_readiness_probe(head))
        return readiness_response(answers.why_unfit(!is_health_path(head)));
    return text_response(404, "this port serves only /metrics, /ready and /healthy\n");
}

}  // namespace quorate::inline v1::service

#endif
