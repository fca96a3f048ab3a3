// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_READINESS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_READINESS_HPP

#include <quorate/hosting/status.hpp>
#include <quorate/node/status.hpp>
#include <string>

namespace quorate::inline v1::service {

inline constexpr char const* removal_text =
    "this node was removed from its cluster: send requests to a member, and stop this node";

/// Whether the node knows that its cluster continues without it.
inline bool is_removed(node_status const& status) {
    return status.state == run_state::running && status.removed;
}

/// Why the node does not do its part, so that requests would fail or wait long there. Empty if the
/// node is ready, as a working witness is.
inline std::string why_not_ready(node_status const& status) {
    switch (status.state) {
        case run_state::idle:
        case run_state::starting: return "this node is starting";
        case run_state::stopping:
        case run_state::stopped:
            return status.failure ? "this node has stopped: " + status.failure.text
                                  : "this node is shutting down";
        case run_state::waiting:
        case run_state::running: break;
    }
    if (is_removed(status))
        return status.autopilot ? "this node was removed from its cluster: stop it, or restart it "
                                  "with an empty data directory to join as a spare; if its ID is "
                                  "still a member's, the autopilot readmits it"
                                : removal_text;
    if (status.autopilot && status.state == run_state::waiting)
        return "this node has no cluster yet: it waits for the autopilot to admit it, or for all "
               "listed servers to create a cluster; if this lasts, see its log";
    if (status.stalled.disk) return "this node's disk is stalled; check the disk";
    if (status.stalled.machine)
        return "this node's state machine is stalled; look for a slow command or query";
    if (!status.leader)
        return "no leader is known; if this lasts, check the other members and the network";
    if ((status.behind || !status.applied) && status.snapshots.failure.code == errc::store_full)
        return status.snapshots.failure.text;
    if (status.joining) return "the change that admits this node is not committed yet";
    if (disk_level::full <= status.disk.level && !status.is_leader())
        return "this node's disk is full; free some space";
    if (status.damage && !status.is_leader())
        return "this node's state is damaged; replace the node (doc/repair.md)";
    return status.behind ? "this node is far behind in applying the log" : "";
}

/// Why a client or a load balancer should use another node; empty if this one serves clients.
inline std::string why_not_serving(node_status const& status) {
    auto why = why_not_ready(status);
    if (why.empty() && status.quarantined) return *status.quarantined;
    if (why.empty() && status.pending) return *status.pending;
    if (!why.empty() || !status.witness) return why;
    return "this node is a working witness, which serves no clients: use a server";
}

/// Why a host is not ready. It stays ready once it has caught up, even if groups are in trouble.
inline std::string why_not_ready(host_status const& status) {
    if (status.failure) return "this host has stopped: " + status.failure.text;
    if (status.state == run_state::running) {
        if (status.is_disk_hung) return "this host's disk hangs; check the disk";
        if (status.is_joining)
            return "this host is new: it waits for the catalog to admit it and to restore its "
                   "replicas; if this lasts, run 'quoratectl autopilot'";
        if (status.is_catching_up && status.is_full)
            return "this host is full, so its replicas cannot catch up; free disk space, or raise "
                   "its limits";
        return status.is_catching_up ? "this host's replicas are still catching up" : "";
    }
    return status.state < run_state::running ? "this host is starting"
                                             : "this host is shutting down";
}

inline std::string why_not_serving(host_status const& status) {
    auto why = why_not_ready(status);
    if (!why.empty() || !status.witness) return why;
    return "this host is a working witness, which serves no clients: use a server";
}

/// The answer to /ready, which is `for_clients`, or to /healthy. Empty if the probe passes.
template <class Status>
std::string why_probe_fails(Status const& status, bool for_clients) {
    return for_clients ? why_not_serving(status) : why_not_ready(status);
}

}  // namespace quorate::inline v1::service

#endif
