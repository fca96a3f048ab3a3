// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_CHECKS_HPP
#define QUORATE_TEST_SIM_CATALOG_CHECKS_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include "catalog_operator.hpp"

namespace quorate_test::cataloged {

/// Adds what must hold once the faults have ended (O38).
class checked_fleet : public operated_fleet {
public:
    using operated_fleet::operated_fleet;

    /// Runs until all requests have succeeded, and no group can be placed better.
    bool settle() {
        std::string why;
        if (await_requests() && !poll(seconds{90}, [&] { return (why = unsettled()).empty(); }))
            oracle().fail("O38: " + why);
        return !failed();
    }
    /// Each live group commits a write, and reads it.
    void check_service() {
        for (auto& g : groups()) {
            if (wishes[g.id().value].must_end) continue;
            auto const before = g.clients().counts();
            await("a write and a read in group " + std::to_string(g.id().value), [&] {
                if (auto const n = refresh(g).leader()) {
                    g.write(n, 0, [](error_code) {});
                    g.read(n);
                    run_for(milliseconds{20});
                }
                auto const& after = g.clients().counts();
                return before.acknowledged < after.acknowledged && before.reads < after.reads;
            });
        }
    }
    /// Ends a run, and returns its `failure`.
    std::string finish() {
        has_clients = false;
        if (settle()) check_service();
        if (!failed()) check_rest();
        for (auto const n : serving()) inspect(n);
        for (auto& g : groups()) {
            if (failed()) break;
            g.clients().check_end([](std::size_t) { return false; });
            g.clients().judge();
            reached["acknowledged writes"] += g.clients().counts().acknowledged;
        }
        if (!failed()) check_catalog_replicas();
        return failure();
    }

private:
    using counts_by_host = std::array<std::size_t, sim::nodes_max + 1>;

    /// A change that was ordered earlier may still finish. After that, no store changes any more.
    void check_rest() {
        for (int late = 0; settle(); ++late) {
            auto const before = steps;
            run_for(plan.dead_after + 2 * stable_after);
            if (steps == before) return check_status();
            if (late == 3) oracle().fail("O38: the replicas never stop changing");
        }
    }
    void check_status() {
        auto const s = catalog(catalog_leader()).status();
        auto const live = std::ranges::count_if(
            groups(), [&](auto& g) { return !wishes[g.id().value].must_end; });
        bool is_true =
            s.groups.live == static_cast<std::uint64_t>(live) &&
            s.groups.creating + s.groups.leaderless + s.groups.lost + s.groups.moving == 0;
        for (auto const& h : s.hosts) is_true = is_true && h.replicas == replicas_[h.id.value];
        if (!is_true) oracle().fail("O38: the catalog's status has wrong figures");
    }
    void check_catalog_replicas() {
        for (auto const& [id, w] : numbers)
            for (auto const n : serving())
                if (!w.oracle->has_ledger && w.oracle->at(n).store() &&
                    (&w != &newest_catalog() ||
                     !has_host(w.oracle->configuration_at(catalog_leader())->now, n)))
                    w.oracle->fail_at(n, "O38: keeps an outdated replica of a catalog");
    }

    std::string unsettled() {
        if (!has_catalog()) return "a host has no working catalog";
        for (std::size_t n = 1; n <= size(); ++n)
            if (!fates[n].is_lost && starts_at[n] <= now() && !is_serving(n))
                return "a host does not start";
        replicas_ = leaders_ = {};
        for (auto const judge : {&checked_fleet::count_members, &checked_fleet::misplaced})
            for (auto& g : groups())
                if (auto const why = (this->*judge)(refresh(g)); !why.empty())
                    return "group " + std::to_string(g.id().value) + ": " + why;
        auto const& own = *newest_catalog().oracle;
        auto const* const c = own.configuration_at(catalog_leader());
        if (!c || c->goal || !is_serving(catalog_leader()))
            return "the catalog has no stable members";
        if (auto const why = judge_placement(c->now, truth(own), plan.catalog_replicas, true);
            !why.empty())
            return "the catalog: " + why;
        for (auto const n : serving())
            if (is_joining(n)) return "host " + std::to_string(n) + " is still joining";
        auto const s = catalog(catalog_leader()).status();
        bool const has_obstacle = s.phase == catalog_phase::waiting && !s.troubles.empty() &&
                                  s.text.ends_with(s.troubles.front().text);
        return s.phase == catalog_phase::settled || has_obstacle ? ""
                                                                 : "the catalog reports: " + s.text;
    }
    std::string count_members(sim::fleet_group& g) {
        bool const lives = !wishes[g.id().value].must_end;
        auto const leader = g.leader();
        auto const* const c = lives && leader != 0 ? g.oracle().configuration_at(leader) : nullptr;
        if (lives && (!c || c->goal)) return "has no leader, or an unfinished change";
        for (auto const n : serving())
            if (g.oracle().at(n).store() && !(c && has_host(c->now, n)))
                return "host " + std::to_string(n) + " keeps a replica that is not a member";
        if (!c) return {};
        for (auto const& m : g.status(leader).members) {
            if (auto const n = m.who.id.value; g.started(n) && g.oracle().identity(n) == m.who)
                if (auto const s = g.status(n); !s.leader || hosting::is_lagging(s))
                    return "member " + std::to_string(n) + " lags: " + sim::describe(s);
            ++replicas_[m.who.id.value];
            leaders_[m.who.id.value] += m.priority;
        }
        return {};
    }
    std::string misplaced(sim::fleet_group& g) {
        auto const& w = wishes[g.id().value];
        if (w.must_end) return {};
        auto const leader = g.leader();
        auto const& rule = g.oracle().configuration_at(leader)->now;
        auto all = truth(g.oracle());
        for (std::size_t n = 1; n <= size(); ++n) all[n].replicas = replicas_[n];
        if (auto why = judge_placement(rule, all, w.replicas != 0 ? w.replicas : plan.replicas,
                                       w.is_exact);
            !why.empty())
            return why;
        auto const is_well = [&](member_id m) {
            return works(all, m) && all[m.id.value].is_active;
        };
        if (!is_majority(rule) || !std::ranges::all_of(rule.voters, is_well)) return {};
        for (auto const& m : g.status(leader).members) {
            auto const n = m.who.id.value;
            if ((m.priority != 0) != (n == leader)) return "its leader is not the preferred one";
            if (!all[n].witness && leaders_[n] + 1 < leaders_[leader])
                return "host " + std::to_string(n) + " should lead";
        }
        return {};
    }

    counts_by_host replicas_{};
    counts_by_host leaders_{};  ///< the preferred ones
};

}  // namespace quorate_test::cataloged

#endif
