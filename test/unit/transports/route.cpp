// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/transports/detail/route.hpp>

BOOST_AUTO_TEST_SUITE(transports_route)

using quorate::transports::route;

// Z70: a name with several addresses, of which the first one is dead.
// (rule: each-address-in-turn)
BOOST_AUTO_TEST_CASE(each_address_gets_its_turn_and_the_last_good_one_comes_first) {
    route<int> way;
    BOOST_TEST(way.is_unknown());
    way.found({1, 2, 3});
    BOOST_TEST(way.next() == 1);
    way.failed(1);
    BOOST_TEST(way.next() == 2);
    BOOST_TEST(way.next() == 2);  // was good, and so it stays
    way.failed(2);
    BOOST_TEST(way.next() == 3);
    way.failed(3);
    BOOST_TEST(way.next() == 1);
}

BOOST_AUTO_TEST_CASE(the_same_addresses_in_another_order_change_nothing) {
    route<int> way;
    way.found({1, 2, 3});
    way.failed(1);
    way.found({2, 1, 3});
    BOOST_TEST(way.next() == 2);
    way.failed(2);
    BOOST_TEST(way.next() == 3);
}

// Of two names one did not resolve, and the peer answers at that one.
BOOST_AUTO_TEST_CASE(a_look_up_that_failed_in_part_takes_no_address_away) {
    route<int> way;
    way.found({1, 2});
    way.failed(1);
    way.found_some({1, 3});
    BOOST_TEST(way.next() == 2);
    way.failed(2);
    BOOST_TEST(way.next() == 3);
}

BOOST_AUTO_TEST_CASE(new_addresses_replace_the_old_ones) {
    route<int> way;
    way.found({1, 2});
    way.failed(1);
    way.found({4, 2});
    BOOST_TEST(way.next() == 2);  // it is still one of them
    way.found({5, 6});
    BOOST_TEST(way.next() == 5);
    way.failed(2);  // which was being dialled meanwhile; 5 was not
    BOOST_TEST(way.next() == 5);
    way.found({6});
    way.failed(6);
    BOOST_TEST(way.next() == 6);
}

BOOST_AUTO_TEST_SUITE_END()
