// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <programs/kv/server/clock_watch.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_clock_watch)

BOOST_AUTO_TEST_CASE(it_says_once_that_this_machine_has_a_wrong_clock) {
    constexpr std::int64_t now = 1'800'000'000'000;
    kv::clock_watch clocks;
    BOOST_TEST(clocks.look(now + 2'000, now).empty());
    BOOST_TEST(clocks.look(now - 2'000, now).empty());
    BOOST_TEST(clocks.look(now - 10'000, now).starts_with("this host's clock is 10 s behind "));
    BOOST_TEST(clocks.look(now - 10'000, now + 600'000).starts_with("this host's clock is 610"));
    BOOST_TEST(clocks.look(now - 610'001, now).empty());
    BOOST_TEST(clocks.look(now + 90'000, now).starts_with("this host's clock is 90 s ahead of"));
    BOOST_TEST(clocks.look(now, now) == "this host's clock agrees with the cluster's time again");
    BOOST_TEST(clocks.look(now, now).empty());
}

BOOST_AUTO_TEST_SUITE_END()
