// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_PAYLOADS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_PAYLOADS_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/service/detail/admin/payloads.hpp>
#include <string>
#include <vector>

/// The bodies of the catalog's routes (doc/reference/admin_http.md), for servers and for
/// quoratectl. Fields are only ever added. A set of groups is a text such as "1-3000,4000".
namespace quorate::inline v1::service::payloads {

/// The largest backup of a catalog that a port accepts.
inline constexpr std::size_t catalog_backup_bytes_max = 24U << 20U;

struct peer_host {
    std::uint64_t id = 0;
    std::string address{};
};

/// The body of every POST. `request_fields` selects the fields that one route takes.
struct catalog_request {
    text groups{};
    std::optional<std::uint32_t> replicas{};
    number host{};
    std::optional<std::vector<std::uint64_t>> hosts{}, gone{};
    text state{};
    std::optional<std::vector<peer_host>> others{};
    std::optional<std::vector<std::byte>> backup{};
    flag force{}, plan{};
};

struct catalog_change {
    std::uint64_t changed = 0;
};
struct catalog_progress {
    std::uint64_t live = 0, remaining = 0;
    text error{}, obstacle{};
};
struct catalog_groups {
    std::string groups{};
    std::uint64_t count = 0;
};
struct group_location {
    std::uint64_t host = 0;
    text client_address{}, admin_address{};
};

/// See `catalog_space`. What is unknown is null.
struct host_space {
    /// Those of the whole file system, by the host's last report.
    number used_bytes{}, free_bytes{};
    /// The free bytes that new replicas may use.
    number room_bytes{};
    /// Roughly what a drain would copy.
    number replica_bytes{};
    /// The space that the other hosts lack for that, or for a repair after its loss.
    number missing_bytes{};
    /// The replicas that a drain could not move, even with larger disks.
    number stranded{};
};
struct listed_host {
    std::uint64_t id = 0;
    text address{}, client_address{}, admin_address{}, zone{};
    std::string state{}, health{};
    std::uint64_t silent_ms = 0;
    bool witness = false, full = false;
    /// It is a member of the catalog's own group.
    bool catalog = false;
    /// The number of groups that have it as a member, and of replicas on its disk.
    std::uint64_t replicas = 0, stored = 0;
    std::uint64_t leaders = 0;
    /// The number of groups, counting the catalog, that could stop if it failed now.
    std::uint64_t needed_by = 0;
    /// The number of groups that could lose acknowledged writes with its disks.
    number sole_copies{};
    host_space space{};
};
struct listed_zone {
    std::string name{};
    std::uint64_t needed_by = 0;
    number sole_copies{};
};
struct group_note {
    number group{};
    std::string text{};
};
struct group_counts {
    std::uint64_t creating = 0, live = 0, destroying = 0, destroyed = 0;
    std::uint64_t degraded = 0, leaderless = 0, lost = 0, conflicting = 0, moving = 0;
    number weakened{}, without_room{};
};

/// GET /v1/catalog. See `catalog_status`.
struct catalog_overview {
    /// What the catalog is doing, and an explanation.
    std::string phase{}, text{};
    payloads::text uuid{};
    number leader{};
    /// False until the leader has examined all reports; the figures may then be too low.
    bool complete = false;
    /// The leader's setting, as is `dead_after_ms`.
    std::uint32_t replicas = 0;
    std::uint64_t dead_after_ms = 0;
    std::vector<listed_host> hosts{};
    /// Each zone's `name`, with `needed_by` and `sole_copies` as for a host.
    std::vector<listed_zone> zones{};
    /// Counts the groups by state and trouble (doc/reference/metrics.md), and those that are
    /// `moving`, `weakened` or `without_room`.
    group_counts groups{};
    /// Counted since the leader's election.
    std::uint64_t moves_done = 0, moves_failed = 0, replicas_deleted = 0;
    /// Up to 20 groups each, with a `text`. The group null is the catalog itself.
    std::vector<group_note> moves{}, troubles{};
    /// Waiting does not help; `text` has the remedy.
    flag needs_operator{};
    /// The IDs of the hosts of another catalog that the answering host hears.
    std::optional<std::vector<std::uint64_t>> foreign_hosts{};
};

}  // namespace quorate::inline v1::service::payloads

#endif
