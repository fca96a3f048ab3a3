// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_OPTIONS_HPP
#define QUORATE_PILOTING_OPTIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/time.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1 {

/// The settings of an autopilot. Give all servers the same ones, except for the zone.
struct autopilot_options {
    /// How long a server must have responded before the autopilot relies on it, and the shortest
    /// pause between two changes. From 100 ms to one hour; it should be several election timeouts.
    duration stable_after = std::chrono::seconds{10};
    /// How long a voter must fail before a spare replaces it. From `stable_after` to one year. If
    /// it is too short, a voter is replaced during a mere restart. If it is too long, the cluster
    /// tolerates fewer failures for that long.
    duration dead_after = std::chrono::minutes{5};
    /// How long a spare must be silent before it is removed. From `dead_after` to one year, or 0
    /// for never. A removed server needs an empty directory to join again.
    duration remove_after{};
    /// No server is admitted while the cluster has this many members. From 1 to 64.
    std::uint32_t members_max = 16;
    /// Where this server runs: see `node::announce_zone`. Empty leaves the zone as it is.
    std::string zone{};
};

/// Checks an `autopilot_options`, and returns a `failure` that names an invalid option.
inline failure validate(autopilot_options const& o) {
    using namespace std::chrono_literals;
    auto const bad = [](std::string text) {
        return failure{errc::option_invalid, std::move(text)};
    };
    constexpr duration year = 365 * 24h;
    if (o.stable_after < 100ms || 1h < o.stable_after)
        return bad("stable_after: must be from 100 ms to one hour");
    if (o.dead_after < o.stable_after || year < o.dead_after)
        return bad("dead_after: must be from stable_after to one year");
    if (o.remove_after != duration{} && (o.remove_after < o.dead_after || year < o.remove_after))
        return bad("remove_after: must be 0, or from dead_after to one year");
    if (o.members_max == 0 || membership::members_max < o.members_max)
        return bad("members_max: must be from 1 to 64");
    if (!membership::is_valid_zone(o.zone))
        return bad(std::string{"zone: "} + membership::zone_rule);
    return {};
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::piloting {

/// How often an autopilot looks at its cluster.
inline duration tick_of(autopilot_options const& o) {
    return std::min<duration>(o.stable_after / 10, std::chrono::seconds{1});
}

}  // namespace quorate::inline v1::piloting

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
