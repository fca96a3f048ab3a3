// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LINK_DISTANCES_HPP
#define QUORATE_HOSTING_DETAIL_LINK_DISTANCES_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::hosting {

/// Measures the round trip of each link without its queues, from timestamps in the pulses. That
/// works with every transport, and through proxies. Pure.
class link_distances {
public:
    /// Adds this host's time to a pulse, and the receiver's last one plus the time that it waited.
    void stamp(node_id to, messages::heartbeat& pulse, instant now) const {
        pulse.session = {ticks(now)};
        if (auto const at = links_.find(to); at != links_.end() && at->second.is_heard)
            pulse.commit = {ticks(now) + at->second.offset};
    }
    /// A distance falls at once, but rises only after several pulses without a backlog. Otherwise
    /// overload would pass for distance, which admits more load (rule: host-bounds-pending-writes).
    void on_pulse(node_id from, messages::heartbeat const& pulse, instant now, bool has_backlog) {
        if (pulse.session.value == 0) return;  // the first pulse of a link has no time
        auto& l = links_[from];
        l.is_heard = true;
        l.offset = pulse.session.value - ticks(now);
        duration const sample{static_cast<duration::rep>(ticks(now) - pulse.commit.value)};
        if (!pulse.commit || sample < duration{} || sample_max < sample) return;
        l.distance = std::min(l.distance, sample);
        l.least = l.samples == 0 ? sample : std::min(l.least, sample);
        l.samples = has_backlog ? 0 : l.samples + 1;
        if (l.samples < samples_to_rise) return;
        l.distance = l.least;
        l.samples = 0;
    }
    /// Keeps the distance for the next connection, because overload may have broken this one.
    void on_link_changed(node_id id) {
        if (auto const at = links_.find(id); at != links_.end()) at->second.is_heard = false;
    }
    void forget(node_id id) { links_.erase(id); }

    /// Zero if it is not known, or the link is down.
    duration to(node_id id) const {
        auto const at = links_.find(id);
        bool const is_known =
            at != links_.end() && at->second.is_heard && at->second.distance != duration::max();
        return is_known ? at->second.distance : duration{};
    }
    duration longest() const {
        duration most{};
        for (auto const& each : links_) most = std::max(most, to(each.first));
        return most;
    }

private:
    static constexpr int samples_to_rise = 5;
    static constexpr duration sample_max = std::chrono::seconds{10};

    struct measurement {
        std::uint64_t offset = 0;  ///< the last stamp minus the time of its arrival, modulo 2^64
        duration distance = duration::max();
        duration least{};  ///< of the last `samples`
        int samples = 0;
        bool is_heard = false;  ///< on the current connection
    };

    static std::uint64_t ticks(instant t) {
        return static_cast<std::uint64_t>(t.time_since_epoch().count());
    }

    std::map<node_id, measurement> links_;
};

}  // namespace quorate::inline v1::hosting

#endif
