// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/foreign_hosts.hpp>
#include <string>
#include "scene.hpp"

// (rule: second-catalogs-yield)
BOOST_AUTO_TEST_SUITE(cataloging_foreign_hosts)

using namespace catalog_test;

address_map addresses(ids const& hosts) {
    address_map all;
    for (auto const id : hosts) all[{id}] = "h:" + std::to_string(id);
    return all;
}

struct two_catalogs {
    binding own{{{2, 2}}, {1}, addresses({1, 2})};
    claim other{{{1, 1}}, addresses({1, 2, 3, 4}), true};
    foreign_hosts heard;

    bool yields_to(std::uint64_t host, bool is_restored = false) {
        heard.hear(own, {host}, other, 1s);
        return static_cast<bool>(heard.prevailing(own, is_restored));
    }
};

BOOST_FIXTURE_TEST_CASE(a_catalog_yields_only_to_one_that_had_all_its_hosts, two_catalogs) {
    BOOST_TEST(!yields_to(2));  // it has returned with an old disk
    BOOST_TEST(yields_to(3, true));
    other.hosts[{2}] = "elsewhere:2";
    BOOST_TEST(!yields_to(3));
    other.hosts = addresses({1, 3, 4});
    BOOST_TEST((!yields_to(3) && heard.contains({3})));
    own.hosts.clear();
    BOOST_TEST(!yields_to(3));
}

BOOST_FIXTURE_TEST_CASE(hosts_without_a_leader_must_be_as_many_and_stop_no_restore, two_catalogs) {
    other.has_leader = false;
    BOOST_TEST(!yields_to(3));
    BOOST_TEST(!yields_to(4, true));
    BOOST_TEST(yields_to(4));
    heard.forget_before(2s);
    BOOST_TEST(!yields_to(4));
}

BOOST_FIXTURE_TEST_CASE(a_rebuilt_catalog_never_yields, two_catalogs) {
    own.catalog.replaces[{9, 9}] = {};
    BOOST_TEST((!yields_to(3) && heard.contains({3})));
    own.catalog.replaces[other.catalog.uuid] = {};
    BOOST_TEST((!yields_to(3) && !heard.contains({3})));
}

BOOST_AUTO_TEST_SUITE_END()
