// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(node_announced_address)

using quorate::announcements::complete;
using quorate::announcements::validate;

BOOST_AUTO_TEST_CASE(an_address_is_a_host_and_a_port_in_printable_ascii) {
    for (char const* good : {"", "a:1", ":65535", "0.0.0.0:7", "[::]:7", "[fe80::1]:7"})
        BOOST_TEST(!validate("it", good), good);
    for (char const* bad : {"a", "a:", ":", "a:0", ":0", "a:65536", "a:-1", "a:1 ", "::1:7", "::7",
                            "[]:7", "a\n:1", "\x7f:1", "\xc3\xa4:1"})
        BOOST_TEST((validate("it", bad).code == quorate::errc::option_invalid), bad);
    BOOST_TEST(!validate("it", std::string(253, 'a') + ":1"));
    BOOST_TEST(validate("it", std::string(254, 'a') + ":1").text.starts_with("it: "));
}

BOOST_AUTO_TEST_CASE(a_wildcard_gets_the_host_that_peers_dial) {
    for (char const* wildcard : {":7", "0.0.0.0:7", "[::]:7"}) {
        BOOST_TEST(complete(wildcard, "kv1:7479") == "kv1:7");
        BOOST_TEST(complete(wildcard, "[fe80::1]:7479") == "[fe80::1]:7");
        BOOST_TEST(complete(wildcard, "a:1,b:2") == "a:7");
        BOOST_TEST(complete(wildcard, "") == "");
    }
    BOOST_TEST(complete("127.0.0.1:7", "kv1:7479") == "127.0.0.1:7");
    BOOST_TEST(complete("", "kv1:7479") == "");
    BOOST_TEST(complete(":7", "\x1b[2J:1") == "");
    BOOST_TEST(complete(":77", std::string(253, 'a') + ":1") == "");
}

BOOST_AUTO_TEST_SUITE_END()
