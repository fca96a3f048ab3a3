// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/messages.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_messages)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(only_a_host_that_has_asked_for_them_gets_the_later_fields) {
    for (bool const asks : {false, true}) {
        auto const number = (asks ? extended_mark : 0) + 5;
        catalog_status const status{.has_margins = true};
        for (auto const& m :
             {host_message{cataloging::poll{.status = status, .is_extended = asks}},
              host_message{cataloging::report{{.number = number}, {.is_extended = true}}},
              host_message{cataloging::answer{number, verb::status, {.status = status}}}}) {
            auto const bytes = cataloging::encode_message(m);
            BOOST_TEST(static_cast<int>(bytes.front()) == (asks ? 2 : 1));
            BOOST_TEST(decode_value<host_message>(bytes).has_value());
        }
    }
}

BOOST_AUTO_TEST_CASE(only_a_leader_that_has_asked_for_them_gets_the_missing_links) {
    for (bool const asks : {false, true}) {
        cataloging::report r{{.number = extended_mark + (asks ? links_mark : 0) + 5},
                             {.is_extended = true}};
        r.host.missing_links->push_back({7});
        auto const bytes = cataloging::encode_message(r);
        BOOST_TEST(static_cast<int>(bytes.front()) == (asks ? 3 : 2));
        host_message read;
        BOOST_REQUIRE(decode_message(bytes, read));
        BOOST_TEST(std::get<cataloging::report>(read).host.missing_links->empty() == !asks);
    }
}

BOOST_AUTO_TEST_SUITE_END()
