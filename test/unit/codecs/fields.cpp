// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/names.hpp>

BOOST_AUTO_TEST_SUITE(codecs_fields)

using namespace quorate;

namespace {

struct block {
    std::uint32_t number;
    std::array<std::uint64_t, 1U << 17U> words;
};

struct hundred {
    std::int16_t a0, a1, a2, a3, a4, a5, a6, a7, a8, a9;
    std::int16_t b0, b1, b2, b3, b4, b5, b6, b7, b8, b9;
    std::int16_t c0, c1, c2, c3, c4, c5, c6, c7, c8, c9;
    std::int16_t d0, d1, d2, d3, d4, d5, d6, d7, d8, d9;
    std::int16_t e0, e1, e2, e3, e4, e5, e6, e7, e8, e9;
    std::int16_t f0, f1, f2, f3, f4, f5, f6, f7, f8, f9;
    std::int16_t g0, g1, g2, g3, g4, g5, g6, g7, g8, g9;
    std::int16_t h0, h1, h2, h3, h4, h5, h6, h7, h8, h9;
    std::int16_t i0, i1, i2, i3, i4, i5, i6, i7, i8, i9;
    std::int16_t j0, j1, j2, j3, j4, j5, j6, j7, j8, j9;
};

}  // namespace

// With the public functions of Boost.PFR before 1.87, this exhausts the compiler's memory.
BOOST_AUTO_TEST_CASE(a_struct_with_an_array_of_one_mebibyte_is_encoded) {
    static_assert(codecs::stored_field_name<block, 1>.view() == "words");
    auto const written = std::make_unique<block>();
    written->number = 7;
    written->words.back() = 9;
    auto const bytes = encode_value(*written);
    BOOST_TEST(bytes.size() == 1 + 4 + (1U << 20U));
    auto const read = std::make_unique<block>();
    BOOST_TEST(decode_value(bytes, *read));
    BOOST_TEST(read->number == 7U);
    BOOST_TEST(read->words.back() == 9U);
}

BOOST_AUTO_TEST_CASE(a_struct_may_have_a_hundred_fields) {
    static_assert(codable<hundred>);
    static_assert(codecs::least_size<hundred>() == 200);
}

BOOST_AUTO_TEST_SUITE_END()
