// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HOST_PORTS_SRC_HPP
#define QUORATE_SERVICE_HOST_PORTS_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/service/detail/groups/routes/host_port.hpp>

/// The part of src.hpp that only a host needs.
namespace quorate::inline v1::service {

template failure open_admin_port<void>(host_handle const&, admin_options, opened_port&);
template failure open_server_port<void>(host_handle const&, served_nodes, machine_table const&,
                                        server_options, opened_port&);

}  // namespace quorate::inline v1::service

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
