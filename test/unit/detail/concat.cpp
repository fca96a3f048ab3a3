// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <limits>
#include <quorate/detail/concat.hpp>
#include <string>
#include <string_view>

BOOST_AUTO_TEST_SUITE(codecs_concat)

using quorate::codecs::concat;

BOOST_AUTO_TEST_CASE(texts_and_numbers_follow_each_other) {
    std::string const name = "node ";
    std::string_view const part = std::string_view{" at a:1, b"}.substr(0, 7);
    BOOST_TEST(concat({name, 7, part, " of term ", std::numeric_limits<std::uint64_t>::max()}) ==
               "node 7 at a:1 of term 18446744073709551615");
}

BOOST_AUTO_TEST_CASE(an_empty_text_is_no_number) {
    BOOST_TEST(concat({"", std::string{}, "a", std::string_view{}, 0}) == "a0");
    BOOST_TEST(concat({}) == "");
}

BOOST_AUTO_TEST_SUITE_END()
