// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_PORT_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_PORT_HPP

#include <functional>
#include <quorate/service/detail/groups/routes/host_desk.hpp>
#include <quorate/service/detail/machine/client_views.hpp>
#include <quorate/service/detail/machine/node_calls.hpp>
#include <quorate/service/detail/machine/port_openers.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// See port_openers.hpp.
template <class Unused>
failure open_server_port(host_handle const& host, served_nodes nodes, machine_table const& machine,
                         server_options options, opened_port& out) {
    auto setup = setup_of(host);
    if (options.catalog) setup.link_descriptors = options.catalog->descriptors;
    auto of_port = [ping = nodes.ping_host, status = host.status, cluster = host.cluster](
                       bool is_local, std::function<void(view_message)> const& give) {
        ping([=](std::string const& own) { give(client_view(status(), cluster, own, is_local)); });
    };
    return open_machine_port<Unused>(setup, {replica_view, std::move(of_port)}, std::move(nodes),
                                     machine, std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
