// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_ROUNDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_ROUNDS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>
#include "catalog_client.hpp"
#include "group_progress.hpp"
#include "planning.hpp"
#include "report.hpp"
#include "request.hpp"
#include "sender.hpp"
#include "surveyor.hpp"

namespace quoratectl {

/// Carries out one step. Called from several threads at once.
using step_runner = std::function<answer(step_sender&, step const&)>;

inline service::request_outcome outcome_of(answer const& a) {
    using enum service::request_outcome;
    if (a.what == answer::kind::done) return applied;
    if (a.what == answer::kind::refused) return rejected;
    return a.what == answer::kind::try_again ? try_again : unknown;
}

/// Surveys, plans and sends steps, until nothing is left or nothing has succeeded for --wait. It
/// keeps no state that a later run would need.
class rounds {
public:
    /// The credentials must outlive this object. `parallel`: how many steps are in flight.
    rounds(options const& o, credentials const& own, host_request request, std::size_t parallel)
        : own_{own},
          request_{std::move(request)},
          wait_{request_.plan ? std::min(o.wait, search_time) : o.wait},
          parallel_{parallel},
          hosts_{o, own},
          progress_{request_.plan ? "planned" : syntax_of(request_.verb).participle, o.json},
          result_{outcome_table{request_.plan || !request_.from}} {}

    /// By default, a step is sent to its hosts.
    run_result run(step_runner const& runner = {}) && {
        using namespace std::chrono_literals;
        auto& groups = result_.groups;
        for (;;) {
            auto const began = steady::now();
            bool const lists_all = groups.rounds() == 0 && needs_all_groups(request_.verb);
            auto seen = hosts_.look(lists_all ? group_set::all() : request_.groups);
            if (request_.verb == host_verb::backup) add_live_groups(seen);
            else check_conflicts(seen);
            // Surveys take at most half of the hosts' time.
            auto const pause = std::max<steady::duration>(200ms, steady::now() - began);
            auto plan = plan_of(request_, seen, groups.placed());
            result_.missing = seen.live ? std::vector<missing_host>{} : seen.missing;
            result_.may_be_undone = seen.has_catalog() && changes_placement(request_.verb);
            result_.refusal = plan.refusal.why;
            if (!result_.refusal.empty()) {
                if (plan.refusal.is_final || is_tired_of_looking(seen)) break;
            } else {
                auto const steps = groups.begin_round(std::move(plan), seen);
                note_progress();
                if (request_.verb == host_verb::backup && groups.rounds() == 2) admit_no_more();
                if (groups.count(outcome_table::stage::open) == 0 || is_stalled()) break;
                send(steps, seen, runner);
                if (result_.is_complete() && !must_confirm()) break;
                if (!steps.empty() && groups.count(outcome_table::stage::open) == 0) continue;
            }
            std::this_thread::sleep_for(pause);
        }
        return std::move(result_);
    }

private:
    /// As long as `servers` searches for a leader. No request gets less.
    static constexpr std::chrono::seconds search_time{10};

    /// Whether only a survey can show that the command has ended: a group may have been created or
    /// moved while the hosts were listed, and a former member deletes its replica a little later.
    bool must_confirm() const {
        return !request_.plan && (request_.from || request_.verb == host_verb::backup);
    }
    /// If the catalog loses its leader during a backup, its last list still has all older groups.
    void add_live_groups(survey& seen) {
        if (auto now = live_groups(own_, seen)) live_ = std::move(now);
        seen.live = live_;
    }
    /// A replica that cannot start may be a suspended copy, unless the catalog knows of none.
    void check_conflicts(survey& seen) const {
        auto const is_in_doubt = [](auto const& each) {
            return std::ranges::any_of(each.second.replicas, &seen_replica::cannot_start);
        };
        if (seen.reports("joining") || std::ranges::none_of(seen.groups, is_in_doubt)) return;
        auto const all = overview_of(own_, seen);
        seen.has_no_conflicts = all && all->complete && all->groups.conflicting == 0;
    }
    /// A backup must end although groups are created all the time.
    void admit_no_more() {
        request_.groups = {};
        for (auto const& each : result_.groups.entries()) request_.groups.add(each.first);
    }

    void note_progress() {
        auto const advances = result_.groups.advances();
        if (std::exchange(advances_, advances) != advances) advanced_at_ = steady::now();
        progress_.show(result_.groups.successes(), result_.groups.entries().size());
    }
    bool is_stalled() const { return advanced_at_ + wait_ <= steady::now(); }
    bool is_tired_of_looking(survey const& seen) const {
        if (result_.groups.rounds() != 0 || seen.misses_only_unused_hosts()) return is_stalled();
        // If no host is there at all, a wrong address is more likely than a restart of all.
        auto const limit = seen.hosts.empty() ? std::chrono::seconds{2} : search_time;
        return advanced_at_ + std::min(wait_, limit) <= steady::now();
    }

    void send(std::vector<step> const& steps, survey const& seen, step_runner const& runner) {
        round_context round{own_, seen, std::max(wait_, search_time)};
        std::mutex guard;
        std::size_t next = 0;
        auto const work = [&] {
            step_sender sender{round};
            std::unique_lock lock{guard};
            while (next < steps.size() && !is_stalled()) {
                auto const& s = steps[next++];
                lock.unlock();
                auto a = runner ? runner(sender, s) : sender.send(s, request_.plan);
                lock.lock();
                result_.groups.record(s.group, outcome_of(a), std::move(a.text), request_.plan);
                note_progress();
            }
        };
        std::vector<std::future<void>> workers(std::min(parallel_, steps.size()));
        // If the system grants no thread, they work one after the other.
        for (auto& w : workers) w = std::async(std::launch::async | std::launch::deferred, work);
        for (auto& w : workers) w.get();
    }

    credentials const& own_;
    host_request request_;
    std::chrono::seconds wait_;
    std::size_t parallel_;
    surveyor hosts_;
    group_progress progress_;
    run_result result_;
    std::optional<group_set> live_;
    std::uint64_t advances_ = 0;
    steady::time_point advanced_at_ = steady::now();
};

}  // namespace quoratectl

#endif
