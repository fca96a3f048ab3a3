// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_REQUEST_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_REQUEST_HPP

#include <cstdint>
#include <quorate/hosting/group_set.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// What an operator asks of hosts, without a catalog or past it (doc/groups_operation.md).
namespace quorate::inline v1::service::planning {

enum class host_verb : std::uint8_t {
    hosts,
    groups,
    create,
    destroy,
    drop,
    add,
    move,
    drain,
    replace,
    upgrade,
    backup,
    address,
    remove,
    priority,
    transfer,
    open,
};

struct host_request {
    host_verb verb = host_verb::hosts;
    bool plan = false;  ///< a dry run
    bool force = false;
    bool only_trouble = false;  ///< for `groups`
    group_set groups = group_set::all();
    group_set except{};  ///< for `backup`
    /// The host that loses its replicas. With `drop`, it was removed from the groups already.
    node_id from{};
    std::vector<node_id> hosts{};  ///< the other hosts that the command names; ascending
    std::string directory{};       ///< for `backup`
    std::uint8_t priority = 0;     ///< for `priority`; without `hosts`, it spreads the leaders
    bool is_away = false;          ///< for `transfer`: away from the host in `hosts`, and not to it
    bool even_working = false;     ///< for `drop`
};

/// Whether the command is refused while any group, even one that it does not name, has leaders of
/// two clusters. `drop` is the remedy, and `backup` changes nothing.
inline bool needs_all_groups(host_verb verb) {
    return verb != host_verb::drop && verb != host_verb::backup;
}

/// Whether the command concerns what a catalog's autopilot decides too.
inline bool changes_placement(host_verb verb) {
    return (host_verb::add <= verb && verb <= host_verb::replace) || verb == host_verb::remove ||
           verb == host_verb::priority;
}

/// For `drop`: `force` extends to replicas that work only on named hosts. For several groups it is
/// needed anyway, so they also need `even_working`.
inline bool drops_working_replicas(host_request const& r) {
    return r.force && !r.hosts.empty() && (r.groups.count() == 1 || r.even_working);
}

}  // namespace quorate::inline v1::service::planning

#endif
