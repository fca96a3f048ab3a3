// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/transports/wire_codec.hpp>
#include <support/random_messages.hpp>
#include <variant>

BOOST_AUTO_TEST_SUITE(transports_wire_codec)

using namespace quorate;
using namespace quorate::transports;

BOOST_AUTO_TEST_CASE(each_kind_round_trips_and_damage_is_refused) {
    for (std::size_t kind = 0; kind < std::variant_size_v<wire::body>; ++kind) {
        transports_test::draw draw{std::mt19937_64{kind}};
        for (int round = 0; round < 5; ++round) {
            auto sent = transports_test::draw_parcel(draw, kind);
            sent.group = draw();
            auto bytes = encode_parcel(sent, protocol_version);
            auto const got = decode_parcel(bytes).value_or(parcel{});
            BOOST_TEST((got.group == sent.group && encode_parcel(got, protocol_version) == bytes));
            BOOST_TEST((got.message == sent.message && beside_size(got) == beside_size(sent)));

            BOOST_TEST(!decode_parcel(bytes_view{bytes}.first(draw.below(bytes.size()))));
            bytes.emplace_back();
            BOOST_TEST(!decode_parcel(bytes));
            bytes.pop_back();
            bytes[draw.below(bytes.size())] ^= std::byte{0x80};
            BOOST_TEST(!decode_parcel(bytes));
        }
    }
    BOOST_TEST(!decode_parcel({}));
}

BOOST_AUTO_TEST_SUITE_END()
