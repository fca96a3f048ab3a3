// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/service/detail/http/eviction.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_http_eviction)

using namespace quorate::service;
using enum occupant::kind;

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(a_flood_displaces_its_own_connections_first) {
    auto const flood = boost::asio::ip::make_address("10.0.0.1");
    auto const other = boost::asio::ip::make_address("10.0.0.2");
    auto const chosen = [](std::vector<occupant> const& all) {
        eviction_order order;
        for (std::size_t i = 0; i < all.size(); ++i) order.set(i, all[i]);
        return order.first().value_or(99);
    };
    BOOST_TEST(chosen({{slow, other}, {idle, other}, {slow, flood}, {slow, flood}}) == 2U);
    BOOST_TEST(chosen({{slow, flood}, {slow, flood}, {leaving, other}}) == 2U);
    BOOST_TEST(chosen({{busy, other}, {slow, other}, {idle, other}, {idle, other}}) == 2U);
    BOOST_TEST(chosen({{busy, other}, {slow, other}}) == 1U);
    BOOST_TEST(chosen({{busy, other}, {busy, flood}}) == 99U);
}

BOOST_AUTO_TEST_CASE(the_order_follows_what_the_connections_do) {
    eviction_order order;
    order.set(1, {idle, {}});
    order.set(2, {slow, {}});
    order.set(3, {slow, {}});
    BOOST_TEST(order.first().value_or(0) == 2U);
    order.set(2, {busy, {}});
    BOOST_TEST(order.first().value_or(0) == 1U);
    order.erase(1);
    BOOST_TEST(order.first().value_or(0) == 3U);
    order.erase(3);
    BOOST_TEST((!order.first() && order.size() == 1));
}

BOOST_AUTO_TEST_SUITE_END()
