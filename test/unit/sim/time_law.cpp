// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/sim/detail/time_law.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(sim_time_law)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// A log whose first stamp was appended after a second.
struct timed_log {
    sim::time_law law;
    log_id last{{1}, {1}};

    explicit timed_log(sim::clock_errors errors = {}) : law{errors} {
        BOOST_TEST(stamp(0s, 1s) == "");
    }
    std::string stamp(duration time, duration appended) {
        last.index = next(last.index);
        return law.on_stamp(last, cluster_time{time}, instant{appended});
    }
    void command(duration proposed) {
        last.index = next(last.index);
        law.on_command(last.index, instant{proposed});
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_number_tells_the_time_of_a_stamp) {
    for (auto const time : {cluster_time{}, cluster_time{5s}, cluster_time::max()})
        BOOST_CHECK(sim::time_in(sim::number_of_time_stamp(time)) == time);
    BOOST_TEST(!sim::time_in(17));
}

BOOST_AUTO_TEST_CASE(the_time_begins_at_0_and_never_goes_back) {
    BOOST_TEST(sim::time_law{}.on_stamp({{1}, {2}}, cluster_time{1ms}, instant{1s}) ==
               "O26: the time stamp at index 2 is the first, but not 0");
    timed_log log;
    BOOST_TEST(log.stamp(5ms, 2s) == "");
    BOOST_TEST(log.stamp(5ms, 2s) == "");
    BOOST_TEST(log.stamp(4ms, 3s) ==
               "O26: the time stamp at index 5 sets the time back by 1000 us");
}

BOOST_AUTO_TEST_CASE(time_that_was_lost_cannot_be_made_up) {
    timed_log log;
    BOOST_TEST(log.stamp(1s, 5s) == "");
    BOOST_TEST(log.stamp(2s, 6s) == "");
    BOOST_TEST(log.stamp(3001ms, 7s) ==
               "O26: the time stamp at index 5 is 999 us ahead of the real time that has passed "
               "since entry 4");
}

BOOST_AUTO_TEST_CASE(a_command_must_not_see_an_old_stamp) {
    timed_log log;
    log.command(1050ms);
    BOOST_TEST(log.stamp(1s, 2s) != "");
}

BOOST_AUTO_TEST_CASE(clocks_may_be_as_wrong_as_the_options_say) {
    BOOST_TEST(timed_log{{.drift_ppm = 50'000}}.stamp(1050ms, 2s) == "");
    BOOST_TEST(timed_log{{.drift_ppm = 50'000}}.stamp(1051ms, 2s) != "");
    BOOST_TEST(timed_log{{.step = 4ms}}.stamp(1004ms, 2s) == "");
    BOOST_TEST(timed_log{{.step = 4ms}}.stamp(1005ms, 2s) != "");
    timed_log stopped{{.has_stops = true}};
    stopped.command(500ms);
    BOOST_TEST(stopped.stamp(1500ms, 2s) == "");
    BOOST_TEST(stopped.stamp(2501ms, 3s) != "");
}

BOOST_AUTO_TEST_SUITE_END()
