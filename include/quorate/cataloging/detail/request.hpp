// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_REQUEST_HPP
#define QUORATE_CATALOGING_DETAIL_REQUEST_HPP

#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/cataloging/status.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/node/start.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::cataloging {

/// The functions of `catalog` describe these.
enum class verb : std::uint8_t {
    status,
    list,  ///< gives the live groups
    backup,
    create,        ///< `groups`, with `replicas`, or with `members` and perhaps a quorum system
    destroy,       ///< `groups`
    progress,      ///< counts those of `groups` that are still being created or destroyed
    set_replicas,  ///< `groups`, `replicas`
    set_hosts,     ///< `hosts`, `state`
    pause,
    resume,
    choose_copy,  ///< `groups`, and one of `hosts`
    // The host that is asked carries out the others itself.
    adopt,    ///< `members` are further hosts to survey, and `hosts` are gone
    rebuild,  ///< the same, perhaps with a backup
    locate,   ///< see `locate_request` and `locate_reply`
};
inline bool is_known(verb v) { return v <= verb::locate; }

/// What a program or an operator asks of a catalog. Every request may be repeated.
struct request {
    verb what = verb::status;
    std::vector<group_set::range> groups{};
    std::uint32_t replicas = 0;  ///< 0: `catalog_options::replicas`
    std::vector<first_member> members{};
    std::vector<node_id> hosts{};
    host_state state = host_state::active;
    std::vector<std::byte> bytes{};  ///< the encoded quorum system, or the backup
    bool force = false;
    bool plan = false;   ///< only check the request, and count what it would change
    bool waits = false;  ///< `create` and `destroy` complete only when no group remains
};

struct reply {
    failure error{};
    std::uint64_t changed = 0;    ///< groups or hosts that were not yet as the request wants them
    std::uint64_t remaining = 0;  ///< for `progress`
    failure obstacle{};           ///< likewise: why one of them cannot go on now
    std::vector<group_set::range> groups{};
    std::vector<std::byte> backup{};
    catalog_status status{};
    node_id host{};  ///< for `locate`; none if no host that responds has the group
};

/// A catalog without the types of its host. Any thread may use it, also after the host has stopped.
struct catalog_handle {
    /// Calls `done` exactly once, on the host's executor, and never inside this call. The function
    /// that it returns ends the wait with `cancelled`; the request may still take effect.
    std::function<std::function<void()>(request, std::function<void(reply)> done)> submit;
    /// See `catalog::status`.
    std::function<catalog_status()> status;
};

}  // namespace quorate::inline v1::cataloging

#endif
