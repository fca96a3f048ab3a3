// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/tcp.hpp>
#include <quorate/transports/tls_options.hpp>
#include <string>
#include "station.hpp"

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_SUITE(net_open_ports)

using namespace quorate;
using namespace quorate::transports;
using namespace net_test;

BOOST_AUTO_TEST_CASE(a_plain_port_beyond_loopback_is_refused) {
    io_context context;
    recorder seen;
    auto o = quick("0.0.0.0:0");
    o.advertise = "127.0.0.1:1";
    tcp::endpoint<io_executor, recorder> endpoint{context.get_executor(), o, seen};
    auto const why = endpoint.listen(identity(1));
    BOOST_TEST((why.code == errc::option_invalid));
    BOOST_TEST(why.text.find("trust_network") != std::string::npos, why.text);
}

BOOST_AUTO_TEST_CASE(only_mandatory_tls_or_consent_protects_a_port) {
    tls_options o;
    BOOST_TEST(!is_unprotected(o));
    for (auto const mode : {tls_mode::plain, tls_mode::both}) {
        o.mode = mode;
        o.trust_network = false;
        BOOST_TEST(is_unprotected(o));
        o.trust_network = true;
        BOOST_TEST(!is_unprotected(o));
    }
}

BOOST_AUTO_TEST_SUITE_END()
