// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/seat_planner.hpp>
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

BOOST_AUTO_TEST_CASE(a_fallback_lasts_until_an_operator_acts) {
    scene s{"aabb"};
    s.on(1).seats[2].votes = false;
    s.host(3).health = host_health::dead;
    BOOST_TEST(s.next().why().find("keeps its learner") != std::string::npos);
    s.host(3).health = host_health::working;
    BOOST_TEST(s.next().why().find("and a learner") != std::string::npos);
    s.record({group_state::live, base, 2});
    BOOST_TEST(!s.next());  // without the learner, one voter would leave zone a
    s.host(3).health = host_health::dead;
    s.host(3).record.state = host_state::gone;
    BOOST_REQUIRE(s.planned() == (ids{1, 2, 4}));
    BOOST_TEST(!s.next().planned.back().votes);
}

// (rule: served-systems-are-chosen)
BOOST_AUTO_TEST_CASE(a_pending_group_gets_all_its_replicas_in_one_change) {
    scene s{"abc", {1}};
    s.on(1).joint_quorum = formats::bytes_of(any_system{majority::of(7, 8, 9)});
    BOOST_TEST(s.planned() == (ids{1, 2, 3}));
    s.host(3).is_full = true;
    BOOST_TEST(s.next().why().find("'quoratectl open'") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_pending_group_with_its_own_system_waits_for_its_former_hosts) {
    scene s{"abcd", {1}};
    std::vector<quorums::weight_of> const weights{{{1}, 2}, {{2}, 1}, {{4}, 1}};
    s.on(1).joint_quorum = formats::bytes_of(any_system{weighted::make(weights, {3, 3}).value()});
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(4).health = host_health::dead;
    BOOST_TEST(s.next().why().find("former quorum system") != std::string::npos);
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

// (rule: autopilot-keeps-roles)
BOOST_AUTO_TEST_CASE(a_witness_in_use_gets_the_seat_of_a_server_that_never_had_a_replica) {
    scene s{"abwc", {1, 2, 4}};
    s.wipe(2);
    s.on(1).seats[1].who.store = placeholder_of(s.on(1).seats[1]);
    s.host(2).health = host_health::dead;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.host(3).replicas = 1;
    BOOST_TEST(s.orders(order_kind::prepare, 3));
    s.add(3);
    BOOST_REQUIRE(s.planned() == (ids{1, 3, 4}));
    auto const wanted = formats::wanted_by(s.next().what, any_system{majority::of(1, 2, 4)});
    BOOST_TEST((wanted && wanted->force && wanted->quorum == any_system{majority::of(1, 3, 4)}));
    s.host(2).health = host_health::silent;
    BOOST_TEST(s.planned().empty());
}

BOOST_AUTO_TEST_CASE(a_server_with_a_replica_makes_way_for_a_witness_only_when_it_is_gone) {
    auto const planned_in = [](char const* zones, host_state state, auto change) {
        scene s{zones, {1, 2, 4}};
        s.host(2).health = host_health::dead;
        s.host(2).record.state = state;
        s.host(3).replicas = 1;
        s.add(3);
        change(s);
        return s.planned();
    };
    auto const nothing = [](scene&) {};
    auto const gone = host_state::gone;
    BOOST_TEST(planned_in("abwc", host_state::active, nothing).empty());
    BOOST_TEST(planned_in("abwc", gone, nothing) == (ids{1, 3, 4}));
    BOOST_TEST(planned_in("abwcb", gone, nothing) == (ids{1, 4, 5}));
    BOOST_TEST(planned_in("abwcb", gone, [](scene& s) {
                   s.host(5).health = host_health::starting;
               }).empty());
    BOOST_TEST(planned_in("abwc", gone, [](scene& s) {
                   s.use_thresholds({1, 2, 4}, {2, 3});
               }).empty());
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

// Each write would still be in two zones, but the loss of zone a would stop the group.
BOOST_AUTO_TEST_CASE(a_drain_does_not_put_half_of_the_voters_into_one_zone) {
    scene s{"abcda", {1, 2, 3, 4}};
    s.record({group_state::live, base, 4});
    s.host(4).record.state = host_state::draining;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.host(5).record.zone = "e";
    BOOST_TEST(s.planned() == (ids{1, 2, 3, 5}));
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

// (rule: autopilot-keeps-copies)
BOOST_AUTO_TEST_CASE(only_a_dead_voter_of_a_majority_leaves_all_copies_in_one_zone) {
    scene s{"abca"};
    s.wipe(3);
    s.host(3).record.state = host_state::draining;
    BOOST_TEST(s.orders(order_kind::prepare, 3));
    s.host(3).health = host_health::dead;
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    BOOST_TEST(s.next().why().ends_with("one zone can hold all copies of a write"));

    scene other{"abcda", {1, 2, 3, 4}};
    other.use_thresholds({1, 2, 3, 4}, {2, 3});
    other.host(4).health = host_health::dead;
    BOOST_TEST((other.next().kind == step_kind::obstacle));
    other.host(5).record.zone = "e";
    BOOST_TEST(other.planned() == (ids{1, 2, 3, 5}));
}

BOOST_AUTO_TEST_CASE(a_vote_returns_with_its_zone_even_if_the_witness_is_there) {
    scene s{"aawb"};
    s.host(3).record.zone = "b";
    BOOST_TEST(s.planned() == (ids{1, 3, 4}));
    BOOST_TEST(scene("aaabb", {1, 2, 3, 4}).planned() == (ids{1, 2, 4, 5}));
}

BOOST_AUTO_TEST_CASE(an_even_split_that_adds_no_copy_is_undone) {
    auto const planned_from = [](ids const& members) {
        scene s{"aawbb", members};
        s.host(3).record.zone = "a";
        return s.planned();
    };
    BOOST_TEST(planned_from({1, 3, 4, 5}) == (ids{1, 2, 3, 4}));
    BOOST_TEST(planned_from({1, 2, 3, 4}).empty());
    BOOST_TEST(scene("aaabb", {1, 2, 4, 5}).planned().empty());
}

BOOST_AUTO_TEST_CASE(a_system_that_needs_each_voter_is_not_repaired_into_a_further_zone) {
    auto const planned_in = [](char const* zones) {
        scene s{zones};
        s.use_thresholds({1, 2, 3}, {3, 2});
        s.host(3).is_unstable = true;
        return s.planned();
    };
    BOOST_TEST(planned_in("aaab").empty());
    BOOST_TEST(planned_in("aabc") == (ids{1, 2, 4}));
}

BOOST_AUTO_TEST_CASE(growth_into_one_zone_needs_the_operator) {
    scene s{"aba", {1, 2}};
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.record({group_state::live, base, 3, true});
    BOOST_TEST(s.planned() == (ids{1, 2, 3}));
    BOOST_TEST(scene("abw", {1, 2}).planned() == (ids{1, 2, 3}));
}

BOOST_AUTO_TEST_CASE(growth_does_not_stop_halfway_because_a_host_restarts) {
    scene s{"aab", {1}};
    s.host(2).health = host_health::starting;
    BOOST_TEST(!s.next());
    s.host(2).record.zone = "c";
    BOOST_TEST(s.planned() == (ids{1, 3}));
}

BOOST_AUTO_TEST_CASE(a_host_that_keeps_refusing_its_replica_counts_as_dead) {
    scene s{"abca"};
    s.wipe(3);
    std::vector<node_id> const refusing{{3}};
    auto g = s.view();
    g.avoided = refusing;
    BOOST_TEST(decide(g).planned.empty());
    g.is_long_refused = true;
    BOOST_TEST(ids_of(decide(g).planned) == (ids{1, 2, 4}));
}

BOOST_AUTO_TEST_CASE(a_vacant_vote_is_filled_again) {
    scene s{"aba"};
    s.vacate(3);
    BOOST_TEST(s.planned() == (ids{1, 2, 3}));

    scene other{"----", {1, 2, 3, 4}};
    other.use_thresholds({1, 2, 3, 4}, {2, 3});
    other.vacate(4);
    BOOST_TEST(other.orders(order_kind::prepare, 4));
    other.add(4);
    BOOST_TEST(other.planned() == (ids{1, 2, 3, 4}));
}

BOOST_AUTO_TEST_CASE(voters_avoid_a_shared_machine_even_within_a_zone) {
    for (auto const& members : {ids{}, ids{1, 2, 3}}) {
        scene s{"aaaa", members};
        s.host(1).record.address = "one:1";
        s.host(2).record.address = "one:2,other:2";
        s.host(2).replicas = 1;
        s.host(4).replicas = 100;
        BOOST_TEST(s.planned() == (ids{1, 3, 4}));
    }
}

BOOST_AUTO_TEST_CASE(a_drain_moves_a_seat_that_does_not_work) {
    for (auto const health : {host_health::working, host_health::starting, host_health::silent}) {
        scene s{"----"};
        s.host(3).record.state = host_state::draining;
        s.host(3).health = health;
        s.host(3).is_full = health == host_health::working;
        BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    }
}

// (rule: damaged-copies-are-replaced)
BOOST_AUTO_TEST_CASE(a_damaged_replica_moves_or_is_rebuilt_once_it_does_not_lead) {
    for (auto const* const zones : {"----", "--w-"}) {
        scene s{zones};
        s.on(1).is_damaged = true;
        BOOST_TEST(!s.next());
        std::swap(s.on(1).is_damaged, s.on(2).is_damaged);
        BOOST_TEST(s.planned() == (ids{1, 3, 4}));
        BOOST_TEST(s.next().why() == "host 2 has a damaged replica");
    }
    scene s{"---"};
    s.on(2).is_damaged = true;
    BOOST_TEST((s.orders(order_kind::erase, 2) && may_delete(s.next().what, s.on(2))));
}

BOOST_AUTO_TEST_CASE(a_damaged_replica_stays_while_its_group_needs_it) {
    auto const is_kept = [](scene s, ids const& damaged, std::uint64_t blamed) {
        for (auto const id : damaged) s.on(id).is_damaged = true;
        return s.next().kind == step_kind::obstacle && s.next().subject.value == blamed;
    };
    scene single{"--", {1}};
    single.all.options.replicas = 1;
    BOOST_TEST(is_kept(single, {1}, 1));
    BOOST_TEST(is_kept(scene{"--w"}, {2}, 2));
    BOOST_TEST(is_kept(scene{"--w-"}, {1, 2}, 1));
    BOOST_TEST(is_kept(scene{"---"}, {2, 3}, 3));
    BOOST_TEST(is_kept(scene{"----"}, {1, 2, 3}, 1));
    scene tight{"---"};
    tight.on(1).bytes = 1U << 30U;
    tight.host(2).disk.capacity = 2U << 30U;
    BOOST_TEST(is_kept(tight, {2}, 2));
    scene unanimous{"---"};
    unanimous.use_thresholds({1, 2, 3}, {3, 3});
    BOOST_TEST(is_kept(unanimous, {2}, 2));
}

// (rule: stopped-replicas-are-rebuilt)
BOOST_AUTO_TEST_CASE(a_stopped_replica_is_rebuilt_in_place_while_the_others_work) {
    scene s{"---"};
    s.on(3).state = replica_state::stopped;
    auto const later = [&] {
        auto g = s.view();
        g.is_long_stopped = true;
        return decide(g);
    };
    BOOST_TEST(!s.next());
    auto const o = later().what;
    BOOST_TEST((o.what == order_kind::erase && may_delete(o, s.on(3))));
    s.on(1).seats[1].witness = true;
    BOOST_TEST(!later().is_possible());
    s.on(1).seats[1].witness = false;
    s.on(2).state = replica_state::running;
    BOOST_TEST(!later().is_possible());
    s.on(3).state = replica_state::running;
    BOOST_TEST(!may_delete(o, s.on(3)));
}

BOOST_AUTO_TEST_CASE(a_host_takes_nothing_while_it_lacks_what_it_cannot_tell_in_bytes) {
    scene s{"----"};
    s.host(3).health = host_health::dead;
    s.host(4).is_low = true;
    BOOST_TEST(s.planned().empty());
    s.host(4).disk = {1000, 200, 100};
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(4).lacks_memory = true;
    BOOST_TEST(s.planned().empty());
}

BOOST_AUTO_TEST_CASE(a_wiped_host_gets_back_only_what_fits) {
    scene s{"----"};
    s.wipe(3);
    s.on(1).bytes = 50;
    s.host(3).disk = {1000, 199, 100};
    BOOST_TEST(s.planned() == (ids{1, 2, 4}));
    s.host(4).disk = {1000, 150, 100};
    BOOST_TEST((s.next().subject.value == 3 && s.next().missing_bytes == 1));
    ++s.host(3).disk.available;
    BOOST_TEST(s.orders(order_kind::prepare, 3));
}

BOOST_AUTO_TEST_CASE(a_damaged_voter_is_deleted_only_if_its_host_would_take_it_again) {
    scene s{"---"};
    s.on(3).is_damaged = true;
    BOOST_TEST(s.orders(order_kind::erase, 3));
    s.host(3).is_low = true;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    s.host(3).disk = {1000, 93, 100};
    BOOST_TEST((s.next().subject.value == 3 && s.next().missing_bytes == 7));
}

BOOST_AUTO_TEST_CASE(the_advice_for_a_full_host_names_its_limit) {
    scene s{"---"};
    s.host(3).is_full = s.host(3).is_long_full = true;
    BOOST_TEST(s.next().why().find("--max-live-bytes") != std::string::npos, s.next().why());
    s.host(3).disk = {.capacity = 1000, .available = 10, .low_mark = 100};
    BOOST_TEST(s.next().why().starts_with("host 3 has a full disk"), s.next().why());
}

BOOST_AUTO_TEST_SUITE_END()
