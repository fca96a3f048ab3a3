// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/service/detail/port/drain.hpp>

BOOST_AUTO_TEST_SUITE(service_port_drain)

using namespace std::chrono_literals;
using quorate::service::drain_progress;
using quorate::service::stop_stage;

BOOST_AUTO_TEST_CASE(an_idle_port_is_drained_at_once) {
    drain_progress d;
    BOOST_TEST(d.admit());
    auto const now = drain_progress::clock::now();
    d.enter(stop_stage::unready, now);
    BOOST_TEST(!d.is_complete(false, now));
    d.enter(stop_stage::draining, now);
    BOOST_TEST(d.is_complete(false, now));
}

BOOST_AUTO_TEST_CASE(active_clients_get_up_to_a_second_to_leave) {
    drain_progress d;
    auto const now = drain_progress::clock::now();
    d.enter(stop_stage::draining, now);
    BOOST_TEST(!d.admit());
    BOOST_TEST(!d.is_complete(false, now + 100ms));
    BOOST_TEST(!d.is_complete(true, now + 300ms));
    BOOST_TEST(d.is_complete(false, now + 500ms));
    BOOST_TEST(!d.is_complete(true, now + 5s));
    BOOST_TEST(d.is_complete(false, now + 5s));
}

BOOST_AUTO_TEST_SUITE_END()
