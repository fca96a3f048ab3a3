// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <bit>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/codec.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/testing/detail/piece_source.hpp>
#include <set>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_binary)

using namespace quorate;

namespace {

using bytes = std::vector<std::byte>;

void append(bytes& to, std::uint64_t number, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i) to.push_back(static_cast<std::byte>(number >> 8 * i));
}

template <class T>
bytes written_in_pieces(T const& value, std::size_t piece_bytes) {
    bytes all;
    auto const take = [](void* self, bytes_view piece) {
        auto& to = *static_cast<bytes*>(self);
        to.insert(to.end(), piece.begin(), piece.end());
    };
    writer out{{&all, take}, piece_bytes};
    out(value);
    out.flush();
    return all;
}

template <class T>
bool read_in_pieces(bytes_view all, std::size_t piece_bytes, T& value) {
    testing::piece_source source{all, piece_bytes};
    auto in = source.open();
    in(value);
    return in.done();
}

/// Random bits, which as floats include NaNs with payloads and denormal numbers.
template <class T, class Bits>
void check_numbers(std::size_t count) {
    std::uint64_t seed = count;
    std::vector<T> values;
    bytes expected;
    append(expected, count, 4);
    while (values.size() < count) {
        auto const bits = static_cast<Bits>(codecs::splitmix64(seed));
        values.push_back(std::bit_cast<T>(bits));
        append(expected, bits, sizeof bits);
    }
    for (std::size_t const piece_bytes : {7U, 1U << 20U}) {
        BOOST_TEST((written_in_pieces(values, piece_bytes) == expected));
        std::vector<T> read(3);
        BOOST_TEST(read_in_pieces(expected, piece_bytes, read));
        BOOST_TEST(std::ranges::equal(read, values, [](T a, T b) {
            return std::bit_cast<Bits>(a) == std::bit_cast<Bits>(b);
        }));
    }
}

enum class color : std::uint8_t { red, green };
bool is_known(color c) { return c <= color::green; }

}  // namespace

BOOST_AUTO_TEST_CASE(a_vector_of_numbers_keeps_all_bits_in_little_endian_order) {
    for (std::size_t const count : {0U, 1U, 4097U, 9000U}) {
        check_numbers<std::int16_t, std::uint16_t>(count);
        check_numbers<float, std::uint32_t>(count);
        check_numbers<double, std::uint64_t>(count);
    }
}

BOOST_AUTO_TEST_CASE(nested_arrays_have_only_the_bytes_of_their_numbers) {
    struct mixed {
        std::array<std::array<int, 0>, 2> empty;
        std::vector<std::array<std::uint16_t, 2>> pairs;
        std::array<std::array<std::uint16_t, 1>, 2> last;
    };
    bytes expected;
    append(expected, 2, 4);
    for (unsigned n = 1; n <= 6; ++n) append(expected, n, 2);
    mixed const value{{}, {{1, 2}, {3, 4}}, {{{5}, {6}}}};
    BOOST_TEST((written_in_pieces(value, 3) == expected));
    mixed read{};
    BOOST_TEST(read_in_pieces(expected, 3, read));
    BOOST_TEST((read.pairs == value.pairs && read.last == value.last));
}

BOOST_AUTO_TEST_CASE(each_bool_and_enum_of_an_array_is_checked) {
    for (unsigned const last : {1U, 2U}) {
        bytes input;
        append(input, last << 8U, 2);
        std::array<bool, 2> flags{};
        std::array<color, 2> colors{};
        BOOST_TEST(read_in_pieces(input, 2, flags) == (last == 1));
        BOOST_TEST(read_in_pieces(input, 2, colors) == (last == 1));
    }
}

BOOST_AUTO_TEST_CASE(missing_numbers_take_no_memory_and_read_as_zero) {
    bytes input;
    append(input, 3, 4);
    input.resize(4 + 3 * 8 - 1);
    reader in{input};
    std::vector<double> values;
    std::array<int, 2> after{1, 2};
    in(values, after);
    BOOST_TEST(!in.ok());
    BOOST_TEST(values.capacity() == 0U);
    BOOST_TEST((after == std::array{0, 0}));
}

BOOST_AUTO_TEST_CASE(a_large_map_or_set_is_written_in_order) {
    std::map<std::uint32_t, std::uint8_t> map;
    std::set<std::uint32_t> set;
    bytes rows(4);
    bytes keys(4);
    auto const with_count = [](bytes all, std::size_t count) {
        bytes head;
        append(head, count, 4);
        std::ranges::copy(head, all.begin());
        return all;
    };
    for (std::uint32_t key = 0; key <= codecs::large_tree_size; ++key) {
        map.emplace_hint(map.end(), key, static_cast<std::uint8_t>(key % 251));
        set.insert(set.end(), key);
        append(rows, key, 4);
        append(rows, key % 251, 1);
        append(keys, key, 4);
        if (map.size() < codecs::large_tree_size) continue;
        BOOST_TEST((written_in_pieces(map, 4096) == with_count(rows, map.size())));
        BOOST_TEST((written_in_pieces(set, 4096) == with_count(keys, set.size())));
    }
}

BOOST_AUTO_TEST_SUITE_END()
