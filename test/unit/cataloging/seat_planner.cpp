// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/seat_planner.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_seat_planner)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(a_dead_host_is_replaced_in_its_zone_by_a_steady_host) {
    scene s{"abcacw"};
    s.host(5).replicas = 500;
    s.host(3).health = host_health::silent;
    BOOST_TEST(!s.next());
    s.host(3).health = host_health::dead;
    BOOST_TEST(s.planned() == (ids{1, 2, 5}));
    s.host(5).health = host_health::starting;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(4).is_full = true;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
}

BOOST_AUTO_TEST_CASE(a_wiped_host_gets_its_seat_back_with_its_new_store) {
    scene s{"----"};
    s.wipe(3);
    BOOST_TEST(s.orders(order_kind::prepare, 3));
    auto const store = s.add(3).store;
    BOOST_REQUIRE(s.orders(order_kind::change, 1));
    BOOST_TEST((s.next().what.seats.back().who == member_id{{3}, store}));
}

BOOST_AUTO_TEST_CASE(a_wiped_host_that_is_being_drained_is_the_last_resort) {
    scene s{"----"};
    s.wipe(3);
    s.host(3).record.state = host_state::draining;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(4).is_full = true;
    BOOST_TEST(s.orders(order_kind::prepare, 3));
}

BOOST_AUTO_TEST_CASE(a_witness_is_added_only_while_all_members_respond) {
    scene s{"---w"};
    s.record({group_state::live, base, 4});
    BOOST_TEST(s.planned() == (ids{1, 2, 3, 4}));
    s.host(2).health = host_health::dead;
    BOOST_TEST(s.planned().empty());
}

// (rule: autopilot-leaves-lost-quorums)
BOOST_AUTO_TEST_CASE(a_group_without_a_quorum_is_reported_and_not_changed) {
    scene s{"-----"};
    s.host(1).health = s.host(2).health = host_health::dead;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
}

BOOST_AUTO_TEST_CASE(a_seat_keeps_its_weight) {
    auto const with = [](std::uint64_t third) {
        std::vector<quorums::weight_of> const weights{{{1}, 2}, {{2}, 2}, {{third}, 1}};
        return any_system{weighted::make(weights, {3, 3}).value()};
    };
    scene s{"abbbc"};
    s.on(1).quorum = formats::bytes_of(with(3));
    BOOST_TEST(!s.next());
    s.host(3).health = host_health::dead;
    BOOST_TEST((formats::wanted_by(s.next().what, with(3)).value().quorum == with(4)));
}

BOOST_AUTO_TEST_CASE(only_an_exact_number_removes_voters) {
    scene s{"aabcd", {1, 2, 3, 4}};
    s.host(5).is_low = true;
    BOOST_TEST(!s.next());
    s.record({group_state::live, base, 3, true});
    s.host(2).replicas = 1;
    BOOST_TEST(s.planned() == (ids{1, 3, 4}));
    s.host(4).health = host_health::silent;
    BOOST_TEST(!s.next());
    s.host(4).health = host_health::dead;
    BOOST_TEST(s.planned() == (ids{1, 2, 3}));
    BOOST_TEST(scene("aabc", {1}).planned() == (ids{1, 3, 4}));
}

// (rule: autopilot-never-worsens)
BOOST_AUTO_TEST_CASE(no_move_gives_up_the_survival_of_a_zone) {
    for (auto const* const zones : {"abca", "baab"}) {
        scene s{zones};
        s.host(3).replicas = 500;
        BOOST_TEST(!s.next());
    }
    scene s{"abca"};
    s.host(3).record.state = host_state::draining;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.host(4).record.zone = "d";
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(2).health = host_health::silent;
    BOOST_TEST(!s.next());
}

BOOST_AUTO_TEST_CASE(zones_come_before_loads_and_loads_before_leaders) {
    scene s{"abbc"};
    s.host(4).replicas = 100;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(3).record.zone = "c";
    s.host(3).replicas = 103;
    BOOST_TEST(!s.next());
    s.host(3).replicas = 104;
    s.host(1).preferred = s.host(3).preferred = 2;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(3).replicas = 100;
    BOOST_TEST(s.next().planned.at(1).priority == 1);
    s.on(1).seats.front().priority = 2;  // an operator's
    BOOST_TEST(!s.next());
}

BOOST_AUTO_TEST_SUITE_END()
