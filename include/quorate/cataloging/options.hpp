// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_OPTIONS_HPP
#define QUORATE_CATALOGING_OPTIONS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/node/start.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/time.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// The settings of a catalog and its autopilot. Give all hosts the same ones, except for the zone.
/// Those of the catalog's leader decide.
///
/// The autopilot places replicas by these rules, besides those of doc/groups_operation.md:
/// - Hosts share a machine if their peer addresses differ only in the port, and are not on
///   loopback. The numbers of replicas are even to about 2%, as far as zones, machines and disks
///   allow.
/// - A voter of a plain majority that has failed for `dead_after` is replaced in another zone if
///   its own has no host left, even if one zone can then hold all copies of a write. The log and
///   the status report that, and the vote returns with its zone. A witness does not count as a
///   copy.
/// - A move is one joint change. A drain waits if a group would survive the loss of fewer zones.
/// - The groups that survive the fewest failures move first. Balancing comes last, and waits while
///   any host is silent or starting. Moves that were ordered before a host failed may not count
///   towards the limits.
/// - No voter is removed unless the group's number of replicas was set. A group with another quorum
///   system than a majority is repaired and drained with the same weights, but is not resized or
///   balanced. Its repair waits for a host with which it survives the loss of the same zones.
/// - A group with a learner keeps its number of voters, and is not balanced, until the learner
///   votes or leaves. If the learner's host is dead, the autopilot reports that it needs an
///   operator.
///
/// A host's room is its free space above the level `low`, less what the moves in flight need. A
/// group's size is its leader's state and log, rounded up by at most a quarter or 16 KiB. A move
/// may copy less of the log, so the bytes that are reported as missing err on the high side.
/// - A repair, a drain, growth, the relief of a low host, and a move to a safer zone need room for
///   twice the group's size. A database that also keeps regular snapshots needs up to three times,
///   because a host's four largest groups raise the level `low`.
/// - Balancing needs the same and a tenth of the disk, which must be `ample`.
/// - A creation needs no room. Among equally safe hosts, low ones come last, and a full host counts
///   as down.
/// - A witness needs no room, but a disk that is not low. A leader with `sync_commits` saves a
///   whole snapshot even for a witness.
/// - New room goes to the weakest groups first, and among them to the largest. No replica moves to
///   make room for a larger one.
/// - A host takes no replica from seven eighths of `live_bytes_max` on.
/// - A host that does not measure its disk reports no sizes. It takes replicas of any size while
///   its disk is `ample` and it is below three quarters of `live_bytes_max`. It gives them away
///   when it has been full for `dead_after`.
///
/// Placement does not count requests. A group that cannot leave a host that keeps crashing prefers
/// another leader, unless you have set priorities. A host's new peer address is stored in its
/// groups after `stable_after`; until then, the other hosts know it only in memory. A pause lasts
/// across restarts. The catalog's leader logs the reason for each move.
///
/// If no server is free, a witness that other groups use replaces a dead server for good:
/// automatically if that server never had the replica, and otherwise after `quoratectl gone`. For
/// an unused witness, also run `quoratectl replicas GROUPS 2`, and then the same with 3.
struct catalog_options {
    /// The hosts that create the catalog at their first start, and at which a new host asks for it.
    /// Only `id`, `address` and `witness` count. Empty: the host works without a catalog until it
    /// adopts one, or until a catalog that knows its address calls it.
    std::vector<first_member> hosts{};
    /// The groups that the first catalog of these hosts creates, unless they have a group already.
    group_set first_groups{};
    /// Where this host runs; see `wanted_member::zone`. Empty: it shares a zone with no other host.
    std::string zone{};
    /// The replicas of a group that has no number of its own. From 1 to 9.
    std::uint32_t replicas = 3;
    /// The replicas of the catalog itself: 3 or 5.
    std::uint32_t catalog_replicas = 3;
    /// How long a host must respond before replicas move to it. From 100 ms to one hour.
    duration stable_after = std::chrono::seconds{10};
    /// How long a host must be silent or full, or a replica stopped, before replicas are made
    /// elsewhere. From `stable_after` to one year.
    duration dead_after = std::chrono::minutes{5};
    /// How long a host without replicas must be silent before it counts as gone. From `dead_after`
    /// to one year, or 0 for never.
    duration remove_after{};
    /// Membership changes in flight, on all hosts together. From 1 to 1,024. A new leader of the
    /// catalog does not count those that its predecessor has begun.
    std::uint32_t moves_max = 32;
    /// The average rate at which moves copy data, on all hosts together. At least 1,024.
    std::uint64_t move_bytes_per_second = 128U << 20U;
};

namespace cataloging {

inline constexpr std::uint32_t replicas_max = 9;
/// Hosts that are not gone. Each keeps a link to every other one.
inline constexpr std::size_t hosts_max = 256;

/// Whether the ranges ascend, and have no reserved number.
inline bool is_valid(std::vector<group_set::range> const& ranges) {
    std::uint64_t last = 0;
    for (auto const& r : ranges) {
        if (r.first <= last || r.last < r.first || hosting::group_number_max < r.last) return false;
        last = r.last;
    }
    return true;
}

}  // namespace cataloging

/// Checks a `catalog_options`, and returns a `failure` that names an invalid option.
inline failure validate(catalog_options const& o) {
    auto const bad = [](char const* text) { return failure{errc::option_invalid, text}; };
    if (cataloging::hosts_max < o.hosts.size()) return bad("hosts: list at most 256");
    for (auto const& h : o.hosts)
        if (!h.id || h.address.empty() || std::ranges::count(o.hosts, h.id, &first_member::id) != 1)
            return bad("hosts: each needs an address, and its own ID of 1 or more");
    if (!o.hosts.empty() && std::ranges::all_of(o.hosts, &first_member::witness))
        return bad("hosts: list at least one that is not a witness");
    if (!cataloging::is_valid(o.first_groups.ranges()))
        return bad("first_groups: must be ascending ranges of numbers from 1 to 2^64 - 2");
    if (o.replicas == 0 || cataloging::replicas_max < o.replicas)
        return bad("replicas: must be from 1 to 9");
    if (o.catalog_replicas != 3 && o.catalog_replicas != 5)
        return bad("catalog_replicas: must be 3 or 5");
    if (o.moves_max == 0 || 1024 < o.moves_max) return bad("moves_max: must be from 1 to 1024");
    if (o.move_bytes_per_second < 1024) return bad("move_bytes_per_second: must be at least 1024");
    return validate(autopilot_options{.stable_after = o.stable_after,
                                      .dead_after = o.dead_after,
                                      .remove_after = o.remove_after,
                                      .zone = o.zone});
}

}  // namespace quorate::inline v1

#endif
