// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/tcp.hpp>
#include <boost/test/unit_test.hpp>
#include <initializer_list>
#include <quorate/service/detail/port/exposure.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_port_exposure)

using namespace quorate::service;

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_CASE(a_port_beyond_loopback_needs_tls_and_an_access_file_or_consent) {
    auto const is_allowed = [](std::initializer_list<char const*> hosts, port_protection p) {
        std::vector<boost::asio::ip::tcp::endpoint> all;
        for (auto const* host : hosts) all.emplace_back(boost::asio::ip::make_address(host), 1);
        return !check_exposure("name:1", all, p, "do this");
    };
    BOOST_TEST(is_allowed({"127.0.0.1", "::1", "::ffff:127.0.0.2"}, {}));
    for (auto const* open : {"0.0.0.0", "::", "10.0.0.1", "::ffff:10.0.0.1"}) {
        BOOST_TEST(!is_allowed({"127.0.0.1", open}, {}), open);
        BOOST_TEST(!is_allowed({open}, {.has_tls = true}), open);
        BOOST_TEST(!is_allowed({open}, {.has_access_file = true}), open);
        BOOST_TEST(is_allowed({open}, {.has_tls = true, .has_access_file = true}), open);
        BOOST_TEST(is_allowed({open}, {.trusts_network = true}), open);
    }
}

BOOST_AUTO_TEST_SUITE_END()
