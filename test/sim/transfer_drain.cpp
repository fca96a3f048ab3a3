// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The option drain_before_transfer, which no seed draws. QUORATE_FIRST_SEED and QUORATE_SEEDS
// select the seeds of the random runs, of which clusters run a tenth and fleets a two-hundredth.

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/sim/campaign.hpp>
#include <support/seeds.hpp>
#include <tools/simulate/fleet_simulation.hpp>
#include "failing_run.hpp"
#include "scene.hpp"

extern template quorate::sim::report quorate::sim::run_fleet<>(replay const&);

BOOST_AUTO_TEST_SUITE(sim_transfer_drain)

using namespace quorate;
using quorate_test::scene;
using std::chrono::milliseconds;

namespace {

/// The seed's plan with the option, and with many more requests for a transfer.
sim::plan draining_cluster(std::uint64_t seed, std::size_t nodes) {
    auto p = sim::plan::draw(seed, nodes);
    p.cluster.drain_before_transfer = true;
    sim::fault_weights only{};
    only[static_cast<std::size_t>(sim::fault::transfer)] = 1;
    sim::random dice{seed ^ 0xD7A1U};
    for (auto const& s : sim::draw_strikes(dice, only, p.cluster.nodes, milliseconds{500}, p.chaos,
                                           milliseconds{250}))
        p.strikes.push_back(s);
    return p;
}

/// Groups transfer their leadership to preferred members, and when a host stops.
sim::plan draining_fleet(std::uint64_t seed, std::size_t) {
    auto p = sim::draw_fleet(seed);
    p.cluster.drain_before_transfer = true;
    return p;
}

template <class Run>
sim::report sum_of_runs(sim::planner draws, std::uint64_t share, Run run) {
    auto c = test::new_campaign();
    c.draws = draws;
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default);
    c.go(test::from_environment("QUORATE_FIRST_SEED", 1), 1 + seeds / share, run,
         [](sim::campaign const&) {});
    BOOST_REQUIRE_MESSAGE(!c.failed, (c.failed ? describe(*c.failed) : ""));
    BOOST_TEST_MESSAGE(describe(c.sum));
    return c.sum;
}

/// Transfers the leadership, or stops the leader, while clients write at all nodes. Returns the
/// number of writes whose outcome is unknown.
std::uint64_t unknown_writes(std::uint64_t seed, bool drains, bool stops) {
    auto o = quorate_test::options();
    o.drain_before_transfer = drains;
    std::optional<error_code> result;
    scene s{seed, o};
    s.c.run_for(milliseconds{1000});
    auto const old = s.leader();
    auto const write_for = [&](duration time) {
        for (auto const end = s.c.world().now() + time; s.c.world().now() < end;) {
            for (std::size_t n = 1; n <= s.c.size(); ++n) s.c.write(n);
            s.c.run_for(milliseconds{2});
        }
    };
    write_for(milliseconds{30});
    auto const done = [&](error_code ec) { result = ec; };
    if (stops) s.c.stop(old);
    else s.c.node(old).async_transfer_leadership(node_id{s.follower()}, done);
    write_for(o.core.election_timeout / 3);  // the drain ends long before its time limit
    BOOST_TEST((stops ? s.c.gave_up(old) : result == error_code{}));
    BOOST_TEST((s.c.leader() != 0 && s.c.leader() != old));
    s.c.run_for(milliseconds{2000});
    auto const unknown = s.c.clients().counts().unknown;
    s.settle();
    return unknown;
}

}  // namespace

// (rule: transfer-drains-writes)
BOOST_AUTO_TEST_CASE(without_faults_no_write_ends_as_unknown) {
    for (bool const stops : {false, true}) {
        std::uint64_t without_drain = 0;
        for (std::uint64_t seed = 1; seed <= test::stories(10); ++seed) {
            BOOST_TEST(unknown_writes(seed, true, stops) == 0U,
                       "seed " << seed << ", stops " << stops);
            without_drain += unknown_writes(seed, false, stops);
        }
        BOOST_TEST(without_drain != 0U);
    }
}

BOOST_AUTO_TEST_CASE(clusters_complete_every_transfer_and_call_under_faults) {
    auto const sum = sum_of_runs(draining_cluster, 10,
                                 [](sim::replay const& r) { return sim::simulation{r}.run(); });
    BOOST_TEST(sum.struck[static_cast<std::size_t>(sim::fault::transfer)] >= sum.runs);
}

BOOST_AUTO_TEST_CASE(fleets_recover_and_rest) {
    BOOST_TEST(sum_of_runs(draining_fleet, 200, sim::run_fleet<>).fleet.rests != 0U);
}

// Host 3 answers the creator 1 as a joiner, and then gets a call to create the same group. Host 1
// hears of that only after it has met all members (rule: one-creation-at-a-time).
BOOST_AUTO_TEST_CASE(a_joiner_that_has_answered_a_creator_makes_no_second_group) {
    auto run = sim::parse_replay(
        "12032:0,1,2,3:no_loss,no_duplicates,fast_cpu,true_clocks,one_client,small_commands,"
        "wide_bounds");
    BOOST_REQUIRE(run);
    run->draws = draining_fleet;
    BOOST_TEST(sim::run_fleet<>(*run).violation == "");
}

BOOST_AUTO_TEST_SUITE_END()
