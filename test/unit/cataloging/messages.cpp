// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/cataloging/detail/status_feed.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_messages)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(a_report_has_all_its_fields_whatever_the_number_of_the_poll) {
    cataloging::report r{{.number = 5}};
    r.host.missing_links->push_back({7});
    auto const bytes = cataloging::encode_message(r);
    BOOST_TEST(static_cast<int>(bytes.front()) == 3);
    host_message read;
    BOOST_REQUIRE(decode_message(bytes, read));
    BOOST_TEST(std::get<cataloging::report>(read).host.missing_links->size() == 1U);
}

// (rule: old-peers-read-all)
BOOST_AUTO_TEST_CASE(the_short_first_poll_of_release_0_4_gives_a_status) {
    cataloging::poll const sent{.status = catalog_status{.is_complete = true}};
    writer out;
    codecs::write_whole(out, host_message{sent}, 1);
    host_message read;
    BOOST_REQUIRE(decode_message(out.view(), read));
    status_copy copy;
    BOOST_TEST(copy.take(std::get<cataloging::poll>(read)));
    BOOST_TEST(copy.status().is_complete);
}

BOOST_AUTO_TEST_SUITE_END()
