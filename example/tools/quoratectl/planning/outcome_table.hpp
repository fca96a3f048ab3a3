// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_OUTCOME_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_OUTCOME_TABLE_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "outcome.hpp"
#include "plan.hpp"
#include "survey.hpp"

namespace quorate::inline v1::service::planning {

/// What became of each group that a command had to work on. A command runs in *rounds*: it surveys
/// the hosts, plans, and sends the steps. Pure.
class outcome_table {
public:
    enum class stage : std::uint8_t { open, done, failed };
    struct entry {
        stage at = stage::open;
        std::string why{};          ///< it is not done
        step last{};                ///< has no hosts to ask if there never was a step
        bool may_have_run = false;  ///< a step has had an unknown outcome
        bool is_prepared = false;   ///< a preparing step has succeeded
        bool has_succeeded = false;
        bool is_unchanged = false;  ///< it is done, but not by a step of this command
        std::string answer{};       ///< to a dry run
    };

    /// `trusts_answers`: a group whose step has succeeded is done, whatever later surveys show.
    explicit outcome_table(bool trusts_answers) : trusts_answers_{trusts_answers} {}

    /// Returns the steps to send. Precondition: the plan was made from `seen`, and has no refusal.
    std::vector<step> begin_round(host_plan plan, survey const& seen) {
        if (rounds_++ == 0) unchanged_ = plan.unchanged;
        std::set<group_id> listed;
        for (auto& o : plan.obstacles) {
            listed.insert(o.group);
            auto* const e = reopen(o.group);
            if (!e) continue;
            e->why = std::move(o.why);
            if (o.is_final) e->at = stage::failed;
        }
        std::vector<step> steps;
        for (auto& s : plan.steps) {
            listed.insert(s.group);
            auto* const e = reopen(s.group);
            if (!e) continue;
            if (e->has_succeeded)
                e->why =
                    "the change succeeded, but the hosts do not report it yet; repeat the command";
            else if (e->why.empty())
                e->why =
                    "it was not tried, because no other group made progress; repeat the command";
            if (!s.to.empty()) placed_[s.group] = s.to;
            e->last = s;
            steps.push_back(std::move(s));
        }
        for (auto& [group, e] : entries_)
            if (e.at != stage::done && !listed.contains(group)) settle(group, e, seen);
        auto const open = count(stage::open);
        if (open < least_open_) ++advances_;
        least_open_ = std::min(least_open_, open);
        return steps;
    }

    /// Precondition: `begin_round` has returned a step for this group. A dry run that has succeeded
    /// counts as applied.
    void record(group_id group, request_outcome outcome, std::string text, bool is_dry_run) {
        auto& e = entries_.at(group);
        if (outcome == request_outcome::applied && e.last.is_preparation) {
            if (!std::exchange(e.is_prepared, true)) ++advances_;
            return;
        }
        if (outcome == request_outcome::applied) {
            e.at = stage::done;
            if (is_dry_run) e.answer = std::move(text);
            return succeed(e);
        }
        e.why = std::move(text) + e.last.hint;
        if (outcome == request_outcome::rejected) e.at = stage::failed;
        // A later rejection says nothing about this try (rule: no-outcome-means-unknown).
        if (outcome == request_outcome::unknown) e.may_have_run = true;
    }

    std::map<group_id, entry> const& entries() const { return entries_; }
    placements const& placed() const { return placed_; }
    std::uint64_t count(stage at) const {
        return static_cast<std::uint64_t>(
            std::ranges::count(entries_, at, [](auto const& each) { return each.second.at; }));
    }
    std::uint64_t rounds() const { return rounds_; }
    /// Groups that needed nothing when the command began, or have turned out to need nothing.
    std::uint64_t unchanged() const {
        auto const is_unchanged = [](auto const& each) { return each.second.is_unchanged; };
        return unchanged_ +
               static_cast<std::uint64_t>(std::ranges::count_if(entries_, is_unchanged));
    }
    /// Groups that have been done at some time.
    std::uint64_t successes() const { return successes_; }
    /// Grows while the command gets on, and not while it merely repeats itself.
    std::uint64_t advances() const { return advances_; }

private:
    /// Null if the group needs no more work.
    entry* reopen(group_id group) {
        auto& e = entries_[group];
        bool const is_trusted = e.at == stage::done && trusts_answers_ && !e.is_unchanged;
        if (e.at == stage::failed || is_trusted) return nullptr;
        e.at = stage::open;
        e.is_unchanged = false;
        return &e;
    }
    /// The plan has nothing for this group, so it is done, unless it is only out of sight.
    void settle(group_id group, entry& e, survey const& seen) {
        bool const exists = seen.groups.contains(group);
        bool const is_hidden = e.last.at.empty()
                                   ? !exists && !seen.missing.empty()
                                   : (!exists || e.last.kind == step_kind::drop) &&
                                         !std::ranges::all_of(e.last.at, [&](node_id id) {
                                             return seen.hosts.contains(id);
                                         });
        // A destruction may have been redirected, and have left the only replica on any host.
        // After its preparation, the group is still on its members' hosts.
        bool const destroys = e.last.kind == step_kind::destroy || e.last.is_preparation;
        bool const may_live = destroys && !seen.missing.empty();
        bool const is_destroyed = seen.live && !seen.live->contains(group);
        if ((is_hidden || may_live) && !is_destroyed) {
            if (e.at == stage::open) e.why = "its host does not answer, so its state is unknown";
            return;
        }
        e.at = stage::done;
        e.is_unchanged = trusts_answers_ && !may_have_changed(group, e, seen);
        succeed(e);
    }
    /// Precondition: no step has succeeded. A drop may still have succeeded at some of its hosts.
    static bool may_have_changed(group_id group, entry const& e, survey const& seen) {
        if (e.last.kind != step_kind::drop) return e.may_have_run;
        auto const found = seen.groups.find(group);
        return found == seen.groups.end() ||
               !std::ranges::all_of(e.last.at, [&](node_id id) { return found->second.on(id); });
    }
    void succeed(entry& e) {
        if (std::exchange(e.has_succeeded, true)) return;
        ++successes_;
        ++advances_;
    }

    bool trusts_answers_;
    std::map<group_id, entry> entries_;
    placements placed_;
    std::uint64_t rounds_ = 0;
    std::uint64_t unchanged_ = 0;
    std::uint64_t successes_ = 0;
    std::uint64_t advances_ = 0;
    std::uint64_t least_open_ = UINT64_MAX;
};

}  // namespace quorate::inline v1::service::planning

#endif
