// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/detail/divide_up.hpp>

BOOST_AUTO_TEST_SUITE(codecs_divide_up)

BOOST_AUTO_TEST_CASE(a_remainder_counts_as_a_whole_unit) {
    using quorate::codecs::divide_up;
    BOOST_TEST(divide_up(0, 1024) == 0U);
    BOOST_TEST(divide_up(1, 1024) == 1U);
    BOOST_TEST(divide_up(1024, 1024) == 1U);
    BOOST_TEST(divide_up(1025, 1024) == 2U);
    BOOST_TEST(divide_up(UINT64_MAX, 1024) == std::uint64_t{1} << 54U);
}

BOOST_AUTO_TEST_SUITE_END()
