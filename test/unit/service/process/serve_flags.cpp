// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/process/serve_flags.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_serve_flags)

using namespace quorate::service;

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_CASE(an_open_peer_port_needs_tls_or_consent) {
    process_options o;
    BOOST_TEST(refuse_open_peer_port(o, "127.0.0.1:1", true) == "");
    BOOST_TEST(refuse_open_peer_port(o, "[::1]:1", true) == "");
    BOOST_TEST(refuse_open_peer_port(o, "0.0.0.0:1", true).find("give --peer-tls,") !=
               std::string::npos);
    BOOST_TEST(refuse_open_peer_port(o, "192.0.2.1:1", false).find("with_tls") !=
               std::string::npos);
    o.peer_tls.certificate = "node.crt";
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) == "");
    o.plain_peers = true;
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) != "");
    o.trust_network = true;
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) == "");
}

BOOST_AUTO_TEST_CASE(a_program_has_its_own_flags_and_those_of_tls_only_with_tls) {
    process_options o;
    std::uint32_t limit = 0;
    std::vector<flag> const own{{"--limit", "N", "at most", number_into(limit)}};
    std::vector<std::string> const arguments{"--limit", "3", "--client-tls", "a,b"};
    BOOST_TEST(serve_flags(o, {"p"}, true, own).parse(arguments, o.help) == "");
    BOOST_TEST(limit == 3U);
    BOOST_TEST(serve_flags(o, {"p"}, false, own).parse(arguments, o.help) != "");
    BOOST_TEST(program_name("/usr/bin/stock") == "stock");
    BOOST_TEST(program_name("stock") == "stock");
}

BOOST_AUTO_TEST_SUITE_END()
