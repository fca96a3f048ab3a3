// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <concepts>
#include <quorate/detail/on_demand.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(core_on_demand)

using text = quorate::core::on_demand<std::string>;
static_assert(std::regular<text> && sizeof(text) == sizeof(void*));

BOOST_AUTO_TEST_CASE(it_is_constructed_once_until_it_is_reset) {
    text t;
    BOOST_TEST(!t);
    BOOST_TEST(t.get_or_make("first") == "first");
    BOOST_TEST(t.get_or_make("second") == "first");
    t.reset();
    BOOST_TEST(!t);
    BOOST_TEST(t.get_or_make("third") == "third");
}

BOOST_AUTO_TEST_CASE(a_copy_is_equal_and_independent) {
    text a;
    text b;
    BOOST_TEST((a == b));
    a.get_or_make();
    BOOST_TEST((a != b && b != a));
    b = a;
    BOOST_TEST((a == b));
    b->push_back('x');
    BOOST_TEST((a != b));
    BOOST_TEST(a->empty());
}

BOOST_AUTO_TEST_SUITE_END()
