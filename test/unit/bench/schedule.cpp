// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <bench/schedule.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cmath>
#include <cstdint>

BOOST_AUTO_TEST_SUITE(bench_schedule)

using namespace std::chrono_literals;
using quorate_bench::schedule;

namespace {

/// One request per millisecond: numbers 0 to 99 warm up, and 100 to 1099 are measured.
constexpr quorate_bench::offered_load load{1000, 100ms, 1000ms, 500ms};

/// Calls `step(schedule, now)` every millisecond until the schedule is over.
template <class Step>
quorate_bench::offered_point simulate(Step step) {
    schedule s{load};
    for (auto now = 0ms; !s.is_over(now); ++now) {
        BOOST_REQUIRE(now < 1600ms);
        step(s, now);
    }
    return s.result();
}

void answer_all(schedule& s, schedule::duration now) {
    while (auto const request = s.take_due(now)) s.complete(*request, true, now);
}

}  // namespace

BOOST_AUTO_TEST_CASE(requests_are_due_without_answers) {
    schedule s{load};
    for (std::uint64_t i = 0; i <= 5; ++i) BOOST_TEST(s.take_due(5ms).value() == i);
    BOOST_TEST(!s.take_due(5ms));
    BOOST_CHECK(s.next_wake(5ms) == 6ms);
    BOOST_CHECK(s.next_wake(5990us) == 5990us + schedule::tick);
}

// Each request is answered as soon as it is sent, so timing from the send would report zero.
BOOST_AUTO_TEST_CASE(a_stall_is_charged_to_all_requests_due_during_it) {
    auto const p = simulate([](schedule& s, auto now) {
        if (now < 200ms || 800ms <= now) answer_all(s, now);
    });
    BOOST_TEST(p.most == 600'000);
    BOOST_TEST(p.p999 == 599'000);
    BOOST_TEST(p.p99 == 590'000);
    BOOST_TEST(p.p50 == 100'000);
    BOOST_TEST(!p.is_overloaded);
}

BOOST_AUTO_TEST_CASE(the_warm_up_is_not_measured) {
    auto const p = simulate([](schedule& s, auto now) {
        if (100ms <= now) answer_all(s, now);
        s.observe(static_cast<std::uint64_t>(now / 80ms), now < 500ms ? 0 : 1, now);
    });
    BOOST_TEST(p.most == 0);
    BOOST_TEST(p.snapshots == 12u);
    BOOST_TEST(p.compactions == 1u);
}

BOOST_AUTO_TEST_CASE(a_refusal_is_slower_than_any_answer) {
    auto const p = simulate([](schedule& s, auto now) {
        while (auto const request = s.take_due(now)) s.complete(*request, *request % 200 != 0, now);
    });
    BOOST_TEST(p.failed == 5u);
    BOOST_TEST(p.p99 == 0);
    BOOST_TEST(std::isinf(p.p999));
    BOOST_TEST(p.is_overloaded);
}

BOOST_AUTO_TEST_CASE(unanswered_requests_count_and_the_load_ends) {
    auto const p = simulate([](schedule& s, auto now) {
        if (now < 1080ms) answer_all(s, now);
    });
    BOOST_TEST(p.unanswered == 20u);
    BOOST_TEST(std::isinf(p.p99));
    BOOST_TEST(p.is_overloaded);
}

BOOST_AUTO_TEST_CASE(a_growing_backlog_is_an_overload) {
    auto const p = simulate([](schedule& s, auto now) {
        if (now.count() % 5 == 4) return;  // serves 800 requests per second
        if (auto const request = s.take_due(now)) s.complete(*request, true, now);
    });
    BOOST_TEST(p.failed + p.unanswered == 0u);
    BOOST_TEST(p.is_overloaded);
}

BOOST_AUTO_TEST_SUITE_END()
