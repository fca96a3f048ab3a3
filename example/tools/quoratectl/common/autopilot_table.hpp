// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_AUTOPILOT_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_AUTOPILOT_TABLE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/piloting/detail/reasons.hpp>
#include <quorate/service/detail/admin/payloads.hpp>
#include <string>
#include <vector>
#include "seen_server.hpp"
#include "table.hpp"

/// What the leader's autopilot sees and will do, for people.
namespace quoratectl {

inline table_row row_of(service::payloads::autopilot_server const& s) {
    constexpr std::uint64_t since_ms_max = 1'000'000'000'000;  // fits into a `duration`
    std::chrono::milliseconds const since{std::min(s.since_ms, since_ms_max)};
    auto health = s.health;
    std::ranges::replace(health, '_', ' ');
    return {std::to_string(s.id),
            s.address,
            s.zone.value_or("-"),
            s.witness ? s.role + " (witness)" : s.role,
            health,
            quorate::piloting::time_text(since)};
}

inline std::string autopilot_table(service::payloads::autopilot const& a) {
    std::string out;
    auto const line = [&](std::string const& name, std::string const& text) {
        if (!text.empty()) out += printable_utf8(name + ": " + text) + "\n";
    };
    line("autopilot", a.state + " (" + node_name({a.leader}) + " leads)" +
                          (a.needs_operator ? "; NEEDS AN OPERATOR" : ""));
    line("status", a.text);
    if (a.paused && a.state == "off") line("note", "it is also paused");
    if (!a.servers.empty()) {
        std::vector<table_row> rows{{"id", "address", "zone", "role", "health", "for"}};
        for (auto const& s : a.servers) rows.push_back(row_of(s));
        out += "\n" + aligned(rows, [](std::size_t i) { return i == 0; }) + "\n";
    }
    for (auto const& s : a.servers) line(node_name({s.id}), s.note.value_or(""));
    if (auto const count = a.failures_survived)
        line("may fail now", *count == 0   ? "NONE; one more failure can stop the cluster"
                             : *count == 1 ? "any 1 voter"
                                           : "any " + std::to_string(*count) + " voters");
    line("any one of these zones may fail", joined(a.zones_survived, ", "));
    line("zones that MUST NOT fail", joined(a.zones_needed, ", "));
    if (a.disk_losses_survived == 0U) line("WARNING", "a write can be on only one disk");
    line("zones that can hold all copies of a write", joined(a.zones_with_only_copy, ", "));
    line("last change by this server", a.last_change.value_or(""));
    return out;
}

}  // namespace quoratectl

#endif
