// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/membership/detail/successor.hpp>

BOOST_AUTO_TEST_SUITE(membership_successor)

using quorate::cluster_id;
using quorate::membership::is_successor;
using quorate::membership::successor_of;

// (rule: clients-follow-only-successors)
BOOST_AUTO_TEST_CASE(only_later_generations_of_the_same_cluster_are_successors) {
    cluster_id const old{0x1'FFFF, 7};  // the generation wraps around
    auto const first = successor_of(old, {0x2'0005, 8});
    auto const again = successor_of(old, {0x3'0005, 9});
    auto const second = successor_of(first, {0x4'0005, 10});
    BOOST_TEST((first == cluster_id{0x2'0000, 7} && second == cluster_id{0x4'0001, 7}));
    BOOST_TEST((is_successor(first, old) && is_successor(second, old)));
    BOOST_TEST((!is_successor(old, first) && !is_successor(old, old)));
    BOOST_TEST((first != again && !is_successor(again, first)));
    BOOST_TEST(!is_successor({first.high, 8}, old));
    BOOST_TEST(!is_successor({1, 0}, {}));
    BOOST_TEST((successor_of({}, old) == old));
}

BOOST_AUTO_TEST_SUITE_END()
