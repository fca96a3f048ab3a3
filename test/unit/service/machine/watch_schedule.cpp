// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/service/machine/watch_pace.hpp>
#include <quorate/service/machine/watch_schedule.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_watch_schedule)

using namespace quorate::service;
using namespace std::chrono_literals;
using ids = std::vector<std::uint64_t>;

namespace {
constexpr watch_schedule::time_point start{1h};
}

BOOST_AUTO_TEST_CASE(a_change_asks_the_watches_that_have_not_seen_it) {
    watch_schedule s;
    BOOST_TEST(!s.next(start).await_change_after);
    s.unchanged(1, {5});
    s.unchanged(2, {9});
    BOOST_TEST(s.next(start).await_change_after.value().value == 5U);
    BOOST_TEST(!s.next(start).await_change_after);  // one wait serves all
    s.changed({5});                                 // the leader has confirmed that there is none
    BOOST_TEST(s.next(start).await_change_after.value().value == 5U);
    s.changed({9});
    BOOST_TEST(s.next(start).ask == ids{1});
    BOOST_TEST(s.changed_at().value == 9U);
    s.answered(1, start);
    s.remove(1);
    BOOST_TEST(s.next(start + 50ms).await_change_after.value().value == 9U);
}

// (rule: watches-miss-no-change)
BOOST_AUTO_TEST_CASE(a_watch_that_arrives_with_an_older_answer_is_asked_again) {
    watch_schedule s;
    s.unchanged(1, {10});
    BOOST_TEST(s.next(start).await_change_after.value().value == 10U);
    s.unchanged(2, {9});  // entry 10 has changed its answer, and no further entry will come
    BOOST_TEST(s.next(start).ask == ids{2});
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(rounds_are_50_ms_apart) {
    watch_schedule s;
    s.unchanged(1, {1});
    s.changed({2});
    BOOST_TEST(s.next(start).ask == ids{1});
    s.changed({3});
    BOOST_TEST(s.next(start).ask.empty());
    s.answered(1, start);
    s.unchanged(1, {2});
    auto const early = s.next(start + 49ms);
    BOOST_TEST((early.ask.empty() && early.wake_at == start + 50ms));
    BOOST_TEST(s.next(start + 50ms).ask == ids{1});
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(slow_queries_get_a_tenth_of_the_time) {
    watch_schedule s;
    watch_pace pace;
    for (std::uint64_t id = 1; id <= 1000; ++id) s.unchanged(id, {1});
    s.changed({2});
    auto now = start;
    ids asked;
    while (asked.size() < 900) {
        now = std::max(now, pace.next_turn());
        auto const step = s.next(now);
        pace.asked(step.ask.size(), now);
        BOOST_REQUIRE(!step.ask.empty());
        BOOST_TEST(step.ask.size() <= watch_schedule::slice_max);
        if (asked.empty())
            for (std::uint64_t id = 100; id < 200; ++id) s.remove(id);
        now += static_cast<int>(step.ask.size()) * 1ms;
        for (auto const id : step.ask) {
            s.answered(id, now);
            pace.answered(1ms, now);
            s.unchanged(id, {2});
            asked.push_back(id);
        }
    }
    BOOST_TEST(asked.size() == 900U);
    BOOST_TEST((8500ms < now - start && now - start <= 9000ms));
    BOOST_TEST(s.next(now + 1s).await_change_after.value().value == 2U);
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(groups_share_one_slice_and_do_not_wait_long_for_a_stalled_one) {
    watch_pace pace;
    for (std::size_t group = 0; group < watch_schedule::slice_max; ++group) {
        BOOST_TEST((pace.next_turn() <= start));
        pace.asked(1, start);
    }
    BOOST_TEST((pace.next_turn() == start + watch_pace::patience));
    pace.asked(1, start + watch_pace::patience);
    BOOST_TEST((pace.next_turn() <= start));
}

BOOST_AUTO_TEST_CASE(a_change_of_keys_asks_only_their_watches) {
    watch_schedule s;
    for (std::uint64_t id = 1; id <= 9000; ++id) {
        s.set_keys(id, ids{id, id + 10'000});
        s.unchanged(id, {1});
    }
    BOOST_TEST(s.next(start).await_change_after.value().value == 1U);
    s.changed({2}, {20'000}, {2}, start);
    BOOST_TEST(s.next(start + 5ms).await_change_after.value().value == 2U);
    s.remove(8);
    s.set_keys(9001, {});
    s.set_keys(9002, ids(17, 1));
    s.set_keys(9003, ids{1});
    s.unchanged(9001, {2});
    s.unchanged(9002, {2});
    s.unchanged(9003, {1});  // (rule: watches-miss-no-change)
    s.changed({3}, {7, 8, 10'007, 10'009}, {3}, start + 5ms);
    BOOST_TEST(s.next(start + 5ms).ask == (ids{9003, 9002, 9001, 9, 7}));
}

BOOST_AUTO_TEST_CASE(changed_keys_that_lag_ask_all_watches_and_skip_ahead) {
    watch_schedule s;
    s.set_keys(1, ids{1});
    s.unchanged(1, {1});
    s.next(start);
    s.changed({2}, {}, {900}, start);
    BOOST_TEST(s.next(start + 1s).await_change_after.value().value == 2U);
    s.changed({3}, {}, {950}, start + 1s);
    BOOST_TEST(s.next(start + 1s).ask == ids{1});
    s.answered(1, start + 1s);
    s.unchanged(1, {950});
    BOOST_TEST(s.next(start + 2s).await_change_after.value().value == 950U);
}

BOOST_AUTO_TEST_SUITE_END()
