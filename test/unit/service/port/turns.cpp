// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/port/turns.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_port_turns)

namespace service = quorate::service;

namespace {

auto const here = boost::asio::ip::make_address("10.0.0.1");
auto const there = boost::asio::ip::make_address("10.0.0.2");

}  // namespace

BOOST_AUTO_TEST_CASE(what_is_due_elsewhere_comes_between_two_pieces_of_work) {
    boost::asio::io_context network{1};
    service::turns strangers{network.get_executor()};
    std::string order;
    for (char const piece : {'a', 'b', 'c'})
        strangers.wait(here, [&, piece] {
            order += piece;
            boost::asio::post(network, [&] { order += '.'; });
        });
    network.run();
    BOOST_TEST(order == "a.b.c.");
}

BOOST_AUTO_TEST_CASE(a_machine_with_much_work_delays_another_one_by_one_piece) {
    boost::asio::io_context network{1};
    service::turns strangers{network.get_executor()};
    std::string order;
    for (char const piece : {'a', 'b', 'c', 'd'})
        strangers.wait(here, [&, piece] { order += piece; });
    strangers.wait(there, [&] { order += '!'; });
    network.run();
    BOOST_TEST(order == "a!bcd");
}

BOOST_AUTO_TEST_SUITE_END()
