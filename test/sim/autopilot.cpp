// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Clusters in which every server has an autopilot, and starts with the same list.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/quorums/majority.hpp>
#include <string>
#include <support/seeds.hpp>
#include "piloted_cluster.hpp"
#include "piloted_run.hpp"
#include "ruled_run.hpp"

BOOST_AUTO_TEST_SUITE(sim_autopilot)

namespace {

namespace piloted = quorate_test::piloted;
using piloted::dead_after;
using piloted::stable_after;
using std::chrono::seconds;

/// A majority of listed voters that has committed writes. The unlisted servers have not started.
struct piloted_scene : piloted::piloted_cluster {
    piloted_scene(std::size_t voters, std::size_t unlisted)
        : piloted_cluster{1,
                          {piloted::quorum{quorate::majority{quorate::sim::first_ids(voters)}},
                           voters, voters + unlisted}} {
        for (std::size_t n = 1; n <= voters; ++n) start(n);
        await([&] { return has_cluster(); });
        run_for(stable_after);
    }
    ~piloted_scene() { BOOST_TEST(failure() == ""); }

    template <class Done>
    void await(Done done) {
        BOOST_REQUIRE(run_until(seconds{20}, done));
    }
    void await_entry() {
        await([this, before = entries()] { return entries() != before; });
    }
    void wipe(std::size_t n) {
        c.wipe(n);
        start(n);
    }
    bool is_bound(std::size_t n) { return static_cast<bool>(c.oracle().at(n).staged().cluster); }
    /// Cuts or heals the links of node n to the nodes from `first` on.
    void set_cut(std::size_t n, bool is_cut, std::size_t first = 1) {
        for (auto other = first; other <= c.size(); ++other)
            if (other != n) is_cut ? cut(n, other) : heal(n, other);
    }
};

}  // namespace

// (rule: autopilot-never-worsens)
// (rule: autopilot-keeps-roles)
// (rule: autopilot-keeps-copies)
// (rule: one-failure-margin)
// (rule: servers-join-their-own-list)
// (rule: restored-servers-ask-first)
// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(random_runs_never_get_worse_and_end_in_the_best_state) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default / 4);
    auto const runs = only != 0 ? 1 : (seeds + 4) / 5;
    piloted::tally sum;
    for (auto seed = first; seed < first + runs; ++seed) {
        auto const failure = piloted::piloted_run::run(seed, sum);
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test='sim_autopilot/random*'");
    }
    for (auto const& [what, count] : sum) BOOST_TEST_MESSAGE(what << ": " << count);
    // A run that did nothing proves nothing. Each of these is required once in so many runs.
    piloted::tally const runs_per_case{{"voters readmitted", 5},
                                       {"others readmitted", 15},
                                       {"voters replaced", 10},
                                       {"spares admitted", 5},
                                       {"working voters moved", 50},
                                       {"zones stored", 15},
                                       {"spares removed", 50},
                                       {"witnesses readmitted", 50},
                                       {"former stores readmitted", 50},
                                       {"several seats moved at once", 100},
                                       {"changes given up", 100},
                                       {"changes finished by the next leader", 50},
                                       {"changes by the operator", 10},
                                       {"changes judged without a changed server", 5},
                                       {"pauses", 15},
                                       {"crash loops", 25},
                                       {"disk filled", 5},
                                       {"address given to a second cluster", 25},
                                       {"writes that must be in two zones", 1},
                                       {"experiments on failures_survived", 10},
                                       {"experiments on zones_survived", 15},
                                       {"experiments on disk_losses_survived", 15},
                                       {"experiments on zones_with_only_copy", 100},
                                       {"restores on one server", 25},
                                       {"restores on all servers", 25},
                                       {"restores beside other data", 25},
                                       {"second restores", 25},
                                       {"founder wiped", 15},
                                       {"faults before the first commit", 5},
                                       {"runs that end with a dead voter", 25}};
    if (runs < 50) return;
    for (auto const& [what, share] : runs_per_case)
        BOOST_TEST(runs / share <= sum[what],
                   what << ": " << sum[what] << " in " << runs << " runs");
}

// (rule: served-systems-are-chosen)
// (rule: successors-skip-ahead)
BOOST_AUTO_TEST_CASE(no_write_is_acknowledged_with_less_than_the_owner_asked_for) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default / 4);
    auto const runs = only != 0 ? 1 : (seeds + 9) / 10;
    piloted::tally sum;
    for (auto seed = first; seed < first + runs; ++seed) {
        auto const failure = piloted::ruled_run::run(seed, sum);
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test='sim_autopilot/no_write*'");
    }
    for (auto const& [what, count] : sum) BOOST_TEST_MESSAGE(what << ": " << count);
    if (runs < 20) return;
    for (auto const* const what :
         {"zones corrected", "printed commands followed", "servers returned in the other site",
          "fallbacks", "backups of a fallback restored", "restores", "recoveries",
          "crashes after a recovery"})
        BOOST_TEST(runs / 20 <= sum[what], what << ": " << sum[what] << " in " << runs << " runs");
}

// A run that is short enough for test/mutants/run.
BOOST_AUTO_TEST_CASE(one_run_acknowledges_no_write_with_less_than_was_asked_for) {
    piloted::tally sum;
    BOOST_TEST(piloted::ruled_run::run(2, sum) == "");
}

// The wiped founder reaches each other server only while that one is wiped, too. Its questions to
// the others get no answer and no error, so each has been empty when it answered last.
// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(servers_that_are_empty_in_turn_make_no_second_cluster) {
    piloted_scene s{5, 0};
    s.set_cut(1, true);
    for (std::size_t n = 2; n <= 5; ++n) s.stall_link(1, n, seconds{100});
    s.wipe(1);
    for (int round = 0; round < 2; ++round)
        for (std::size_t n = 2; n <= 5; ++n) {
            s.set_cut(n, true, 2);
            s.wipe(n);
            s.heal(1, n);
            s.stall_link(1, n, {});
            s.run_for(3 * stable_after);
            s.stall_link(1, n, seconds{100});
            s.cut(1, n);
            s.set_cut(n, false, 2);
            s.await([&] { return s.was_admitted(n); });
        }
    BOOST_TEST(!s.is_bound(1));
    for (std::size_t n = 2; n <= 5; ++n) s.stall_link(1, n, {});
    s.settle();
    BOOST_TEST(s.counts["voters readmitted"] == 9U);
}

// No other server has seen the lost configuration, so the second one may have the same position.
// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_founder_that_loses_its_first_configuration_writes_the_current_zones) {
    piloted::layout l{piloted::quorum{quorate::majority::of(1, 2, 3)}, 3, 3};
    l.zones = {"", "a", "b", "b"};
    piloted::piloted_cluster p{1, l};
    p.start_all();
    BOOST_REQUIRE(p.run_until(seconds{20}, [&] { return p.entries() != 0; }));
    for (std::size_t const n : {1U, 3U}) p.c.crash_now(n, quorate::sim::crash::power);
    p.servers.zones[3] = "c";
    p.start_all();
    BOOST_REQUIRE_MESSAGE(p.run_until(seconds{20}, [&] { return p.has_cluster(); }), p.failure());
    BOOST_TEST(p.entries() == 1U);
    BOOST_TEST(p.configuration_at(2).current.placement_of(quorate::node_id{3}).zone == "c");
    p.settle();
    BOOST_TEST(p.failure() == "");
}

// Otherwise the listed servers could return empty, and bootstrap beside the running cluster.
// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(unlisted_spares_get_no_quorum) {
    piloted_scene s{3, 3};
    s.start_all();
    s.await([&] { return s.was_admitted(4) && s.was_admitted(5) && s.was_admitted(6); });
    for (std::size_t n = 1; n <= 2; ++n) {
        s.c.wipe(n);
        s.run_for(4 * dead_after);
    }
    BOOST_TEST(s.counts["voters replaced"] == 1U);
    s.settle();
}

// All voters are lost here, but a spare still has the data.
// (rule: one-command-one-cluster)
// (rule: autopilot-leaves-lost-quorums)
BOOST_AUTO_TEST_CASE(wiped_listed_servers_yield_to_an_unlisted_member) {
    piloted_scene s{3, 1};
    s.start(4);
    s.await([&] { return s.is_ready(4); });
    auto const entries = s.entries();
    for (std::size_t n = 1; n <= 3; ++n) s.wipe(n);
    s.run_for(4 * dead_after);
    for (std::size_t n = 1; n <= 3; ++n) BOOST_TEST((s.c.started(n) && !s.is_bound(n)));
    BOOST_TEST(s.entries() == entries);
}

// No single move helps here. Random runs rarely draw such a cluster.
BOOST_AUTO_TEST_CASE(a_zone_with_four_of_five_seats_loses_two_at_once) {
    piloted::layout l{piloted::quorum{quorate::majority::of(1, 2, 3, 4, 5)}, 7, 7};
    l.zones = {"", "a", "a", "a", "a", "b", "c", "d"};
    piloted::piloted_cluster p{1, l};
    p.settle();
    BOOST_TEST(p.failure() == "");
    BOOST_TEST(p.counts["several seats moved at once"] == 1U);
}

// The voter misses too few heartbeats to count as silent.
// (rule: half-dead-is-dead)
BOOST_AUTO_TEST_CASE(a_voter_that_restarts_at_once_after_each_crash_is_replaced) {
    piloted_scene s{3, 1};
    s.start(4);
    s.await([&] { return s.is_ready(4); });
    for (int crashes = 0; crashes < 10; ++crashes) {
        s.c.crash_now(3, quorate::sim::crash::process);
        s.run_for(stable_after / 50);
        s.start(3);
        s.run_for(stable_after / 2);
    }
    BOOST_TEST(s.counts["voters replaced"] == 1U);
}

// The stalled followers answer heartbeats, and have every committed entry.
BOOST_AUTO_TEST_CASE(a_cluster_that_cannot_commit_reports_no_margin) {
    piloted_scene s{3, 0};
    BOOST_REQUIRE(s.c.status(1).autopilot->failures_survived == 1U);
    for (std::size_t const n : {2U, 3U}) s.stall_disk(n, dead_after);
    s.run_for(piloted::detection);
    BOOST_TEST(s.c.status(1).autopilot->failures_survived == 0U);
    s.run_for(dead_after);
    BOOST_TEST(s.c.status(s.leader()).autopilot->failures_survived == 1U);
}

// (rule: one-failure-margin)
BOOST_AUTO_TEST_CASE(followers_that_refuse_each_other_lower_the_margin) {
    for (std::size_t const voters : {3U, 5U}) {
        piloted_scene s{voters, 0};
        BOOST_REQUIRE(s.leader() == 1U);
        auto const margin = [&] { return s.c.status(1).autopilot->failures_survived; };
        s.refuse(2, 3, dead_after);
        s.run_for(piloted::silence_notice);
        BOOST_TEST(margin() == voters / 2 - 1);
        s.run_for(dead_after);
        BOOST_TEST(margin() == voters / 2);
        s.refuse(2, 3, dead_after);
        s.run_for(piloted::silence_notice);
        if (margin() != 0) test_claim(s, {"failures_survived", quorate::slot_set::first(1)});
    }
}

// Reads for the wiped follower become due during the measurements. `run_for` detects a busy loop.
BOOST_AUTO_TEST_CASE(a_leader_sleeps_while_its_slow_disk_is_measured) {
    piloted_scene s{3, 0};
    for (int i = 0; i < 30; ++i) s.c.outcome(s.c.write(1, 100'000), seconds{1});
    s.c.set_disk_latency(1, {stable_after / 5, stable_after / 5});
    s.wipe(3);
    s.run_for(seconds{5});
}

// (rule: spares-join-after-the-commit)
BOOST_AUTO_TEST_CASE(a_spare_whose_admission_is_truncated_is_admitted_again) {
    piloted_scene s{3, 1};
    auto const old = s.c.leader();
    s.start(4);
    s.await_entry();
    BOOST_REQUIRE(s.configuration_at(old).current.find(quorate::node_id{4}));
    for (std::size_t n = 1; n <= 3; ++n)
        if (n != old) {
            s.cut(old, n);
            s.cut(4, n);
        }
    s.run_for(dead_after);
    BOOST_TEST(!s.is_bound(4));
    for (std::size_t n = 1; n <= 3; ++n) s.heal(old, n);
    s.cut(4, old);
    s.await([&] { return !s.configuration_at(old).current.find(quorate::node_id{4}); });
    s.settle();
    BOOST_TEST(s.counts["spares admitted"] == 2U);
}

// (rule: ready-after-the-admission)
BOOST_AUTO_TEST_CASE(a_wiped_voter_is_not_ready_until_its_readmission_is_committed) {
    piloted_scene s{3, 0};
    BOOST_REQUIRE(s.c.leader() == 1U);
    s.wipe(3);
    s.await_entry();
    s.stall_disk(2, stable_after);
    s.await([&] { return s.c.status(3).leader && s.c.oracle().configuration_at(3); });
    BOOST_TEST(s.c.status(3).joining);
    s.await([&] { return s.is_ready(3); });
    BOOST_TEST(s.was_admitted(3));
    // A rolling restart goes on at this moment.
    s.wipe(2);
    s.settle();
    BOOST_TEST(s.counts["voters readmitted"] == 2U);
}

BOOST_AUTO_TEST_SUITE_END()
