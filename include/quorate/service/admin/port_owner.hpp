// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_PORT_OWNER_HPP
#define QUORATE_SERVICE_ADMIN_PORT_OWNER_HPP

#include <optional>
#include <quorate/service/admin/group_path.hpp>
#include <quorate/service/admin/host_handle.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// The node or the host that a port serves. A single node is treated as a host with one replica.
struct port_owner : owner_handle {
    // Either one converts to an owner, which copies their common part.
    // NOLINTBEGIN(google-explicit-constructor,cppcoreguidelines-slicing)
    port_owner(node_handle n) : owner_handle{n}, node{std::move(n)} {}
    port_owner(host_handle h) : owner_handle{h}, host{std::move(h)} {}
    // NOLINTEND(google-explicit-constructor,cppcoreguidelines-slicing)

    /// See `host_handle`. A single node is also found without a group.
    std::optional<node_handle> find(group_id group) const {
        if (host) return host->find(group);
        return node && (!group || group == node->group) ? node : std::nullopt;
    }
    failure why_missing(group_id group) const {
        return host ? host->why_missing(group) : node_has_only(node.value().group);
    }

    // Exactly one of these two is set.
    std::optional<node_handle> node;
    std::optional<host_handle> host;
};

}  // namespace quorate::inline v1::service

#endif
