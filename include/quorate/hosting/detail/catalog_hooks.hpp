// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_CATALOG_HOOKS_HPP
#define QUORATE_HOSTING_DETAIL_CATALOG_HOOKS_HPP

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/node/start.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::hosting {

template <class Policies>
class replica_set;

/// How a host calls its `catalog`, on the strand. The table keeps the catalog's code out of
/// programs that have none. Only `open` is called before `open` has succeeded.
template <class Policies>
struct catalog_hooks {
    using operation = driver::plain_operation;

    /// The log and the links are open, and no replica has started. A failure stops the host.
    std::function<failure(std::shared_ptr<replica_set<Policies>>)> open;
    /// The host stops, perhaps without having opened. Without a reason, its context is gone.
    std::function<void(std::optional<failure> const&)> close;
    std::function<void()> on_tick;
    std::function<void(node_id from, bytes_view)> on_message;
    /// A replica was added or dropped, or its node has started or stopped.
    std::function<void(group_id)> on_replica;
    /// Why this host must not run a replica of the group; none if it may. The code
    /// no_configuration concerns the whole host, and is not logged for each group.
    std::function<failure(group_id)> refuse;
    /// Whether groups that were created during this host's absence may still lack a replica here.
    std::function<bool()> may_lack_replicas;

    /// Whether groups are created and destroyed through the following functions.
    std::function<bool()> is_in_charge;
    std::function<void(group_id, std::vector<first_member>, quorum_of<Policies> const&,
                       std::uint64_t id, operation)>
        create;
    std::function<void(group_id, std::uint64_t id, operation)> destroy;
    std::function<void(std::uint64_t id)> cancel;

    replica_maker<Policies> maker;  ///< for the catalog's own replica
};

}  // namespace quorate::inline v1::hosting

#endif
