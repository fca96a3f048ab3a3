// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/machines/detail/time/time_estimate.hpp>
#include <random>
#include <support/seeds.hpp>
#include <support/timed_replica.hpp>

BOOST_AUTO_TEST_SUITE(timing_time_estimate)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// It has just started, with five entries in its log.
struct started : quorate_test::timed_replica<timing::time_estimate> {
    started() : timed_replica{{timeout, log_index{5}}} { view.commit = view.last = {5}; }

    /// In milliseconds; -1 if it is not known.
    std::int64_t time() const {
        return clock.now().value_or(cluster_time{-1ms}).time_since_epoch() / 1ms;
    }
    void apply(std::uint64_t upto, duration stamp) {
        batch(0s, [&] { clock.on_applied({upto}, cluster_time{stamp}); });
    }
    void rest() {
        keep_pulsing({1, 2, 3}, heartbeat);
        batch(0s, [&] {
            hear(2);
            view.rests = true;
        });
    }
};
/// It has just received the stamp 10 s, at index 6.
struct following : started {
    following() {
        batch(0s, [&] {
            append_stamp(10s);
            hear(2);
        });
    }
};
struct leading : following {
    leading() {
        batch(0s, [&] { begin_term(1); });
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(after_a_start_the_time_is_known_when_the_log_is_applied, started) {
    keep_hearing(2, 2s);
    apply(4, 7s);
    BOOST_TEST(time() == -1);
    apply(5, 8s);
    BOOST_TEST(time() == 8000);
    keep_hearing(2, 2s);
    apply(5, 8s);
    BOOST_TEST(time() == 10'000);
}

// (rule: time-begins-at-0)
BOOST_FIXTURE_TEST_CASE(no_time_counts_before_the_first_stamp, started) {
    apply(5, 0s);
    keep_hearing(2, 2s);
    batch(0s, [&] { begin_term(1); });
    keep_hearing(2, 2s);
    BOOST_TEST(time() == 0);
    BOOST_CHECK(clock.guess() == cluster_time{});
    batch(0s, [&] { append_stamp(0s); });
    keep_hearing(2, 2s);
    BOOST_TEST(time() == 2000);
}

// (rule: time-never-outruns-real-time)
BOOST_FIXTURE_TEST_CASE(a_follower_counts_from_the_arrival_of_the_last_stamp, following) {
    keep_hearing(2, 2s);
    batch(700ms, [&] {
        append_stamp(11s);
        hear(2);
    });
    BOOST_TEST(time() == 11'000);
    keep_hearing(2, 300ms);
    BOOST_TEST(time() == 11'300);
}

// (rule: outages-stop-the-time)
BOOST_FIXTURE_TEST_CASE(a_follower_counts_up_to_the_last_message_of_its_leader, following) {
    keep_hearing(2, 2s);
    keep_hearing(3, 400ms);
    BOOST_TEST(time() == 12'000);
    BOOST_CHECK(clock.guess() == cluster_time{12'400ms});
    batch(1min);
    BOOST_CHECK(clock.guess() == cluster_time{13s});
    batch(0s, [&] { hear(2); });
    BOOST_TEST(time() == 13'000);
}

BOOST_FIXTURE_TEST_CASE(the_time_between_two_leaders_does_not_count, following) {
    keep_hearing(2, 2s);
    batch(900ms, [&] {
        begin_term(3);
        hear(3);
    });
    keep_hearing(3, 1s);
    BOOST_TEST(time() == 13'000);
    batch(900ms, [&] { begin_term(1); });
    keep_hearing(2, 1s);
    BOOST_TEST(time() == 14'000);
}

BOOST_FIXTURE_TEST_CASE(a_leader_counts_one_timeout_after_its_quorum_falls_silent, leading) {
    keep_hearing(2, 5s);
    keep_hearing(3, 5s);
    BOOST_TEST(time() == 20'000);
    BOOST_TEST(!clock.is_stopped());
    for (int i = 0; i != 50; ++i) batch(heartbeat);
    BOOST_TEST(time() == 21'000);
    BOOST_TEST(clock.is_stopped());
    batch(0s, [&] { hear(3); });
    keep_hearing(3, 1s);
    BOOST_TEST(time() == 22'000);
    BOOST_TEST(!clock.is_stopped());
}

BOOST_FIXTURE_TEST_CASE(a_pause_of_the_leader_counts_as_one_timeout, leading) {
    keep_hearing(2, 1s);
    batch(1h, [&] { hear(2); });
    BOOST_TEST(time() == 12'000);
}

BOOST_AUTO_TEST_CASE(the_time_stops_while_the_log_does_not_commit) {
    for (std::uint64_t const leader : {1U, 2U}) {
        following r;
        r.batch(0s, [&] {
            r.begin_term(leader);
            r.hear(2);
            r.view.last = {100};
        });
        for (int i = 0; i != 4; ++i) {  // a log that is busy, and commits
            r.keep_hearing(2, 500ms);
            r.batch(0s, [&] { r.view.commit = next(r.view.commit); });
        }
        BOOST_TEST(r.time() == 12'000);
        r.keep_hearing(2, 30s);
        BOOST_TEST(r.time() == 13'000);
        r.batch(0s, [&] { r.view.commit = r.view.last; });
        r.keep_hearing(2, 5s);
        BOOST_TEST(r.time() == 18'000);
    }
}

BOOST_FIXTURE_TEST_CASE(the_time_stops_while_even_renewals_are_refused, leading) {
    batch(0s, [&] { view.refuses_all = true; });
    for (int i = 0; i != 10; ++i) {
        keep_hearing(2, 500ms);
        batch(0s, [&] { view.commit = view.last = next(view.last); });
    }
    BOOST_TEST(time() == 11'000);
    batch(0s, [&] { view.refuses_all = false; });
    keep_hearing(2, 2s);
    BOOST_TEST(time() == 13'000);
}

// (rule: time-never-outruns-real-time)
BOOST_FIXTURE_TEST_CASE(only_a_cut_that_removes_the_stamp_makes_the_time_unknown, following) {
    clock.on_cut({6}, false);
    BOOST_TEST(time() == 10'000);
    clock.on_cut({5}, false);
    BOOST_TEST(time() == -1);
    clock.on_cut({3}, false);
    apply(3, 4s);
    BOOST_TEST(time() == 4000);

    clock.on_cut({50}, true);
    apply(49, 5s);
    BOOST_TEST(time() == -1);
    apply(50, 60s);
    BOOST_TEST(time() == 60'000);
}

// (rule: stamps-are-fresh)
BOOST_FIXTURE_TEST_CASE(a_command_without_a_stamp_of_its_term_restarts_the_count, following) {
    keep_hearing(2, 5s);
    clock.on_command(view.term);
    BOOST_TEST(time() == 15'000);
    batch(0s, [&] {
        begin_term(3);
        hear(3);
    });
    batch(700ms, [&] {
        clock.on_command(view.term);
        hear(3);
    });
    BOOST_TEST(time() == 10'000);
}

// (rule: pulses-keep-the-time)
BOOST_FIXTURE_TEST_CASE(a_resting_leader_counts_the_pulses_of_a_quorum, leading) {
    rest();
    keep_pulsing({1, 3}, 1min);
    batch(0s);
    BOOST_TEST(time() == 70'100);

    keep_pulsing({1}, 1min);  // it is cut off
    keep_pulsing({1, 2, 3}, 5s);
    batch(0s);
    BOOST_TEST(time() == 76'000);

    keep_pulsing({2, 3}, 1min);  // its own host is paused
    keep_pulsing({1, 2, 3}, 5s);
    batch(0s, [&] { view.rests = false; });
    BOOST_TEST(time() == 81'900);
    batch(500ms);  // the last pulses count as messages
    BOOST_TEST(time() == 82'400);
}

BOOST_FIXTURE_TEST_CASE(a_resting_follower_counts_the_pulses_of_its_leader, following) {
    rest();
    keep_pulsing({1, 2}, 1min);
    batch(0s);
    BOOST_TEST(time() == 70'100);

    keep_pulsing({1, 3}, 1min);
    keep_pulsing({1, 2, 3}, 5s);
    keep_pulsing({1, 3}, 3s);  // the leader has died
    batch(0s, [&] { view.rests = false; });
    BOOST_TEST(time() == 76'000);
    batch(1s, [&] { begin_term(1); });
    BOOST_TEST(time() == 76'000);
}

// (rule: time-never-outruns-real-time)
BOOST_AUTO_TEST_CASE(no_order_of_inputs_makes_the_estimate_fall_or_gain_on_real_time) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    for (auto seed = only; seed < (only ? only + 1 : test::stories(50)); ++seed) {
        std::mt19937_64 random{seed};
        following r;
        auto arrived = r.view.now;
        std::int64_t stamp = r.time();
        for (int step = 0; step != 300; ++step) {
            auto before = r.time();
            if (random() % 3 == 0) r.keep_pulsing({random() % 3 + 1, random() % 3 + 1}, 300ms);
            r.batch(std::chrono::milliseconds{random() % 2 == 0 ? random() % 1500 : 0}, [&] {
                switch (random() % 12) {
                    case 0: return r.begin_term(random() % 3 + 1);
                    case 1: r.view.rests = !r.view.rests; return;
                    case 2: r.view.last = next(r.view.last); return;
                    case 3: r.view.commit = r.view.last; return;
                    case 4:
                        arrived = r.view.now;
                        before = stamp += static_cast<std::int64_t>(random() % 1000);
                        return r.append_stamp(std::chrono::milliseconds{stamp});
                    default: return r.hear(random() % 2 + 2);
                }
            });
            if (r.time() < before || (r.view.now - arrived) / 1ms < r.time() - stamp)
                BOOST_FAIL("QUORATE_SEED=" << seed << ", step " << step << ": " << r.time());
        }
        BOOST_TEST(r.time() > 10'000);
    }
}

BOOST_AUTO_TEST_SUITE_END()
