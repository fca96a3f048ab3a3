// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_STAMP_SCHEDULE_HPP
#define QUORATE_MACHINES_DETAIL_TIME_STAMP_SCHEDULE_HPP

#include <algorithm>
#include <chrono>
#include <quorate/cluster_time.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/options.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::timing {

/// Decides when a leader writes a stamp that no command has asked for. Pure.
class stamp_schedule {
public:
    /// The least time between the stamps of an idle leader, apart from that at the deadline.
    static constexpr duration idle_interval_min = std::chrono::minutes{1};
    /// The least time from any stamp to the next one of this kind.
    static constexpr duration pause_min = std::chrono::milliseconds{1};
    /// A due deadline that has not moved for so many election timeouts is stuck. Many deadlines may
    /// have the same time, so one call of `on_deadline` proves nothing. A stamp counts as
    /// `pause_min` at most, so a slow cluster gets as many calls as a fast one.
    static constexpr int stuck_timeouts = 10;

    explicit stamp_schedule(core_options const& o)
        : heartbeat_interval_{o.heartbeat_interval}, election_timeout_{o.election_timeout} {}

    void on_stamp(log_id at, cluster_time time, instant now) {
        last_at_ = at;
        last_ = time;
        if (repeat_at_ <= time) repeat_at_ = cluster_time::max();
        if (std::exchange(has_new_peer_, false) && machine_.deadline != cluster_time::max())
            repeat_at_ = time + 3 * heartbeat_interval_;
        not_before_ = now + std::max(std::exchange(pause_, pause_min),
                                     is_stuck() ? election_timeout_ : duration{});
    }
    /// A member that has restarted counts only from its next stamp on, and may soon lead. That
    /// stamp is late by the time that the member takes to catch up, so a second one follows.
    void on_peer() { has_new_peer_ = true; }
    /// Returns true once when the deadline turns out to be stuck (rule: stamps-do-not-spin).
    bool on_applied(log_index upto, machine_time const& machine) {
        bool const was_stuck = is_stuck();
        if (machine.deadline != machine_.deadline || machine_.now < machine_.deadline)
            unmoved_for_ = {};
        else unmoved_for_ += std::min(machine.now - machine_.now, pause_min);
        applied_ = upto;
        machine_ = machine;
        return is_stuck() && !was_stuck;
    }

    /// The cluster time at which the leader of this term should stamp; max() if it need not
    /// (rule: leaders-stamp-for-deadlines).
    cluster_time due(term current) const {
        auto const deadline = machine_.deadline;
        if (deadline == cluster_time::max()) return deadline;
        if (last_at_.term != current) return {};
        if (deadline <= last_) return applied_ < last_at_.index ? cluster_time::max() : last_;
        if (has_new_peer_) return last_;
        auto const interval = std::max((deadline - last_) / 10, idle_interval_min);
        return std::min({deadline, last_ + interval, repeat_at_});
    }
    instant not_before() const { return not_before_; }
    /// The leader tries to append a due stamp, which may fail. `is_limited`: it rejects other
    /// writes (rule: renewals-pass-limits).
    void on_attempt(instant now, bool is_limited) {
        not_before_ = now + heartbeat_interval_;
        pause_ = is_limited ? heartbeat_interval_ : pause_min;
    }
    duration retry_interval() const { return heartbeat_interval_; }
    bool is_stuck() const { return stuck_timeouts * election_timeout_ <= unmoved_for_; }

private:
    duration heartbeat_interval_;
    duration election_timeout_;
    log_id last_at_;  ///< of the last stamp that this replica has appended
    cluster_time last_{};
    log_index applied_;
    machine_time machine_;    ///< at `applied_`
    duration unmoved_for_{};  ///< so long the deadline has been the same, and due
    instant not_before_ = instant::min();
    duration pause_ = pause_min;  ///< after the next stamp
    bool has_new_peer_ = false;
    cluster_time repeat_at_ = cluster_time::max();  ///< of the second stamp for a new peer
};

}  // namespace quorate::inline v1::timing

#endif
