// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_PEER_HEALTH_HPP
#define QUORATE_HOSTING_DETAIL_PEER_HEALTH_HPP

#include <cassert>
#include <map>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/hosting/detail/reached_limits.hpp>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>

namespace quorate::inline v1::hosting {

/// The health of this host and its peers, as their pulses report it: whose disk is slow or full,
/// and for how long each has been in contact. Pure.
///
/// A function that returns true has found that a disk is no longer slow, or less full. The caller
/// must then notify the groups that wait for a disk.
class peer_health {
public:
    /// A longer gap between two pulses counts as only `gap_max` of contact.
    explicit peer_health(duration gap_max) : gap_max_{gap_max} {}

    /// Each tick of this host's timer counts as a pulse from itself.
    void on_tick(node_id self, instant now) { contact_[self].hear(now, gap_max_); }
    [[nodiscard]] bool set_own_disk(node_id self, disk_health health) {
        return std::exchange(own_disk_, health) != health &&
               set_slow(self, health != disk_health::good);
    }
    [[nodiscard]] bool set_own_limits(node_id self, reached_limits reached) {
        own_limits_ = reached;
        return set_level(self, reached.level());
    }
    [[nodiscard]] bool on_pulse(node_id from, messages::heartbeat const& pulse, instant now) {
        contact_[from].hear(now, gap_max_);
        bool const is_less_full = set_level(from, from_pulse(pulse).level());
        return set_slow(from, (pulse.round & slow_disk_bit) != 0) || is_less_full;
    }
    void forget(node_id id) {
        slow_disks_.erase(id);
        full_disks_.erase(id);
        contact_.erase(id);
    }

    /// Whether this host's disk hangs, as `disk_watch` judges it.
    bool is_hung() const { return own_disk_ == disk_health::hung; }
    /// The pulse that reports this host's health. Precondition: `!is_hung()`.
    messages::heartbeat make_pulse() const {
        assert(!is_hung());
        auto pulse = to_pulse(own_limits_);
        if (own_disk_ == disk_health::slow) pulse.round |= slow_disk_bit;
        return pulse;
    }

    // These three also accept the ID of this host.
    bool has_slow_disk(node_id id) const { return slow_disks_.contains(id); }
    disk_level disk_level_of(node_id id) const {
        auto const found = full_disks_.find(id);
        return found == full_disks_.end() ? disk_level::ample : found->second;
    }
    timing::contact_clock contact_with(node_id id) const {
        auto const found = contact_.find(id);
        return found == contact_.end() ? timing::contact_clock{} : found->second;
    }

private:
    bool set_slow(node_id id, bool is_slow) {
        if (!is_slow) return slow_disks_.erase(id) != 0;
        slow_disks_.insert(id);
        return false;
    }
    bool set_level(node_id id, disk_level level) {
        auto const before = disk_level_of(id);
        if (level < disk_level::full) full_disks_.erase(id);
        else full_disks_[id] = level;
        return level < before;
    }

    duration gap_max_;
    reached_limits own_limits_;
    disk_health own_disk_ = disk_health::good;
    std::set<node_id> slow_disks_;
    std::map<node_id, disk_level> full_disks_;
    std::map<node_id, timing::contact_clock> contact_;
};

}  // namespace quorate::inline v1::hosting

#endif
