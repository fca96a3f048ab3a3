// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REACHED_LIMITS_HPP
#define QUORATE_HOSTING_DETAIL_REACHED_LIMITS_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::hosting {

/// The limits that a host has reached. Its pulses tell the other hosts, whose leaders then send it
/// no entries, or reject the writes that need it (rule: full-hosts-stop-writes).
struct reached_limits {
    bool live_bytes = false;  ///< `host_options::live_bytes_max`
    bool groups = false;      ///< `host_options::groups_max`
    bool disk = false;        ///< `host_options::disk_reserve_bytes`
    bool exhausted = false;   ///< the disk has no room even for writes that free space

    bool takes_replicas() const { return !live_bytes && !groups && !disk; }
    /// Leaders treat a host at `live_bytes_max` like one with a full disk.
    disk_level level() const {
        if (exhausted) return disk_level::exhausted;
        return (disk || live_bytes) ? disk_level::full : disk_level::ample;
    }
    friend bool operator==(reached_limits, reached_limits) = default;
};

inline messages::heartbeat to_pulse(reached_limits reached) {
    return {{},
            (reached.live_bytes ? 1U : 0U) | (reached.groups ? 2U : 0U) | (reached.disk ? 4U : 0U) |
                (reached.exhausted ? 8U : 0U),
            {}};
}
inline reached_limits from_pulse(messages::heartbeat const& pulse) {
    auto const has = [&](unsigned bit) { return (pulse.round & bit) != 0; };
    return {has(1), has(2), has(4), has(8)};
}

/// Why that host takes no further replica; none if it does.
inline failure refuse_replica(node_id host, reached_limits reached) {
    if (reached.takes_replicas()) return {};
    if (reached.disk)
        return {errc::host_full,
                codecs::concat({"the disk of host ", host.value,
                                " is nearly full: free space, enlarge the disk, or add a host"})};
    return {errc::host_full,
            codecs::concat({"host ", host.value, " has reached its limit ",
                            reached.live_bytes ? "live_bytes_max" : "groups_max",
                            ": move or destroy some of its groups, or raise that option"})};
}

}  // namespace quorate::inline v1::hosting

#endif
