// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/hosting/detail/link_distances.hpp>

BOOST_AUTO_TEST_SUITE(hosting_link_distances)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// The clock of host 2 is an hour ahead, and its pulses leave 70 ms after those of host 1 arrive.
struct two_hosts {
    /// Returns the distance that host 1 then has, in milliseconds.
    auto exchange(duration round_trip, int times = 1, bool has_backlog = false) {
        for (int i = 0; i < times; ++i) {
            messages::heartbeat there;
            messages::heartbeat back;
            first.stamp({2}, there, now);
            second.on_pulse({1}, there, (now += round_trip / 2) + 1h, false);
            second.stamp({1}, back, (now += 70ms) + 1h);
            first.on_pulse({2}, back, now += round_trip / 2, has_backlog);
        }
        return first.longest() / 1ms;
    }

    hosting::link_distances first;
    hosting::link_distances second;
    instant now{1s};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_distance_falls_at_once_and_rises_only_without_a_backlog, two_hosts) {
    BOOST_TEST(exchange(100ms) == 100);
    BOOST_TEST(exchange(2ms) == 2);
    BOOST_TEST(exchange(300ms, 100, true) == 2);
    BOOST_TEST(exchange(80ms) == 2);
    BOOST_TEST(exchange(90ms, 4) == 80);
    first.on_link_changed({2});
    BOOST_TEST(first.longest().count() == 0);
    BOOST_TEST(exchange(300ms, 10, true) == 80);
    first.forget({2});
    BOOST_TEST(first.longest().count() == 0);
}

BOOST_FIXTURE_TEST_CASE(missing_or_impossible_times_give_no_distance, two_hosts) {
    first.on_pulse({2}, {}, now, false);
    for (auto const echo : {0ULL, 5'000'000'000ULL, 1ULL << 63U, ~0ULL << 40U})
        first.on_pulse({2}, {{1}, 0, {echo}}, now, false);
    BOOST_TEST(first.longest().count() == 0);
}

BOOST_FIXTURE_TEST_CASE(the_first_pulse_of_a_link_is_not_echoed, two_hosts) {
    first.on_pulse({2}, {}, now, false);
    messages::heartbeat back;
    first.stamp({2}, back, now + 100ms);
    BOOST_TEST(!back.commit);
}

BOOST_AUTO_TEST_SUITE_END()
