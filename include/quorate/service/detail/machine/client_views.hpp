// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_CLIENT_VIEWS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_CLIENT_VIEWS_HPP

#include <functional>
#include <optional>
#include <quorate/hosting/status.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/admin/visible_addresses.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <string>
#include <utility>

/// What a client is told of a cluster or a host. `is_local_client`: it is on the server's machine.
/// Pure.
namespace quorate::inline v1::service {

inline view_message client_view(node_status const& status, std::optional<cluster_view> cluster,
                                bool is_local_client) {
    view_message view{status.id, status.cluster, status.leader, why_not_serving(status).empty()};
    if (!cluster) return view;
    hide_unreachable_addresses(*cluster, is_local_client);
    for (auto const& m : cluster->members)
        if (!is_witness(m.store)) view.members.push_back({m.id, m.client_address});
    return view;
}

/// The same for a host's replica. One that pauses between elections counts as ready, because a
/// request ends the pause.
inline view_message replica_view(node_status const& s, std::optional<cluster_view> cluster,
                                 bool is_local_client) {
    auto view = client_view(s, std::move(cluster), is_local_client);
    bool const pauses = s.state == run_state::running && s.role == role::follower && !s.leader;
    if (pauses && !s.removed && !s.pending && !s.quarantined && !s.witness && !s.stalled.disk &&
        !s.stalled.machine)
        view.is_ready = true;
    return view;
}

/// `own`: the client address that this host has announced.
inline view_message client_view(host_status status, cluster_id cluster, std::string const& own,
                                bool is_local_client) {
    status.is_catching_up = false;  // the view of each group has its own readiness
    view_message view{status.id, cluster, {}, why_not_ready(status).empty()};
    link_status self{.id = status.id, .address = status.address, .why = {}};
    self.client_address = announcements::complete(own, status.address);
    status.links.insert(status.links.begin(), std::move(self));
    hide_unreachable_addresses(status, is_local_client);
    for (auto const& l : status.links) view.members.push_back({l.id, l.client_address});
    return view;
}

/// How a port answers a client's request for a view.
struct view_makers {
    view_message (*of_node)(node_status const&, std::optional<cluster_view>, bool) = client_view;
    /// For a request without a group, at a port without a default group. Calls back on any thread.
    std::function<void(bool is_local_client, std::function<void(view_message)>)> of_port{};
};

}  // namespace quorate::inline v1::service

#endif
