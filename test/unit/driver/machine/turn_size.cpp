// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/machine/turn_size.hpp>

BOOST_AUTO_TEST_SUITE(driver_turn_size)

using namespace std::chrono_literals;
using quorate::driver::turn_size;

// Two groups that take turns on a slow disk would each wait for two syncs.
BOOST_AUTO_TEST_CASE(a_slow_disk_gets_whole_batches) {
    turn_size size;
    BOOST_TEST(size.entries(5000) == 1024U);
    size.on_synced(5ms);
    BOOST_TEST(size.entries(5000) == 1024U);
}

BOOST_AUTO_TEST_CASE(a_fast_disk_gets_groups_without_a_small_remainder) {
    turn_size size;
    size.on_synced(200us);
    BOOST_TEST(size.entries(400) == 200U);
    BOOST_TEST(size.entries(399) == 1024U);
    size.on_synced(0us);
    BOOST_TEST(size.entries(1024) == 128U);
}

BOOST_AUTO_TEST_CASE(one_slow_sync_changes_little_and_many_restore_whole_batches) {
    turn_size size;
    size.on_synced(100us);
    size.on_synced(1s);
    BOOST_TEST(size.entries(1024) < 140U);
    for (int i = 0; i < 70; ++i) size.on_synced(2ms);
    BOOST_TEST(size.entries(5000) == 1024U);
}

BOOST_AUTO_TEST_CASE(overlapping_syncs_allow_smaller_groups_unless_the_disk_is_very_slow) {
    turn_size size;
    size.on_overlap();
    size.on_synced(9ms);
    BOOST_TEST(size.entries(5000) == 1024U);
    size.on_synced(2400us);
    BOOST_TEST(size.entries(1024) == 300U);
    size.on_synced(600us);
    BOOST_TEST(size.entries(1024) == 256U);
    size.on_synced(200us);
    BOOST_TEST(size.entries(1024) == 200U);
    for (int i = 0; i < 5000; ++i) size.on_synced(2ms);  // without overlap
    BOOST_TEST(size.entries(5000) == 1024U);
}

BOOST_AUTO_TEST_SUITE_END()
