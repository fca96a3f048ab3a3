// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/peer_session.hpp>
#include <set>

BOOST_AUTO_TEST_SUITE(transports_peer_session)

using namespace quorate;
using namespace quorate::transports;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_CASE(the_wait_doubles_to_its_bound_with_a_random_half) {
    backoff b{{20ms, 1000ms}, 42};
    duration step = 20ms;
    for (int i = 0; i < 12; ++i) {
        auto const wait = b.next();
        BOOST_TEST((step / 2 <= wait && wait <= step));
        step = std::min<duration>(step * 2, 1000ms);
    }
    b.reset();
    BOOST_TEST((b.next() <= 20ms));
}

BOOST_AUTO_TEST_CASE(nodes_with_other_seeds_wait_differently_and_the_same_seed_repeats) {
    std::set<duration> first_waits;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        backoff a{{20ms, 1000ms}, seed};
        backoff same{{20ms, 1000ms}, seed};
        auto const wait = a.next();
        BOOST_TEST((wait == same.next()));
        first_waits.insert(wait);
    }
    BOOST_TEST(first_waits.size() == 20U);
}

BOOST_AUTO_TEST_CASE(complaints_come_in_a_burst_and_then_one_per_interval) {
    complaint_budget budget{10ms};
    instant now{1h};
    int allowed = 0;
    for (int i = 0; i < 100; ++i) allowed += budget.allows(now);
    BOOST_TEST(allowed == static_cast<int>(complaint_budget::burst));
    BOOST_TEST(budget.allows(now + 10ms));
    BOOST_TEST(!budget.allows(now + 10ms));
}

BOOST_AUTO_TEST_CASE(addresses_are_host_and_port) {
    BOOST_TEST((parse_address("127.0.0.1:7001") == host_and_port{"127.0.0.1", 7001}));
    BOOST_TEST((parse_address("[::1]:0") == host_and_port{"::1", 0}));
    BOOST_TEST((parse_address("db-1.example:65535") == host_and_port{"db-1.example", 65535}));
    for (char const* bad :
         {"", ":", "host", "host:", ":70", "host:65536", "host:-1", "host:7x", "::1:70", "[]:7"})
        BOOST_TEST(!parse_address(bad), bad);
}

BOOST_AUTO_TEST_SUITE_END()
