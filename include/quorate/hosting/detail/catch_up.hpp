// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_CATCH_UP_HPP
#define QUORATE_HOSTING_DETAIL_CATCH_UP_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/hosting/status.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::hosting {

/// Decides `host_status::is_catching_up`. It looks at a bounded number of replicas per step, and
/// at none once the host has caught up. Lag that begins later is only a trouble: otherwise one busy
/// group, or one move, could take every host out of a load balancer. Pure.
class catch_up {
public:
    explicit catch_up(duration election_timeout) : election_timeout_{election_timeout} {}

    bool is_complete() const { return clean_passes_ == passes_needed; }

    /// Begins again when the host is no longer cut off from all other hosts.
    void on_links(std::span<link_status const> links, instant now) {
        bool const is_linked = std::ranges::any_of(links, &link_status::is_up);
        if (is_linked && is_cut_off_) restart(now);
        is_alone_ = !is_linked && !links.empty() &&
                    std::ranges::all_of(links, [](link_status const& l) { return bool{l.why}; });
        is_cut_off_ = !is_linked && !links.empty() && (is_cut_off_ || is_linked_ || is_alone_);
        is_linked_ = is_linked;
    }
    void restart(instant now) {
        after_ = {};
        clean_passes_ = 0;
        has_waited_ = is_waiting_ = false;
        progress_at_ = now;
    }
    /// `replicas(after, limit)` is `host_board::replicas`.
    template <class Replicas>
    void step(Replicas replicas, instant now) {
        for (std::size_t i = 0; i < replicas_per_step && !is_complete(); ++i) {
            auto const next = replicas(after_, std::size_t{1});
            if (next.empty()) return end_pass();
            auto const& r = next.front();
            bool const runs = r.node && r.node->state == run_state::running;
            bool const is_led = runs && r.node->leader;
            // A group without a leader may have lost its quorum, so that wait is bounded.
            bool const is_patient = !is_alone_ && (now - progress_at_) / 3 < election_timeout_;
            if (is_led ? is_lagging(*r.node) : runs && is_patient) {
                has_waited_ = is_waiting_ = true;
                return;
            }
            if (std::exchange(is_waiting_, false) && is_led) progress_at_ = now;
            after_ = r.group;
        }
    }

private:
    static constexpr std::size_t replicas_per_step = 4096;
    /// A replica learns its leader a moment before it learns how far it lags.
    static constexpr int passes_needed = 2;

    void end_pass() {
        if (!after_) clean_passes_ = passes_needed;  // there is no replica
        else clean_passes_ = has_waited_ ? 0 : clean_passes_ + 1;
        after_ = {};
        has_waited_ = false;
    }

    duration election_timeout_;
    instant progress_at_{};    ///< when a wait for a replica last succeeded
    group_id after_;           ///< the replicas up to this group are done in the current pass
    int clean_passes_ = 0;     ///< consecutive passes that waited for no replica
    bool has_waited_ = false;  ///< in the current pass
    bool is_waiting_ = false;  ///< for the replica that follows `after_`
    bool is_linked_ = false;
    bool is_cut_off_ = false;  ///< its links have failed; not set while it dials for the first time
    bool is_alone_ = false;    ///< every dial has failed, so no leader will appear
};

}  // namespace quorate::inline v1::hosting

#endif
