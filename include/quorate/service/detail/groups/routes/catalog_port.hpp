// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_CATALOG_PORT_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_CATALOG_PORT_HPP

#include <cstddef>
#include <functional>
#include <quorate/hosting/status.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <string>

/// How a host's port reaches ../catalog/. The tables keep that code out of programs that have
/// no catalog.
namespace quorate::inline v1::service {

/// The functions run on the port's strand.
struct catalog_port {
    route_set routes;  ///< keeps the object of these functions alive
    /// They replace the host's handlers while `phase` is not null.
    std::function<void(route_call const&)> create;
    std::function<void(route_call const&)> destroy;
    decltype(port_context::refer) refer;
    std::function<payloads::text()> phase;  ///< null while the host works without a catalog
    std::function<void(observers::exposition&)> put_metrics;
    std::function<http_response(host_status const&, bool is_local_client)> page;
    /// Asks the other members of this host's replica whether their group has a leader.
    std::function<void(group_id, std::function<void(bool)>)> find_leader;
};

/// What the catalog's routes need to know of their port.
struct catalog_port_options {
    port_executor strand;
    host_handle host;
    std::string program;
    bool has_tls = false;
    bool trusts_network = false;
};

/// The result of `catalog_routes`.
struct catalog_opener {
    std::function<catalog_port(catalog_port_options)> open;
    std::size_t descriptors = 0;  ///< that clients must leave for the links to all hosts
};

}  // namespace quorate::inline v1::service

#endif
