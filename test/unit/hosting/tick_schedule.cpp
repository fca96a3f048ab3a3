// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/hosting/detail/tick_schedule.hpp>

BOOST_AUTO_TEST_SUITE(hosting_tick_schedule)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// The first tick has come at 1 s, and has sent a pulse.
struct started_host {
    started_host() {
        ticks.start(instant{1s});
        BOOST_TEST(schedule(false, 1s) == 1000);
        ticks.on_tick(instant{1s});
        ticks.on_pulse_sent(instant{1s});
    }
    /// Returns the new time of the timer in milliseconds, or -1 if it is unchanged.
    duration::rep schedule(bool has_waiting_groups, duration now) {
        auto const at = ticks.needed_tick(has_waiting_groups);
        return at ? ticks.schedule(*at, instant{now}).time_since_epoch() / 1ms : -1;
    }

    hosting::tick_schedule ticks{100ms};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(waiting_groups_bring_the_next_tick_forward, started_host) {
    BOOST_TEST(schedule(false, 1s) == 1100);
    BOOST_TEST(schedule(false, 1001ms) == -1);
    BOOST_TEST(schedule(true, 1002ms) == 1010);
    BOOST_TEST(schedule(false, 1003ms) == -1);
    BOOST_TEST(ticks.on_tick(instant{1010ms}).elapsed / 1ms == 10);
    BOOST_TEST(schedule(false, 1010ms) == 1100);
}

BOOST_FIXTURE_TEST_CASE(a_tick_is_not_late_when_it_is_scheduled, started_host) {
    BOOST_TEST(schedule(true, 1050ms) == 1050);
    BOOST_TEST(ticks.overdue(instant{1053ms}) / 1ms == 3);
}

BOOST_FIXTURE_TEST_CASE(a_pause_of_the_host_does_not_count_as_elapsed_time, started_host) {
    schedule(true, 1s);
    auto const late = ticks.on_tick(instant{5s});
    BOOST_TEST(late.delay / 1ms == 3990);
    BOOST_TEST(late.elapsed / 1ms == 10);
    schedule(false, 9s);
    BOOST_TEST(ticks.on_tick(instant{9s}).elapsed / 1ms == 100);
}

BOOST_AUTO_TEST_SUITE_END()
