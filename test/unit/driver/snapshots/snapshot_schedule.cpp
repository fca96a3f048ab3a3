// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_schedule)

using namespace std::chrono_literals;
using quorate::instant;
using quorate::snapshot_id;
using quorate::driver::snapshot_schedule;

namespace {

constexpr snapshot_id of(std::uint64_t index, std::uint64_t bytes = 10) {
    return {{{1}, {index}}, {bytes, 1, 7}};
}

}  // namespace

BOOST_AUTO_TEST_CASE(one_is_due_when_the_log_behind_the_last_one_is_long_or_a_caller_asks) {
    snapshot_schedule s{100};
    BOOST_TEST(!s.is_due(99, {}));
    BOOST_TEST(s.is_due(100, {}));
    s.begun(120);
    s.taken(of(5));
    BOOST_TEST(!s.is_due(219, {}));
    BOOST_TEST(s.is_due(220, {}));
    s.ask();
    BOOST_TEST(s.is_due(130, {}));
    s.begun(130);
    BOOST_TEST(!s.is_due(130, {}));
}

BOOST_AUTO_TEST_CASE(a_large_state_is_saved_less_often) {
    snapshot_schedule s{100};
    s.begin(of(5, 1000), {});
    BOOST_TEST(!s.is_due(999, {}));
    BOOST_TEST(s.is_due(1000, {}));
    s.found_log(1999, {7});
    s.applied({7}, {7});
    BOOST_TEST(!s.is_due(0, {}));
    s.found_log(2000, {7});
    s.applied({6}, {7});
    BOOST_TEST(!s.is_due(0, {}));
    s.applied({7}, {9});
    BOOST_TEST(s.is_due(0, {}));
    BOOST_TEST(s.begun(0));
    BOOST_TEST(!s.is_due(0, {}));
}

BOOST_AUTO_TEST_CASE(a_durable_machine_needs_no_leader_to_compact_a_long_log) {
    snapshot_schedule s{100};
    s.begin(of(5, 100), {});
    s.found_log(199, {9}, {8});
    s.found_log(200, {9}, {5});
    BOOST_TEST(!s.is_due(0, {}));
    s.found_log(200, {9}, {8});
    BOOST_TEST(s.is_due(0, {}));
}

BOOST_AUTO_TEST_CASE(a_lost_snapshot_is_replaced_before_the_found_log_is_applied) {
    snapshot_schedule s{100};
    s.begin(of(5), of(1));
    s.found_log(0, {7});
    BOOST_TEST(s.lose(of(5)));
    BOOST_TEST(s.is_due(0, {}));
}

BOOST_AUTO_TEST_CASE(who_asks_waits_until_what_a_start_found_is_applied) {
    snapshot_schedule s{100};
    s.found_log(0, {7});
    s.ask();
    BOOST_TEST(!s.is_due(99, {}));
    BOOST_TEST(s.is_due(100, {}));  // of a long log, but not for the caller
    BOOST_TEST(!s.begun(100));
    s.taken(of(3));
    s.applied({5}, {6});
    BOOST_TEST(!s.is_due(110, {}));
    s.applied({5}, {5});  // a new leader has cut the rest
    BOOST_TEST(s.is_due(110, {}));
    BOOST_TEST(s.begun(110));
}

BOOST_AUTO_TEST_CASE(the_log_is_cut_to_the_one_before_the_newest) {
    snapshot_schedule s{100};
    s.taken(of(5));
    BOOST_TEST(s.cut_to().value == 0U);
    s.taken(of(9));
    BOOST_TEST(s.cut_to().value == 5U);
    BOOST_TEST(!s.taken(of(7)));  // one that was received has overtaken it
    BOOST_TEST(s.cut_to().value == 5U);
    // The old log is gone, and its snapshots with it.
    s.replace(of(20), 300);
    BOOST_TEST(s.cut_to().value == 0U);
    BOOST_TEST(!s.is_due(399, {}));
}

BOOST_AUTO_TEST_CASE(none_begins_while_a_member_receives_the_older_one) {
    snapshot_schedule s{100};
    s.begin(of(9), of(5));
    s.sends(of(9), instant{5s});
    BOOST_TEST(s.is_due(100, instant{1s}));
    s.sends(of(5), instant{5s});
    BOOST_TEST(!s.is_due(100, instant{1s}));
    BOOST_TEST(s.is_due(100, instant{5s}));
}

BOOST_AUTO_TEST_CASE(one_that_cannot_be_read_any_more_is_taken_anew) {
    snapshot_schedule s{100};
    s.begin(of(9), of(5));
    BOOST_TEST(s.lose(of(9)));
    BOOST_TEST((s.newest() == of(5)));
    BOOST_TEST(s.cut_to().value == 0U);  // only one is left
    BOOST_TEST(s.is_due(0, {}));
    s.begun(0);
    s.failed({});
    BOOST_TEST(!s.lose(of(9)));  // a member asks again, and there is none yet
    BOOST_TEST(s.is_due(0, instant{10min}));
    s.begun(0);
    BOOST_TEST(s.taken(of(9)));  // nothing was written meanwhile
    BOOST_TEST(s.cut_to().value == 5U);
    BOOST_TEST(s.lose(of(5)));
    BOOST_TEST(!s.lose(of(3)));
    BOOST_TEST((s.newest() == of(9)));
    BOOST_TEST(!s.is_due(0, instant{10min}));  // nobody needs the older one
}

BOOST_AUTO_TEST_CASE(the_log_waits_for_two_intervals_and_no_longer) {
    constexpr std::uint64_t mib = 1U << 20U;
    snapshot_schedule s{100 * mib};
    BOOST_TEST(!s.is_held_too_long(false, 1000 * mib));
    BOOST_TEST(!s.is_held_too_long(true, 1200 * mib));
    BOOST_TEST(s.is_held_too_long(true, 1200 * mib + 1));
    BOOST_TEST(!s.is_held_too_long(false, 1300 * mib));
    BOOST_TEST(!s.is_held_too_long(true, 1500 * mib));
    // A large state takes long to send, and its log may be long as well.
    s.begin(of(5, 1000 * mib), {});
    BOOST_TEST(!s.is_held_too_long(true, 3300 * mib));
    BOOST_TEST(s.is_held_too_long(true, 3300 * mib + 1));
    snapshot_schedule small{100};
    BOOST_TEST(!small.is_held_too_long(true, small.held_bytes_min));
    BOOST_TEST(small.is_held_too_long(true, small.held_bytes_min + 1));
}

BOOST_AUTO_TEST_CASE(after_a_failure_the_next_try_waits_longer_and_longer) {
    snapshot_schedule s{100};
    instant now{};
    s.begun(100);
    s.failed(now);
    BOOST_TEST(!s.is_due(100, now + 999ms));
    BOOST_TEST(s.is_due(100, now + 1s));
    s.failed(now);
    BOOST_TEST(!s.is_due(100, now + 1999ms));
    for (int i = 0; i < 10; ++i) s.failed(now);
    BOOST_TEST((s.pause() == 64s));
    s.taken(of(5));
    BOOST_TEST((s.pause() == 0s));
}

BOOST_AUTO_TEST_CASE(a_full_log_ends_the_pause_for_a_receiver_but_not_that_after_a_failure) {
    quorate::instant const now{};
    quorate::snapshot_id const older{{{1}, {5}}, {}};
    quorate::driver::snapshot_schedule s{100};
    s.begin({{{1}, {9}}, {}}, older);
    s.sends(older, now + std::chrono::seconds{10});
    BOOST_TEST((s.end_sending_pause(now) && s.may_begin(now)));
    s.failed(now);
    BOOST_TEST((!s.end_sending_pause(now) && !s.may_begin(now)));
}

BOOST_AUTO_TEST_SUITE_END()
