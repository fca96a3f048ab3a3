// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/hosting/detail/disk_watch.hpp>

BOOST_AUTO_TEST_SUITE(hosting_disk_watch)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::disk_health;
using hosting::disk_watch;

namespace {

/// Returns the result of the last check.
disk_health check_each_second(disk_watch& w, duration first, duration last) {
    for (auto at = first; at < last; at += 1s) w.check(instant{at});
    return w.check(instant{last});
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_long_call_makes_the_disk_slow_for_a_while) {
    disk_watch w{1s};
    w.begin_call(instant{});
    BOOST_TEST((w.check(instant{249ms}) == disk_health::good));
    w.end_call(instant{250ms});
    BOOST_TEST((w.check(instant{3249ms}) == disk_health::slow));
    BOOST_TEST((w.check(instant{3250ms}) == disk_health::good));
}

BOOST_AUTO_TEST_CASE(
    a_hung_disk_recovers_with_the_next_call_and_doubles_the_limit_until_it_is_good) {
    disk_watch w{1s};
    w.begin_call(instant{});
    BOOST_TEST((check_each_second(w, 1s, 9s) == disk_health::slow));
    BOOST_TEST((w.check(instant{10s}) == disk_health::hung));
    w.end_call(instant{50s});
    w.begin_call(instant{50s});
    BOOST_TEST((w.check(instant{50s}) == disk_health::hung));
    w.end_call(instant{51s});
    w.begin_call(instant{51s});
    BOOST_TEST((check_each_second(w, 52s, 70s) == disk_health::slow));
    BOOST_TEST((w.check(instant{71s}) == disk_health::hung));
    w.end_call(instant{72s});
    BOOST_TEST((w.check(instant{72s}) == disk_health::slow));
    BOOST_TEST((w.check(instant{75s}) == disk_health::good));
    w.begin_call(instant{80s});
    BOOST_TEST((check_each_second(w, 81s, 90s) == disk_health::hung));
}

BOOST_AUTO_TEST_CASE(a_pause_of_the_process_is_not_a_hang) {
    disk_watch w{1s};
    w.begin_call(instant{});
    BOOST_TEST((check_each_second(w, 60s, 68s) == disk_health::slow));
    BOOST_TEST((w.check(instant{69s}) == disk_health::hung));
}

BOOST_AUTO_TEST_CASE(counted_calls_hang_only_while_none_of_them_ends) {
    disk_watch w{1s};
    for (std::uint32_t second = 0; second != 30; ++second) {
        instant const now{second * 1s};
        w.count_calls(100, second, now);
        BOOST_TEST((w.check(now) != disk_health::hung));
    }
    for (std::uint32_t second = 30; second != 40; ++second) {
        instant const now{second * 1s};
        w.count_calls(100, 29, now);
        BOOST_TEST((w.check(now) == disk_health::hung) == (second == 39));
    }
    w.count_calls(100, 100, instant{40s});
    BOOST_TEST((w.check(instant{43s}) == disk_health::good));
}

BOOST_AUTO_TEST_SUITE_END()
