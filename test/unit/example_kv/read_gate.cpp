// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <programs/kv/server/read_gate.hpp>

BOOST_AUTO_TEST_SUITE(service_port_read_gate)

namespace service = quorate::service;

namespace {

/// A gate that is closed, and connections that wait at it and then begin a query.
struct closed_gate {
    boost::asio::io_context network{1};
    service::read_gate gate{network.get_executor()};
    int passed = 0;

    closed_gate() {
        for (std::size_t i = 0; i != service::read_gate::queries_max; ++i) {
            BOOST_REQUIRE(gate.is_open());
            gate.begin_query();
        }
        BOOST_REQUIRE(!gate.is_open());
    }
    void wait(int connections) {
        for (int i = 0; i != connections; ++i)
            gate.wait([this] {
                passed += gate.is_open() ? 1 : 0;
                gate.begin_query();
            });
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(all_that_wait_go_together_when_the_node_has_answered) {
    closed_gate c;
    c.gate.begin_query();
    c.wait(100);
    c.gate.end_query();
    BOOST_TEST(c.passed == 0);
    c.gate.end_query();
    BOOST_TEST(c.passed == 100);
    BOOST_TEST(!c.gate.is_open());
    c.network.run();
    BOOST_TEST(c.passed == 100);
}

BOOST_AUTO_TEST_CASE(no_read_waits_for_a_node_that_does_not_answer) {
    closed_gate c;
    for (int const total : {3, 6}) {
        c.wait(3);
        c.network.restart();
        c.network.run();
        BOOST_TEST(c.passed == total);
    }
}

BOOST_AUTO_TEST_SUITE_END()
