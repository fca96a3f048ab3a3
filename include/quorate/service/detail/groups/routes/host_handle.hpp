// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_HANDLE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_HANDLE_HPP

#include <cstddef>
#include <functional>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/node/start.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

/// An operator's request to create a group.
struct creation_request {
    std::vector<first_member> members{};
    std::string system{};  ///< in the text form of doc/quorums.md; empty for a majority
    bool plan = false;     ///< only check the request, and describe the group
};

/// What an operator can ask of a host, as a table of functions. It is to a host what `node_handle`
/// is to a node, and has the same rules for threads, callbacks and lifetime.
///
/// The functions that return a value use neither the host's strand nor time that grows with the
/// number of groups, and wake no group.
struct host_handle : owner_handle {
    std::string name;    ///< `host_options::name`
    cluster_id cluster;  ///< the UUID that follows from the name
    std::size_t groups_max = 0;
    duration creation_wait{};  ///< how long a port waits for a new group's leader

    /// `host::status()` without the counts of groups and without `troubles`.
    std::function<host_status()> status;
    /// The first `limit` replicas whose group is above `after`, in ascending order.
    std::function<std::vector<hosting::replica_status>(group_id after, std::size_t limit)> groups;
    /// The table of a replica's node; nothing if `host::find` gives null. Its status and its views
    /// have the addresses that the hosts have announced. Each call allocates.
    std::function<std::optional<node_handle>(group_id)> find;
    /// Why `find` gave nothing: wrong_group if the host lacks the group, or not_running if the host
    /// does not run, or the replica is starting or cannot start.
    std::function<failure(group_id)> why_missing;

    /// `host::async_create`. The function that it returns ends the wait with an unknown outcome.
    std::function<std::function<void()>(group_id, creation_request,
                                        std::function<void(cluster_answer)>)>
        create;
    /// `host::async_destroy` and `host::async_drop`.
    std::function<void(group_id, std::function<void(error_code)>)> destroy;
    std::function<void(group_id, std::function<void(error_code)>)> drop;

    /// Nothing if the host has no replica of the group. Precondition: `group` is not none.
    std::optional<hosting::replica_status> replica(group_id group) const {
        auto found = groups({group.value - 1}, 1);
        if (found.empty() || found.front().group != group) return std::nullopt;
        return std::move(found.front());
    }
};

}  // namespace quorate::inline v1::service

#endif
