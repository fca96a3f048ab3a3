// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOG_ROUTES_HPP
#define QUORATE_CATALOG_ROUTES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <memory>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/cataloging/options.hpp>
#include <quorate/service/detail/groups/catalog/catalog_service.hpp>
#include <quorate/service/detail/process/client_limit.hpp>
#include <utility>

namespace quorate::inline v1 {

/// The value for `server_options::catalog` or `admin_options::catalog`. It gives a host's port the
/// routes below /v1/catalog, the catalog's metrics and status page, and redirects for the groups
/// that the host lacks (doc/reference/admin_http.md). `quoratectl` needs these routes to use the
/// catalog.
///
///     quorate::server server{host, {.catalog = quorate::catalog_routes(catalog)}};
///
/// The catalog must be that of the server's host. Several ports may share the value. It shares the
/// host's engine, so destroy it before the execution context. Each file that calls this function
/// compiles the routes.
inline std::shared_ptr<service::catalog_opener const> catalog_routes(
    cataloging::catalog_handle handle) {
    auto open = [handle = std::move(handle)](service::catalog_port_options port) {
        return std::make_shared<service::catalog_service>(handle, std::move(port))->functions();
    };
    return std::make_shared<service::catalog_opener>(
        service::catalog_opener{std::move(open), service::link_descriptors(cataloging::hosts_max)});
}
/// Takes a `quorate::catalog`.
template <class Catalog>
std::shared_ptr<service::catalog_opener const> catalog_routes(Catalog const& of) {
    return quorate::catalog_routes(of.handle());
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
