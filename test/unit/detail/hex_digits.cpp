// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/detail/hex_digits.hpp>

BOOST_AUTO_TEST_SUITE(codecs_hex_digits)

using quorate::codecs::hex_digits;
using quorate::codecs::letter_case;

BOOST_AUTO_TEST_CASE(a_short_number_gets_leading_zeros) {
    BOOST_TEST(hex_digits(0, 2) == "00");
    BOOST_TEST(hex_digits(0x1B, 4) == "001b");
    BOOST_TEST(hex_digits(0x0123'4567'89AB'CDEF, 16) == "0123456789abcdef");
}

BOOST_AUTO_TEST_CASE(a_long_number_keeps_all_digits) {
    BOOST_TEST(hex_digits(~std::uint64_t{0}, 2) == "ffffffffffffffff");
}

BOOST_AUTO_TEST_CASE(upper_case_changes_only_the_letters) {
    BOOST_TEST(hex_digits(0x9AF, 4, letter_case::upper) == "09AF");
}

BOOST_AUTO_TEST_SUITE_END()
