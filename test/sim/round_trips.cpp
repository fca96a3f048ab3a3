// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Counts how often an operation crosses a long link, in virtual time.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/sim/cluster.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_round_trips)

using namespace quorate;
using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

constexpr duration one_way = milliseconds{50};

/// Only the leader and one follower are close to each other.
struct distant_nodes : quorate_test::scene {
    std::size_t head = leader();
    std::size_t distant = follower(1);

    explicit distant_nodes(std::size_t nodes) : scene{1, quorate_test::options(nodes)} {
        slot_set close;
        close.insert(head - 1);
        close.insert(follower() - 1);
        c.net().calm(close);
        c.net().faults.delay_least = c.net().faults.delay_most = one_way;
        c.run_for(seconds{1});
    }
    /// For an operation that has just begun. A round trip is two crossings.
    std::int64_t crossings(std::uint64_t operation) {
        auto const began = c.world().now();
        BOOST_REQUIRE(c.outcome(operation, seconds{5}) == sim::ending::applied);
        return (c.world().now() - began + one_way / 2) / one_way;
    }
};

}  // namespace

// (rule: read-round-comes-after)
BOOST_AUTO_TEST_CASE(a_read_at_a_follower_takes_one_round_trip_beside_other_reads) {
    distant_nodes s{3};
    s.isolate(s.follower());
    s.c.read(s.distant);
    s.c.run_for(one_way / 5);
    BOOST_TEST(s.crossings(s.c.read(s.distant)) == 2);
}

BOOST_AUTO_TEST_CASE(a_read_takes_a_second_round_trip_only_if_the_quorum_needs_it) {
    distant_nodes five{5};
    BOOST_TEST(five.crossings(five.c.read(five.distant)) == 2);
    five.isolate(five.follower());
    BOOST_TEST(five.crossings(five.c.read(five.distant)) == 4);
}

// (rule: commit-needs-no-acknowledgement)
BOOST_AUTO_TEST_CASE(a_distant_follower_applies_half_a_round_trip_after_the_commit) {
    distant_nodes s{3};
    for (int i = 0; i < 10; ++i) {
        BOOST_TEST(s.crossings(s.c.write(s.head, 8)) == 0);
        at_least const written{s.c.node(s.head).seen()};
        BOOST_TEST(s.crossings(s.c.read(s.distant, written, 0)) == 1);
    }
}

BOOST_AUTO_TEST_SUITE_END()
