// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_NODE_HANDLE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_NODE_HANDLE_HPP

#include <boost/asio/any_io_executor.hpp>
#include <cstdint>
#include <functional>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/status.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/snapshot_store.hpp>
#include <string>

namespace quorate::inline v1::service {

/// An open snapshot of any snapshot store.
struct open_backup {
    snapshot_id id;
    snapshot_head head;
    /// Reads one chunk, whose bytes are valid until the next call. Blocks. One call at a time.
    std::function<failure(std::uint32_t, snapshot_chunk&)> read;
};

/// What the tables of a node and of a host have in common. See `node_handle` for the rules.
struct owner_handle {
    boost::asio::any_io_executor executor;
    /// Calls back when the node or host has stopped. The function that it returns cancels the wait.
    std::function<std::function<void()>(std::function<void()>)> when_stopped;
    /// Runs a job on the `disk` of the options, or on `executor` if there is none.
    std::function<void(std::function<void()>)> run_blocking;
    /// Sets what peers learn when they connect. Errors: option_invalid.
    std::function<failure(std::string announced_addresses::*, std::string)> announce;
    /// Its transport admits peers without TLS, although the network is not trusted.
    bool has_unprotected_peer_port = false;
};

/// What an operator can ask of a node, as a table of functions. The ports use a node only through
/// this table, so they are compiled once for all policies and state machines.
///
/// Every function may be called from any thread. Callbacks run on the node's executor, and never
/// inside the call. The table shares the node's engine: after the node is destroyed, calls fail
/// with not_running. It must be destroyed before the node's execution context.
struct node_handle : owner_handle {
    group_id group;  ///< the node answers below /v1/groups/ID/ for it
    std::function<node_status()> status;
    std::function<void(cluster_request, std::function<void(cluster_answer)>)> run;
    std::function<void(std::function<void(error_code, snapshot_report)>)> take_snapshot;
    std::function<void(std::function<void(error_code, open_backup)>)> take_backup;
};

}  // namespace quorate::inline v1::service

#endif
