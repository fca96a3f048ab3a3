// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/tally.hpp>
#include <string>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_tally)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(it_knows_which_hosts_and_zones_are_needed) {
    scene s{"aabc"};
    tally sums;
    group_share held;
    sums.replace(held, share_of(s.view(), {}), s.all);
    BOOST_TEST(sums.host({3}).needed_by == 0U);
    BOOST_TEST((sums.zones["a"] == 1 && sums.zones["b"] == 0));

    s.host(2).health = host_health::dead;
    sums.replace(held, share_of(s.view(), s.next().planned), s.all);
    BOOST_TEST((sums.host({3}).needed_by == 1 && sums.host({2}).needed_by == 0));
    BOOST_TEST((sums.zones["b"] == 1 && sums.count(group_condition::degraded) == 1));
    BOOST_TEST((s.host(2).replicas == 0 && s.host(4).replicas == 1));
    BOOST_TEST(sums.host({4}).members == 1U);  // so a drain of it is not over

    sums.replace(held, {}, s.all);
    BOOST_TEST(sums.count(group_condition::degraded) + s.host(4).replicas + sums.zones["a"] == 0U);
}

BOOST_AUTO_TEST_CASE(a_group_without_a_quorum_needs_its_last_replica) {
    scene s{"abc"};
    s.host(1).health = s.host(2).health = host_health::dead;
    auto share = share_of(s.view(), {});
    BOOST_TEST((share.at({3}).is_needed && !share.at({1}).is_needed));
    BOOST_TEST(share.needed_zones == std::vector<std::string>{"c"});
}

BOOST_AUTO_TEST_SUITE_END()
