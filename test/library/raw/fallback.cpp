// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/quorums/flexible.hpp>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_fallback)

using namespace quorate;
using namespace raw_rig;

BOOST_AUTO_TEST_CASE(two_of_three_nodes_that_commit_on_all_fall_back) {
    raw_rig::basic_cluster<flexible> c;
    auto const pair = flexible::of({.commit = 2, .elect = 2}, 1, 2);
    c.begin_bootstrap(1, {flexible::of({.commit = 3, .elect = 2}, 1, 2, 3)});
    c.run();
    c.write("a");
    BOOST_REQUIRE(!c[2].raft->fall_back(pair, 1, c.now));
    c.run();
    BOOST_CHECK(c[2].has_ended(1, errc::quorum_in_reach));
    BOOST_CHECK(c[4].raft->fall_back(pair, 1, c.now).code == errc::no_configuration);

    c[3].is_cut_off = true;
    BOOST_REQUIRE(!c[3].raft->fall_back(flexible::of({.commit = 1, .elect = 1}, 3), 1, c.now));
    BOOST_REQUIRE(!c[2].raft->fall_back(pair, 2, c.now));
    BOOST_CHECK(c[2].raft->fall_back(pair, 3, c.now).code == errc::change_in_progress);
    c.run(600);
    BOOST_CHECK(c[3].has_ended(1, errc::no_election_quorum));
    BOOST_REQUIRE(c[2].has_ended(2));
    c.write("b", 2);

    BOOST_REQUIRE(!c[1].raft->fall_back(pair, 1, c.now));  // it is in effect already
    c[3].is_cut_off = false;
    c.run(300);
    BOOST_CHECK(c[1].has_ended(1));
    BOOST_TEST(c[3].state == "ab");
}

BOOST_AUTO_TEST_SUITE_END()
