// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_PILOT_HPP
#define QUORATE_PILOTING_DETAIL_PILOT_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/detail/decision.hpp>
#include <quorate/piloting/detail/margin_report.hpp>
#include <quorate/piloting/detail/monitor.hpp>
#include <quorate/piloting/detail/reasons.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/options.hpp>
#include <string>
#include <utility>
#include <vector>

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
    /// The members that have worked for `stable_after` under this leader.
    std::vector<node_id> const& steady_members() const { return steady_; }
    /// The lines to log since the last call.
    std::vector<driver::requests::warn> take_lines() { return std::exchange(lines_, {}); }

    /// This node does not lead.
    void stand_by() {
        term_ = {};
        steady_.clear();
        reset_status(invalid_ ? autopilot_state::blocked : autopilot_state::standby,
                     invalid_ ? invalid_.text : "this node is not the leader");
    }
    /// This node leads. Returns the change to submit, which `on_change_ended` must follow.
    std::optional<change> observe(observation const& seen) {
        steady_.clear();
        if (invalid_) {
            for (auto const& m : seen.members) steady_.push_back(m.what.who.id);
            warn_once(invalid_.text);
            return std::nullopt;
        }
        if (std::exchange(term_, seen.status.term) != seen.status.term) monitor_ = {};
        if (std::exchange(configuration_, seen.configuration) != seen.configuration)
            renames_.reset();
        auto s = monitor_.observe(seen, options_);
        for (server const& each : s.servers)
            if (each.has_settled) steady_.push_back(each.id);
        s.is_changing = s.is_changing || submitted_;
        auto decided = decide(s, options_);
        if (decided) {
            submitted_ = decided;
            bool const is_routine = decided->action > autopilot_action::replace;
            log("decided to " + decided->reason, is_routine && !decided->needs_warning);
        }
        s.is_changing = s.is_changing || submitted_;
        describe(std::move(s));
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
        monitor_.on_change_ended(gave_way ? std::vector<node_id>{} : c.relies_on, bool{bad},
                                 options_);
        auto const action = static_cast<std::size_t>(c.action);
        if (!gave_way) ++(bad ? status_.changes_failed : status_.changes_made)[action];
        auto const* const outcome = !bad ? ": done" : gave_way ? ": interrupted" : ": failed";
        status_.last_change =
            codecs::concat({c.reason, outcome, bad.text.empty() ? "" : "; ", bad.text});
        log(status_.last_change, !bad || gave_way);
    }

private:
    void reset_status(autopilot_state state, std::string text) {
        status_ = {.state = state,
                   .text = std::move(text),
                   .last_change = std::move(status_.last_change),
                   .changes_made = status_.changes_made,
                   .changes_failed = status_.changes_failed};
    }
    /// What prevents or delays a repair of the voters.
    struct troubles {
        std::string obstacle{};  ///< that it cannot overcome
        std::string awaited{};   ///< a spare that is not ready yet
        bool strands_dead_voter = false;
    };

    void describe(situation s) {
        bool const needed_operator = status_.needs_operator;
        reset_status(autopilot_state::idle, "there is nothing to do");
        bool const is_paused = std::exchange(s.is_paused, false);
        // Renaming a large system takes milliseconds, so the status asks once per configuration.
        s.quorum.can_rename = [this, ask = s.quorum.can_rename](quorums::renamings all) {
            if (!renames_) renames_ = ask(all);
            return *renames_;
        };
        describe_servers(s);
        auto const planned = plan_ahead(s, options_);
        auto const found = s.is_changing ? troubles{} : find_troubles(s, planned.has_value());
        bool const will_act =
            planned && !is_paused && planned->change.action != autopilot_action::remove;
        auto const unused = s.is_changing || will_act ? "" : why_margin_is_unused(s, status_);
        if (submitted_) {
            set(autopilot_state::changing, "in progress: " + submitted_->reason);
            status_.next = submitted_->action;
        } else if (is_paused) {
            set(autopilot_state::paused,
                "paused by an operator; `quoratectl autopilot resume` continues" +
                    (planned ? ", and would " + planned->change.reason : ""));
        } else if (s.is_changing) {
            set(autopilot_state::waiting, "another membership change is in progress");
        } else {
            describe_plan(planned, found);
            if (status_.state == autopilot_state::idle) describe_voters(s);
        }
        status_.could_survive_more = !unused.empty();
        // After a restore, an operator who followed this advice would keep the voters from
        // returning.
        if (!unused.empty() && !owed_voters(s, options_)) status_.text += "; " + unused;
        status_.needs_operator = needs_operator(s, is_paused, found, needed_operator);
        if (!found.obstacle.empty() && (status_.needs_operator || !s.has_level))
            warn_once(found.obstacle);
        else if (!status_.needs_operator) warned_.clear();
    }
    void describe_plan(std::optional<planned_change> const& planned, troubles const& found) {
        if (planned) {
            status_.next = planned->change.action;
            status_.next_in = planned->due_in;
        }
        // A plan for a spare must not hide a voter that it cannot help.
        bool const is_urgent = planned && planned->change.action <= autopilot_action::replace;
        if (!found.obstacle.empty() && !is_urgent) set(autopilot_state::blocked, found.obstacle);
        else if (planned)
            set(autopilot_state::waiting, codecs::concat({"in ", time_text(planned->due_in),
                                                          ", it will ", planned->change.reason}));
        else if (!found.awaited.empty()) set(autopilot_state::waiting, found.awaited);
    }
    /// A restore or an operator may leave voters that the autopilot would never have chosen.
    void describe_voters(situation const& s) {
        auto const seats = seating_of(s);
        if (unlisted_decide(s.quorum, seats))
            set(autopilot_state::blocked,
                "servers outside the --found list are a quorum, so the listed ones could bootstrap "
                "a second cluster; add the voters to the list, or give listed servers votes with "
                "`quoratectl system`");
        for (server const& each : s.servers)
            if (each.lacks_autopilot && !each.is_failing() && each.role <= server_role::spare)
                status_.text +=
                    codecs::concat({"; node ", each.id.value,
                                    " runs no autopilot, so nothing is repaired while it leads"});
    }
    void describe_servers(situation const& s) {
        for (server const& each : s.servers) {
            auto& note = status_.servers.emplace_back(each).note;
            note = missing_link_text(s, each);
            if (note.empty()) note = lent_vote_text(s, each);
            if (each.role == server_role::applicant) note = why_not_admitted(s, options_, each);
            if (each.health == server_health::new_disk) note = why_not_readmitted(s, each);
        }
        report_margin(s, status_);
    }
    /// Also writes the notes of the voters that it cannot help.
    troubles find_troubles(situation const& s, bool has_plan) {
        if (auto why = why_blocked(s); !why.empty()) return {std::move(why), "", true};
        troubles found{.awaited = awaited_voters_text(s, options_)};
        for (prospect p : prospects_of(s, options_)) {
            if (p.successor && has_plan) continue;
            if (p.successor && p.successor->health != server_health::working) {
                found.awaited = codecs::concat({failure_text(*p.voter), "; ", name_of(*p.successor),
                                                " can take its place once it has caught up"});
                continue;
            }
            if (p.successor)
                p.obstacle = codecs::concat(
                    {"no spare can take its place without lowering what the cluster survives; ",
                     remedy_text(*p.voter), " that is no witness"});
            if (found.obstacle.empty())
                found.obstacle = codecs::concat({failure_text(*p.voter), ", but ", p.obstacle});
            found.strands_dead_voter = found.strands_dead_voter || is_dead(*p.voter, options_);
            std::ranges::find(status_.servers, p.voter->id, &autopilot_server::id)->note =
                std::move(p.obstacle);
        }
        return found;
    }
    /// It stays set while a voter that keeps crashing is up, and during other changes. Otherwise an
    /// alert that waits for a few minutes would never fire.
    bool needs_operator(situation const& s, bool is_paused, troubles const& found,
                        bool needed_before) const {
        if (!s.is_changing && seating_of(s).empty()) return true;
        if (options_.dead_after <= s.quiet_for && !awaited_voters_text(s, options_).empty())
            return true;
        bool has_dead = false;
        bool has_overdue = false;
        for (server const& each : s.servers) {
            if (each.role != server_role::voter) continue;
            has_dead = has_dead || is_dead(each, options_);
            has_overdue = has_overdue || options_.dead_after <= each.failed_for;
        }
        if (!has_dead) return needed_before && has_overdue;
        if (s.is_changing) return needed_before || options_.dead_after <= s.changing_for;
        return is_paused || found.strands_dead_voter;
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
    std::vector<node_id> steady_;
    std::optional<change> submitted_;
    log_id configuration_;
    std::optional<bool> renames_;  ///< whether its quorum system can be renamed
    std::string warned_;
    std::vector<driver::requests::warn> lines_;
};

}  // namespace quorate::inline v1::piloting

#endif
