// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/host_timers.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_host_timers)

using namespace catalog_test;

/// A host that is stable after 10 s, and dead after 60 s.
struct timed_host {
    timed_host() {
        contact.cursor.session = 1;
        run(20s);
    }
    void pass(duration time) {
        now += time;
        contact.responds = now < contact.heard_at + times.silence();
        timers.observe(contact, options, times.silence());
        timers.judge(contact, options, times.silence(), now, judged);
    }
    void run(duration time) {
        for (auto const end = now + time; now < end; pass(500ms)) contact.heard_at = now;
    }
    void restart(duration down) {
        pass(down);
        contact.cursor.session += std::uint64_t{1} << 50U;
        contact.responds_since = now;
    }

    catalog_options options{.dead_after = 60s};
    survey::contact contact;
    host_timers timers;
    host_condition judged;
    duration now{};
};

// (rule: half-dead-is-dead)
BOOST_AUTO_TEST_CASE(a_crash_loop_counts_from_the_first_crash) {
    for (auto const down : {0s, 5s}) {
        timed_host h;
        while (h.now < 100s) {
            if (h.now < 79s) BOOST_TEST(!h.judged.is_lost());
            h.restart(down);
            h.run(9s);
        }
        BOOST_TEST(h.judged.is_lost());
        h.run(2s);
        BOOST_TEST((!h.judged.is_lost() && h.judged.health == host_health::working));
    }
}

BOOST_FIXTURE_TEST_CASE(a_host_that_returns_from_one_outage_is_not_lost, timed_host) {
    restart(1h);
    BOOST_TEST(judged.is_lost());
    run(1s);
    BOOST_TEST(!judged.is_lost());
}

BOOST_FIXTURE_TEST_CASE(a_new_session_of_the_same_process_is_no_crash, timed_host) {
    for (; now < 100s; run(1s)) ++contact.cursor.session;
    BOOST_TEST(!judged.is_lost());
}

BOOST_AUTO_TEST_SUITE_END()
