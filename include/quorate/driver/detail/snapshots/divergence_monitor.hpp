// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_DIVERGENCE_MONITOR_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_DIVERGENCE_MONITOR_HPP

#include <cassert>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/snapshots/state_comparison.hpp>
#include <quorate/message.hpp>
#include <quorate/observer.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>

namespace quorate::inline v1::driver {

/// Reports and counts the evidence that equal logs have given different states
/// (rule: states-are-compared).
class divergence_monitor {
public:
    /// This node has saved a snapshot. Precondition: it includes an entry.
    void on_saved(messages::state_report const& own) {
        assert(own.at);
        own_ = own;
    }
    /// Compares this node's newest snapshot, if it has saved one, with those of the other members.
    template <class Announcer>
    void compare_own(member_id self, Announcer& announcer) {
        if (own_.at) compare(self, own_, announcer);
    }
    /// Compares a member's snapshot with the others at the same entry.
    template <class Announcer>
    void compare(member_id member, messages::state_report const& state, Announcer& announcer) {
        auto const text = states_.get_or_make().add(member, state);
        if (!text.empty()) report(state.at, text, announcer);
    }
    /// Also takes differences that were found elsewhere, as by a load.
    template <class Announcer>
    [[gnu::cold]] void report(log_index at, std::string const& text, Announcer& announcer) {
        ++differences_;
        announcer.tell(events::states_differ{at, text});
        announcer.notice(text);
    }
    std::span<state_finding const> findings() const {
        return states_ ? states_->findings() : std::span<state_finding const>{};
    }
    std::uint64_t differences() const { return differences_; }

private:
    messages::state_report own_;
    core::on_demand<state_comparison> states_;  ///< only a leader needs it
    std::uint64_t differences_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
