// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/detail/type_text.hpp>
#include <set>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_added_fields)

using namespace quorate;

struct first_form {
    std::uint8_t id = 0;
};
struct form_of_0_3 {
    std::uint8_t id = 0;
    since<2, bool> is_full{};
};
struct grown {
    std::uint8_t id = 0;
    codecs::field_of_0_3<bool> is_full{};
    codecs::unencoded<std::string> note{};
    friend bool operator==(grown const&, grown const&) = default;
};

template <class Report>
struct command {
    Report report;
    since<2, std::uint8_t> priority{};
};

BOOST_AUTO_TEST_CASE(added_fields_are_neither_encoded_nor_described) {
    static_assert(fingerprint<grown>() == fingerprint<first_form>());
    static_assert(codecs::contents_of<grown>.newest_field == 1);
    static_assert(codable<std::set<grown>>);
    BOOST_TEST(codecs::type_text<grown>() == codecs::type_text<first_form>());

    grown const all_set{7, true, "note"};
    BOOST_TEST((encode_value(all_set) == encode_value(first_form{7})));
    BOOST_TEST(
        (encode_value(command<grown>{all_set, 3}) == encode_value(command<first_form>{{7}, 3})));
    writer out;
    out(all_set);
    BOOST_TEST(out.size() == 1U);
}

BOOST_AUTO_TEST_CASE(decoding_resets_added_fields) {
    command<grown> used{{1, true, "note"}, 1};
    BOOST_REQUIRE(decode_value(encode_value(command<first_form>{{7}, 3}), used));
    BOOST_TEST((used.report == grown{7}));
    BOOST_TEST(*used.priority == 3);
}

BOOST_AUTO_TEST_CASE(whole_values_of_0_3_decode_with_their_fields) {
    for (bool const is_full : {false, true})
        for (std::uint8_t priority = 0; priority != 3; ++priority) {
            auto bytes = encode_value(command<form_of_0_3>{{7, is_full}, priority});
            auto const decoded = decode_value<command<grown>>(bytes);
            BOOST_REQUIRE(decoded.has_value());
            BOOST_TEST((decoded->report == grown{7, is_full}));
            BOOST_TEST(*decoded->priority == priority);
            bytes.emplace_back();
            BOOST_TEST(!decode_value<command<grown>>(bytes).has_value());
        }
}

BOOST_AUTO_TEST_CASE(a_writer_can_ask_for_the_encoding_of_0_3) {
    writer out;
    codecs::field_access::filter(out).has_fields_of_0_3 = true;
    encode_value(out, grown{7, true, "note"});
    BOOST_TEST(std::ranges::equal(out.view(), encode_value(form_of_0_3{7, true})));
}

BOOST_AUTO_TEST_CASE(an_added_field_converts_to_and_from_since) {
    codecs::field_of_0_3<std::vector<int>> const added = since<2, std::vector<int>>{{1, 2}};
    since<2, std::vector<int>> const back = added;
    BOOST_TEST(back->size() == 2U);
}

BOOST_AUTO_TEST_SUITE_END()
