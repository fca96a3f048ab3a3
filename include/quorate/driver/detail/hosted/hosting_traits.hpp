// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_HOSTED_HOSTING_TRAITS_HPP
#define QUORATE_DRIVER_DETAIL_HOSTED_HOSTING_TRAITS_HPP

// What a host changes in a node. A host's replica has all of these traits. They are separate
// because a node with its own log can use a host's links. hosting/detail/hosted_policies.hpp sets a
// replica's policies and options.

#include <quorate/log_store.hpp>
#include <quorate/transport.hpp>

namespace quorate::inline v1::driver {

/// Shared links: the transport reports silent peers, so an idle group stops its heartbeats
/// (core/detail/rest.hpp) and frees its buffers. host_link.hpp lists what else such a transport may
/// offer.
template <class Policies>
inline constexpr bool can_rest = transports::peer_watcher<typename Policies::transport>;

/// A shared log: it keeps all entries in memory, and syncs once for all groups. The node calls it
/// on the strand, and the host's limits replace those of the node's own disk.
template <class Policies>
inline constexpr bool shares_log = log_stores::log_sharer<typename Policies::log_store>;

/// Queued jobs: the jobs on snapshots and storage checks wait in the host's queue.
template <class Policies>
inline constexpr bool queues_snapshot_jobs = requires { requires Policies::queues_snapshot_jobs; };

/// The node is one of a host's many replicas. The host creates its group and provides its timer,
/// and routine batches skip upkeep. Only a host queues jobs, so that identifies its policies.
template <class Policies>
inline constexpr bool is_hosted = queues_snapshot_jobs<Policies>;

}  // namespace quorate::inline v1::driver

#endif
