// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/machines/detail/time/timekeeper.hpp>
#include <support/timed_replica.hpp>

BOOST_AUTO_TEST_SUITE(timing_timekeeper)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr auto never = instant::max();

struct keeping : quorate_test::timed_replica<timing::timekeeper> {
    keeping() : timed_replica{{core_options{}, log_index{}}} {}

    /// A batch in which a stamp is appended and applied.
    timing::plan stamp(duration time, duration deadline) {
        return batch(0s, [&] {
            append_stamp(time);
            clock.on_applied(view.last, {cluster_time{time}, cluster_time{deadline}, {}});
        });
    }
    /// Stamps each millisecond until before `end`, while the deadline stays at `deadline`.
    void spin(duration deadline, duration end) {
        for (auto time = deadline; time < end; time += 1ms) stamp(time, deadline);
    }
    timing::plan lead() {
        return batch(0s, [&] { begin_term(1); });
    }
    bool takes_due(duration passed) {
        bool is_due = false;
        batch(passed, [&] { is_due = clock.take_due(false); });
        return is_due;
    }
};

}  // namespace

// (rule: leaders-stamp-for-deadlines)
BOOST_FIXTURE_TEST_CASE(only_a_leader_plans_a_stamp_and_the_plan_is_exact, keeping) {
    BOOST_CHECK(stamp(10s, 10'750ms).stamp_at == never);
    BOOST_TEST(!takes_due(5ms));
    BOOST_CHECK(lead().stamp_at <= view.now);
    BOOST_TEST(takes_due(0s));
    BOOST_CHECK(stamp(10s, 10'750ms).stamp_at == view.now + 750ms);
    BOOST_TEST(!takes_due(750ms - 1ns));
    BOOST_TEST(takes_due(1ns));
}

BOOST_FIXTURE_TEST_CASE(a_stamp_that_was_not_appended_is_tried_again_later, keeping) {
    stamp(10s, 20s);
    lead();
    BOOST_TEST(takes_due(1ms));
    BOOST_CHECK(batch(0s).stamp_at == view.now + heartbeat);
    BOOST_TEST(!takes_due(heartbeat - 1ns));
    BOOST_TEST(takes_due(1ns));
}

BOOST_FIXTURE_TEST_CASE(the_stamp_before_a_command_replaces_the_planned_one, keeping) {
    lead();
    stamp(10s, 10'500ms);
    batch(500ms, [&] {
        append_stamp(10'500ms);
        BOOST_TEST(!clock.take_due(false));
    });
    BOOST_CHECK(batch(5ms).stamp_at == never);
}

// (rule: time-begins-at-0)
BOOST_FIXTURE_TEST_CASE(nothing_is_planned_without_the_level_or_the_time, keeping) {
    stamp(10s, 20s);
    BOOST_CHECK(lead().stamp_at != never);
    BOOST_CHECK(clock.end_batch(view, false).stamp_at == never);
    BOOST_TEST(!takes_due(1s));
    BOOST_CHECK(batch(0s, [&] { clock.on_cut({}, false); }).stamp_at == never);
    BOOST_TEST(!clock.now().has_value());
    BOOST_TEST(!takes_due(1s));
}

// (rule: stamps-do-not-spin)
BOOST_FIXTURE_TEST_CASE(a_clock_that_stops_just_before_a_deadline_is_not_polled, keeping) {
    lead();
    stamp(10s, 11s + 1ns);
    BOOST_TEST(!takes_due(2s));
    BOOST_CHECK(batch(0s).stamp_at == view.now + heartbeat);
}

BOOST_FIXTURE_TEST_CASE(a_deadline_centuries_away_does_not_overflow_the_plan, keeping) {
    lead();
    BOOST_CHECK(stamp(10s, duration::max() - 1ns).stamp_at ==
                view.now + quorate::clocks::timeout_max);
}

BOOST_FIXTURE_TEST_CASE(a_stuck_deadline_is_reported_once_by_whoever_leads, keeping) {
    spin(10s, 20s);
    BOOST_TEST(stamp(20s, 10s).warning.empty());
    stamp(21s, 10s);
    BOOST_TEST(lead().warning.ends_with("remove or postpone the earliest deadline"));
    BOOST_TEST(stamp(22s, 10s).warning.empty());
}

BOOST_FIXTURE_TEST_CASE(a_new_leader_does_not_report_a_deadline_that_was_stuck_before, keeping) {
    spin(10s, 20s);
    stamp(20s, 10s);
    stamp(21s, 1h);
    BOOST_TEST(lead().warning.empty());
}

BOOST_AUTO_TEST_SUITE_END()
