// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/machine/apply_lag.hpp>

BOOST_AUTO_TEST_SUITE(driver_apply_lag)

using namespace quorate;

namespace {

struct lagging_node {
    driver::apply_lag lag{std::chrono::seconds{3}};
    bool is_behind(std::uint64_t applied, std::uint64_t commit, int second) {
        return lag.update({applied}, {commit}, instant{std::chrono::seconds{second}});
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_that_starts_is_behind_until_it_has_caught_up, lagging_node) {
    BOOST_TEST(!is_behind(0, 0, 0));
    BOOST_TEST(is_behind(0, 100, 0));
    lag.on_leader_commit({900});
    BOOST_TEST(is_behind(100, 100, 1));  // its log lacks the rest
    BOOST_TEST(is_behind(800, 950, 2));
    BOOST_TEST(!is_behind(900, 990, 3));
}

BOOST_FIXTURE_TEST_CASE(many_entries_in_flight_are_no_lag, lagging_node) {
    lag.on_leader_commit({1});
    BOOST_TEST(!is_behind(1, 1, 0));
    for (unsigned i = 1; i < 10; ++i)
        BOOST_TEST(!is_behind(i * 1'000'000ULL, (i + 1) * 1'000'000ULL, static_cast<int>(100 + i)));
}

BOOST_FIXTURE_TEST_CASE(a_slow_node_is_behind_until_a_round_is_short_again, lagging_node) {
    lag.on_leader_commit({1});
    BOOST_TEST(!is_behind(1, 1, 0));
    BOOST_TEST(!is_behind(1, 100, 10));
    BOOST_TEST(!is_behind(20, 200, 12));
    BOOST_TEST(is_behind(30, 300, 13));
    BOOST_TEST(is_behind(100, 400, 20));
    BOOST_TEST(is_behind(400, 500, 24));
    BOOST_TEST(!is_behind(500, 510, 25));
}

BOOST_AUTO_TEST_SUITE_END()
