// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_AUTOPILOT_MESSAGE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_AUTOPILOT_MESSAGE_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/payloads.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::service {

/// GET /v1/autopilot, from a leader's view.
inline payloads::autopilot autopilot_message(cluster_view const& v) {
    payloads::autopilot out{v.asked.value, v.autopilot_paused, "off",
                            "the leader runs no autopilot; start every server with --autopilot (in "
                            "C++, construct a quorate::autopilot)"};
    if (!v.autopilot) return out;
    auto const ms = [](duration d) {
        return static_cast<std::uint64_t>(d / std::chrono::milliseconds{1});
    };
    auto const& a = *v.autopilot;
    out.state = to_string(a.state);
    out.text = a.text;
    out.needs_operator = a.needs_operator;
    if (a.next) {
        out.next = to_string(*a.next);
        out.next_in_ms = ms(a.next_in);
    }
    for (auto const& s : a.servers) {
        auto& server = out.servers.emplace_back(payloads::autopilot_server{s.id.value,
                                                                           s.address,
                                                                           {},
                                                                           to_string(s.role),
                                                                           s.witness,
                                                                           to_string(s.health),
                                                                           ms(s.since)});
        if (!s.zone.empty()) server.zone = s.zone;
        if (!s.note.empty()) server.note = s.note;
    }
    if (!a.servers.empty()) out.failures_survived = a.failures_survived;
    out.zones_survived = a.zones_survived;
    out.zones_needed = a.zones_needed;
    if (!a.servers.empty()) out.disk_losses_survived = *a.disk_losses_survived;
    out.zones_with_only_copy = *a.zones_with_only_copy;
    out.could_survive_more = a.could_survive_more;
    if (!a.last_change.empty()) out.last_change = a.last_change;
    for (std::size_t action = 0; action < autopilot_action_count; ++action) {
        out.changes_made += a.changes_made[action];
        out.changes_failed += a.changes_failed[action];
    }
    return out;
}

}  // namespace quorate::inline v1::service

#endif
