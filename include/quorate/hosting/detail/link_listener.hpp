// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LINK_LISTENER_HPP
#define QUORATE_HOSTING_DETAIL_LINK_LISTENER_HPP

#include <functional>
#include <quorate/certificate_status.hpp>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/hosting/detail/link_table.hpp>
#include <quorate/hosting/detail/reached_limits.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::hosting {

/// The callbacks from `links` to its host. They run on the strand, and never inside a call from a
/// node. Each may be empty.
struct link_listener {
    /// A hello has arrived for a group without a node. Returns true if the node is about to start:
    /// the hello is then kept for it, until `links::forget`.
    std::function<bool(group_id, bool is_invitation)> on_unknown_group;
    /// Another host has reported whether it runs a replica of a group that runs here.
    std::function<void(group_id, node_id, bool is_present)> on_presence;
    /// `links::table()` has changed.
    std::function<void()> on_change;
    /// A link that a group needs has been down for five seconds. Called once per outage.
    std::function<void(node_id, link const&)> on_long_down;
    std::function<void(certificate_status const&)> on_certificate;
    /// Polled at least once per heartbeat interval, for the pulses.
    std::function<reached_limits()> limits;
    /// Polled as often as `limits`.
    std::function<disk_health()> disk{};
    /// An introduction has arrived for a group with a node. The result counts only for a hello.
    std::function<screening(group_id, node_id from, introduction const&, local_identity const& own)>
        screen{};
    /// Whether this host surely has no replica of the group, not even a stopped one.
    std::function<bool(group_id)> lacks{};
    /// Another host has called `links::send_to_host`.
    std::function<void(node_id from, bytes_view)> on_host_message{};
    /// Called at least once per heartbeat interval.
    std::function<void()> on_tick{};
    /// A second process claims the ID of a running host, and is ignored. Called once for its store.
    std::function<void(peer_identity const&, link const& running)> on_duplicate{};
};

}  // namespace quorate::inline v1::hosting

#endif
