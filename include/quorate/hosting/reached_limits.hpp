// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_REACHED_LIMITS_HPP
#define QUORATE_HOSTING_REACHED_LIMITS_HPP

#include <cstdint>
#include <quorate/codecs/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::hosting {

/// The limits that a host has reached. Its pulses tell the other hosts: a follower cannot refuse
/// entries, so the leaders must refuse the writes (rule: full-hosts-stop-writes).
struct reached_limits {
    bool live_bytes = false;  ///< `host_options::live_bytes_max`
    bool groups = false;      ///< `host_options::groups_max`

    bool takes_writes() const { return !live_bytes; }
    bool takes_replicas() const { return !live_bytes && !groups; }
    friend bool operator==(reached_limits, reached_limits) = default;
};

inline messages::heartbeat to_pulse(reached_limits reached) {
    return {{}, (reached.live_bytes ? 1U : 0U) | (reached.groups ? 2U : 0U), {}};
}
inline reached_limits from_pulse(messages::heartbeat const& pulse) {
    return {(pulse.round & 1U) != 0, (pulse.round & 2U) != 0};
}

/// Why that host takes no further replica; none if it does.
inline failure refuse_replica(node_id host, reached_limits reached) {
    if (reached.takes_replicas()) return {};
    return {errc::host_full,
            codecs::concat({"host ", host.value, " has reached its ",
                            reached.live_bytes ? "live_bytes_max" : "groups_max",
                            ": move or destroy some of its groups, or raise that option"})};
}

}  // namespace quorate::inline v1::hosting

#endif
