// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_PAYLOADS_HPP
#define QUORATE_SERVICE_ADMIN_PAYLOADS_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The bodies of the operators' routes (doc/admin_http.md), for servers and for quoratectl. The
/// names and types of the fields are the released JSON, so fields are only ever added.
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
    std::uint64_t taken_at = 0;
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
    std::string version{};
    text store{}, cluster{}, address{};
    std::string state{};
    text role{};
    std::uint64_t term = 0;
    number leader{};
    bool ready = false;
    text why_not_ready{};
    std::uint64_t commit = 0, applied = 0, last_index = 0, base = 0;
    std::uint64_t pending_writes = 0, pending_reads = 0, opened_bytes = 0, opening_bytes = 0;
    bool removed = false, repairs = false, behind = false;
    text stalled{};
    flag resting{};  ///< absent for a node
    text disk{};     ///< absent for a group
    snapshot_state snapshot{};
    text certificate_warning{}, failure{}, note{};
    text program_version{}, level_in_use{}, level_supported{};
    flag witness{};       ///< absent for a server
    flag exposed{};       ///< absent unless it leads a cluster with a witness
    flag not_compared{};  ///< absent unless its state is not compared with the others
    text damage{};        ///< absent unless its state machine reports damage
};

struct member {
    std::uint64_t id = 0;
    std::string address{}, store{};
    bool votes = false;
    std::uint8_t priority = 0;
    flag answers{};
    number lag{}, snapshot_percent{};
    bool waits_for_snapshot = false;
    text other_store{};
    bool repairs = false, refuses = false;
    number round_trip_us{};
    text client_address{}, admin_address{}, program_version{};
    std::optional<std::uint32_t> level_known{};
    bool old_program = false, witness = false;
    text zone{};
    bool spare = false;
};

/// GET /v1/members
struct member_list {
    std::uint64_t asked = 0;
    number leader{};
    std::string system{};
    std::uint64_t lease_ms = 0;
    std::string configuration{};
    std::uint64_t index = 0;
    bool committed = false;
    std::uint64_t commit = 0;
    text change{};
    std::uint32_t level = 0, level_possible = 0, level_known = 0;
    std::vector<member> members{};
    std::uint64_t last_index = 0, last_term = 0;
    /// These are null unless the node that was asked leads a cluster with a witness.
    flag exposed{};
    number exposed_ms{};
    std::optional<std::vector<std::uint64_t>> newest_on{};
    text protection{};
    bool autopilot_paused = false;
    text autopilot{};  ///< its line for people; null unless that node leads and has an autopilot
    std::optional<std::vector<std::uint64_t>> may_fail{};  ///< null unless that node leads
};

struct autopilot_server {
    std::uint64_t id = 0;
    std::string address{};
    text zone{};
    std::string role{};
    bool witness = false;
    std::string health{};
    std::uint64_t since_ms = 0;
    text note{};
};

/// GET /v1/autopilot. See `autopilot_status`.
struct autopilot {
    std::uint64_t leader = 0;
    bool paused = false;
    std::string state{};  ///< "off" if the leader has no autopilot
    std::string text{};
    bool needs_operator = false;
    payloads::text next{};
    number next_in_ms{};
    std::vector<autopilot_server> servers{};
    number failures_survived{};
    std::vector<std::string> zones_survived{}, zones_needed{};
    payloads::text last_change{};
    std::uint64_t changes_made = 0, changes_failed = 0;
    number disk_losses_survived{};
    std::vector<std::string> zones_with_only_copy{};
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
    std::uint64_t stopped = 0, orphans = 0, stalled = 0, leaderless = 0, degraded = 0, lagging = 0;
    shared_log log{};
    std::vector<link> links{};
    std::vector<group_trouble> troubles{};
    text program_version{};
    bool witness = false;
    std::uint64_t exposed = 0;
    text catalog{};  ///< its phase; null unless the host has a catalog, and this port its routes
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
};

/// GET /v1/groups
struct replica_page {
    std::optional<std::vector<replica>> groups{};  ///< never null
    number next{};
};

}  // namespace quorate::inline v1::service::payloads

#endif
