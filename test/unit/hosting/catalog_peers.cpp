// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/hosting/detail/catalog_peers.hpp>

BOOST_AUTO_TEST_SUITE(hosting_catalog_peers)

using namespace quorate;

BOOST_AUTO_TEST_CASE(each_call_replaces_the_hosts_of_the_last) {
    hosting::catalog_peers peers;
    BOOST_TEST(peers.set_hosts({{{2}, "h2:1"}, {{3}, "h3:1"}}, {{3}}));
    BOOST_TEST((peers.is_kept({2}) && !peers.is_retired({2}) && peers.is_retired({3})));
    BOOST_TEST(!peers.set_hosts({{{4}, "h4:1"}}, {{3}}));
    BOOST_TEST((!peers.is_kept({2}) && peers.is_kept({4})));
    BOOST_TEST(peers.set_hosts({}, {}));
    BOOST_TEST(!peers.is_retired({3}));

    BOOST_TEST(peers.set_foreign({{5}}));
    BOOST_TEST(!peers.set_foreign({{5}}));
    BOOST_TEST(peers.set_foreign({{6}}));
    BOOST_TEST((!peers.is_foreign({5}) && peers.is_foreign({6}) && !peers.is_kept({6})));
}

BOOST_AUTO_TEST_CASE(only_the_named_group_is_exempt) {
    hosting::catalog_peers peers;
    BOOST_TEST(!peers.is_exempt({7}));
    peers.set_exempt({7});
    BOOST_TEST((peers.is_exempt({7}) && !peers.is_exempt({8})));
}

BOOST_AUTO_TEST_SUITE_END()
