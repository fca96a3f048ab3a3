// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/own_store/deferred_turn.hpp>
#include <quorate/time.hpp>

BOOST_AUTO_TEST_SUITE(driver_deferred_turn)

using namespace quorate;
using namespace std::chrono_literals;
using action = driver::deferred_turn::action;

BOOST_AUTO_TEST_CASE(a_running_node_waits_until_the_apply_finishes) {
    driver::deferred_turn turn;
    turn.suspend();
    BOOST_TEST((turn.poll(false, instant{100h}) == action::wait));
    BOOST_TEST((turn.is_suspended() && turn.deadline() == instant::max()));
    BOOST_TEST((turn.poll(true, instant{100h}) == action::resume));
    BOOST_TEST(!turn.is_suspended());
}

BOOST_AUTO_TEST_CASE(a_stopping_node_keeps_its_first_limit) {
    driver::deferred_turn turn;
    turn.suspend();
    turn.limit(instant{5s});
    BOOST_TEST((turn.poll(true, instant{4s}) == action::resume));
    BOOST_TEST((turn.deadline() == instant::max()));
    turn.suspend();
    turn.limit(instant{9s});
    BOOST_TEST((turn.deadline() == instant{5s}));
    BOOST_TEST((turn.poll(false, instant{4s}) == action::wait));
    BOOST_TEST((turn.poll(false, instant{5s}) == action::abandon));
    BOOST_TEST(!turn.is_suspended());
}

BOOST_AUTO_TEST_SUITE_END()
