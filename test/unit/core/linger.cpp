// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/core/detail/linger.hpp>
#include <quorate/message.hpp>
#include <variant>
#include "resting_group.hpp"

// (rule: appends-replace-heartbeats)
BOOST_AUTO_TEST_SUITE(core_linger)

using namespace quorate;
using namespace std::chrono_literals;

/// Its leader has just postponed the heartbeat timer.
struct busy_group : test::idle_group {
    busy_group() {
        hints.may_linger = true;
        write(2, 51ms);
        sent = 0;
    }
    void write(int count, duration pause) {
        for (int i = 0; i < count; ++i) {
            propose(head);
            run(pause);
        }
    }
};

BOOST_FIXTURE_TEST_CASE(a_busy_group_stays_awake_with_one_heartbeat_per_timeout, busy_group) {
    (*this)[first].saved({{2}, 1, 77});
    for (int i = 0; i < 50; ++i) {
        write(1, 2 * beat);
        BOOST_TEST((*this)[first].is_awake());
    }
    BOOST_TEST(sent == 4U * (50 + 10));
    BOOST_TEST(at(head).digests.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(it_rests_a_third_of_a_timeout_after_its_last_write, busy_group) {
    write(1, timeout / 3 + 2 * latency);
    BOOST_TEST(rests());
    BOOST_TEST((*this)[first].commit().value == committed());
}

BOOST_FIXTURE_TEST_CASE(a_single_write_or_a_crowded_host_does_not_linger, busy_group) {
    run(timeout);
    write(1, beat + 2 * latency);
    BOOST_TEST(rests());
    hints.may_linger = false;
    write(2, 51ms);
    BOOST_TEST(rests());
}

BOOST_FIXTURE_TEST_CASE(a_follower_whose_entries_are_delayed_gets_heartbeats, busy_group) {
    int heartbeats = 0;
    drops = [&](message const& m) {
        if (m.to != who(first)) return false;
        if (std::holds_alternative<messages::heartbeat>(m.body)) ++heartbeats;
        return std::holds_alternative<messages::append>(m.body);
    };
    write(60, beat / 2);
    BOOST_TEST(27 <= heartbeats);
}

BOOST_FIXTURE_TEST_CASE(a_last_append_that_is_lost_is_sent_again, busy_group) {
    drops = [](message const&) { return true; };
    propose(head);
    drops = {};
    run(timeout / 3 + beat);
    BOOST_TEST((*this)[head].last_index().value == committed());
}

BOOST_FIXTURE_TEST_CASE(a_lost_read_round_is_repeated_after_one_interval, busy_group) {
    drops = [](message const&) { return true; };
    read(head);
    drops = {};
    run(beat + 2 * latency);
    BOOST_TEST(reads_answered == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_restarted_member_hears_its_leader_after_one_interval, busy_group) {
    kill(first);
    restart(first);
    run(beat + latency);
    BOOST_TEST(((*this)[first].leader() == who(head)));
}

BOOST_FIXTURE_TEST_CASE(a_busy_leader_that_hears_nobody_steps_down, busy_group) {
    at(first).hangs = at(second).hangs = true;
    write(20, beat);
    BOOST_TEST(leader() == 0U);
}

BOOST_AUTO_TEST_CASE(no_request_is_repeated_within_a_round_trip) {
    for (duration const round_trip : {2ms, 30ms, 100ms, 150ms, 300ms}) {
        test::idle_group g;
        g.hints = {round_trip, true};
        g.latency = round_trip / 2;
        g.propose(g.head);
        g.run(1s);
        BOOST_TEST(g.rests());
        BOOST_TEST(g.sent == 8U);
    }
}

BOOST_AUTO_TEST_SUITE_END()
