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
enum class errc : std::uint8_t {
    ok = 0,

    // A write or read was certainly not executed: try again, perhaps elsewhere.
    no_leader,              ///< no leader is known here; try again after an election
    not_leader,             ///< this node does not lead, and the request may not be forwarded again
    queue_full,             ///< a bound in entries or bytes is reached; slow down
    transfer_in_progress,   ///< the leader is handing over; try again in an election timeout
    command_too_large,      ///< the encoded command exceeds `entry_bytes_max`
    command_not_decodable,  ///< these bytes are no command of this machine
    command_refused,        ///< the machine says that this command is not admissible
    not_running,            ///< the node was not started, or has stopped
    /// The caller cancelled it: a write or change before it was appended, anything else before its
    /// end.
    cancelled,
    leadership_lost,  ///< a read or transfer ended because the leader changed
    /// The target did not take over in time, or lacks too much of the log; the leader goes on.
    transfer_failed,
    unknown_node,    ///< that node is not a voter of the configuration
    node_not_found,  ///< no node answers with that id at its address
    /// The leader is new and has committed nothing yet, so it must not change the membership; try
    /// again in a moment.
    leader_not_ready,
    /// The membership is not the one from which the change was made; look again.
    membership_changed,
    change_in_progress,  ///< another change of the membership is not finished
    /// A new voter did not get hold of the log; the voters are those of before.
    catch_up_failed,
    already_running,  ///< the node was started before

    // A write that may or may not take effect: only reading tells.
    outcome_unknown,  ///< appended or sent, but this node cannot tell whether it will commit

    // The store.
    store_locked,     ///< another process holds the data directory
    store_not_found,  ///< there is no store to open
    store_corrupt,    ///< synced data is damaged
    store_foreign,    ///< the store belongs to another node or cluster
    store_version,    ///< the store was written by an unknown format version
    store_io,         ///< the operating system refused a file operation
    store_full,       ///< a disk is full, or has only its reserve left

    // The peers.
    address_in_use,   ///< the listening port is taken
    address_invalid,  ///< an address does not resolve or parse
    frame_corrupt,    ///< bytes on a connection are no frame of this protocol
    frame_too_large,  ///< a length exceeds the bound
    wrong_cluster,    ///< the peer belongs to another cluster
    wrong_identity,   ///< the peer is not the node that was expected
    wrong_policies,   ///< a peer or a directory has another term policy or codec
    wrong_version,    ///< no protocol version in common
    wrong_quorum,     ///< the peer cannot decode this cluster's quorum system
    wrong_group,      ///< the frame is for another group

    // Options and data.
    option_invalid,         ///< an option is out of its bounds
    configuration_invalid,  ///< a configuration breaks a law or does not decode
    machine_failed,         ///< the user's state machine threw
    /// A committed entry was contradicted. This node's data is not to be trusted, and the node
    /// stopped.
    log_conflict,

    /// The store, too: the system has no file descriptor or memory left for a file operation.
    /// Nothing was done, so it may be tried again. It stands last because peers send the numbers of
    /// those above.
    store_shortage,

    /// This node runs, and has heard of no configuration yet: try again in a moment.
    no_configuration,

    /// A certificate or a key cannot be used: this node's own, or that of a peer.
    certificate_invalid,

    /// A write was certainly not executed: its command has an alternative that the cluster may not
    /// use yet, since a node may not know it (`wanted_membership::level`).
    level_too_low,

    /// A read waits for an entry that no leader has: its position is made up, or its write was
    /// never acknowledged.
    position_unknown,

    /// A write was certainly not executed: another one of its session is under way.
    session_busy,

    /// The log does not hold what follows a position: it was cut, or belongs to another cluster.
    log_cut,

    /// No lease says until when a node leads alone: the quorum system holds none, or the quorum
    /// takes longer than the lease.
    no_lease,

    // A request to a service was refused before it reached the node.
    request_invalid,    ///< it is malformed or incomplete, or names no route
    request_too_large,  ///< its head or its body exceeds the limit
    not_authenticated,  ///< it has no credentials, or unknown ones
    access_denied,      ///< the caller lacks the right, or the request comes from a web page

    /// The deadline of a client's call has passed. A write was certainly not executed.
    timed_out,

    /// A host has reached `groups_max` or `live_bytes_max`, or its disk is nearly full. A write was
    /// certainly not executed.
    host_full,
};

}  // namespace quorate::inline v1

namespace boost::system {
template <>
struct is_error_code_enum<quorate::errc> {
    static constexpr bool value = true;
};
}  // namespace boost::system

#endif
