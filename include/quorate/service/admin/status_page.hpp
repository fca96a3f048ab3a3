// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_STATUS_PAGE_HPP
#define QUORATE_SERVICE_ADMIN_STATUS_PAGE_HPP

#include <optional>
#include <quorate/node/status.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/service/http/message.hpp>
#include <quorate/service/text/escape.hpp>

namespace quorate::inline v1::service {

/// GET /. `view` is empty if the node knows no membership. `has_tls` selects the scheme of links.
inline http_response status_page(node_status const& status, std::optional<cluster_view> const& view,
                                 bool /* has_tls */) {
    return {200, "text/html; charset=utf-8",
            "<!DOCTYPE html><title>quorate</title><p>" +
                html_text(view ? view->system : why_not_ready(status)),
            "Content-Security-Policy: default-src 'none'\r\n"};
}

}  // namespace quorate::inline v1::service

#endif
