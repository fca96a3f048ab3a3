// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The history against which reads by age are checked.

#include <boost/test/unit_test.hpp>
#include <quorate/sim/cluster.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_aged_reads)

using namespace quorate;

BOOST_AUTO_TEST_CASE(the_cluster_remembers_when_each_write_was_acknowledged) {
    quorate_test::scene s{1};
    auto const first = s.c.world().now();
    BOOST_REQUIRE(s.written_at(s.leader()) == sim::ending::applied);
    auto const second = s.c.world().now();
    // The newest time is asked for first: that must not make the cluster forget older ones.
    BOOST_TEST(s.c.known_at(second) == 2U);
    BOOST_TEST(s.c.known_at(second - duration{1}) == 1U);
    BOOST_TEST(s.c.known_at(first) == 1U);
    BOOST_TEST(s.c.known_at(first - duration{1}) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
