// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PAYLOADS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PAYLOADS_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The bodies of the operators' routes (doc/reference/admin_http.md), for servers and for
/// quoratectl. The names and types of the fields are the released JSON, so fields are only ever
/// added. That page's lists of fields are generated from the comments above the fields.
namespace quorate::inline v1::service::payloads {

using text = std::optional<std::string>;
using number = std::optional<std::uint64_t>;
using flag = std::optional<bool>;

struct first_member {
    std::uint64_t id = 0;
    std::string address{};
    std::optional<std::uint8_t> priority{};
    flag witness{};
};

/// The body of every POST. `request_fields` selects the fields that one route takes.
struct request {
    number id{}, to{};
    text address{}, system{}, store{};
    std::optional<std::uint8_t> priority{};
    flag learner{}, force{}, plan{};
    std::optional<std::map<std::string, std::vector<std::uint64_t>>> zones{};
    text based_on{}, resume{};
    std::optional<std::vector<first_member>> members{};
    flag witness{}, spare{};
    text zone{};
    std::optional<std::vector<std::uint64_t>> voters{};
};

/// The response to every POST, and every rejection. The field "result" may follow.
struct answer {
    std::string outcome{};
    std::optional<std::string> error{}, text{}, based_on{};
    number leader{};
    std::optional<std::string> leader_address{};
    number id{};  ///< of the server, if the request was meant for another one
    /// A host that has the group. Not `host`: quoratectl also reads a status as an answer.
    number host_id{};
    std::optional<std::string> host_address{};
};

struct change_result {
    std::uint64_t index = 0;
};
struct snapshot_result {
    std::uint64_t index = 0, bytes = 0;
};
struct backup_result {
    std::string name{}, path{};
    std::uint64_t bytes = 0, index = 0;
    std::string cluster{};
    /// Unix time.
    std::uint64_t taken_at = 0;
    /// A key. To get the same backup again while it is kept, post `{"resume": KEY}`.
    std::string resume{};
};

struct snapshot_state {
    std::uint64_t index = 0, bytes = 0, saved_bytes = 0;
    number receives_from{}, received_percent{};
    text error{};
};

/// GET /v1/status of a node or a group.
struct status {
    std::uint64_t id = 0;
    /// The version of quorate.
    std::string version{};
    text store{}, cluster{}, address{};
    /// `idle`, `starting`, `waiting` (to be added), `running`, `stopping` or `stopped`.
    std::string state{};
    /// `follower`, `pre_candidate`, `candidate` or `leader`.
    text role{};
    std::uint64_t term = 0;
    number leader{};
    /// Whether `/healthy` succeeds.
    bool ready = false;
    text why_not_ready{};
    /// Log indexes. The log begins after `base`.
    std::uint64_t commit = 0, applied = 0, last_index = 0, base = 0;
    /// Operations in flight.
    std::uint64_t pending_writes = 0, pending_reads = 0;
    /// How much the node has read at startup, and how much it must read.
    std::uint64_t opened_bytes = 0, opening_bytes = 0;
    /// The node is no longer a member.
    bool removed = false;
    /// The node is repairing its log.
    bool repairs = false;
    /// The node lags in applying the log.
    bool behind = false;
    /// Which part makes no progress: `disk` or `machine`.
    text stalled{};
    /// Whether the group is idle. Absent for a node.
    flag resting{};
    /// `ample`, `tight`, `low`, `full` or `exhausted` (doc/repair.md). Absent for a group.
    text disk{};
    /// The newest snapshot's `index` and `bytes`, the last `error`, and the progress of saving
    /// (`saved_bytes`) and receiving (`receives_from`, `received_percent`).
    snapshot_state snapshot{};
    /// The peer certificate expires soon.
    text certificate_warning{};
    /// Why the node stopped.
    text failure{};
    /// The node's latest notice.
    text note{};
    /// The program's version, and the levels in words.
    text program_version{}, level_in_use{}, level_supported{};
    /// Absent for a server.
    flag witness{};
    /// The cluster relies on a witness. Only the leader of a cluster with a witness has this field.
    flag exposed{};
    /// Absent if the state is compared with those of the other members.
    flag not_compared{};
    /// Absent unless the state machine reports damage to its database.
    text damage{};
    /// What a pending cluster waits for, and how to accept less. Absent if it serves clients.
    text pending{};
    /// The value of `--name`. Absent if the node has none.
    text cluster_name{};
    /// Why the last reload of an access file or a certificate failed. Absent unless it did.
    text reload_error{};
    /// Absent unless such a file has changed, and is not loaded yet.
    flag reload_pending{};
};

struct member {
    std::uint64_t id = 0;
    std::string address{}, store{};
    bool votes = false;
    std::uint8_t priority = 0;
    /// Whether it responds. Only the leader knows this, `lag` and `refuses`.
    flag answers{};
    /// How many entries it is behind. A witness's lag counts only committed entries, and is 0 while
    /// it responds and lacks at most 512.
    number lag{};
    /// The progress of a snapshot transfer to it.
    number snapshot_percent{};
    bool waits_for_snapshot = false;
    /// Another data directory that claims its ID, as after a disk loss.
    text other_store{};
    /// It is repairing its log, and cannot vote.
    bool repairs = false;
    /// It rejects entries.
    bool refuses = false;
    number round_trip_us{};
    /// Its advertised addresses. Only local clients see loopback addresses.
    text client_address{}, admin_address{};
    text program_version{};
    std::optional<std::uint32_t> level_known{};
    /// Another member runs a newer program.
    bool old_program = false;
    bool witness = false;
    text zone{};
    bool spare = false;
    /// The members that it cannot connect to. A node knows its own, and the leader all that were
    /// reported. A host's replicas report none.
    std::optional<std::vector<std::uint64_t>> missing_links{};
};

/// GET /v1/members
struct member_list {
    /// The responding node.
    std::uint64_t asked = 0;
    number leader{};
    /// The quorum system, whose lease is `lease_ms`.
    std::string system{};
    std::uint64_t lease_ms = 0;
    /// Identifies the newest configuration, to which `index` and `committed` refer.
    std::string configuration{};
    std::uint64_t index = 0;
    bool committed = false;
    /// The node's commit index.
    std::uint64_t commit = 0;
    /// The change in progress.
    text change{};
    /// The level in use, the highest that all members support, and the highest that this node does.
    std::uint32_t level = 0, level_possible = 0, level_known = 0;
    std::vector<member> members{};
    /// The last entry in the node's log.
    std::uint64_t last_index = 0, last_term = 0;
    /// False while the cluster is protected. This field and the next three are null unless the node
    /// leads a cluster with a witness.
    flag exposed{};
    /// How long the cluster has been exposed under this leader.
    number exposed_ms{};
    /// The servers that hold the newest writes while the cluster is exposed. If the list is empty,
    /// the leader cannot tell, and any server may be needed.
    std::optional<std::vector<std::uint64_t>> newest_on{};
    /// That state in words.
    text protection{};
    bool autopilot_paused = false;
    /// Its status in one line. Null unless the node leads and runs an autopilot.
    text autopilot{};
    /// The voters of which any one may fail now. Null unless the node leads.
    std::optional<std::vector<std::uint64_t>> may_fail{};
    /// Which members have returned different results for the same commands, and where first
    /// (doc/repair.md). Null if the node knows of no difference.
    text result_difference{};
    /// How the quorum system relates to the responding program's rule (doc/serve.md):
    /// `follows`, `differs` or `provisional`. Null if the program names no rule.
    text rule{};
    /// Why the cluster does not decide by its intended system, and what to do. Otherwise null.
    text system_warning{};
};

struct autopilot_server {
    std::uint64_t id = 0;
    std::string address{};
    text zone{};
    /// `voter`, `spare`, `learner`, or `applicant` for a server that asks to be admitted.
    std::string role{};
    bool witness = false;
    /// `working`, `catching_up`, `silent`, `cannot_store` or `new_disk`.
    std::string health{};
    /// How long this leader has seen that health.
    std::uint64_t since_ms = 0;
    /// Why the autopilot cannot help the server, and what to do.
    text note{};
};

/// GET /v1/autopilot. See `autopilot_status`.
struct autopilot {
    std::uint64_t leader = 0;
    bool paused = false;
    /// `idle`, `waiting`, `changing`, `paused`, `blocked`, or `off` if the leader has no autopilot.
    std::string state{};
    /// The state in words.
    std::string text{};
    /// A voter is dead, and the autopilot does not replace it.
    bool needs_operator = false;
    /// The current or next change, which is due in `next_in_ms`: `readmit`, `replace`,
    /// `store_zones`, `admit`, `spread` or `remove`.
    payloads::text next{};
    number next_in_ms{};
    std::vector<autopilot_server> servers{};
    /// How many working voters may fail now, whichever they are.
    number failures_survived{};
    /// The zones of which any one may fail, and those that must not.
    std::vector<std::string> zones_survived{}, zones_needed{};
    payloads::text last_change{};
    /// Counted since the leader's process started.
    std::uint64_t changes_made = 0, changes_failed = 0;
    /// How many voters may lose their disks without the loss of an acknowledged write.
    number disk_losses_survived{};
    /// Each of them may hold all copies of a write.
    std::vector<std::string> zones_with_only_copy{};
    /// The cluster survives less than its working servers allow.
    bool could_survive_more = false;
};

struct shared_log {
    std::uint64_t bytes = 0, live_bytes = 0;
};
struct link {
    std::uint64_t id = 0;
    text address{};
    bool up = false;
    text why{}, client_address{}, admin_address{}, program_version{};
    bool witness = false;
};
struct group_trouble {
    std::uint64_t group = 0;
    std::string trouble{}, text{};
};

/// GET /v1/status of a host.
struct host_status {
    /// Always true.
    bool host = false;
    std::uint64_t id = 0;
    std::string name{}, state{};
    text address{};
    std::string version{};
    bool ready = false;
    text why_not_ready{}, failure{}, certificate_warning{};
    bool full = false;
    std::string disk{};
    bool disk_hung = false;
    std::uint64_t groups = 0, groups_max = UINT64_MAX, leading = 0, resting = 0;
    /// The numbers of replicas in trouble. `troubles` lists the worst.
    std::uint64_t stopped = 0, orphans = 0, stalled = 0, leaderless = 0, degraded = 0, lagging = 0;
    shared_log log{};
    std::vector<link> links{};
    std::vector<group_trouble> troubles{};
    text program_version{};
    bool witness = false;
    std::uint64_t exposed = 0;
    /// Its phase. Null unless the host has a catalog, and this port has its routes.
    text catalog{};
    /// Why the last reload of an access file or a certificate failed.
    text reload_error{};
    /// Null unless such a file has changed, and is not loaded yet.
    flag reload_pending{};
};

struct replica_member {
    std::uint64_t id = 0;
    std::string address{};
    flag votes{};
    std::uint8_t priority = 0;
    bool witness = false;
};

/// A replica without a node has only `group`, `trouble` and `text`.
struct replica {
    std::uint64_t group = 0;
    std::optional<std::string> cluster{}, state{}, role{};
    number term{}, leader{};
    flag resting{};
    number commit{}, applied{};
    std::optional<std::uint32_t> level{}, level_known{};
    flag changing{};
    std::optional<std::vector<replica_member>> members{};
    std::optional<std::string> trouble{}, text{}, system{};
    flag exposed{};  ///< only a leader knows
    flag pending{};  ///< the group serves no clients until it has its voters
};

/// GET /v1/groups
struct replica_page {
    std::optional<std::vector<replica>> groups{};  ///< never null
    number next{};
};

}  // namespace quorate::inline v1::service::payloads

#endif
