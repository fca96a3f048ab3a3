// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/service/http/eviction.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_http_eviction)

using namespace quorate::service;
using enum occupant::kind;

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(a_flood_displaces_its_own_connections_first) {
    auto const flood = boost::asio::ip::make_address("10.0.0.1");
    auto const other = boost::asio::ip::make_address("10.0.0.2");
    auto const chosen = [](std::vector<occupant> const& all) {
        return choose_eviction(all).value_or(99);
    };
    BOOST_TEST(chosen({{slow, other}, {idle, other}, {slow, flood}, {slow, flood}}) == 2U);
    BOOST_TEST(chosen({{slow, flood}, {slow, flood}, {leaving, other}}) == 2U);
    BOOST_TEST(chosen({{busy, other}, {slow, other}, {idle, other}, {idle, other}}) == 2U);
    BOOST_TEST(chosen({{busy, other}, {slow, other}}) == 1U);
    BOOST_TEST(chosen({{busy, other}, {busy, flood}}) == 99U);
}

BOOST_AUTO_TEST_SUITE_END()
