// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_OPTIONS_HPP
#define QUORATE_HOSTING_OPTIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/thread_share.hpp>
#include <quorate/node/check_policies.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/options.hpp>
#include <quorate/options_of.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1 {

/// The options of each node of a host. They mean the same as in `node_options`. The defaults are
/// smaller, because each group keeps its log in memory and shares its links with all others.
struct group_options {
    /// With this `core.inflight_bytes_max`, a group's window is between 1 and 16 MiB, depending on
    /// what the link delivers per round trip. Any other value is a fixed window.
    /// All groups together send at most half of `transport.queue_bytes_max` ahead on one link, or
    /// one fixed window if that is larger. Beyond that, they take turns.
    static constexpr std::uint64_t inflight_bytes_automatic = (16U << 20U) - 1;

    /// The two intervals also apply to links, so all hosts should have the same values.
    core_options core{.inflight_bytes_max = inflight_bytes_automatic};
    std::uint32_t proposals_max = 65536;
    std::uint64_t proposal_bytes_max = 64U << 20U;
    std::uint64_t entry_bytes_max = 1U << 20U;
    std::uint32_t reads_max = 65536;
    /// Each replica keeps two snapshots, and two snapshot intervals of log, each about as large as
    /// the state. With `sync_commits`, it keeps no snapshot, and this is the size of an interval.
    std::uint64_t snapshot_log_bytes = 64U << 10U;
    std::uint64_t snapshot_bytes_per_second = 64U << 20U;
    duration forward_timeout = std::chrono::seconds{5};
    /// Not zero by default: a group without a leader may hold its election only once it is called.
    duration leader_wait = std::chrono::seconds{5};
    bool drain_before_transfer = false;
};

/// The replica for which a program makes a state machine.
struct replica_info {
    group_id group;
    /// Where a durable state machine keeps its files; empty for other machines. The machine creates
    /// it, with its parents. The host deletes it after it has dropped the replica, also across a
    /// crash, and gives a later replica of the group another directory.
    std::string directory{};
};

/// The options of a `host`.
template <class Policies = default_policies>
struct host_options {
    static_assert(check_policies<Policies>());

    node_id id;  ///< not zero, and unique among the hosts; also the id of each of its replicas
    /// The same for all hosts that work together. Hosts of another name are refused, and so is a
    /// directory that was created under another name. Not empty.
    std::string name;
    std::string directory;  ///< of the shared log and the snapshots; created if it is missing
    /// The one endpoint of all groups. The host sets `group`, and raises `queue_parcels_max`.
    /// Half of `queue_bytes_max` bounds the unacknowledged entries of all groups on one link.
    typename options_of<typename Policies::transport>::type transport{};
    /// As in `node_options`. Give `disk` a thread pool, or each sync blocks all groups.
    std::optional<typename Policies::blocking_executor> disk{};
    std::optional<typename Policies::blocking_executor> machine{};
    group_options node{};
    /// The options of the shared log, except its directory.
    typename options_of<typename Policies::log_store>::type store{};
    typename Policies::clock clock{};
    typename Policies::entropy entropy{};
    /// The host and each node get a copy, and call it on the host's strand. If the observer has
    /// `for_group(group_id) const`, a node gets the result of that instead. If it has
    /// `attach_to_host()`, the host calls that once, before any event and any copy for a node.
    typename Policies::observer observer{};
    /// Further addresses of other hosts, as in `node_options`.
    std::map<node_id, std::string> addresses{};

    /// Replicas on this host. Beyond that, creations and moves to it fail with host_full. At
    /// least 1.
    std::uint32_t groups_max = 100'000;
    /// Bounds the memory for the logs and small states of all groups (`log_figures::live_bytes`).
    /// At three quarters of it, the host compacts the longest logs. While it is reached, the host
    /// takes no replica, and its replicas lag as they do on a full disk. Writes whose quorum needs
    /// it fail with host_full, except those that free space; backups, moves and destruction go on.
    /// It is checked each heartbeat interval, so the writes of about two intervals can exceed it.
    /// State machines are not counted. At least 1.
    std::uint64_t live_bytes_max = std::uint64_t{4} << 30U;
    /// While this many groups are awake, a write or read that would wake another one is rejected
    /// with queue_full. A host whose timer is a heartbeat interval late admits a sixteenth of it.
    /// At least 1. If it is too high, heartbeats are late under load, and elections follow.
    std::uint32_t awake_groups_max = 4096;
    /// While this many writes are pending in all groups together, a group that has some rejects
    /// further ones with queue_full, and the host admits a sixteenth of `awake_groups_max`. A group
    /// counts with at most 64, including forwarded ones, and with none while it has no leader. If
    /// it is too high, messages queue for longer than an election timeout under overload. 0 means
    /// 1,024 besides the writes that only wait for the network, and at most 16,384 in all.
    /// In a sudden burst, at most 8,192 writes count as waiting for the network. The longest link
    /// decides how long that wait may be.
    std::uint32_t pending_writes_max = 0;
    /// How many groups the host starts, or tells of a changed link, per second. A twentieth of it
    /// while the host is overloaded. After a lost link, a group that is awake or gets a call does
    /// not wait for its turn. At least 100.
    std::uint32_t wakes_per_second = 4000;
    /// Snapshots that the host sends at a time, for all groups together. At least 1.
    std::uint32_t snapshot_transfers_max = 8;
    /// The shared log is cleaned while it exceeds three times its live bytes by this many bytes.
    /// The files take up to 48 MiB more for each thread.
    std::uint64_t log_slack_bytes = 64U << 20U;
    /// Bounds the log of one group. A snapshot is taken at least after each quarter of it, whatever
    /// the size of the state. While it is reached, writes to the group fail with queue_full. Raise
    /// it for large states, to save them less often. At least `node.entry_bytes_max`.
    /// A follower whose log exceeds it by half takes no entries until it has compacted the log.
    std::uint64_t group_log_bytes_max = 256U << 20U;
    /// A state of up to this many bytes stays in memory, and goes to the shared log when its
    /// group's log is compacted. After a restart, newer small snapshots are gone, and the log is
    /// applied instead. Of those of `async_take_snapshot`, only a group's first survives a clean
    /// stop. A larger state is a file, and so are all later states of that replica, and all states
    /// of a durable machine. 0: always files. At most 1 MiB.
    std::uint64_t small_state_bytes_max = 64U << 10U;
    /// How many jobs on snapshots are posted to `disk` at a time. As many again may save or load
    /// states of more than 1 MiB. At least 1. The log never waits for a thread if `disk` has twice
    /// this number, one more for backups, and one for the log. A save or load that makes no
    /// progress for ten election timeouts no longer counts, but keeps its thread.
    /// Progress is counted in chunks of 1 MiB. A state machine is paused from the time its snapshot
    /// is queued until `freeze` returns, or `save` if it has no `freeze`. The reset of new fields
    /// in an upgrade waits in the same queue. A leader whose log stays at its limit for three
    /// election timeouts, without saving anything, transfers its leadership.
    /// The host logs the group of a save or load that hangs. Each one doubles the ten election
    /// timeouts for the next. If no thread is left for the log, the disk counts as hung.
    std::uint32_t snapshot_jobs_max = 1;
    /// Bytes that stay free on the disk, besides room for the four largest snapshots; at most a
    /// quarter of the disk. With less, the host takes no replica, and its replicas behave as nodes
    /// with full disks do (`node_options::disk_reserve_bytes`). Make it larger than the writes of
    /// half a second. 0: the disk is not measured, and the host stops when it is full.
    std::uint64_t disk_reserve_bytes = 256U << 20U;
    /// All replicas of this host are witnesses (`node_options::witness`). It still makes a state
    /// machine for each, but never calls it. A directory keeps the role with which it was created:
    /// with the other value here, opening it fails with store_foreign.
    bool witness = false;
    /// As in `node_options`, but for all replicas together. Each gets an equal share.
    std::uint64_t check_bytes_per_second = 1U << 20U;
    hosting::thread_share thread{};  ///< internal: only `serve_groups` sets it
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
