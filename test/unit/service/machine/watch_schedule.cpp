// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/service/detail/machine/watch_pace.hpp>
#include <quorate/service/detail/machine/watch_schedule.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_watch_schedule)

using namespace quorate::service;
using namespace std::chrono_literals;
using ids = std::vector<std::uint64_t>;

namespace {
constexpr watch_schedule::time_point start{1h};

/// Counts the rounds of one second. Each group has so many watches, and a write in each `period`.
/// With `has_other_keys`, no write concerns a watch, and it counts the reports of changes instead.
int rounds_in_a_second(std::size_t groups, std::uint64_t watches, watch_schedule::duration period,
                       bool has_other_keys = false) {
    watch_budget budget;
    std::vector<watch_schedule> all(groups, watch_schedule{budget});
    quorate::log_index at{1};
    for (auto& s : all)
        for (std::uint64_t id = 1; id <= watches; ++id) s.unchanged(id, at);
    int rounds = 0;
    for (auto now = start; now < start + 1s; now += period) {
        at = next(at);
        for (auto& s : all) {
            if (s.next(now).wake_at) continue;
            ++rounds;
            if (has_other_keys) s.changed(at, {}, at, now);
            else s.changed(at);
            for (auto step = s.next(now); !step.ask.empty(); step = s.next(now))
                for (auto const id : step.ask) {
                    s.answered(id, now);
                    s.unchanged(id, at);
                }
        }
    }
    return rounds;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_change_asks_the_watches_that_have_not_seen_it) {
    watch_budget budget;
    watch_schedule s{budget};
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
    watch_budget budget;
    watch_schedule s{budget};
    s.unchanged(1, {10});
    BOOST_TEST(s.next(start).await_change_after.value().value == 10U);
    s.unchanged(2, {9});  // entry 10 has changed its answer, and no further entry will come
    BOOST_TEST(s.next(start).ask == ids{2});
}

BOOST_AUTO_TEST_CASE(cheap_rounds_follow_each_write_at_once) {
    BOOST_TEST(rounds_in_a_second(1, 2, 1ms) == 1000);
    BOOST_TEST(rounds_in_a_second(1, 100, 5ms) == 200);
    BOOST_TEST(rounds_in_a_second(1, 3000, 500us, true) == 2000);
    BOOST_TEST(rounds_in_a_second(20, 1, 20ms) == 20 * 50);
}

BOOST_AUTO_TEST_CASE(a_short_burst_needs_no_pause) {
    watch_budget budget;
    watch_schedule s{budget};
    watch_pace pace;
    s.unchanged(1, {1});
    for (std::uint64_t index = 2; index < 20; ++index) {
        s.changed({index});
        BOOST_TEST((pace.next_turn() <= start));
        BOOST_TEST(s.next(start).ask == ids{1});
        BOOST_TEST(s.next(start).ask.empty());
        s.answered(1, start);
        pace.answered(10us, start);
        s.unchanged(1, {index});
    }
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(rounds_are_paced_by_their_cost) {
    BOOST_TEST(rounds_in_a_second(1, 1, 100us) <= 2000);
    BOOST_TEST(rounds_in_a_second(1, 1, 100us, true) <= 4100);
    BOOST_TEST(rounds_in_a_second(1, 100, 1ms) <= 300);
    BOOST_TEST(rounds_in_a_second(1, 3000, 1ms) == 20);
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(busy_groups_share_one_budget_and_none_starves) {
    BOOST_TEST(rounds_in_a_second(20, 1, 1ms) <= 2000);
    auto const rounds = rounds_in_a_second(1000, 1, 5ms);
    BOOST_TEST((20 * 1000 <= rounds && rounds <= 22 * 1000), rounds);
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(slow_queries_get_a_tenth_of_the_time) {
    watch_budget budget;
    watch_schedule s{budget};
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
    BOOST_TEST((8900ms < now - start && now - start <= 9400ms));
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
    watch_budget budget;
    watch_schedule s{budget};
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
    watch_budget budget;
    watch_schedule s{budget};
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

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(a_stall_costs_little_and_a_slow_watch_pays_for_itself) {
    watch_pace pace;
    pace.answered(2s, start);
    BOOST_TEST((pace.next_turn() <= start + 50ms));
    BOOST_TEST((watch_pace::own_pause(2s, 1ms, 0) == 0s));
    BOOST_TEST((watch_pace::own_pause(1ms, 2s, 0) == 0s));
    BOOST_TEST((watch_pace::own_pause(2s, 2s, 0) == 20s));
    BOOST_TEST((watch_pace::own_pause(10ms, 10ms, 9) == 1s));
    BOOST_TEST((watch_pace::own_pause(2s, 2s, 1000) == 60s));
}

BOOST_AUTO_TEST_CASE(a_paused_watch_delays_no_other_and_misses_no_change) {
    watch_budget budget;
    watch_schedule s{budget};
    for (std::uint64_t id = 1; id <= 3; ++id) {
        s.set_keys(id, ids{id});
        s.unchanged(id, {1});
    }
    s.pause(1);
    s.pause(3);
    s.changed({2}, {1, 2}, {2}, start);
    BOOST_TEST(s.next(start).ask == ids{2});
    s.answered(2, start);
    s.unchanged(2, {2});
    BOOST_TEST(s.next(start + 1s).await_change_after.value().value == 2U);
    s.resume(1);
    s.resume(3);
    BOOST_TEST(s.next(start + 1s).ask == ids{1});
}

BOOST_AUTO_TEST_SUITE_END()
