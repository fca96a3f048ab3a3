// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_HOST_METRICS_HPP
#define QUORATE_OBSERVERS_HOST_METRICS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <quorate/hosting/status.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/version.hpp>
#include <string>

namespace quorate::inline v1::observers {

/// What a host's status tells.
inline void put_host(exposition& out, host_status const& now) {
    out.begin("gauge", "quorate_host_info", "Always 1; the labels identify the host.");
    out.sample(1, {{"id", std::to_string(now.id.value)},
                   {"address", now.address},
                   {"version", QUORATE_VERSION_STRING}});
    out.begin("gauge", "quorate_host_program_info",
              "Always 1; the label shows the program's version.");
    out.sample(1, {{"version", now.program_version}});
    out.gauge("quorate_host_running", "1 if the host has started and is running.",
              now.state == run_state::running);
    out.gauge("quorate_host_failed", "1 if an error stopped the host.", bool{now.failure});
    out.gauge("quorate_host_full",
              "1 if the host takes no writes because its disk or its memory for data is full.",
              now.is_full);
    out.gauge("quorate_host_disk_hung",
              "1 while the disk does not complete a sync of the host's log.", now.is_disk_hung);
    put_disk(out, now.disk);
    put_certificate(out, now.certificate);
    out.gauge("quorate_host_groups", "Number of replicas on this host.", now.groups);
    out.gauge("quorate_host_groups_leading", "Number of replicas that are leaders.", now.leading);
    out.gauge("quorate_host_groups_resting", "Number of idle (resting) replicas.", now.resting);
    out.begin("gauge", "quorate_host_groups_in_trouble",
              "Number of replicas that need attention; `quoratectl groups trouble` lists them.");
    out.sample(now.stopped, {{"trouble", to_string(trouble::stopped)}});
    out.sample(now.orphans, {{"trouble", to_string(trouble::orphan)}});
    out.sample(now.stalled, {{"trouble", to_string(trouble::stalled)}});
    out.sample(now.leaderless, {{"trouble", to_string(trouble::leaderless)}});
    out.sample(now.degraded, {{"trouble", to_string(trouble::degraded)}});
    out.sample(now.lagging, {{"trouble", to_string(trouble::lagging)}});
    out.gauge("quorate_host_groups_repairing",
              "Number of replicas that are repairing their log and cannot vote.", now.repairing);
    out.gauge("quorate_host_groups_snapshot_failing",
              "Number of replicas that failed to save or receive their last snapshot.",
              now.snapshots_failing);
    out.gauge("quorate_host_state_differences",
              "Number of times that leaders on this host found members with different states. It "
              "falls when such a replica stops.",
              now.state_differences);
    out.gauge("quorate_host_witness", "1 if all replicas of this host are witnesses.", now.witness);
    out.gauge("quorate_host_groups_exposed",
              "Number of groups that this host leads and that need a witness to commit.",
              now.exposed);
    out.counter("quorate_host_groups_exposed_seconds_total",
                "Time for which the groups that this host leads were exposed, summed over groups.",
                static_cast<std::uint64_t>(now.exposed_time.count() / 1000));
    out.begin("gauge", "quorate_host_link_up", "1 if the connection to the peer host is up.");
    for (link_status const& l : now.links)
        out.sample(l.is_up, {{"peer", std::to_string(l.id.value)}});
    out.gauge("quorate_host_log_bytes", "Size of the log that all groups share.", now.log.bytes);
    out.gauge("quorate_host_log_live_bytes", "Bytes of the shared log that the groups still need.",
              now.log.live_bytes);
    out.counter("quorate_host_log_moved_bytes_total",
                "Bytes rewritten to free space in the log that all groups share.",
                now.log.moved_bytes);
    out.counter("quorate_host_log_syncs_total", "Disk syncs of the shared log.", now.log.syncs);
    out.counter("quorate_host_log_slow_syncs_total",
                "Disk syncs of the shared log that took more than 100 ms.", now.log.slow_syncs);
}

/// All metrics of a host in the text format of Prometheus, version 0.0.4. The counters are those of
/// a node, summed over all groups; no series has a group as a label. From any thread:
/// `to_prometheus(numbers, host.status())`, where the host's observer is `metrics{numbers}`.
inline std::string to_prometheus(metrics::numbers const& n, host_status const& now) {
    exposition out;
    put_host(out, now);
    put_cluster_counts(out, n);
    put_work_counts(out, n);
    return out.take();
}

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
