// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_CHANGE_PROGRESS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_CHANGE_PROGRESS_HPP

#include <quorate/service/admin/cluster_view.hpp>
#include <string>
#include "common/seen_server.hpp"

namespace quoratectl {

/// How far a change has come, from the leader's view. `subject` is the member that the request
/// names, if any. The line contains no text of the server. Pure.
inline std::string change_progress(service::cluster_view const& v, quorate::node_id subject) {
    service::member_view const* slowest = v.find(subject);
    for (auto const& m : v.members)
        if (!subject && !m.votes && (!slowest || slowest->lag < m.lag)) slowest = &m;
    if (!slowest) return "waiting for " + (subject ? node_name(subject) : "the change");
    auto const name = node_name(slowest->id);
    if (slowest->waits_for_snapshot) return name + " waits for a snapshot";
    if (auto const percent = slowest->snapshot_percent)
        return name + " has " + std::to_string(*percent) + " % of a snapshot";
    if (auto const lag = slowest->lag.value_or(0); lag != 0)
        return name + " is " + std::to_string(lag) + (lag == 1 ? " entry" : " entries") + " behind";
    return "waiting for the change";
}

}  // namespace quoratectl

#endif
