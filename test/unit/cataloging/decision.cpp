// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/decision.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_decision)

using namespace catalog_test;

constexpr cluster_id other{8, 8};

// (rule: deletion-needs-proof)
BOOST_AUTO_TEST_CASE(only_a_committed_configuration_of_a_leader_proves_a_removal) {
    scene s{"----"};
    s.add(4, scene::uuid());
    BOOST_REQUIRE(s.orders(order_kind::erase, 4));
    auto const proof = s.next().what;
    auto const allows = [&](auto change) {
        auto r = s.on(4);
        change(r);
        return may_delete(proof, r);
    };
    BOOST_TEST(allows([](auto& r) { r.configured = {{2}, {50}}; }));  // from a deposed leader
    BOOST_TEST(!allows([](auto& r) { r.configured = {{3}, {10}}; }));
    BOOST_TEST(!allows([](auto& r) { r.cluster = other; }));
    BOOST_TEST(!allows([](auto& r) { ++r.store.low; }));

    s.on(1).is_committed = false;
    BOOST_TEST(!s.next());
    s.on(1).is_committed = true;
    s.on(2).configured = {{4}, {10}};
    BOOST_TEST(!s.next());
    s.on(2).configured = s.on(1).configured;
    s.host(1).health = host_health::silent;
    BOOST_TEST(!s.next());
}

BOOST_AUTO_TEST_CASE(a_group_that_the_catalog_lacks_is_recorded_and_not_deleted) {
    for (bool const is_being_created : {false, true}) {
        scene s{"---"};
        s.all.known.groups = {};
        if (is_being_created) s.record({group_state::creating, other});
        BOOST_REQUIRE(s.next().kind == step_kind::record);
        s.commit(s.next().edits);
        BOOST_TEST((s.view().uuid == scene::uuid() && !s.next()));
    }
}

BOOST_AUTO_TEST_CASE(of_two_unknown_copies_one_is_suspended) {
    scene s{"--", {1}};
    s.all.known.groups = {};
    s.add(2, other);
    BOOST_REQUIRE(s.next().kind == step_kind::record);
    s.commit(s.next().edits);
    BOOST_TEST(s.orders(order_kind::suspend, 2));
}

BOOST_AUTO_TEST_CASE(an_empty_replica_of_an_unknown_number_is_deleted_only_while_it_is_empty) {
    scene s{"-", {}};
    s.all.known.groups = {};
    s.add(1);
    BOOST_REQUIRE(s.orders(order_kind::erase, 1));
    auto const o = s.next().what;
    s.on(1).cluster = other;
    BOOST_TEST(!may_delete(o, s.on(1)));
}

BOOST_AUTO_TEST_CASE(a_destruction_spares_another_group_of_the_same_number) {
    scene s{"--", {1}};
    s.record({group_state::destroyed, base});
    BOOST_TEST(s.orders(order_kind::erase, 1));
    s.on(1).cluster = other;
    BOOST_TEST(s.orders(order_kind::suspend, 1));
    s.on(1).state = replica_state::suspended;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
}

// (rule: new-catalogs-survey-first)
BOOST_AUTO_TEST_CASE(in_a_survey_reports_win_and_nothing_moves) {
    scene s{"----"};
    s.all.known.set.is_surveyed = false;
    s.record({group_state::live, other});
    s.add(4, s.view().uuid);
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.wipe(4);
    s.commit(s.next().edits);
    BOOST_TEST((s.view().uuid == scene::uuid()));
    s.host(3).health = host_health::dead;
    BOOST_TEST(!s.next());
}

// (rule: silence-halts-placement)
BOOST_AUTO_TEST_CASE(nothing_is_repaired_while_paused_or_halted) {
    scene s{"----"};
    s.host(3).health = host_health::dead;
    for (bool* const stop : {&s.all.is_halted, &s.all.known.set.is_paused}) {
        BOOST_TEST(s.next().is_possible());
        *stop = true;
        BOOST_TEST(!s.next());
        *stop = false;
    }
}

BOOST_AUTO_TEST_SUITE_END()
