// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <protocol/laws/snapshots.hpp>

BOOST_AUTO_TEST_SUITE(laws_snapshots)

using namespace quorate;
using namespace ::laws;

BOOST_AUTO_TEST_CASE(a_log_begins_behind_what_is_committed_and_in_a_snapshot) {
    BOOST_TEST(base_is_covered({}, {}, {}) == "");
    BOOST_TEST(base_is_covered({3}, {3}, {3}) == "");
    BOOST_TEST(base_is_covered({3}, {5}, {4}) == "");
    BOOST_TEST(base_is_covered({3}, {2}, {4}) ==
               "has compacted its log up to entry 3, but has committed only up to 2");
    BOOST_TEST(base_is_covered({3}, {5}, {2}) ==
               "has compacted its log up to entry 3, which no snapshot covers");
}

BOOST_AUTO_TEST_CASE(who_has_arrived_stays_so) {
    BOOST_TEST(arrival_is_kept(false, false) == "");
    BOOST_TEST(arrival_is_kept(false, true) == "");
    BOOST_TEST(arrival_is_kept(true, true) == "");
    BOOST_TEST(arrival_is_kept(true, false) == "forgets that it had caught up after joining");
}

BOOST_AUTO_TEST_SUITE_END()
