// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_MONITOR_ROUTES_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_MONITOR_ROUTES_HPP

#include <iterator>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <string>
#include <string_view>

/// The routes for Prometheus and load balancers. Pure.
namespace quorate::inline v1::service {

inline http_response readiness_response(std::string const& why_unfit) {
    return why_unfit.empty() ? text_response(200, "ready\n") : text_response(503, why_unfit + "\n");
}

/// A metrics port asks for no credentials and is often open to the network. Its rows have their own
/// type, so that they can reveal nothing but `monitor_answers` (rule: old-ports-gain-nothing).
struct monitor_route {
    std::string_view path;
    http_response (*answer)(monitor_answers const&);
};

inline constexpr monitor_route monitor_routes[] = {
    {"/metrics", [](monitor_answers const& a) { return text_response(200, a.metrics()); }},
    {"/ready", [](monitor_answers const& a) { return readiness_response(a.why_unfit(true)); }},
    {"/healthy", [](monitor_answers const& a) { return readiness_response(a.why_unfit(false)); }},
};

inline http_response monitor_response(http_head const& head, monitor_answers const& answers) {
    if (!head.is_get() && head.method != "OPTIONS") {
        auto refusal = text_response(405, "this port accepts only GET, HEAD and OPTIONS\n");
        refusal.fields = "Allow: GET, HEAD, OPTIONS\r\n";
        return refusal;
    }
    std::string known;
    for (auto const& row : monitor_routes) {
        if (routed_path(head) == row.path) return row.answer(answers);
        bool const is_last = &row + 1 == std::end(monitor_routes);
        known.append(known.empty() ? "" : is_last ? " and " : ", ").append(row.path);
    }
    return text_response(404, codecs::concat({"this port serves only ", known, "\n"}));
}

}  // namespace quorate::inline v1::service

#endif
