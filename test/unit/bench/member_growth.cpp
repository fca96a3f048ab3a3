// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <bench/member_growth.hpp>
#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(bench_member_growth)

using quorate_bench::member_growth;
using quorate_bench::member_growth_max;

BOOST_AUTO_TEST_CASE(linear_and_measured_growth_pass_and_quadratic_growth_fails) {
    BOOST_TEST(member_growth({3, 30}, {32, 320}) == 1.0);
    BOOST_TEST(member_growth({3, 30}, {32, 800}) <= member_growth_max);
    BOOST_TEST(member_growth({3, 3 * 3}, {32, 32 * 32}) > member_growth_max);
}

BOOST_AUTO_TEST_SUITE_END()
