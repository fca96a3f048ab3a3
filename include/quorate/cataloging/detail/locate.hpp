// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_LOCATE_HPP
#define QUORATE_CATALOGING_DETAIL_LOCATE_HPP

#include <boost/assert.hpp>
#include <cstddef>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/types.hpp>
#include <vector>

/// `verb::locate` has no fields of its own in `request` and `reply`, whose encoding is released.
/// Only the conversions here know which field holds which value. Pure.
namespace quorate::inline v1::cataloging {

/// Searches for another host with a replica of a group.
struct locate_request {
    group_id group{};
    /// If set, this is the asking host. Only a member that knows a leader of the same group as that
    /// host's replica is found.
    node_id own_host{};
    std::vector<std::byte> uuid{};  ///< of that replica, encoded

    static locate_request from(request const& r) {
        BOOST_ASSERT(r.what == verb::locate);
        return {{r.groups.empty() ? 0 : r.groups.front().first},
                r.hosts.empty() ? node_id{} : r.hosts.front(),
                r.bytes};
    }
    request to_request() const {
        request r{verb::locate, group_set::only(group).ranges()};
        if (own_host) r.hosts.push_back(own_host);
        r.bytes = uuid;
        return r;
    }
};

/// One host's response to a `locate_request`.
struct locate_reply {
    node_id host{};  ///< none unless the host serves the group
    bool knows_leader = false;
    std::vector<std::byte> checked_uuid{};  ///< the request's `uuid`

    static locate_reply from(reply const& r) { return {r.host, r.changed != 0, r.backup}; }
    reply to_reply() const {
        reply r;  // with designated initializers, g++ 12 warns at -O3
        r.host = host;
        r.changed = knows_leader ? 1U : 0U;
        r.backup = checked_uuid;
        return r;
    }
};

}  // namespace quorate::inline v1::cataloging

#endif
