// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/cataloging/detail/locate.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(cataloging_locate)

using quorate::cataloging::locate_reply;
using quorate::cataloging::locate_request;

BOOST_AUTO_TEST_CASE(the_values_use_the_fields_of_release_0_4) {
    std::vector const uuid{std::byte{9}};
    auto const sent = locate_request{{7}, {2}, uuid}.to_request();
    BOOST_REQUIRE((sent.groups.size() == 1 && sent.hosts.size() == 1));
    BOOST_TEST((sent.groups[0].first == 7 && sent.groups[0].last == 7 && sent.hosts[0].value == 2));
    BOOST_TEST((sent.bytes == uuid));
    auto const asked = locate_request::from(sent);
    BOOST_TEST((asked.group.value == 7 && asked.own_host.value == 2));
    BOOST_TEST((asked.uuid == uuid));
    BOOST_TEST(locate_request{{7}}.to_request().hosts.empty());

    auto const answered = locate_reply{{3}, true, uuid}.to_reply();
    BOOST_TEST((answered.host.value == 3 && answered.changed == 1 && answered.backup == uuid));
    auto const found = locate_reply::from(answered);
    BOOST_TEST((found.host.value == 3 && found.knows_leader && found.checked_uuid == uuid));
}

BOOST_AUTO_TEST_SUITE_END()
