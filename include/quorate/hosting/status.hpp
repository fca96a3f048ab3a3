// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_STATUS_HPP
#define QUORATE_HOSTING_STATUS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/certificate_status.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/log_figures.hpp>
#include <quorate/membership/detail/places.hpp>
#include <quorate/node/status.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// The state of a host's link to another host.
struct link_status {
    node_id id;
    std::string address;  ///< where it is dialled; several addresses are separated by commas
    bool is_up = false;
    failure why;  ///< why the last dial failed or was refused; none while the link is up
    /// Where that host serves clients and operators, as it announced in its last handshake. They
    /// have the form of `member_report::client_address`, and are empty if unknown.
    std::string client_address{};
    std::string admin_address{};
    std::string program_version{};  ///< from the same handshake; empty if unknown
    bool witness = false;           ///< that host is a witness; false before the first handshake
};

/// What is wrong with a replica, the worst first.
enum class trouble : std::uint8_t {
    stopped,  ///< its node has failed or was stopped, or the program has declined the group
    /// It has no leader although all members' hosts are reachable, and one of them lacks the group.
    orphan,
    stalled,     ///< its disk or its state machine makes no progress
    leaderless,  ///< it knows no leader, or waits for its group to be created
    /// It works, but a member's host lacks the group, as after the loss of a disk, or the group has
    /// an outdated address for this host, or its state machine reports damage.
    degraded,
    /// It knows its leader, but lacks committed entries, as after a restart or during a move. Until
    /// it has caught up, its group may not survive the stop of another host.
    lagging,
};

inline char const* to_string(trouble t) {
    switch (t) {
        case trouble::stopped: return "stopped";
        case trouble::orphan: return "orphan";
        case trouble::stalled: return "stalled";
        case trouble::leaderless: return "leaderless";
        case trouble::degraded: return "degraded";
        case trouble::lagging: return "lagging";
    }
    return "unknown";
}

/// A replica that needs attention.
struct group_trouble {
    group_id group;
    trouble what = trouble::leaderless;
    std::string text;  ///< one line: why, and what to do
};

/// What a host reports about itself and its replicas.
struct host_status {
    static constexpr std::size_t troubles_max = 20;

    node_id id;
    run_state state = run_state::idle;  ///< never `waiting`
    std::string address;                ///< where other hosts reach it; empty before it listens
    quorate::failure failure;           ///< why it has stopped by itself; empty otherwise
    certificate_status certificate;     ///< if its transport has one
    std::vector<link_status> links;     ///< ascending by id
    hosting::log_figures log;
    /// It has reached `live_bytes_max` or its disk's reserve, so it takes no more data.
    bool is_full = false;

    std::size_t groups = 0;  ///< all replicas, including those that are starting
    std::size_t leading = 0;
    std::size_t resting = 0;
    // Each replica in trouble counts in exactly one of these five, or in `lagging`.
    std::size_t stopped = 0;
    std::size_t orphans = 0;
    std::size_t stalled = 0;
    std::size_t leaderless = 0;
    std::size_t degraded = 0;
    std::vector<group_trouble> troubles;  ///< the worst `troubles_max` of them

    /// A sync of its log has lasted ten election timeouts. Its links are down until the sync ends.
    bool is_disk_hung = false;
    disk_status disk{};
    std::size_t lagging = 0;
    /// Its replicas have not all caught up since it was opened, or cut off from all other hosts.
    /// With a catalog, that includes the groups that were created while it was down.
    bool is_catching_up = false;
    std::string program_version{};        ///< see `node_status`
    std::size_t repairing = 0;            ///< replicas that cannot vote until their log is repaired
    std::size_t snapshots_failing = 0;    ///< replicas that have a `snapshot_status::failure`
    std::uint64_t state_differences = 0;  ///< the sum of their `snapshot_status::differences`
    bool witness = false;                 ///< see `host_options::witness`
    std::size_t exposed = 0;              ///< replicas that lead an exposed group
    /// How long the groups that it leads have relied on a witness since it was opened, summed.
    std::chrono::milliseconds exposed_time{};

    /// It obeys a catalog, or waits for one. Groups are then created and destroyed through that.
    bool has_catalog = false;
    /// It began empty or from a backup, and its catalog has not yet admitted it and restored its
    /// replicas. Also set while it serves nothing because it has met an earlier catalog.
    bool is_joining = false;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::hosting {

/// What a host knows of one replica.
struct replica_status {
    group_id group;
    std::optional<node_status> node{};  ///< none if it is starting, ending or cannot start
    std::string why_not{};              ///< why it cannot start; empty otherwise
    std::vector<node_id> absent{};      ///< the hosts that have said that they lack the group
};

/// The address that the group has for this replica, if its host is elsewhere now; otherwise null.
/// The links hide that until the other hosts restart or move too.
inline std::string const* outdated_address(node_status const& s) {
    if (s.members.size() < 2 || s.address.empty()) return nullptr;
    for (auto const& m : s.members)
        if (m.who.id == s.id && membership::is_outdated_address(m.address, s.address))
            return &m.address;
    return nullptr;
}

inline bool is_lagging(node_status const& s) { return s.behind || s.snapshots.from; }

}  // namespace quorate::inline v1::hosting

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
