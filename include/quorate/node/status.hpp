// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_STATUS_HPP
#define QUORATE_NODE_STATUS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <quorate/certificate_status.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

inline char const* to_string(run_state s) {
    switch (s) {
        case run_state::idle: return "idle";
        case run_state::starting: return "starting";
        case run_state::waiting: return "waiting";
        case run_state::running: return "running";
        case run_state::stopping: return "stopping";
        case run_state::stopped: return "stopped";
    }
    return "unknown";
}

inline char const* to_string(role r) {
    switch (r) {
        case role::follower: return "follower";
        case role::pre_candidate: return "pre_candidate";
        case role::candidate: return "candidate";
        case role::leader: return "leader";
    }
    return "unknown";
}

/// A snapshot that this node has made.
struct snapshot_report {
    log_id at;                ///< the state after this entry
    std::uint64_t bytes = 0;  ///< of the state
    duration took{};          ///< from the last command in it until it was durable
};

/// A snapshot that another node fetches from this one.
struct sent_snapshot {
    node_id to;
    std::uint64_t done = 0;  ///< bytes sent ...
    std::uint64_t of = 0;    ///< ... of so many
    bool waits = false;      ///< for its turn: see node_options::snapshot_receivers_max
    friend bool operator==(sent_snapshot const&, sent_snapshot const&) = default;
};

/// What a node has and does of snapshots.
struct snapshot_status {
    log_index newest;  ///< its newest one is of the state after this entry; none if it has none
    std::uint64_t bytes = 0;  ///< of that one; without one, the estimate of a `syncing_machine`
    std::uint64_t saved = 0;  ///< bytes written of one that is being made; 0 if none is
    node_id from;             ///< of which node it is receiving one; none if of none
    std::uint64_t done = 0;   ///< bytes received of that, and then loaded ...
    std::uint64_t of = 0;     ///< ... of twice its size
    std::vector<sent_snapshot> sends;
    /// Why the last try to make or to receive one was in vain; none if one was made or received
    /// since.
    quorate::failure failure;
    instant next_try;  ///< when it is tried again then, by the node's clock
    /// How often this node has found, as the leader, that the members' snapshots differ, or that
    /// its own state differs from the digest of the snapshot that it loaded.
    std::uint64_t differences = 0;
    friend bool operator==(snapshot_status const&, snapshot_status const&) = default;
};

/// What a node says about itself: a copy, taken at the end of a batch of work.
struct node_status {
    node_id id;
    run_state state = run_state::idle;
    quorate::role role = quorate::role::follower;
    quorate::term term;
    node_id leader;        ///< none if unknown
    log_index commit;      ///< all entries up to here are known to be committed
    log_index applied;     ///< up to here they were applied to this node's machine; <= commit
    log_index last_index;  ///< the end of this node's log
    log_index base;        ///< the log begins behind it; a snapshot stands for the entries before
    snapshot_status snapshots;
    /// What the start has read: first of the log, and then of the snapshot that it loads ...
    std::uint64_t opened_bytes = 0;
    std::uint64_t opening_bytes = 0;  ///< ... of so many; more when it knows the snapshot
    /// Writes without an outcome yet: asked for at this node, or forwarded to it as the leader.
    std::uint32_t pending_writes = 0;
    std::uint64_t pending_write_bytes = 0;
    std::uint64_t pending_reads = 0;  ///< asked for at this node, without an answer yet
    /// This node knows, or was told, that it is no member any more. It asks nobody for votes then.
    bool removed = false;
    /// Its disk has lost entries. It gets them back from the others, and has no vote until then.
    bool repairs = false;
    stalled_work stalled;            ///< a leader offers its office then, if another can do better
    certificate_status certificate;  ///< of this node, if its transport has one
    incarnation store;               ///< which store this node is; none before it is open
    cluster_id cluster;              ///< none if not bound yet
    std::string address;             ///< where others reach this node; empty before it listens
    std::string text;  ///< the last thing worth telling: a refused peer, a repaired store
    /// Why the node stopped by itself; empty otherwise. These problems do not stop it:
    ///
    /// - A snapshot that cannot be saved, received or loaded is retried, and a damaged one is
    ///   replaced. A leader hands over if its log or disk is full, or if three saves in a row fail
    ///   for another reason.
    /// - A file operation that lacks descriptors or memory is retried, except at the start.
    /// - If a query, `admissible` or `frees_space` throws, only that call fails.
    /// - If a peer sends invalid bytes, its connection is closed.
    /// - If a disk or state machine hangs, the replica lags, and a leader hands over.
    quorate::failure failure;
    log_index configured_at;  ///< where the newest configuration stands in this node's log
    /// Who decides by it, and who only learns: "majority of (1,2,3), learners {4}".
    std::string configuration;
    std::vector<membership::member> members;  ///< of that configuration, with their addresses
    /// While this node leads: the first entry of its term, once it is applied here; none otherwise.
    log_index office_began;
    /// This node is far behind in applying what is committed, so reads wait long here. True from
    /// the start until the node has caught up, and whenever a committed entry has waited for three
    /// election timeouts. Entries count that the leader has reported and this node still lacks.
    bool behind = false;
    /// Where clients reach `leader`, as in `member_report::client_address`. Empty if the leader or
    /// its address is unknown.
    std::string leader_client_address{};
    /// This leader or follower is at rest: its group is idle, and sends next to no heartbeats. Only
    /// with a transport that watches its peers. Reading the status wakes nobody.
    bool resting = false;
    bool witness = false;  ///< see `node_options::witness`
    /// This node leads, and its cluster is exposed: see `membership_report::exposed_for`.
    bool exposed = false;
    /// No committed configuration that this node knows has its store as a member: the node is being
    /// admitted, or was removed. False until it belongs to a cluster.
    bool joining = false;
    /// The free space for this node's log. A host reports it once, in its own status.
    disk_status disk{};
    std::uint32_t level = 0;        ///< see `membership_report`
    std::uint32_t level_known = 0;  ///< likewise
    /// See `admin_options::version`. Empty if the node announces no address.
    std::string program_version{};
    /// What this node's autopilot reported last. Use it like a `std::optional`, which is empty if
    /// the node has no autopilot.
    core::on_demand<autopilot_status> autopilot{};
    /// This node has a state that is not regularly compared with those of the others. doc/repair.md
    /// lists the reasons.
    bool not_compared = false;
    /// What a `damage_reporting_machine` reports. Use it like a `std::optional`.
    core::on_demand<std::string> damage{};
    /// Which members have returned different results for the same commands, and for which commands
    /// first. Only machines that load in place are compared. Use it like a `std::optional`.
    core::on_demand<std::string> result_difference{};
    /// See `node_options::cluster_name`. Use it like a `std::optional`, which is empty if the node
    /// has no name, or was not started.
    core::on_demand<std::string> cluster_name{};
    /// The members that this node cannot connect to: they are down or cut off, or one side refuses
    /// the other. Empty for a host's replica; see `host_status::links`.
    std::vector<node_id> missing_links{};
    /// Set while the cluster rejects clients with voters_pending: what it waits for, and how to
    /// accept less. Use it like a `std::optional`.
    core::on_demand<std::string> pending{};
    /// Set while this replica rejects clients with not_leader, because its state or results differ
    /// from those on which other replicas agree (doc/repair.md). Use it like a `std::optional`.
    core::on_demand<std::string> quarantined{};

    bool is_leader() const { return state == run_state::running && role == quorate::role::leader; }
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
