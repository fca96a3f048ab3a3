// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/machines/detail/time/stamp_schedule.hpp>

BOOST_AUTO_TEST_SUITE(timing_stamp_schedule)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr auto never = cluster_time::max();

/// A leader of term 1, whose steady clock shows the cluster's time.
struct scheduled {
    void stamp(duration at) {
        last = next(last);
        time = cluster_time{at};
        schedule.on_stamp({{1}, last}, time, instant{at});
    }
    /// Returns whether the schedule reports a stuck deadline.
    bool apply(duration deadline) {
        return schedule.on_applied(last, {time, cluster_time{deadline}, {}});
    }
    cluster_time due() const { return schedule.due({1}); }

    timing::stamp_schedule schedule{core_options{}};
    log_index last;
    cluster_time time;
};

}  // namespace

// (rule: leaders-stamp-for-deadlines)
BOOST_FIXTURE_TEST_CASE(no_stamp_is_due_without_a_deadline, scheduled) {
    BOOST_CHECK(due() == never);
    stamp(5s);
    apply(duration::max());
    schedule.on_peer();
    BOOST_CHECK(due() == never);
    BOOST_CHECK(schedule.due({2}) == never);
}

BOOST_FIXTURE_TEST_CASE(a_stamp_is_due_after_a_tenth_or_a_minute_or_at_the_deadline, scheduled) {
    stamp(1h);
    auto const wait_with = [&](duration left) {
        apply(1h + left);
        return due() - time;
    };
    BOOST_CHECK(wait_with(10h) == 1h);
    BOOST_CHECK(wait_with(11min) == 66s);
    BOOST_CHECK(wait_with(9min) == 1min);
    BOOST_CHECK(wait_with(59s) == 59s);
    BOOST_CHECK(wait_with(1ns) == 1ns);
    BOOST_CHECK(wait_with(duration::max() - 2h) == (duration::max() - 2h) / 10);
}

BOOST_FIXTURE_TEST_CASE(a_stamp_is_due_at_once_in_a_new_term, scheduled) {
    stamp(5s);
    apply(10h);
    BOOST_CHECK(schedule.due({2}) <= time);
}

// (rule: restarts-keep-the-time)
BOOST_FIXTURE_TEST_CASE(a_new_peer_gets_two_stamps, scheduled) {
    stamp(5s);
    schedule.on_peer();
    apply(10h);
    BOOST_CHECK(due() == time);
    apply(10min);
    BOOST_CHECK(due() == time);
    stamp(6s);
    BOOST_CHECK(due() == time + 300ms);
    stamp(6100ms);  // the peer may still be catching up
    BOOST_CHECK(due() == time + 200ms);
    stamp(6300ms);
    BOOST_CHECK(due() == time + 1min);
}

BOOST_FIXTURE_TEST_CASE(a_peer_that_came_before_the_deadline_gets_no_second_stamp, scheduled) {
    schedule.on_peer();
    stamp(5s);
    apply(5min);
    BOOST_CHECK(due() == time + 1min);
}

// (rule: stamps-do-not-spin)
BOOST_FIXTURE_TEST_CASE(a_due_deadline_waits_until_the_last_stamp_is_applied, scheduled) {
    stamp(1s);
    apply(2s);
    stamp(2s);
    BOOST_CHECK(due() == never);
    apply(2s);
    BOOST_CHECK(due() == time);
    BOOST_CHECK(schedule.not_before() == instant{2001ms});
    apply(duration::min());
    BOOST_CHECK(due() == time);
}

BOOST_FIXTURE_TEST_CASE(a_deadline_is_stuck_ten_timeouts_after_it_first_fired, scheduled) {
    stamp(0s);
    BOOST_TEST(!apply(1h));
    for (duration at{}; at < 10s; at += 500us) {
        stamp(1h + at);
        BOOST_REQUIRE(!apply(1h));
    }
    stamp(1h + 10s);
    BOOST_TEST(apply(1h));
    stamp(1h + 11s);
    BOOST_TEST(!apply(1h));
    BOOST_CHECK(schedule.not_before() == instant{1h + 12s});

    BOOST_TEST(!apply(1h + 1ns));  // it is still due, but has moved
    stamp(1h + 12s);
    BOOST_CHECK(schedule.not_before() == instant{1h + 12'001ms});
}

BOOST_FIXTURE_TEST_CASE(slow_commits_leave_as_many_stamps_before_a_deadline_is_stuck, scheduled) {
    int stamps = 0;
    do stamp(1h + stamps * 50ms);
    while (!apply(1h) && ++stamps < 20'000);
    BOOST_TEST(stamps == 10'000);
}

// (rule: renewals-pass-limits)
BOOST_FIXTURE_TEST_CASE(a_limited_or_failed_stamp_is_followed_by_a_heartbeat_interval, scheduled) {
    schedule.on_attempt(instant{1s}, false);
    BOOST_CHECK(schedule.not_before() == instant{1100ms});
    stamp(1s);
    BOOST_CHECK(schedule.not_before() == instant{1001ms});
    schedule.on_attempt(instant{2s}, true);
    stamp(2s);
    BOOST_CHECK(schedule.not_before() == instant{2100ms});
    stamp(3s);
    BOOST_CHECK(schedule.not_before() == instant{3001ms});
}

BOOST_AUTO_TEST_SUITE_END()
