// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/wake_budget.hpp>

BOOST_AUTO_TEST_SUITE(hosting_wake_budget)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::wake_budget;

namespace {

int taken_after_tick(wake_budget& b, duration delay) {
    b.on_tick(delay);
    int taken = 0;
    for (; b.has_room(); ++taken) b.take();
    return taken;
}
int admitted(wake_budget b, duration overdue) {
    int count = 0;
    for (; b.admits_caller(overdue) && count < 1000; ++count) b.on_woken();
    return count;
}

}  // namespace

// (rule: wakes-are-paced)
BOOST_AUTO_TEST_CASE(a_late_host_wakes_a_twentieth_and_nothing_is_saved_up) {
    wake_budget b{10'000, 100, 100ms};
    b.on_tick(0ms);
    BOOST_TEST(taken_after_tick(b, 10ms) == 100);
    BOOST_TEST(taken_after_tick(b, 11ms) == 5);
    BOOST_TEST(taken_after_tick(b, 0ms) == 100);
}

BOOST_AUTO_TEST_CASE(the_sweep_slows_down_when_three_quarters_are_awake) {
    wake_budget b{10'000, 100, 100ms};
    while (b.awake() < 75) b.on_woken();
    BOOST_TEST(taken_after_tick(b, 0ms) == 5);
    b.on_resting();
    BOOST_TEST(taken_after_tick(b, 0ms) == 100);
}

// (rule: stamps-are-paced)
BOOST_AUTO_TEST_CASE(a_strained_host_with_many_awake_groups_gives_a_twentieth_of_the_stamps) {
    auto const burst = [](std::uint32_t awake, duration overdue, bool is_stamp = true) {
        wake_budget b{2000, 160, 100ms};
        while (b.awake() < awake) b.on_woken();
        int count = 0;
        while (count < 1000 && b.take_urgent_turn({}, is_stamp, overdue)) ++count;
        return count;
    };
    BOOST_TEST(burst(119, 10ms) == 201);
    BOOST_TEST(burst(120, 0ms) == 11);
    BOOST_TEST(burst(11, 11ms) == 11);
    BOOST_TEST(burst(10, 1s) == 201);
    BOOST_TEST(burst(160, 1s, false) == 401);
}

BOOST_AUTO_TEST_CASE(stamps_without_a_turn_ask_again_at_the_rate_of_wakes) {
    wake_budget b{1000, 160, 100ms};
    instant const now{1h};
    BOOST_CHECK(b.take_retry_time(now) == now + 1ms);
    BOOST_CHECK(b.take_retry_time(now) == now + 2ms);
    BOOST_CHECK(b.take_retry_time(now + 1s) == now + 1001ms);
}

// (rule: overload-is-refused)
BOOST_AUTO_TEST_CASE(a_host_that_is_a_heartbeat_late_admits_a_sixteenth) {
    wake_budget b{2000, 160, 100ms};
    BOOST_TEST(admitted(b, 100ms) == 160);
    BOOST_TEST(admitted(b, 101ms) == 10);
    b.on_tick(101ms);
    BOOST_TEST(admitted(b, -50ms) == 10);
    b.on_tick(0ms);
    BOOST_TEST(admitted(b, -50ms) == 160);
}

// (rule: host-bounds-pending-writes)
BOOST_AUTO_TEST_CASE(a_host_with_a_full_backlog_admits_a_sixteenth) {
    wake_budget b{2000, 160, 100ms};
    while (b.awake() < 9) b.on_woken();
    BOOST_TEST(b.admits_caller(0ms, true));
    b.on_woken();
    BOOST_TEST(!b.admits_caller(0ms, true));
    BOOST_TEST(b.admits_caller(0ms, false));
}

BOOST_AUTO_TEST_CASE(the_smallest_bounds_still_let_one_group_wake) {
    wake_budget b{1, 1, 100ms};
    BOOST_TEST(taken_after_tick(b, 1s) == 1);
    BOOST_TEST(admitted(b, 1s) == 1);
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(urgent_turns_come_at_the_rate_of_wakes_and_stamps_leave_some_to_renewals) {
    wake_budget b{1000, 100, 100ms};
    auto const turns = [&](duration now, bool is_stamp) {
        int count = 0;
        while (count < 1000 && b.take_urgent_turn(instant{now}, is_stamp)) ++count;
        return count;
    };
    BOOST_TEST(turns(1s, true) == 101);
    BOOST_TEST(turns(1s, false) == 100);
    BOOST_TEST(turns(1050ms, true) == 0);
    BOOST_TEST(turns(1050ms, false) == 50);
    BOOST_TEST(turns(1h, false) == 201);  // nothing is saved up
}

BOOST_AUTO_TEST_CASE(groups_linger_only_while_at_most_half_of_the_limit_is_awake) {
    quorate::hosting::wake_budget budget{100, 8, std::chrono::milliseconds{100}};
    for (int i = 0; i < 4; ++i) budget.on_woken();
    BOOST_TEST(budget.admits_lingering());
    budget.on_woken();
    BOOST_TEST(!budget.admits_lingering());
}

BOOST_AUTO_TEST_SUITE_END()
