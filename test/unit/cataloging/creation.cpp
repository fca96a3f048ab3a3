// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/creation.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_creation)

using namespace catalog_test;

// (rule: live-before-the-first-entry)
BOOST_AUTO_TEST_CASE(the_first_entry_follows_the_commit_of_the_empty_stores) {
    scene s{"aabc", {}};
    s.host(1).replicas = s.host(2).preferred = s.host(4).preferred = 5;
    BOOST_TEST(s.planned() == (ids{2, 3, 4}));
    s.add(2);
    s.add(3);
    s.add(4).state = replica_state::busy;
    BOOST_TEST(s.orders(order_kind::prepare, 4));
    s.on(4).state = replica_state::running;
    BOOST_REQUIRE(s.next().kind == step_kind::record);
    s.commit(s.next().edits);
    BOOST_REQUIRE(s.orders(order_kind::seed, 3));
    auto const first = s.next().what;
    auto const c = formats::decode(first.payload).value();
    BOOST_TEST((c.era.cluster == scene::uuid()));
    for (auto const& r : s.replicas) BOOST_TEST(c.is_voter({r.host, r.store}));

    s.wipe(3);
    s.add(3).store.low = 999;
    BOOST_TEST(!s.orders(order_kind::seed, 3));
    BOOST_TEST((s.next().what.payload == first.payload));
}

BOOST_AUTO_TEST_CASE(a_minority_of_the_hosts_may_be_down) {
    scene s{"---", {}};
    s.host(3).health = host_health::silent;
    s.add(1);
    s.add(2);
    BOOST_TEST((s.next().kind == step_kind::record));
    BOOST_TEST(s.planned() == (ids{1, 2, 3}));
    s.host(2).health = host_health::silent;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
}

BOOST_AUTO_TEST_CASE(a_witness_takes_only_the_place_of_a_server_that_does_not_exist) {
    BOOST_TEST(scene("w--", {}).planned() == (ids{1, 2, 3}));
    BOOST_TEST(scene("ww-", {}).planned() == (ids{3}));
    scene s{"w---", {}};
    BOOST_TEST(s.planned() == (ids{2, 3, 4}));
    s.host(4).groups_max = 0;
    BOOST_TEST((s.next().code == errc::host_full));
}

BOOST_AUTO_TEST_CASE(a_minority_of_the_hosts_may_be_full) {
    scene s{"---", {}};
    s.host(2).is_full = s.host(3).is_full = true;
    BOOST_TEST((s.next().code == errc::host_full));
    s.host(2).is_full = false;
    s.host(1).preferred = s.host(2).preferred = 5;
    s.add(1);
    s.add(2);
    BOOST_REQUIRE(s.next().kind == step_kind::record);
    BOOST_TEST((s.planned() == ids{1, 2, 3} && s.next().planned.back().priority == 0));
}

BOOST_AUTO_TEST_CASE(a_low_host_gets_a_new_group_only_for_the_sake_of_its_zone) {
    scene s{"aabc", {}};
    s.host(2).replicas = 100;
    s.host(1).disk = s.host(3).disk = {1000, 99, 100};
    BOOST_TEST(s.planned() == (ids{2, 3, 4}));
}

BOOST_AUTO_TEST_CASE(a_witness_that_is_in_use_comes_before_a_lost_server) {
    scene s{"--w-", {}};
    s.host(2).health = host_health::dead;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(3).catalogs = 1;
    BOOST_TEST(s.planned() == (ids{1, 3, 4}));
    s.host(3).health = host_health::dead;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
}

BOOST_AUTO_TEST_SUITE_END()
