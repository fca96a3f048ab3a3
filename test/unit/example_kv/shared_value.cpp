// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <programs/kv/values/shared_value.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(example_kv_shared_value)

BOOST_AUTO_TEST_CASE(other_owners_do_not_see_what_is_appended) {
    kv::shared_value value{"key", "abcd"};
    value.append("e");  // it has spare room now
    auto const copy = value;
    value.append("f");
    BOOST_TEST(*copy == "abcde");
    BOOST_TEST(*value == "abcdef");
    BOOST_TEST(value.key() == "key");
    BOOST_TEST((value.is_sole_owner() && copy.is_sole_owner()));
}

BOOST_AUTO_TEST_CASE(a_sole_owner_seldom_copies_what_it_appends_to) {
    kv::shared_value value{"", ""};
    int moves = 0;
    for (int i = 0; i != 1024; ++i) {
        auto const* const before = (*value).data();
        value.append("x");
        moves += before == (*value).data() ? 0 : 1;
    }
    BOOST_TEST(*value == std::string(1024, 'x'));
    BOOST_TEST(moves <= 11);
}

BOOST_AUTO_TEST_SUITE_END()
