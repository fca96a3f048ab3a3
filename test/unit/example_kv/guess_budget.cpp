// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <programs/kv/server/guess_budget.hpp>

BOOST_AUTO_TEST_SUITE(service_port_guess_budget)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_host_has_a_hundred_guesses_and_then_twenty_a_second) {
    using namespace std::chrono_literals;
    auto const one = boost::asio::ip::make_address("10.0.0.1");
    auto const now = guess_budget::time_point{} + 1h;
    guess_budget budget;
    for (int i = 0; i < 100; ++i) budget.charge(one, now);
    BOOST_TEST(!budget.is_spent(one, now));
    budget.charge(one, now);
    BOOST_TEST(budget.is_spent(one, now + 49ms));
    BOOST_TEST(!budget.is_spent(one, now + 50ms));
    BOOST_TEST(!budget.is_spent(boost::asio::ip::make_address("10.0.0.2"), now));
}

BOOST_AUTO_TEST_SUITE_END()
