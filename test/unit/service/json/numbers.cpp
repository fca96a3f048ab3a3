// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <bit>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/splitmix64.hpp>
#include <quorate/service/json/numbers.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_json_numbers)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(the_search_for_digits_gives_each_value_back) {
    std::uint64_t seed = 1;
    for (std::size_t const size : {4U, 8U})
        for (int i = 0; i < 1000; ++i) {
            floating_format const format{size};
            auto const bits = quorate::codecs::splitmix64(seed) >> (64 - 8 * size);
            if (format.is_finite(bits))
                BOOST_REQUIRE(floating_of_number(floating_text_by_search(bits, format), format) ==
                              bits);
        }
    BOOST_TEST(floating_text_by_search(std::bit_cast<std::uint64_t>(-0.3), floating_format{8}) ==
               "-3e-1");
}

BOOST_AUTO_TEST_CASE(a_comma_of_the_locale_counts_as_the_decimal_point) {
    BOOST_TEST(decimal_text(split_decimal("-1,250e+03")) == "-125e1");
}

BOOST_AUTO_TEST_CASE(an_exponent_of_any_length_is_handled) {
    std::string const nines(100, '9');
    floating_format const format{8};
    BOOST_TEST(!floating_of_number("1e" + nines, format));
    BOOST_TEST(floating_of_number("1e-" + nines, format).value() == 0U);
    BOOST_TEST(!integer_of_number("1e" + nines, {0, UINT64_MAX}));
    BOOST_TEST(integer_of_number("0e" + nines, {0, 1}).value() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
