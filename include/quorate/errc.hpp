// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ERRC_HPP
#define QUORATE_ERRC_HPP

#include <boost/system/is_error_code_enum.hpp>
#include <cstdint>

namespace quorate::inline v1 {

/// What can go wrong, as facts from the caller's side. `error_category.hpp` has the messages and
/// `make_error_code`. This header does without Boost.System, so that the core can name a reason and
/// stays cheap to include.
///
/// Peers send these numbers, so new values go last. doc/reference/errors.md is generated from the
/// comments.
enum class errc : std::uint8_t {
    ok = 0,
    /// No leader is known. Wait for `until::leader_known`, or use another node if
    /// `status().removed` is true.
    no_leader,
    /// The operation needs the leader, which `status().leader` names. A witness, or a replica in
    /// quarantine, also rejects every write, read, watch and backup with this error.
    not_leader,
    /// A limit is reached, a host is overloaded, a group's log awaits compaction, or a follower
    /// with a full disk lacks the entries for a read. Retry with fewer operations in flight, or at
    /// another node (doc/configuration.md).
    queue_full,
    /// Leadership is being transferred, perhaps because the leader's disk is full. Retry after an
    /// election timeout.
    transfer_in_progress,
    /// The command exceeds `entry_bytes_max`.
    command_too_large,
    /// The command does not decode. Correct its value, or upgrade the node that does not know the
    /// command or one of its fields. If a start fails with this error, run the program that wrote
    /// the log.
    command_not_decodable,
    /// The state machine's `admissible` rejected the command. `message_of` returns its reason, if
    /// it gave one.
    command_refused,
    /// The node has not started, or has stopped for the reason in `status().failure`.
    not_running,
    /// The caller canceled the operation. A write or membership change was not appended.
    cancelled,
    /// The leader changed during a read or transfer. Retry.
    leadership_lost,
    /// The intended leader lags or did not take over in time. Check its progress with
    /// `async_membership`, then retry.
    transfer_failed,
    /// The named node is not a voter, or is a witness and so cannot lead.
    unknown_node,
    /// The new member does not answer. Start it with `async_start`, and check its address and
    /// firewall.
    node_not_found,
    /// The leader has committed nothing yet, its cluster is pending, or too many voters are
    /// repairing their logs. Retry later.
    leader_not_ready,
    /// Another change came first. Read the membership again.
    membership_changed,
    /// Another change has not finished.
    change_in_progress,
    /// A new voter did not catch up in time, so the voters are unchanged. Check that it is
    /// reachable.
    catch_up_failed,
    /// A `node` or `host` can start only once.
    already_running,
    /// The write or membership change may or may not take effect. To check a change, read the
    /// membership.
    outcome_unknown,
    /// Another process is using the directory.
    store_locked,
    /// The directory holds no data. A new node must bootstrap or join.
    store_not_found,
    /// Synced data is damaged, and no other node can supply it (doc/repair.md).
    store_corrupt,
    /// The directory belongs to another node, host or cluster, or a witness's directory was used as
    /// a server's, or the reverse.
    store_foreign,
    /// A newer program wrote the directory or snapshot. Run that program.
    store_version,
    /// A file operation failed. Check the disk and permissions, then restart.
    store_io,
    /// Too few members have room on their disks for a quorum, or this node could not write its log.
    /// Free space, and restart a node that has stopped (doc/repair.md).
    store_full,
    /// The port is taken.
    address_in_use,
    /// The address does not parse or resolve. Write `host:port`, with IPv6 hosts in brackets.
    address_invalid,
    /// The other side speaks a different protocol.
    frame_corrupt,
    /// Like `frame_corrupt`, but a length exceeds its bound.
    frame_too_large,
    /// A peer or a read's position belongs to another cluster. Check the peer's address, directory
    /// and host `name`, or read without a position.
    wrong_cluster,
    /// Another node answers at that address.
    wrong_identity,
    /// The peer uses another term policy, command type or result type, or the directory holds other
    /// command types (doc/changing_a_service.md).
    wrong_policies,
    /// The nodes share no protocol version. Follow an upgrade path of doc/upgrading.md.
    wrong_version,
    /// The peer cannot decode this quorum system, or a program's own rule has been edited or is
    /// unsafe. Upgrade the peer first, or run the unedited program.
    wrong_quorum,
    /// Another group answers at that address, or a host lacks or declines the group.
    wrong_group,
    /// The named option is out of range.
    option_invalid,
    /// The members or the quorum system are invalid, or do not decode. The message explains why.
    configuration_invalid,
    /// `apply` or a query threw an exception, or an upgrade could not reset new fields
    /// (doc/repair.md).
    machine_failed,
    /// A committed entry was contradicted, so some node has lost data. Stop this node, keep its
    /// directory, and replace the node.
    log_conflict,
    /// File descriptors or memory ran out. The node waits and retries; raise `ulimit -n`.
    store_shortage,
    /// The node does not know the members yet. Retry shortly.
    no_configuration,
    /// The named certificate or key is unusable (doc/tls_howto.md).
    certificate_invalid,
    /// The cluster does not yet allow this command, or a field that the command or query sets.
    /// Raise the level (doc/upgrading.md).
    level_too_low,
    /// No leader has the requested entry. Read without a position.
    position_unknown,
    /// The session already has a write in flight.
    session_busy,
    /// The position given to `async_changes` is compacted, unknown or from another cluster. Copy
    /// the state (doc/applications.md).
    log_cut,
    /// The quorum system has no lease, or a commit takes longer than the lease.
    no_lease,
    /// The request is malformed, or names no route.
    request_invalid,
    /// The request's headers or body exceed a limit.
    request_too_large,
    /// The request has no valid credentials.
    not_authenticated,
    /// The request needs another right, or comes from a web page.
    access_denied,
    /// A client's call missed its deadline. A write with this error was not executed.
    timed_out,
    /// A host has reached a limit, or too few hosts have room on their disks. Move or destroy
    /// groups, free space, or raise the limit (doc/groups_sizing.md).
    host_full,
    /// A fallback is not needed, because a commit quorum answers. Change the membership instead.
    quorum_in_reach,
    /// Too few voters answer for a fallback. Start more, or recover (doc/site_loss.md).
    no_election_quorum,
    /// This node cannot win the election of a fallback. Ask a server with the newest log.
    log_behind,
    /// A new, restored or recovered cluster lacks its voters, or its rule has no value for them.
    /// Retry later. `message_of` says what it waits for, and how to accept less.
    voters_pending,
};

}  // namespace quorate::inline v1

namespace boost::system {
template <>
struct is_error_code_enum<quorate::errc> {
    static constexpr bool value = true;
};
}  // namespace boost::system

#endif
