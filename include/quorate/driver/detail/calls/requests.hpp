// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_REQUESTS_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_REQUESTS_HPP

#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/driver/detail/calls/member_request.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/start.hpp>
#include <quorate/node/until.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::driver {

/// The machine that a read asks. Only the operation knows its type.
struct asked_machine {
    void const* machine;
    log_position applied;  ///< its state is that behind this entry
    cluster_time now{};    ///< this node's estimate, for display; 0 unless the machine is timed
};
/// A read that a caller waits for. It is completed with an `asked_machine`, which is gone when the
/// operation has asked it, or with an error and null.
using read_operation = operation_ptr<error_code, void const*>;
/// What the state must have for a read that need not ask the leader.
struct read_condition {
    log_position seen;  ///< at least this, if it names an entry
    duration age;       ///< else all that was acknowledged longer ago
};
struct pending_read {
    read_operation op{};
    std::uint64_t id = 0;
    instant give_up{};  ///< until then it may wait for a leader
    std::unique_ptr<read_condition> condition{};
    bool is_for_backup = false;  ///< a pending cluster accepts it
};

/// The result of a write on its way from the state machine to the caller. Only machine and caller
/// know its type.
struct write_result {
    void* value = nullptr;  ///< if this node applied it; the caller's operation moves it out
    bytes_view encoded;     ///< else what the leader sent
};
using write_operation = operation_ptr<error_code, write_result>;

using plain_operation = operation_ptr<error_code>;
using start_operation = operation_ptr<error_code, start_report>;
using change_operation = operation_ptr<error_code, change_report>;
template <class Quorum>
using membership_operation = operation_ptr<error_code, membership_report<Quorum>>;
using snapshot_operation = operation_ptr<error_code, snapshot_report>;
/// Gets a source of the snapshot store, whose type only the operation knows; null beside an error.
using lend_operation = operation_ptr<error_code, void*>;
using wait_operation = operation_ptr<error_code, node_status>;
using instant_operation = operation_ptr<error_code, instant>;

/// Entries that a node has applied, encoded as in its log.
struct applied_entries {
    log_position upto;    ///< the last one
    membership::era era;  ///< that of the entries before them
    std::vector<entry_run> runs;
    /// No stamp after this index, up to `upto`, has called `on_deadline`.
    log_index last_fired{};
};
using changes_operation = operation_ptr<error_code, applied_entries>;

/// A server that has asked this node to admit it.
struct applicant {
    member_id who;
    std::string address;
    std::string zone;
    bool is_empty = false;  ///< it has no configuration, so it was never a member
    instant first_asked;
    instant last_asked;
};
/// What an autopilot needs of its node, besides the status and the membership report.
struct autopilot_tick {
    instant now;                    ///< by the node's clock
    std::vector<node_id> listed{};  ///< the list of an automatic start; empty without one
    std::vector<applicant> applicants{};
    std::vector<member_id> declining{};  ///< stores without a cluster that would not join this one
    /// Until the voters have returned after a restore: the backup's configuration entry, and the
    /// encoded quorum system of the list.
    std::string former_configuration{};
    std::string listed_system{};
    /// Members at whose address no process listens, or did not at some time since the last tick.
    std::vector<node_id> down{};
    std::vector<node_id> restarted{};  ///< those of `down` that are connected again
};
using tick_operation = operation_ptr<error_code, autopilot_tick>;

/// `automatic` is `autopilot::async_start`. `any` is `node::async_start`, which the conductor turns
/// into one of the others.
enum class start_call : std::uint8_t { bootstrap, join, open, automatic, any };

/// What the leader does about a `member_request`.
template <class Quorum>
struct edit_decision {
    failure result{};  ///< with `errc::ok`, its text is a note for the caller
    std::optional<wanted_membership<Quorum>> wanted{};  ///< nothing: the call ends with `result`
    node_id zone_of{};      ///< only ask this node for its zone, and then decide again
    bool may_pass = false;  ///< the failure may be gone in a moment
};
/// A `member_request`, and the function that decides it. The engine sets that, so only a program
/// that makes such calls compiles it.
template <class Quorum>
struct member_call {
    member_request request;
    edit_decision<Quorum> (*decide)(member_request const&, membership_report<Quorum> const&,
                                    ruling::shared_rule<Quorum> const&) = nullptr;
};

/// What the list and the quorum system of a start mean.
struct start_terms {
    bool follows_rule = false;  ///< the system only names the voters, if the node has a rule
    bool is_repeated = false;   ///< every start has this list, as an automatic one does
    char const* if_restored = nullptr;  ///< see `bootstrap_plan`
};

/// What callers ask of a node as a whole, on its way to the node's strand: all but writes and
/// reads, which go through the inbox. `id` names an operation, so that it can be cancelled.
namespace requests {

template <class Quorum>
struct start {
    start_call call;
    std::vector<first_member> members;
    Quorum quorum;
    start_terms terms{};
    failure refusal{};  ///< the caller's own check failed, so the start only reports this
    start_operation op{};
    std::uint64_t id = 0;
};
struct transfer {
    node_id to;
    plain_operation op{};
    std::uint64_t id = 0;
};
template <class Quorum>
struct change {
    wanted_membership<Quorum> wanted;
    /// If this is set, nothing changes. This node and the new ones are only asked who they are, and
    /// the report's text is the zone that this one announces.
    node_id zone_of{};
    bool falls_back = false;  ///< only `wanted.quorum` counts; see node::async_fall_back
    bool is_repair = false;   ///< an autopilot has decided it
    change_operation op{};
    std::uint64_t id = 0;
    core::on_demand<member_call<Quorum>> call{};  ///< if there is one, it gives `wanted`
};
/// The engine passes it on as a `change`.
struct edit {
    member_request what;
    change_operation op{};
    std::uint64_t id = 0;
};
template <class Quorum>
struct report {
    membership_operation<Quorum> op{};
    std::uint64_t id = 0;
};
struct snapshot {
    snapshot_operation op{};
    std::uint64_t id = 0;
    compaction_need need = compaction_need::none;  ///< set by a host, which gives no `op`
};
struct lend {
    log_index from;  ///< of this entry or a later one
    lend_operation op{};
    std::uint64_t id = 0;
};
struct changes {
    log_position after;
    std::optional<duration> confirm_after{};
    changes_operation op{};
    std::uint64_t id = 0;
    bool wants_configurations = false;  ///< with `confirm_after`, they count as commands do
};
/// Until when no other node is in office than this one, in this term.
struct sole_office {
    term office;
    instant_operation op{};
    std::uint64_t id = 0;
    log_index seen_commit{};  ///< when it began to wait
};
struct stop {
    plain_operation op{};
    std::uint64_t id = 0;
};
struct wait {
    condition until;
    wait_operation op{};
    std::uint64_t id = 0;
};
/// Replaces one of the addresses in this node's later handshakes.
struct announce {
    std::string announced_addresses::*which;
    std::string address;
};
/// Gives the observer a warning about work that the library does beside the node.
struct warn {
    std::string text;
    bool is_info = false;  ///< it is no warning, but news of a normal step
};
/// Publishes the autopilot's status, and completes after `pause`, once the node has started. An
/// earlier request that still waits is cancelled. Without a status, the node has no autopilot.
struct tick {
    core::on_demand<autopilot_status> status;
    duration pause{};
    duration stable_after{};
    std::vector<node_id> steady{};  ///< only these members may take the leadership by priority
    tick_operation op{};
    std::uint64_t id = 0;
    /// Handles this request. The engine sets it, so that only a program that asks compiles it.
    void (*deliver)(void* conductor, tick&) = nullptr;
};
/// Ends the wait of an operation.
struct cancel {
    cancellation what;
};
/// The node's handle was destroyed: no further request can come.
struct abandon {};

}  // namespace requests
}  // namespace quorate::inline v1::driver

#endif
