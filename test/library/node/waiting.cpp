// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node/until.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_waiting)

using namespace quorate_test;
using namespace std::chrono_literals;
using quorate::errc;
using quorate::node_status;
namespace until = quorate::until;

BOOST_AUTO_TEST_CASE(it_completes_when_the_status_says_so_and_not_before) {
    cluster c;
    outcome_of_call<node_status> known, leads, old;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    c[2].async_wait(until::leader_known, known.handler());
    c[1].async_wait(until::applied({1000}), old.handler());
    c.settle();
    BOOST_TEST(known.calls == 0);  // it is not even started
    BOOST_REQUIRE(c.bootstrap());
    BOOST_REQUIRE(c.until([&] { return known.calls != 0; }));
    BOOST_TEST(!known.ec);
    BOOST_TEST(known.value.leader.value == c.leader());
    c[c.leader()].async_wait(until::leading, leads.handler());
    c.settle();
    BOOST_TEST(leads.calls == 1);  // it leads already
    BOOST_TEST(old.calls == 0);
}

BOOST_AUTO_TEST_CASE(it_ends_when_the_node_stops_or_the_caller_gives_up) {
    cluster c;
    BOOST_REQUIRE(c.start());
    outcome_of_call<node_status> never, stopped, cancelled, late, too_late;
    boost::asio::cancellation_signal stop;
    c[1].async_wait(until::applied({1000}), never.handler());
    c[1].async_wait(until::stopped, stopped.handler());
    c[1].async_wait(until::applied({1000}),
                    boost::asio::bind_cancellation_slot(stop.slot(), cancelled.handler()));
    stop.emit(boost::asio::cancellation_type::total);
    c.settle();
    BOOST_TEST(cancelled.ec == errc::cancelled);
    BOOST_TEST(never.calls + stopped.calls == 0);
    c[1].async_stop([](error_code) {});
    BOOST_REQUIRE(c.until([&] { return stopped.calls != 0; }));
    BOOST_TEST(!stopped.ec);
    BOOST_TEST(!stopped.value.failure);
    BOOST_TEST(never.ec == errc::not_running);
    c[1].async_wait(until::stopped, late.handler());
    c[1].async_wait(until::leader_known, too_late.handler());
    c.settle();
    BOOST_TEST(!late.ec);
    BOOST_TEST(too_late.ec == errc::not_running);
}

BOOST_AUTO_TEST_SUITE_END()
