// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_TIMEKEEPER_HPP
#define QUORATE_MACHINES_DETAIL_TIME_TIMEKEEPER_HPP

#include <algorithm>
#include <chrono>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/machines/detail/time/rate_limiter.hpp>
#include <quorate/machines/detail/time/stamp_schedule.hpp>
#include <quorate/machines/detail/time/time_estimate.hpp>
#include <quorate/options.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::timing {

/// One replica's part of the replicated clock: which time it stamps as a leader, and when. Pure.
/// All other calls come between `begin_batch` and `end_batch`.
class timekeeper {
public:
    /// The log ends at `last`.
    timekeeper(core_options const& o, log_index last)
        : estimate_{o.election_timeout, last}, schedule_{o} {}

    void begin_batch(replica_view const& r) {
        now_ = r.now;
        estimate_.begin_batch(r);
    }
    /// A message of the current term has arrived.
    void on_message(node_id from, term current, bool is_from_leader) {
        estimate_.on_message(from, current, is_from_leader);
    }
    /// A connection with a peer has begun.
    void on_peer() { schedule_.on_peer(); }
    /// The log has got this stamp, from this replica or from its leader.
    void on_stamp(log_id at, cluster_time time) {
        estimate_.on_stamp(at, time);
        schedule_.on_stamp(at, time, now_);
        due_ = cluster_time::max();
    }
    /// The log has got another command.
    void on_command(term of) { estimate_.on_command(of); }
    /// The log now ends at `last`. `is_reset`: a snapshot has replaced it.
    void on_cut(log_index last, bool is_reset) { estimate_.on_cut(last, is_reset); }
    void on_applied(log_index upto, machine_time const& machine) {
        estimate_.on_applied(upto, machine.now);
        bool const is_newly_stuck = schedule_.on_applied(upto, machine);
        must_warn_ = is_newly_stuck || (must_warn_ && schedule_.is_stuck());
    }

    /// The time to stamp now, if it is known.
    std::optional<cluster_time> now() const { return estimate_.now(); }
    /// For display only.
    cluster_time estimate() const { return estimate_.guess(); }
    /// Whether the leader should try to append a stamp now. If it does not succeed, it gets another
    /// chance after a heartbeat interval. `is_limited`: it rejects ordinary writes.
    bool take_due(bool is_limited) {
        if (estimate_.now() < due_ || now_ < schedule_.not_before()) return false;
        schedule_.on_attempt(now_, is_limited);
        return true;
    }

    /// Whether one more urgent command may use a full disk's reserve. A flood of them would soon
    /// exhaust it, which stops the time (rule: renewals-pass-limits).
    bool take_reserve() { return reserve_.take(now_, reserve_interval, reserve_burst); }

    /// `admits_stamps`: the cluster's level does.
    plan end_batch(replica_view const& r, bool admits_stamps = true) {
        estimate_.end_batch(r);
        plan p;
        auto const time = estimate_.now();
        due_ = r.leads() && time && admits_stamps ? schedule_.due(r.term) : cluster_time::max();
        if (time && due_ != cluster_time::max()) {
            auto wait = clocks::capped(due_ - *time);
            // A stopped clock would otherwise be asked again and again just before a deadline.
            if (estimate_.is_stopped() && duration{} < wait)
                wait = std::max(wait, schedule_.retry_interval());
            p.stamp_at = std::max(now_ + wait, schedule_.not_before());
        }
        if (r.leads() && std::exchange(must_warn_, false))
            p.warning =
                "the state machine's next_deadline() has been due for ten election timeouts and "
                "has not changed, so on_deadline is now called only once per election timeout; "
                "make on_deadline remove or postpone the earliest deadline";
        return p;
    }

private:
    static constexpr duration reserve_interval = std::chrono::milliseconds{1};
    static constexpr duration reserve_burst = std::chrono::seconds{1} - reserve_interval;

    time_estimate estimate_;
    stamp_schedule schedule_;
    instant now_{};
    cluster_time due_ = cluster_time::max();  ///< as planned at the end of the last batch
    rate_limiter reserve_;
    bool must_warn_ = false;
};

}  // namespace quorate::inline v1::timing

#endif
