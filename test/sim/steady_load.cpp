// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Writes that do not wait for replies, and what a node that cannot keep up reports.

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/sim/steady_load.hpp>
#include <support/seeds.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_steady_load)

using namespace quorate;
using quorate_test::scene;
using std::chrono::milliseconds;
using std::chrono::seconds;

// (rule: disk-is-shared)
BOOST_AUTO_TEST_CASE(steady_writes_starve_nothing) {
    for (std::uint64_t seed = 1; seed <= test::stories(4); ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        BOOST_TEST(sim::steady_load<>{seed}.run() == "");
    }
}

BOOST_AUTO_TEST_CASE(a_node_whose_state_machine_lags_reports_that_it_is_behind) {
    auto o = quorate_test::options();
    o.machine = sim::latency{};
    scene s{1, o};
    auto const slow = s.follower();
    auto const is_behind = [&] { return s.c.status(slow).behind; };
    BOOST_REQUIRE(s.write_succeeds(slow));
    s.c.set_machine_latency(slow, {.hangs_until = s.c.world().now() + seconds{3}});
    BOOST_REQUIRE(s.write_succeeds(s.leader()));
    BOOST_TEST(!s.c.run_while(milliseconds{800}, is_behind));
    BOOST_TEST(s.c.run_while(milliseconds{300}, is_behind));
    BOOST_TEST(!s.c.status(s.leader()).behind);
    BOOST_TEST(s.c.run_while(seconds{3}, [&] { return !is_behind(); }));
}

BOOST_AUTO_TEST_CASE(a_node_that_was_down_is_behind_while_it_gets_the_log) {
    auto o = quorate_test::options();
    o.core.message_entries_max = 1;
    o.core.inflight_messages_max = 1;
    scene s{1, o};
    auto const late = s.follower();
    s.c.crash_now(late, sim::crash::process);
    for (int i = 0; i < 30; ++i) s.written_at(s.leader());
    auto const goal = s.c.status(s.leader()).commit;
    s.c.start(late);
    auto const has_applied = [&](log_index at) {
        return s.c.run_while(seconds{5}, [&] { return at <= s.c.status(late).applied; });
    };
    BOOST_REQUIRE(has_applied(goal - 10));
    BOOST_TEST(s.c.status(late).behind);
    BOOST_REQUIRE(has_applied(goal));
    BOOST_TEST(!s.c.status(late).behind);
}

BOOST_AUTO_TEST_SUITE_END()
