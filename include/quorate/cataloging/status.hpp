// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_STATUS_HPP
#define QUORATE_CATALOGING_STATUS_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// What the operator wants of a host.
enum class host_state : std::uint8_t {
    active,    ///< it gets its share of the replicas
    draining,  ///< its replicas move to other hosts
    gone,      ///< nothing waits for it, and its replicas are replaced at once
};
inline bool is_known(host_state e) { return e <= host_state::gone; }
inline char const* to_string(host_state e) {
    switch (e) {
        case host_state::active: return "active";
        case host_state::draining: return "draining";
        case host_state::gone: return "gone";
    }
    return "unknown";
}

/// How the catalog's leader sees a host.
enum class host_health : std::uint8_t {
    working,
    starting,  ///< it has responded for less than `stable_after`
    silent,
    dead,  ///< it is silent, and has not been working for `dead_after`
};
inline bool is_known(host_health e) { return e <= host_health::dead; }
inline char const* to_string(host_health e) {
    switch (e) {
        case host_health::working: return "working";
        case host_health::starting: return "starting";
        case host_health::silent: return "silent";
        case host_health::dead: return "dead";
    }
    return "unknown";
}

/// What a catalog is doing.
enum class catalog_phase : std::uint8_t {
    none,        ///< this host works without a catalog
    joining,     ///< this host waits until a catalog is created, or calls it
    leaderless,  ///< no leader of the catalog has called this host lately
    surveying,   ///< a new catalog changes nothing until all hosts have reported
    paused,      ///< by an operator; groups are still created and destroyed
    halted,      ///< so many hosts are silent that a partition is likely, so no replica moves
    working,     ///< it creates, destroys or moves groups
    waiting,     ///< for a host, a time or an operator
    settled,     ///< nothing is left to do
};
inline bool is_known(catalog_phase e) { return e <= catalog_phase::settled; }
inline char const* to_string(catalog_phase e) {
    switch (e) {
        case catalog_phase::none: return "none";
        case catalog_phase::joining: return "joining";
        case catalog_phase::leaderless: return "leaderless";
        case catalog_phase::surveying: return "surveying";
        case catalog_phase::paused: return "paused";
        case catalog_phase::halted: return "halted";
        case catalog_phase::working: return "working";
        case catalog_phase::waiting: return "waiting";
        case catalog_phase::settled: return "settled";
    }
    return "unknown";
}

/// A host's disk by its last report, and whether the other hosts could take its replicas.
struct catalog_space {
    std::uint64_t capacity_bytes = 0;  ///< 0 if the host reports no sizes, and so are the next two
    std::uint64_t free_bytes = 0;
    std::uint64_t room_bytes = 0;     ///< the free bytes above `disk_level::low`
    std::uint64_t replica_bytes = 0;  ///< roughly what a drain would copy; 0 for a witness
    /// Whether the next two are known. They estimate a drain of this host alone, which fits if both
    /// are 0. They are unknown if the drain would need a host that reports no sizes.
    bool has_forecast = false;
    /// The disk space that the other hosts lack for its replicas. A stranded one counts only if
    /// a repair would move it to a less safe zone.
    std::uint64_t missing_bytes = 0;
    /// Its replicas that no host could take even with a larger disk: each other host is a member
    /// already, is down, has reached another limit, or is in a zone that would be less safe.
    std::uint64_t stranded = 0;
    friend bool operator==(catalog_space const&, catalog_space const&) = default;
};

struct catalog_host {
    node_id id;
    std::string address{};         ///< for other hosts
    std::string client_address{};  ///< as in `link_status`
    std::string admin_address{};
    std::string zone{};
    host_state state = host_state::active;
    host_health health = host_health::silent;
    duration silent_for{};  ///< as seen by the current leader; 0 if the host responds
    bool witness = false;
    bool is_full = false;
    bool has_catalog = false;    ///< it is a member of the catalog's own group
    std::uint64_t replicas = 0;  ///< groups that have it as a member, or are moving to it
    std::uint64_t stored = 0;    ///< replicas on its disk, by its last report
    std::uint64_t leaders = 0;
    /// The groups, counting the catalog, that could stop taking writes if it failed now.
    std::uint64_t needed_by = 0;
    /// Those of them that could lose acknowledged writes if its disk were destroyed now.
    codecs::field_of_0_3<std::uint64_t> sole_copies{};
    codecs::field_of_0_3<catalog_space> space{};
};

struct catalog_zone {
    std::string name;
    std::uint64_t needed_by = 0;                        ///< as for a host
    codecs::field_of_0_3<std::uint64_t> sole_copies{};  ///< likewise
};

/// A group that the autopilot is changing, or cannot help.
struct catalog_note {
    group_id group;    ///< none for the catalog's own group
    std::string text;  ///< one line
};

/// Numbers of groups, without the catalog's own.
struct catalog_counts {
    std::uint64_t creating = 0;
    std::uint64_t live = 0;
    std::uint64_t destroying = 0;  ///< recorded as destroyed, and a replica is known to remain
    std::uint64_t destroyed = 0;
    // Each live group is in at most one of the next three.
    std::uint64_t degraded = 0;  ///< it has a leader, but fewer working replicas than are wanted
    std::uint64_t leaderless = 0;
    std::uint64_t lost = 0;         ///< no host has reported a replica
    std::uint64_t conflicting = 0;  ///< a host has another group under the same number
    std::uint64_t moving = 0;       ///< membership changes in flight
    // Since this leader was elected:
    std::uint64_t moves_done = 0;
    std::uint64_t moves_failed = 0;
    std::uint64_t replicas_deleted = 0;
    /// Live groups that survive less than they would with the best choice of the working hosts.
    codecs::field_of_0_3<std::uint64_t> weakened{};
    /// Groups whose repair, drain or growth waits, because it fits on no host's disk.
    codecs::field_of_0_3<std::uint64_t> without_room{};
};

/// What the catalog's leader sees and does. While the phase is `leaderless`, the other fields are
/// from the last leader, or empty.
struct catalog_status {
    static constexpr std::size_t notes_max = 20;

    catalog_phase phase = catalog_phase::none;
    std::string text{};  ///< one line: what it does or waits for
    cluster_id uuid{};
    group_id group{};  ///< the number that it has reserved
    node_id leader{};
    /// False until a new leader has examined all reports. The figures may be too low until then.
    bool is_complete = false;
    std::uint32_t replicas = 0;  ///< the leader's `catalog_options::replicas`
    duration dead_after{};       ///< likewise
    /// Ascending. A host that is gone is listed only while it responds, or a group names it.
    std::vector<catalog_host> hosts{};
    std::vector<catalog_zone> zones{};
    catalog_counts groups{};
    std::vector<catalog_note> moves{};     ///< at most `notes_max`
    std::vector<catalog_note> troubles{};  ///< likewise; each says what to do
    /// Whether `sole_copies` and `weakened` are known. The first poll of a 0.4 leader lacks them.
    codecs::field_of_0_3<bool> has_margins{};
    /// The phase is `waiting`, and the autopilot has done all that it can. `text` has the remedy.
    codecs::field_of_0_3<bool> needs_operator{};
    /// The hosts of another catalog that this host has heard in the last three election timeouts,
    /// ascending. Unlike the other fields, it is not from the leader.
    codecs::unencoded<std::vector<node_id>> foreign_hosts{};
};

}  // namespace quorate::inline v1

#endif
