// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_CATALOG_PORT_HPP
#define QUORATE_SERVICE_ADMIN_CATALOG_PORT_HPP

#include <cstddef>
#include <functional>
#include <quorate/hosting/status.hpp>
#include <quorate/observers/exposition.hpp>
#include <quorate/service/admin/desk.hpp>
#include <quorate/service/admin/host_handle.hpp>
#include <string>

/// How a host's port reaches service/catalog/. The tables keep that code out of programs that have
/// no catalog.
namespace quorate::inline v1::service {

/// A request for a group that this host lacks.
struct misplaced_request {
    group_id group;
    http_head const& head;
    bool is_local_client;
    bool is_for_machine;  ///< otherwise it is an operator's
};

/// The functions run on the port's strand.
struct catalog_port {
    /// For a route of the kind `catalog`: what it needs, or else the kind `unknown`.
    std::function<admin_route(std::string const& path)> route_of;
    /// False if the request is none of the catalog's business.
    std::function<bool(admin_call const&)> run;
    /// Answers with a host that has the group. False if it will not answer.
    std::function<bool(misplaced_request const&, http_responder const&)> refer;
    std::function<payloads::text()> phase;  ///< null while the host works without a catalog
    std::function<void(observers::exposition&)> put_metrics;
    std::function<http_response(host_status const&, bool is_local_client)> page;
    std::function<void()> finish;  ///< ends all waits
    /// Asks the other members of this host's replica whether their group has a leader.
    std::function<void(group_id, callback<bool>)> find_leader;
};

/// What the catalog's routes need to know of their port.
struct catalog_port_options {
    port_executor strand;
    host_handle host;
    std::string program;
    bool has_tls = false;
    bool has_access_file = false;
    bool trusts_network = false;
};

/// The result of `catalog_routes`.
struct catalog_opener {
    std::function<catalog_port(catalog_port_options)> open;
    std::size_t descriptors = 0;  ///< that clients must leave for the links to all hosts
};

}  // namespace quorate::inline v1::service

#endif
