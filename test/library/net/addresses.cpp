// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/peer_identity.hpp>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_addresses)

using namespace net_test;

// (rule: members-announce-their-address)
BOOST_AUTO_TEST_CASE(both_sides_of_a_connection_learn_the_announced_addresses) {
    io_context ctx;
    auto first = identity(1);
    first.announced = {"one:7379", ":7579"};
    station a{ctx, first};
    station b{ctx, identity(2)};
    b.self.announced = {"two\n:7379", ""};
    b.end.introduce(b.self);
    a.end.connect({2}, b.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.peers.empty() && !b.seen.peers.empty(); }));
    BOOST_TEST((b.seen.peers[0].announced == first.announced));
    BOOST_TEST((a.seen.peers[0].announced == announced_addresses{"two\\x0a:7379", ""}));
}

BOOST_AUTO_TEST_SUITE_END()
