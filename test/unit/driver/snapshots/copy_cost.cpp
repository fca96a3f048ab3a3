// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/snapshots/copy_cost.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_copy_cost)

using namespace quorate;
using driver::copy_cost;

BOOST_AUTO_TEST_CASE(a_state_in_memory_needs_only_its_snapshot) {
    BOOST_TEST(copy_cost(100, {.state_bytes = 70}) == 100U);
}

BOOST_AUTO_TEST_CASE(a_new_replica_needs_two_copies_unless_both_are_on_another_disk) {
    driver::copy_target to{.is_new_replica = true};
    BOOST_TEST(copy_cost(100, to) == 200U);
    to.has_separate_snapshots = true;
    BOOST_TEST(copy_cost(100, to) == 100U);
    to.is_durable = to.shares_files = true;
    BOOST_TEST(copy_cost(100, to) == 200U);
}

BOOST_AUTO_TEST_CASE(a_database_needs_a_second_copy_or_its_growth_or_nothing_more) {
    driver::copy_target to{.state_bytes = 70, .is_durable = true};
    BOOST_TEST(copy_cost(100, to) == 200U);
    to.loads_in_place = true;
    BOOST_TEST(copy_cost(100, to) == 130U);
    BOOST_TEST(copy_cost(50, to) == 50U);
    to.shares_files = true;
    BOOST_TEST(copy_cost(100, to) == 100U);
}

BOOST_AUTO_TEST_SUITE_END()
