// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Random runs of fleets. `simulate --fleet` runs more of them, and replays one.

#include <boost/test/unit_test.hpp>
#include <quorate/sim/campaign.hpp>
#include <tools/simulate/fleet_simulation.hpp>

extern template quorate::sim::report quorate::sim::run_fleet<>(replay const&);

BOOST_AUTO_TEST_SUITE(sim_fleet_seeds)

using namespace quorate;

BOOST_AUTO_TEST_CASE(no_oracle_objects_and_the_seeds_reach_everything) {
    sim::campaign c{.shrink_runs = 50, .draws = sim::draw_fleet};
    c.go(1, 48, sim::run_fleet<>, [](sim::campaign const&) {});
    BOOST_REQUIRE_MESSAGE(!c.failed, (c.failed ? describe(*c.failed) : ""));
    BOOST_TEST(c.passed());
    for (auto const& [name, count] : sim::fleet_counts::counters())
        BOOST_TEST((c.sum.fleet.*count) != 0U, name << " is reached");
    BOOST_TEST(c.sum.snapshots.installed != 0U);
    BOOST_TEST(c.sum.aged_reads.all != 0U);
    BOOST_TEST(c.sum.direct.confirmed != 0U);
    for (auto const what : {sim::fault::kill, sim::fault::lose_power, sim::fault::fail_at_disk,
                            sim::fault::pause, sim::fault::mute, sim::fault::break_sync})
        BOOST_TEST(c.sum.struck[static_cast<std::size_t>(what)] != 0U, to_string(what));
}

// (rule: witness-trails)
BOOST_AUTO_TEST_CASE(groups_with_a_witness_host_commit_and_rest) {
    sim::campaign c{.shrink_runs = 50, .draws = sim::draw_fleet, .with_witnesses = true};
    c.go(1, 8, sim::run_fleet<>, [](sim::campaign const&) {});
    BOOST_REQUIRE_MESSAGE(!c.failed, (c.failed ? describe(*c.failed) : ""));
    BOOST_TEST(c.sum.fleet.rests != 0U);
    BOOST_TEST(c.sum.witnesses.leaned_on != 0U);
    BOOST_TEST(c.sum.witnesses.heads != 0U);
    BOOST_TEST(c.sum.witnesses.changes != 0U);
}

// The leader's disk hangs for 7 election timeouts, and its log is the newest.
BOOST_AUTO_TEST_CASE(the_wait_after_a_long_sync_counts_as_part_of_the_fault) {
    auto const run = sim::parse_replay(
        "52077:7,8,9:no_loss,no_duplicates,no_stragglers,fast_cpu,fast_disk,true_clocks,"
        "small_commands,wide_bounds",
        0, sim::draw_fleet);
    BOOST_REQUIRE(run);
    BOOST_TEST(sim::run_fleet(*run).violation == "");
}

// A vote request makes a replica join. The replica reaches its sender only when the group rests.
BOOST_AUTO_TEST_CASE(a_resting_replica_does_not_repeat_the_message_that_made_it_join) {
    auto const run = sim::parse_replay("2036:0,2,3,4,5:no_duplicates", 0, sim::draw_fleet);
    BOOST_REQUIRE(run);
    BOOST_TEST(sim::run_fleet(*run).violation == "");
}

BOOST_AUTO_TEST_CASE(a_seed_replays_bit_for_bit) {
    auto const first = sim::run_fleet({7});
    BOOST_TEST(sim::run_fleet({8}).trace != first.trace);
    BOOST_TEST(sim::run_fleet({7}).trace == first.trace);
}

BOOST_AUTO_TEST_SUITE_END()
