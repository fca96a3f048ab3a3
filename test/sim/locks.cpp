// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Random runs of example/programs/locks. QUORATE_FIRST_SEED and QUORATE_SEEDS select the seeds, of
// which each case runs a share.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <iostream>
#include <limits>
#include <programs/locks/lease_timer.hpp>
#include <quorate/service/machine/watch_keys.hpp>
#include <quorate/sim/campaign.hpp>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include "failing_run.hpp"
#include "lock_clients.hpp"
#include "locks_subject.hpp"
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_locks)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

using simulation = sim::basic_simulation<quorate_test::locks_subject>;

void add_strikes(sim::plan& p, sim::random& dice, std::initializer_list<sim::fault> kinds,
                 duration every_most) {
    sim::fault_weights weights{};
    for (auto const kind : kinds)
        p.weights[static_cast<std::size_t>(kind)] = weights[static_cast<std::size_t>(kind)] = 1;
    for (auto s : sim::draw_strikes(dice, weights, p.cluster.nodes, 1s, p.chaos, every_most)) {
        s.lasts /= 3;
        p.strikes.push_back(s);
    }
}

/// Fast disks and links, because every delay hides an error of the clock. Faults are short, so that
/// locks are handed over between them.
sim::plan tight_plan(std::uint64_t seed, std::size_t) {
    using sim::fault;
    sim::random dice{seed ^ 0x10C5U};
    sim::plan p;
    p.clients = 0;
    p.chaos = 16s;
    auto& c = p.cluster;
    c.nodes = c.members = sim::pick(dice, 1U, 3U, 3U, 3U, 3U, 5U);
    c.core.election_timeout = 300ms;
    c.core.heartbeat_interval = 60ms;
    c.core.fast_failover = dice.chance(3, 4);
    c.drain_before_transfer = dice.chance(1, 4);
    c.direct_writes = dice.chance(1, 2);
    c.snapshot_log_bytes = sim::pick(dice, 4U, 16U) << 10U;
    c.segment_bytes = 8U << 10U;
    c.disk.most = 1ms;
    c.drift_ppm_most = sim::pick(dice, 0, 0, 100, 50'000);
    if (c.drift_ppm_most == 100) c.clock_step = 1ms;
    if (dice.chance(1, 4)) c.looks_per_stop = 20'000;
    if (dice.chance(1, 2)) c.machine = sim::latency{.most = 1ms};
    p.network.delay_most = 1ms;
    p.network.loss = sim::pick(dice, 0U, 5U);
    p.network.duplicate = sim::pick(dice, 0U, 20U);
    p.network.straggle = sim::pick(dice, 0U, 5U);
    add_strikes(p, dice,
                {fault::isolate, fault::mute, fault::deafen, fault::halve, fault::stall,
                 fault::reject_node, fault::hang_disk},
                3s);
    add_strikes(
        p, dice,
        {fault::kill, fault::lose_power, fault::black_out, fault::die_at_disk, fault::pause}, 4s);
    add_strikes(p, dice, {fault::transfer}, 400ms);
    std::ranges::sort(p.strikes, {}, [](sim::strike const& s) { return std::pair{s.at, s.what}; });
    return p;
}

/// Runs a plan with lock_clients, and adds up what they have done.
struct lock_runs {
    bool counts_from_the_answer = false;
    quorate_test::lock_counts sum{};
    std::uint64_t hand_overs_least = std::numeric_limits<std::uint64_t>::max();

    sim::report operator()(sim::replay const& r) {
        simulation s{r};
        quorate_test::lock_clients clients{s.world(), sim::random{r.seed ^ 0xC11E7U},
                                           instant{s.plan().chaos}};
        clients.counts_from_the_answer = counts_from_the_answer;
        auto report = s.run();
        if (!report.violation.empty()) return report;
        auto const hand_overs = clients.counts().hand_overs;
        if (auto const claim = clients.remaining_claim(); !claim.empty())
            report.violation = "endless lease: " + claim + " was abandoned, but has not ended";
        else if (hand_overs < 100)
            report.violation = "few hand-overs: only " + std::to_string(hand_overs);
        sum += clients.counts();
        hand_overs_least = std::min(hand_overs_least, hand_overs);
        return report;
    }
};

/// Runs one in `share` of the seeds, or the run that QUORATE_RUN names.
template <class Run>
sim::report sum_of_runs(sim::planner draws, std::uint64_t share, Run&& run) {
    auto c = test::new_campaign();
    c.draws = draws;
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default);
    if (auto const only = test::replay_from_environment(0, draws)) c.one(*only, run);
    else
        c.go(test::from_environment("QUORATE_FIRST_SEED", 1), 1 + seeds / share, run,
             [](sim::campaign const&) {});
    auto const name = boost::unit_test::framework::current_test_case().full_name();
    BOOST_REQUIRE_MESSAGE(!c.failed, test::told(c, name));
    BOOST_TEST_MESSAGE(describe(c.sum));
    return c.sum;
}

}  // namespace

// (rule: stamps-are-fresh)
// (rule: time-never-outruns-real-time)
// (rule: deadlines-fire-through-the-log)
BOOST_AUTO_TEST_CASE(no_two_clients_hold_a_lock_and_abandoned_leases_end) {
    lock_runs runs;
    auto const sum = sum_of_runs(tight_plan, 250, runs);
    std::cout << "locks: runs " << sum.runs << ", hand-overs " << runs.sum.hand_overs
              << " (at least " << runs.hand_overs_least << " in each), abandoned "
              << runs.sum.abandoned << ", lost " << runs.sum.lost << std::endl;
    if (sum.runs < 5) return;  // too few for bounds near the mean
    BOOST_TEST(runs.sum.abandoned >= 10 * sum.runs);
    BOOST_TEST(runs.sum.lost >= sum.runs);
    BOOST_TEST(sum.elections >= 5 * sum.runs);
    BOOST_TEST(sum.snapshots.made >= 5 * sum.runs);
    BOOST_TEST(sum.kills + sum.power_losses >= 2 * sum.runs);
}

BOOST_AUTO_TEST_CASE(a_client_that_counts_from_the_answer_is_caught) {
    sim::campaign c{.shrink_runs = 0, .draws = tight_plan};
    c.go(1, 5, lock_runs{.counts_from_the_answer = true}, [](sim::campaign const&) {});
    BOOST_REQUIRE(c.failed);
    auto const oracle = sim::oracle_of(c.failed->violation);
    BOOST_TEST((oracle == "early end" || oracle == "two holders" || oracle == "tokens"),
               c.failed->violation);
}

// The claim had ended, and a repeated `acquire` has made it again.
BOOST_AUTO_TEST_CASE(a_late_answer_does_not_bring_back_an_old_token) {
    lease_timer timer;
    timer.on_result({"a", "", 1000, 20}, instant{5s});
    timer.on_result({"a", "", 1000, 10}, instant{1s});
    BOOST_TEST(timer.token() == 20U);
}

BOOST_AUTO_TEST_CASE(a_release_wakes_only_its_own_watch_and_the_next) {
    std::string const ids = "abcdefgh";
    locks before;
    context at{};
    at.place.at.index = {1};
    for (char const id : ids) before.apply(locks::acquire{"door", {id}, 1000, {}}, at);
    for (std::size_t i = 0; i != ids.size(); ++i) {
        locks::release const command{"door", {ids[i]}};
        auto after = before;
        after.apply(command, at);
        watch_keys written;
        locks::changed_keys(command, written);
        std::string woken;
        std::string changed;
        for (char const id : ids.substr(1)) {
            locks::turn query{"door", {id}, {}};
            query.ahead = before.answer(query).value().ahead;
            watch_keys read;
            locks::query_keys(query, read);
            if (std::ranges::find_first_of(read.hashes(), written.hashes()) != read.hashes().end())
                woken += id;
            if (encode_value(before.answer(query)) != encode_value(after.answer(query)))
                changed += id;
        }
        BOOST_TEST(woken == changed);
        BOOST_TEST(woken == (i == 0 ? "b" : ids.substr(i, 2)));
    }
}

// The disks are not idle at the end, and the nodes are never in the same state for long.
BOOST_AUTO_TEST_CASE(a_cluster_settles_while_deadlines_go_on_firing) {
    auto o = quorate_test::options(7);
    o.segment_bytes = 8U << 10U;
    o.snapshot_log_bytes = 128U << 10U;
    o.disk = {0ms, 40ms};
    quorate_test::lock_clients::cluster c{1, o};
    c.start_all();
    BOOST_REQUIRE(c.run_while(10s, [&] { return c.leader() != 0; }));
    for (std::uint32_t i = 0; i < 1000; ++i)
        c.write_command(1, locks::acquire{std::to_string(i), "a", 100 + 20 * i, {}});
    for (int i = 0; i < 100; ++i) {  // for several compactions
        c.run_for(20ms);
        c.write_command(1, locks::release{std::string(6000, 'x'), "a"});
    }
    c.settle(2s);
    BOOST_TEST(c.oracle().violation() == "");
    BOOST_TEST(!c.clients().final_machine().expiry.empty());
}

// As a user runs it: with all kinds of faults, membership changes and watchers.
// (rule: snapshots-have-the-time)
// (rule: leaders-stamp-for-deadlines)
BOOST_AUTO_TEST_CASE(a_timed_machine_runs_in_the_usual_plans) {
    std::uint64_t fired = 0;
    auto const sum = sum_of_runs(sim::plan::draw, 50, [&](sim::replay const& r) {
        simulation s{r};
        auto report = s.run();
        if (s.world().clients().final_time().fired) ++fired;
        return report;
    });
    if (5 <= sum.runs) BOOST_TEST(2 * fired > sum.runs);
}

BOOST_AUTO_TEST_CASE(a_timed_machine_runs_with_witnesses) {
    auto const c =
        test::runs_with_witnesses(100, [](sim::replay const& r) { return simulation{r}.run(); });
    BOOST_REQUIRE_MESSAGE(!c.failed,
                          test::told(c, "sim_locks/a_timed_machine_runs_in_the_usual_plans"));
    BOOST_TEST(c.sum.witnesses.blanks >= 10 * (c.sum.runs / 10));
}

BOOST_AUTO_TEST_SUITE_END()
