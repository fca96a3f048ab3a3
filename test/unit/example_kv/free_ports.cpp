// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/test/unit_test.hpp>
#include <programs/kv_client/free_ports.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_free_ports)

using boost::asio::ip::tcp;

// Tests run side by side. One would else talk to the server of another, which comes first.
BOOST_AUTO_TEST_CASE(a_port_is_held_for_the_server_that_will_listen_there) {
    kv_client::free_ports const free{1};
    tcp::endpoint const at{boost::asio::ip::address_v4::loopback(), free[0]};
    boost::asio::io_context context;
    boost::system::error_code ec;

    tcp::acceptor who_looks_for_a_port{context, at.protocol()};
    who_looks_for_a_port.bind(at, ec);
    BOOST_TEST(ec == boost::asio::error::address_in_use);

    tcp::acceptor server{context, at.protocol()};
    server.set_option(tcp::acceptor::reuse_address{true});
    server.bind(at, ec);
    BOOST_TEST(!ec);
    server.listen(1, ec);
    BOOST_TEST(!ec);
}

BOOST_AUTO_TEST_SUITE_END()
