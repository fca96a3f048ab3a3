// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_HOST_ADDRESSES_HPP
#define QUORATE_SERVICE_ADMIN_HOST_ADDRESSES_HPP

#include <quorate/node/announced_address.hpp>
#include <quorate/node/status.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <string>

/// Hosts announce their addresses once, and not in each group. These functions add them to what a
/// replica's node reports. `announced(node_id)` gives a host's `announced_addresses`. Pure.
namespace quorate::inline v1::service {

template <class Announced>
void add_host_addresses(cluster_view& view, Announced const& announced) {
    for (auto& m : view.members) {
        announced_addresses const found = announced(m.id);
        m.client_address = announcements::complete(found.client, m.address);
        m.admin_address = announcements::complete(found.admin, m.address);
        m.program_version = version_of(found);
    }
}

template <class Announced>
void add_host_addresses(node_status& status, Announced const& announced) {
    status.program_version = announced(status.id).version;
    for (auto const& m : status.members)
        if (m.who.id == status.leader)
            status.leader_client_address =
                announcements::complete(announced(status.leader).client, m.address);
}

}  // namespace quorate::inline v1::service

#endif
