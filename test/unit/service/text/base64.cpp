// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <bitset>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/service/detail/text/base64.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(service_text_base64)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(the_examples_of_rfc_4648) {
    std::pair<std::string, std::string> const examples[] = {{"", ""},
                                                            {"f", "Zg=="},
                                                            {"fo", "Zm8="},
                                                            {"foo", "Zm9v"},
                                                            {"foob", "Zm9vYg=="},
                                                            {"fooba", "Zm9vYmE="},
                                                            {"foobar", "Zm9vYmFy"},
                                                            {"\xFB\xFF\xBF", "+/+/"}};
    for (auto const& [bytes, text] : examples) {
        BOOST_TEST(to_base64(bytes) == text);
        BOOST_TEST(from_base64(text).value_or("refused") == bytes);
    }
    BOOST_TEST(from_base64("Zg").value_or("refused") == "f");
    BOOST_TEST(!from_base64("-_-_"));
}

namespace {

/// Encodes through a text of zeros and ones.
std::string encoded_bit_by_bit(std::string const& bytes) {
    std::string bits;
    for (char const c : bytes) bits += std::bitset<8>{static_cast<unsigned char>(c)}.to_string();
    while (bits.size() % 6 != 0) bits += '0';
    std::string text;
    for (std::size_t at = 0; at < bits.size(); at += 6)
        text += base64_digits[std::bitset<6>{bits, at, 6}.to_ulong()];
    while (text.size() % 4 != 0) text += '=';
    return text;
}

}  // namespace

BOOST_AUTO_TEST_CASE(random_bytes_have_exactly_one_canonical_text) {
    std::uint64_t seed = 1;
    auto const below = [&](std::size_t n) { return quorate::codecs::splitmix64(seed) % n; };
    for (int i = 0; i < 3000; ++i) {
        std::string bytes(below(12), '\0');
        for (char& c : bytes) c = static_cast<char>(below(256));
        auto text = encoded_bit_by_bit(bytes);
        BOOST_REQUIRE(to_base64(bytes) == text);
        BOOST_REQUIRE(from_canonical_base64(text) == bytes);
        // Replaces, inserts or removes a character.
        auto const at = below(text.size() + 1);
        auto const removed = below(2);
        auto const inserted = below(2);
        text.replace(at, removed, inserted, i % 4 == 0 ? '=' : static_cast<char>(below(256)));
        auto const read = from_base64(text);
        auto const digits = text.substr(0, text.find_last_not_of('=') + 1);
        BOOST_REQUIRE(!read == (digits.find_first_not_of(base64_digits) != std::string::npos));
        BOOST_REQUIRE(from_canonical_base64(text).has_value() ==
                      (read && encoded_bit_by_bit(*read) == text));
    }
}

BOOST_AUTO_TEST_SUITE_END()
