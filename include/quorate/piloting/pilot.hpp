// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_PILOT_HPP
#define QUORATE_PILOTING_PILOT_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/driver/calls/requests.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/decision.hpp>
#include <quorate/piloting/monitor.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/piloting/reasons.hpp>
#include <quorate/piloting/seating.hpp>
#include <quorate/piloting/situation.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::piloting {

/// The state of one node's autopilot. Observations and the ends of changes come in; changes, the
/// status and log lines come out. It does no I/O.
class pilot {
public:
    /// With invalid options it only reports what is wrong with them.
    explicit pilot(autopilot_options o) : invalid_{validate(o)} {
        if (!invalid_) options_ = std::move(o);
        stand_by();
    }

    autopilot_options const& options() const { return options_; }
    autopilot_status const& status() const { return status_; }
    /// The lines to log since the last call.
    std::vector<driver::requests::warn> take_lines() { return std::exchange(lines_, {}); }

    /// This node does not lead.
    void stand_by() {
        term_ = {};
        reset_status(invalid_ ? autopilot_state::blocked : autopilot_state::standby,
                     invalid_ ? invalid_.text : "this node is not the leader");
    }
    /// This node leads. Returns the change to submit, which `on_change_ended` must follow.
    std::optional<change> observe(observation const& seen) {
        if (invalid_) {
            warn_once(invalid_.text);
            return std::nullopt;
        }
        if (std::exchange(term_, seen.status.term) != seen.status.term) {
            monitor_ = {};
            has_failed_ = false;
        }
        auto s = monitor_.observe(seen, options_);
        s.is_changing = s.is_changing || submitted_;
        auto decided = decide(s, options_);
        if (decided) {
            submitted_ = decided;
            log("decided to " + decided->reason, decided->action > autopilot_action::replace);
        }
        describe(s);
        return decided;
    }
    /// Precondition: `observe` has returned a change that has not ended yet.
    void on_change_ended(failure const& bad) {
        assert(submitted_);
        auto const c = *std::exchange(submitted_, std::nullopt);
        // These say nothing about the servers: an operator or an election came first.
        bool const gave_way = bad.code == errc::membership_changed ||
                              bad.code == errc::change_in_progress ||
                              bad.code == errc::transfer_in_progress ||
                              bad.code == errc::not_leader || bad.code == errc::no_leader ||
                              bad.code == errc::outcome_unknown || bad.code == errc::not_running;
        has_failed_ = bad && !gave_way;
        monitor_.on_change_ended(c.relies_on, has_failed_, options_);
        auto const action = static_cast<std::size_t>(c.action);
        if (!gave_way) ++(bad ? status_.changes_failed : status_.changes_made)[action];
        status_.last_change = codecs::concat({c.reason,
                                              !bad       ? ": done; "
                                              : gave_way ? ": interrupted; "
                                                         : ": failed; ",
                                              bad.text});
        log(status_.last_change, !has_failed_);
    }

private:
    void reset_status(autopilot_state state, std::string text) {
        status_ = {.state = state,
                   .text = std::move(text),
                   .last_change = std::move(status_.last_change),
                   .changes_made = status_.changes_made,
                   .changes_failed = status_.changes_failed};
    }
    void describe(situation const& s) {
        reset_status(autopilot_state::idle, "there is nothing to do");
        auto unpaused = s;
        unpaused.is_paused = false;
        auto const planned = plan_ahead(unpaused, options_);
        describe_margin(s);
        auto const trouble = describe_servers(s, !planned && !s.is_changing && !submitted_);
        bool const has_dead_voter = std::ranges::any_of(s.servers, [&](server const& each) {
            return each.role == server_role::voter && is_dead(each, options_);
        });
        auto const blocked = s.is_changing ? std::string{} : why_blocked(s);
        if (submitted_) {
            set(autopilot_state::changing, "in progress: " + submitted_->reason);
            status_.next = submitted_->action;
        } else if (s.is_paused) {
            set(autopilot_state::paused,
                "paused by an operator; `quoratectl autopilot resume` continues" +
                    (planned ? ", and would " + planned->change.reason : ""));
        } else if (s.is_changing) {
            set(autopilot_state::waiting, "another membership change is in progress");
        } else if (planned) {
            set(autopilot_state::waiting, codecs::concat({"in ", time_text(planned->due_in),
                                                          ", it will ", planned->change.reason}));
            status_.next = planned->change.action;
            status_.next_in = planned->due_in;
        } else if (!blocked.empty() || !trouble.empty()) {
            set(autopilot_state::blocked, blocked.empty() ? trouble : blocked);
        }
        bool const is_blocked = status_.state == autopilot_state::blocked;
        status_.needs_operator = has_dead_voter && (is_blocked || s.is_paused || has_failed_);
        if (is_blocked && (has_dead_voter || !s.has_level)) warn_once(status_.text);
        else if (!has_dead_voter) warned_.clear();
    }
    void describe_margin(situation const& s) {
        auto const seats = seating_of(s);
        if (seats.empty()) return;
        auto const zones = zones_of(s);
        margin const m{s.quorum, seats, zones};
        status_.failures_survived = static_cast<std::uint32_t>(std::max(m.failures_survived(), 0));
        for (std::size_t z = 0; z < zones.size(); ++z)
            (m.survives_zone(z) ? status_.zones_survived : status_.zones_needed)
                .push_back(zones[z]);
    }
    /// Returns what is wrong with the first voter that it cannot help.
    std::string describe_servers(situation const& s, bool has_no_plan) {
        std::string trouble;
        for (server const& each : s.servers) {
            auto& note = status_.servers.emplace_back(each).note;
            if (each.role == server_role::applicant) note = why_not_admitted(s, options_, each);
            if (each.health == server_health::new_disk) note = why_not_readmitted(s, each);
            if (each.role != server_role::voter || !each.is_failing() || !has_no_plan) continue;
            if (note.empty()) note = why_not_replaced(s, each);
            if (trouble.empty()) trouble = codecs::concat({failure_text(each), ", but ", note});
        }
        return trouble;
    }
    void set(autopilot_state state, std::string text) {
        status_.state = state;
        status_.text = std::move(text);
    }
    void log(std::string const& text, bool is_info) {
        lines_.push_back({"autopilot: " + text, is_info});
    }
    void warn_once(std::string const& text) {
        if (std::exchange(warned_, text) != text) log("cannot act: " + text, false);
    }

    failure invalid_;
    autopilot_options options_;
    autopilot_status status_;
    term term_;  ///< of the leadership that `monitor_` observes
    monitor monitor_;
    std::optional<change> submitted_;
    bool has_failed_ = false;  ///< the last change
    std::string warned_;
    std::vector<driver::requests::warn> lines_;
};

}  // namespace quorate::inline v1::piloting

#include <quorate/macros/pop.hpp>

#endif
