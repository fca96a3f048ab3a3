// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PORT_OWNER_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PORT_OWNER_HPP

#include <functional>
#include <memory>
#include <optional>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The node or the host that a port serves, with the rules of `node_handle`.
struct port_owner : owner_handle {
    struct summary {
        node_id id;
        disk_status disk;
        std::vector<std::string> addresses;  ///< at which peers reach the owner
        bool is_full = false;  ///< it stores no new entries while the others can commit them
    };

    char const* noun = "node";  ///< begins each line of the log
    group_id default_group{};   ///< for requests that name no group; may be none
    std::function<summary()> status{};
    /// Gets the node of a group. Errors: wrong_group, and not_running while a replica cannot serve.
    std::function<failure(group_id, node_handle&)> find{};
};
using owner_pointer = std::shared_ptr<port_owner const>;

[[gnu::cold]] inline owner_pointer owner_of(node_handle const& node) {
    auto owner = std::make_shared<port_owner>();
    static_cast<owner_handle&>(*owner) = static_cast<owner_handle const&>(node);
    owner->default_group = node.group;
    owner->status = [status = node.status] {
        auto const now = status();
        port_owner::summary own{now.id, now.disk, {now.address}};
        own.is_full = disk_level::full <= now.disk.level;
        for (auto const& m : now.members)
            if (m.who.id == now.id) own.addresses.push_back(m.address);
        return own;
    };
    owner->find = [node](group_id group, node_handle& found) -> failure {
        if (group && group != node.group) return node_has_only(node.group);
        found = node;
        return {};
    };
    return owner;
}

}  // namespace quorate::inline v1::service

#endif
