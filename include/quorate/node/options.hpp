// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_OPTIONS_HPP
#define QUORATE_NODE_OPTIONS_HPP

#include <chrono>
#include <concepts>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/entry_run.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/node/check_policies.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/detail/file_policies.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/options.hpp>
#include <quorate/options_of.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::option_checks {

/// Checks the options that a single node and the nodes of a host have in common.
template <class Options>
failure validate_limits(node_id id, Options const& o) {
    auto const bad = [](char const* text) { return failure{errc::option_invalid, text}; };
    if (!id) return bad("id: must not be zero");
    if (o.proposals_max == 0) return bad("proposals_max: must be positive");
    if (o.proposal_bytes_max == 0) return bad("proposal_bytes_max: must be positive");
    if (o.entry_bytes_max == 0) return bad("entry_bytes_max: must be positive");
    if (o.entry_bytes_max > entry_payload_max)
        return bad("entry_bytes_max: must not exceed 64 MiB");
    if (o.entry_bytes_max > o.proposal_bytes_max)
        return bad("entry_bytes_max: must not exceed proposal_bytes_max");
    if (o.reads_max == 0) return bad("reads_max: must be positive");
    if (o.forward_timeout <= duration{0}) return bad("forward_timeout: must be positive");
    if (o.leader_wait < duration{0}) return bad("leader_wait: must not be negative");
    return validate(o.core);
}

}  // namespace quorate::inline v1::option_checks

namespace quorate::inline v1 {

/// What a node is started with: its id, the options of its policies, and the bounds of its queues.
template <class Policies>
struct node_options {
    static_assert(check_policies<Policies>());  // before what it checks is used

    node_id id;  ///< not zero, and unique in the cluster
    core_options core;
    typename options_of<typename Policies::log_store>::type store;
    /// Of snapshots in files, the directory is `snapshots` in that of the log unless you say
    /// otherwise. Each node needs its own. If the log has no directory, the node's records are
    /// there too. Without either directory, the default store keeps snapshots in memory, and with
    /// any store the start fails with option_invalid unless the log is a
    /// `log_stores::volatile_log`.
    typename options_of<typename Policies::snapshot_store>::type snapshots{};
    typename options_of<typename Policies::transport>::type transport;
    typename Policies::clock clock{};
    typename Policies::entropy entropy{};
    typename Policies::observer observer{};
    /// It writes the log, one call at a time, and saves, loads and reads snapshots. Pass the
    /// executor of an `asio::thread_pool`, so that an fsync does not block the network. The pool
    /// should have at least two threads: with one, the log waits while a snapshot is saved. Stop
    /// the pool before you destroy the context of the node's executor.
    ///
    /// By default, the node's executor does this work, except that the node starts threads for
    /// the work on snapshots that calls none of your functions (doc/configuration.md).
    std::optional<typename Policies::blocking_executor> disk{};
    /// Where the state machine runs: `apply` and queries, one at a time and in order. Give an
    /// executor of its own, likewise, if one command or query may take longer than a few
    /// milliseconds. Default: the node's own executor. There a command that takes as long as an
    /// election timeout costs the leader its office, since the node answers nobody meanwhile.
    std::optional<typename Policies::blocking_executor> machine{};
    /// Writes under way at this node, from submission to outcome; one more is rejected with
    /// queue_full. At least 1. Too small: no batching. Too large: memory, and latency under load.
    std::uint32_t proposals_max = 65536;
    /// Bytes of the encoded commands of those writes, likewise. At least entry_bytes_max.
    std::uint64_t proposal_bytes_max = 64U << 20U;
    /// Bytes of one encoded command; a larger one is rejected with command_too_large. 1 to 64 MiB.
    /// All writes behind a large one wait while it goes to the followers; doc/commands.md says how
    /// long.
    std::uint64_t entry_bytes_max = 16U << 20U;
    /// Reads under way at this node; one more is rejected with queue_full. At least 1.
    std::uint32_t reads_max = 65536;
    /// A snapshot is made each time when the machine has applied so many bytes of commands, or as
    /// many as the last one has, if those are more; rounded down to a power of two. The log is then
    /// cut to the one before. So the disk holds about twice as much of the log, and three snapshots
    /// while one is made. Too small: the disk is busy with snapshots. Too large: a long start, and
    /// a long log.
    ///
    /// A node that is still saving skips a snapshot. Rare writes fill the log mostly with overhead,
    /// so a node also saves once its log on disk has grown by 1.25 times that interval, not
    /// counting padding. A failed save is retried after 1 to 64 seconds. On a host, the interval is
    /// at most a quarter of `group_log_bytes_max`. On ext4, XFS and Btrfs, commands do not wait for
    /// the sync of a snapshot's last 256 MiB.
    std::uint64_t snapshot_log_bytes = 64U << 20U;
    /// Bytes of snapshots that this node sends in a second, to all members together; 0: as many as
    /// it can. Too few: a new member never catches up. Too many: writes wait for the network.
    ///
    /// A snapshot travels on a separate connection. Each chunk of 256 KiB must arrive within three
    /// election timeouts. The receiver asks for 1 MiB ahead, and on a long link for up to 8 MiB.
    /// TCP's buffers also limit the rate: by default, Linux sends up to 4 MiB per round trip
    /// (`net.ipv4.tcp_wmem`).
    std::uint64_t snapshot_bytes_per_second = 64U << 20U;
    /// Members that receive a snapshot from this node at a time; the others wait for their turn. At
    /// least 1. Too few: they wait for one that is slow. Too many: each gets a small part of those
    /// bytes, and all of them may be too slow for the log.
    std::uint32_t snapshot_receivers_max = 4;
    /// A forwarded write that has no answer after this time ends as outcome_unknown. For the same
    /// time a change looks for the stores of new members. Positive. Too short: slow writes end as
    /// unknown. Too long: callers wait although the leader is gone.
    duration forward_timeout = std::chrono::seconds{5};
    /// How long a write or read waits for a leader, also for a new cluster's first one. It then
    /// fails with `no_leader`, and was not executed. The default covers an ordinary election, so
    /// raise it with `core.election_timeout`; with 0, a call does not wait for one. Whatever the
    /// value, a call may wait for two election timeouts if the leader has just died, and for one if
    /// a new leader cannot be reached yet. Waiting calls count against the bounds on calls in
    /// flight, and can be cancelled. A write that may have been executed is never sent again.
    duration leader_wait = std::chrono::seconds{5};
    /// Where nodes may be, beside the address that the configuration has, as "host:port". For a
    /// cluster whose members have moved: without a leader it cannot change its configuration.
    std::map<node_id, std::string> addresses{};
    /// No other node has ever known one of this id, as with a log that one program keeps for
    /// itself. Then `async_bootstrap` with this node alone begins at once. Otherwise it first
    /// listens for three times the transport's longest pause between two dials (`backoff_max`, if
    /// its options have one): if this node was a member of a cluster and lost its disk, others will
    /// call it. A node that has bootstrapped with this option, and leads, refuses a change after
    /// which the other voters are a quorum: restart it without the option first.
    bool nobody_else = false;
    /// Where clients reach this program, as "host:port" in at most 255 bytes of printable ASCII.
    /// The node announces it to its peers, and does not listen there. If the host is missing
    /// (":7379"), "0.0.0.0" or "[::]", the host of this member's address is meant. Empty: none.
    /// `node::announce_client_address` replaces it.
    std::string client_address{};
    /// Bytes that stay free on the disk of the log, besides room for the next snapshot; at most a
    /// quarter of the disk. A member with less gets no entries and gives up leadership, while the
    /// others form a quorum. Otherwise writes fail with store_full, except those that free space.
    /// Make it larger than the writes of half a second.
    /// 0: the disk is not measured, and the node stops when it is full.
    std::uint64_t disk_reserve_bytes = 256U << 20U;
    /// Before this node transfers its leadership, as in `async_stop`, it lets the writes in flight
    /// at all members complete, for up to half an election timeout. Otherwise a transfer ends
    /// writes with outcome_unknown.
    bool drain_before_transfer = false;
    /// This node is a witness (doc/witnesses.md). It votes and acknowledges, but stores no command,
    /// only constructs its state machine, and never leads. Writes, reads, watches and backups fail
    /// with not_leader. A store keeps the role with which it was created: with the other value
    /// here, the start fails with store_foreign. `async_bootstrap` checks its list, and then joins.
    ///
    /// A membership change fails with configuration_invalid, even with `force`, if a member's
    /// directory has another role than its `witness` says, if a witness has a `priority` above 0,
    /// or if the other voters could not commit and elect without the witnesses. A new role needs a
    /// new `store`. A witness refuses a restore, a salvage and a rehearsal. The functions that
    /// recover a lost quorum refuse it too, but report where its log ends.
    ///
    /// Normally, the leader sends a witness only committed entries, with each heartbeat or in
    /// batches of 256. If the servers cannot commit alone, it also sends the entries that the
    /// witness's acknowledgement would commit. That begins at once if a server's process is gone or
    /// its disk is full, and after an election timeout if it is silent or slow. Just after an
    /// election, a failure or a recovery, the leader may be unable to name the servers that hold
    /// the newest writes, and then counts only on itself. See `membership_report::exposed_for`.
    ///
    /// With `--witness`, a service uses log segments of 1 MiB, and compacts its log after a 32nd of
    /// `--snapshot-log`.
    bool witness = false;
    /// Names the node whose state machine has the data with which a new cluster begins
    /// (doc/existing_programs.md). Give all nodes the same value at every start. The named node
    /// must be a first voter that is no witness, and only it bootstraps: at the others
    /// `async_bootstrap` joins. A node that already has a log ignores it. None: all machines must
    /// begin with the same state.
    ///
    /// The observer `observers::log<>` shows each step of an import. The data moves at
    /// `snapshot_bytes_per_second`. Unless the machine has `has_data`, the other nodes must save
    /// only zeros, and the importer other bytes than a fresh machine.
    ///
    /// Without an import, a node compares its initial state with the cluster's, and erases nothing:
    ///
    /// - If the sizes clearly differ, it stops.
    /// - If its state has changed since its first start, and it has no snapshot, no `state_digest`
    ///   and no `compares_states = false`, it stops. Take a snapshot with the earlier program.
    /// - If the states are saved field by field and differ, a new member waits for a snapshot,
    ///   which the leader takes. Any other member stops unless it has one.
    /// - If they differ in another way, a later member asks for a snapshot. A first member only
    ///   warns, because `save` may write equal states differently.
    /// - If they cannot be compared, as when the cluster began with another `snapshot_version`, a
    ///   later member asks for a snapshot, unless it saves only zeros.
    ///
    /// If the leader cannot take a snapshot, a member that has only asked for one applies the log
    /// instead.
    node_id import_from{};
    /// The cluster's state may replace data that this node's machine has before it joins, also a
    /// database from another log. Otherwise such a node stops with store_foreign.
    bool replace_data = false;
    /// The database of a `syncing_machine` takes the place of regular snapshots, as on a host. A
    /// snapshot then exists only while a member or a backup needs it. States are not compared, and
    /// a node that loses its database must be replaced. With another machine: option_invalid.
    bool snapshots_on_demand = false;
    /// Nodes with different names refuse each other, so that a server that gets a reused address
    /// cannot join the wrong cluster. At most 127 bytes. An empty name matches any, so a running
    /// cluster can adopt a name, or drop it, in a rolling restart. It is not stored.
    std::string cluster_name{};
    /// The average rate at which a `self_checking_machine` reads its storage. It pauses for an hour
    /// after each pass. 0: no checks.
    std::uint64_t check_bytes_per_second = 1U << 20U;
    /// The quorum rule, as one function or `{commits, elects}` like those of `rule_of`. It gives
    /// the system of a new, restored or recovered cluster, and of each change that orders no other
    /// (`system_source`). Give all nodes the same. It needs `<quorate/rule_policies.hpp>`, and a
    /// quorum type like that of `rule_policies`.
    ///
    /// The functions are copied, and must depend only on their argument. They are called on the
    /// node's executor, one call at a time. If one throws, the rule has no value for those voters.
    ruling::rule_option<quorum_of<Policies>, typename Policies::terms> rule{};
};

/// A failure (option_invalid) that names the option which is out of its bounds, or success. The
/// policies check their own options when the node starts.
template <class Policies>
failure validate(node_options<Policies> const& o) {
    if (auto f = option_checks::validate_limits(o.id, o)) return f;
    if (o.snapshot_receivers_max == 0)
        return {errc::option_invalid, "snapshot_receivers_max: must be positive"};
    if (127 < o.cluster_name.size())
        return {errc::option_invalid, "cluster_name: must have at most 127 bytes"};
    if (auto f = option_checks::validate_file_policies<Policies>(o)) return f;
    return announcements::validate("client_address", o.client_address);
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::option_checks {

/// Policies whose options are not `Needed`.
template <class Policies, class Needed>
concept other_policies_than = !std::same_as<node_options<Policies>, Needed>;

/// Does not compile.
template <class Needed, class Given>
void refuse_options(Given const&) {
    static_assert(std::same_as<Given, Needed>,
                  "node_options: these options are for other policies than the node's; for a "
                  "node<M, my_policies>, declare them as quorate::node_options<my_policies>");
}

}  // namespace quorate::inline v1::option_checks

#endif
