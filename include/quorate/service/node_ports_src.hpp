// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_NODE_PORTS_SRC_HPP
#define QUORATE_SERVICE_NODE_PORTS_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/service/detail/admin/admin_service.hpp>
#include <quorate/service/detail/admin/metrics_port.hpp>
#include <quorate/service/detail/json/mapping.hpp>
#include <quorate/service/detail/machine/machine_service.hpp>
#include <quorate/service/detail/process/start_autopilot.hpp>

/// The part of src.hpp that a single node needs. `quorate::serve` compiles only this part.
namespace quorate::inline v1::service {

template failure open_admin_port<void>(node_handle const&, admin_options, opened_port&);
template failure open_server_port<void>(node_handle const&, served_nodes, machine_table const&,
                                        server_options, opened_port&);
template failure open_admin_port<void>(port_setup const&, admin_options, opened_port&);
template failure open_machine_port<void>(port_setup const&, view_makers, served_nodes,
                                         machine_table const&, server_options, opened_port&);
template failure open_metrics_port<void>(boost::asio::any_io_executor const&, std::string const&,
                                         std::string const&, monitor_answers, opened_port&);
template failure read_json<void>(std::string_view, json_type const&, void*, json_limits const&);
template std::string write_json<void>(json_type const&, void const*, json_integers);
template std::string write_json_schema<void>(json_type const&, json_schema_for);
template void start_autopilot<void>(piloting::node_link, autopilot_options);

}  // namespace quorate::inline v1::service

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
