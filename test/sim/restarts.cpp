// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How long restarts and stops take (rule: restart-needs-every-voter).

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/sim/cluster.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_restarts)

namespace {

namespace sim = quorate::sim;
using quorate_test::scene;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds election_timeout{2};

/// Two to five nodes, depending on the seed.
sim::cluster_options options_of(std::uint64_t seed) {
    auto o = quorate_test::options(2 + (seed % 4));
    o.core.election_timeout = election_timeout;
    o.core.heartbeat_interval = milliseconds{100};
    return o;
}

std::vector<std::size_t> followers_of(scene& s) {
    std::vector<std::size_t> all;
    for (std::size_t n = 1; n <= s.c.size(); ++n)
        if (n != s.leader()) all.push_back(n);
    return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(after_a_power_failure_of_all_nodes_one_election_follows_at_once) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        scene s{seed, options_of(seed)};
        sim::random dice{seed};
        auto const leader = s.leader();
        auto const term = s.c.status(leader).term;
        for (int i = 0; i < 5; ++i) {  // so that the logs differ
            s.c.write(leader);
            s.c.run_for(milliseconds{dice.below(3)});
        }
        for (std::size_t n = 1; n <= s.c.size(); ++n) s.c.crash_now(n, sim::crash::power);
        for (std::size_t n = 1; n <= s.c.size(); ++n) {
            s.c.start(1 + ((n + seed / 4) % s.c.size()));
            s.c.run_for(milliseconds{dice.below(30)});
        }
        BOOST_REQUIRE(s.c.run_while(milliseconds{500}, [&] { return s.c.leader() != 0; }));
        BOOST_TEST(s.write_succeeds(s.leader()));
        BOOST_TEST(s.c.status(s.leader()).term.value == term.value + 1);
    }
}

// The followers are a quorum, and meet each other long before they hear the leader.
BOOST_AUTO_TEST_CASE(restarted_followers_never_depose_their_leader) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        scene s{seed, options_of(seed)};
        sim::random dice{seed};
        auto const leader = s.leader();
        auto const term = s.c.status(leader).term;
        auto const followers = followers_of(s);
        s.c.run_for(milliseconds{200});  // all logs are equal
        s.c.pause(leader, milliseconds{dice.below(800)});
        for (auto const n : followers) s.c.crash_now(n, sim::crash::process);
        for (auto const n : followers) s.c.start(n);
        s.c.run_for(3 * election_timeout);
        BOOST_TEST(s.c.leader() == leader);
        BOOST_TEST(s.c.status(leader).term.value == term.value);
    }
}

BOOST_AUTO_TEST_CASE(a_voter_that_stays_down_delays_the_election_only_by_the_timeout) {
    for (std::uint64_t seed = 1; seed <= 40; seed += 4) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        scene s{seed, options_of(seed)};
        for (std::size_t n = 1; n <= 3; ++n) s.c.crash_now(n, sim::crash::power);
        for (std::size_t n = 1; n <= 2; ++n) s.c.start(n);
        BOOST_TEST(!s.c.run_while(election_timeout, [&] { return s.c.leader() != 0; }));
        BOOST_TEST(
            s.c.run_while(election_timeout + milliseconds{200}, [&] { return s.c.leader() != 0; }));
    }
}

BOOST_AUTO_TEST_CASE(a_leader_does_not_wait_for_a_successor_that_has_stopped) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        scene s{seed, options_of(seed)};
        auto const leader = s.leader();
        for (auto const n : followers_of(s)) s.c.stop(n);
        s.c.stop(leader);
        BOOST_TEST(s.c.run_while(milliseconds{200}, [&] {
            return !s.c.alive(leader) || s.c.status(leader).state == quorate::run_state::stopped;
        }));
    }
}

BOOST_AUTO_TEST_SUITE_END()
