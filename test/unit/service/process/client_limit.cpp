// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/service/detail/process/client_limit.hpp>

BOOST_AUTO_TEST_SUITE(service_process_client_limit)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(clients_get_what_the_node_leaves_but_at_least_half) {
    std::size_t bound = 0;
    BOOST_TEST(limit_clients(0, 1000, 300, bound) == "");
    BOOST_TEST(bound == 700U);
    BOOST_TEST(limit_clients(0, 400, 300, bound) == "");
    BOOST_TEST(bound == 200U);
    BOOST_TEST(limit_clients(5, 400, 300, bound) == "");
    BOOST_TEST(bound == 5U);
    BOOST_TEST(limit_clients(201, 400, 300, bound) ==
               "--maxclients 201: at most 200 connections are possible, because this process may "
               "open 400 files; lower the value, or raise ulimit -n");
}

BOOST_AUTO_TEST_CASE(an_admin_port_reserves_its_connections) {
    process_options o;
    auto const without = reserved_descriptors(o, 0);
    o.admin = "127.0.0.1:7579";
    BOOST_TEST(reserved_descriptors(o, 3) == without + http_limits{}.connections_max + 3);
}

BOOST_AUTO_TEST_SUITE_END()
