// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_HOST_TIMERS_HPP
#define QUORATE_CATALOGING_DETAIL_HOST_TIMERS_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/piloting/detail/failure_timer.hpp>

namespace quorate::inline v1::cataloging {

/// For how long one host has failed, or has been low or full (rule: half-dead-is-dead). Pure.
///
/// Only the next report shows whether a host has worked since the last one. A crash would otherwise
/// count as work until the host is silent.
class host_timers {
public:
    /// Call it after each report, and before `judge`.
    void observe(survey::contact const& c, catalog_options const& o, duration silence) {
        auto const passed = c.heard_at - heard_at_.value_or(c.heard_at);
        heard_at_ = c.heard_at;
        // A start draws a random session, whereas a running host only increments it.
        auto const session = c.cursor.session;
        bool const has_restarted =
            session != 0 && session_ != 0 && session_steps_max < session - session_;
        if (session != 0) session_ = session;
        bool const has_failed = has_restarted || silence <= passed;
        bool const was_failing = is_failing();
        failure_.advance(has_failed ? std::max(passed, duration{1}) : passed, has_failed,
                         !has_failed, o.stable_after);
        // After a single outage, however long, a host that returns keeps what it still has.
        is_unstable_ =
            is_failing() &&
            (is_unstable_ || (has_failed && was_failing && o.dead_after <= failure_.failed_for));
        full_.advance(passed, was_full_, !was_full_, o.stable_after);
        was_full_ = c.facts.is_full;
        if (c.facts.disk->missing() == 0) low_since_.reset();
        else if (!low_since_) low_since_ = c.heard_at;
    }
    /// Includes the time since the last report.
    duration failed_for(duration now) const {
        return failure_.failed_for + (now - heard_at_.value_or(now));
    }
    /// Sets the fields of `h` that depend on time.
    void judge(survey::contact const& c, catalog_options const& o, duration silence, duration now,
               host_condition& h) const {
        if (c.responds && h.record.store == c.facts.store)
            h.health = c.responds_since + o.stable_after <= now && !is_failing()
                           ? host_health::working
                           : host_health::starting;
        else
            h.health =
                is_unstable_ || (c.heard_at + silence <= now && o.dead_after <= failed_for(now))
                    ? host_health::dead
                    : host_health::silent;
        h.is_unstable = is_unstable_;
        h.is_long_full = was_full_ && o.dead_after <= full_.failed_for;
        h.is_long_low = low_since_ && *low_since_ + o.stable_after <= c.heard_at;
    }

private:
    static constexpr std::uint64_t session_steps_max = 1024;

    bool is_failing() const { return failure_.failed_for != duration{}; }

    piloting::failure_timer failure_;
    piloting::failure_timer full_;
    std::optional<duration> heard_at_;
    std::optional<duration> low_since_;
    std::uint64_t session_ = 0;
    bool is_unstable_ = false;
    bool was_full_ = false;
};

}  // namespace quorate::inline v1::cataloging

#endif
