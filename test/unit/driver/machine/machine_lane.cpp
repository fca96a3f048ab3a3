// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>

BOOST_AUTO_TEST_SUITE(driver_machine_lane)

using namespace quorate;

// The store may drop only what is behind the newest bytes that followers may still ask for.
BOOST_AUTO_TEST_CASE(keeps_the_newest_bytes_in_memory) {
    driver::apply_cursor at{100};
    at.start_at({7});
    at.advance({8}, 60);
    at.advance({9}, 40);
    BOOST_TEST(!at.releasable());
    at.advance({11}, 1);
    BOOST_TEST(at.releasable().value == 8u);
    BOOST_TEST(!at.releasable());
    at.advance({12}, 500);
    BOOST_TEST(at.releasable().value == 12u);
    BOOST_TEST(at.applied().value == 12u);
}

BOOST_AUTO_TEST_CASE(keeps_only_a_reserve_of_what_nobody_needs) {
    constexpr std::uint64_t part = 200U << 10U;
    driver::apply_cursor at{16U << 20U};
    for (std::uint64_t i = 1; i <= 10; ++i) at.advance({i}, part);
    BOOST_TEST(!at.releasable());
    BOOST_TEST(at.releasable({3}).value == 3u);  // a follower lacks entry 4
    BOOST_TEST(at.releasable({10}).value == 8u);
    BOOST_TEST(!at.releasable({10}));
}

// A batch in which nothing was due leaves nothing to drop later.
BOOST_AUTO_TEST_CASE(a_turn_without_entries_retains_nothing) {
    driver::apply_cursor at{0};
    at.start_at({7});
    at.advance({7}, 0);
    BOOST_TEST(!at.releasable());
    BOOST_TEST(at.applied().value == 7u);
}

BOOST_AUTO_TEST_SUITE_END()
