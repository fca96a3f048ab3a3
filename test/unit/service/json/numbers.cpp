// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <bit>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/service/detail/json/numbers.hpp>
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
    BOOST_TEST(decimal_text{split_decimal("-1,250e+03")}.c_str() == "-125e1");
}

BOOST_AUTO_TEST_CASE(an_exponent_of_any_length_is_handled) {
    std::string const nines(100, '9');
    floating_format const format{8};
    BOOST_TEST(!floating_of_number("1e" + nines, format));
    BOOST_TEST(floating_of_number("1e-" + nines, format).value() == 0U);
    BOOST_TEST(!integer_of_number("1e" + nines, {0, UINT64_MAX}));
    BOOST_TEST(integer_of_number("0e" + nines, {0, 1}).value() == 0U);
}

BOOST_AUTO_TEST_CASE(each_spelling_of_an_integer_gives_its_value) {
    std::uint64_t seed = 2;
    auto const below = [&](std::size_t n) { return quorate::codecs::splitmix64(seed) % n; };
    for (int i = 0; i < 3000; ++i) {
        auto const value = (quorate::codecs::splitmix64(seed) >> below(64)) | 1U;
        auto const zeros = below(25);
        auto const digits = std::to_string(value) + std::string(zeros, '0');
        auto const point = below(digits.size());
        auto const mantissa =
            (point == 0 ? "0" : digits.substr(0, point)) + "." + digits.substr(point);
        auto const power = static_cast<int>(digits.size() - point) - static_cast<int>(zeros);
        auto const text = mantissa + "e" + std::to_string(power);
        BOOST_TEST_CONTEXT(text) {
            BOOST_REQUIRE(integer_of_number(text, {0, value}) == value);
            BOOST_REQUIRE(!integer_of_number(text, {0, value - 1}));
            BOOST_REQUIRE(!integer_of_number("-" + text, {0, UINT64_MAX}));
            // The value is odd, so a tenth of it is no integer.
            auto const tenth = mantissa + "E" + std::to_string(power - 1);
            BOOST_REQUIRE(!integer_of_number(tenth, {0, UINT64_MAX}));
        }
    }
}

BOOST_AUTO_TEST_CASE(an_integer_does_not_wrap_around) {
    json_range const all{INT64_MIN, UINT64_MAX};
    BOOST_TEST(integer_of_number("18446744073709551615", all).value() == UINT64_MAX);
    BOOST_TEST(integer_of_number("-9223372036854775808", all).value() == std::uint64_t{1} << 63U);
    for (auto const* const text : {"18446744073709551616", "2e19", "-9223372036854775809"})
        BOOST_TEST(!integer_of_number(text, all), text);
}

BOOST_AUTO_TEST_CASE(a_double_is_rounded_as_the_compiler_rounds_it) {
    auto const is_read_as = [](std::string const& text, double value) {
        return floating_of_number(text, floating_format{8}) == std::bit_cast<std::uint64_t>(value);
    };
    BOOST_TEST(is_read_as("-0.00", -0.0));
    BOOST_TEST(is_read_as("-1e-400", -0.0));
    BOOST_TEST(is_read_as("1200.0", 1200.0));
    BOOST_TEST(is_read_as("100.00250E+2", 100.00250E+2));
    BOOST_TEST(is_read_as("2.4703282292062328e-324", 0x1p-1074));
    BOOST_TEST(is_read_as("2.4703282292062327e-324", 0.0));
    BOOST_TEST(is_read_as("1.7976931348623158e308", 1.7976931348623157e308));
    BOOST_TEST(!floating_of_number("1.7976931348623159e308", floating_format{8}));
    // 2^53 + 1 is a tie, which any later digit breaks.
    for (std::size_t const count : {0U, 782U, 783U, 784U, 785U, 30'000U}) {
        std::string const zeros(count, '0');
        auto const tie = "9007199254740993" + zeros;
        BOOST_TEST(is_read_as(tie + "e-" + std::to_string(count), 0x1p53));
        BOOST_TEST(is_read_as(tie + "7e-" + std::to_string(count + 1), 0x1p53 + 2));
        BOOST_TEST(is_read_as("9007199254740993." + zeros + "7", 0x1p53 + 2));
        BOOST_TEST(is_read_as("0." + zeros + "5e" + std::to_string(count), 0.5));
    }
}

BOOST_AUTO_TEST_SUITE_END()
