// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/tally.hpp>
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

// (rule: ready-after-the-admission)
BOOST_AUTO_TEST_CASE(a_wiped_host_waits_until_its_removal_is_committed) {
    scene s{"----", {1, 2, 3, 4}};
    s.wipe(4);
    s.on(2).has_target = true;
    s.on(1).seats.pop_back();
    s.on(1).configured = {{3}, {10}};
    for (bool const is_committed : {false, true}) {
        s.on(1).is_committed = is_committed;
        BOOST_TEST(share_of(s.view(), {}).at({4}).is_awaited == !is_committed);
    }
}

BOOST_AUTO_TEST_CASE(a_group_without_a_quorum_needs_all_replicas_that_may_be_left) {
    scene s{"abw"};
    s.host(1).health = host_health::dead;
    s.wipe(2);
    auto share = share_of(s.view(), {});
    BOOST_TEST(
        (share.at({3}).is_needed && share.at({1}).has_sole_copy && !share.at({2}).is_needed));
    BOOST_TEST(share.needed_zones == (std::vector<std::string>{"a", "w"}));
}

// (rule: one-failure-margin)
BOOST_AUTO_TEST_CASE(the_leader_of_an_exposed_group_has_the_only_copy) {
    scene s{"abw"};
    BOOST_TEST(!share_of(s.view(), {}).at({1}).is_needed);
    s.on(1).is_exposed = true;
    auto share = share_of(s.view(), {});
    BOOST_TEST((share.at({1}).is_needed && share.at({1}).has_sole_copy));
    BOOST_TEST(!share.at({3}).has_sole_copy);
    BOOST_TEST(share.sole_copy_zones == std::vector<std::string>{"a"});
}

BOOST_AUTO_TEST_CASE(two_hosts_without_a_link_need_the_third) {
    scene s{"abc"};
    s.host(2).missing_links = {{3}};
    auto share = share_of(s.view(), {});
    BOOST_TEST((share.at({1}).is_needed && !share.at({2}).is_needed && !share.at({3}).is_needed));
    BOOST_TEST(share.needed_zones == std::vector<std::string>{"a"});
}

BOOST_AUTO_TEST_CASE(a_full_or_lagging_voter_is_no_margin_but_nothing_would_be_lost) {
    for (bool const is_full : {false, true}) {
        scene s{"abc"};
        s.on(3).follows = true;
        s.host(3).is_full = is_full;
        if (!is_full) s.on(3).state = replica_state::running;
        auto share = share_of(s.view(), {});
        BOOST_TEST((share.at({2}).is_needed && !share.at({2}).has_sole_copy));
        BOOST_TEST(!share.at({3}).is_needed);
    }
}

BOOST_AUTO_TEST_CASE(unfilled_votes_and_both_halves_of_a_change_count) {
    scene s{"----", {1, 2, 3, 4}};
    s.vacate(4);
    BOOST_TEST(share_of(s.view(), {}).at({2}).is_needed);

    scene joint{"----", {1, 2, 3, 4}};
    joint.on(1).seats[2].leaves = joint.on(1).has_target = true;
    joint.on(1).seats[3].votes = false;
    joint.host(4).health = host_health::silent;
    BOOST_TEST(!share_of(joint.view(), {}).at({2}).is_needed);
    joint.on(1).joint_quorum = formats::bytes_of(any_system{majority::of(1, 2, 4)});
    BOOST_TEST(share_of(joint.view(), {}).at({2}).is_needed);
}

BOOST_AUTO_TEST_CASE(no_host_waits_for_a_group_whose_witness_outlived_its_newest_writes) {
    scene s{"--w"};
    s.wipe(1);
    for (auto& r : s.replicas) {
        r.state = replica_state::running;
        r.log_end = log_id{{3}, {20}};
    }
    BOOST_TEST((!s.next() && share_of(s.view(), {}).at({1}).is_awaited));
    ++s.on(3).log_end->index.value;
    BOOST_TEST((s.next().kind == step_kind::obstacle));
    BOOST_TEST(!share_of(s.view(), {}).at({1}).is_awaited);
    BOOST_TEST(share_of(s.view(), {}).at({2}).has_sole_copy);
}

BOOST_AUTO_TEST_CASE(a_group_is_weakened_only_if_the_working_hosts_allow_more) {
    auto const is_weak = [](scene const& s) { return share_of(s.view(), {}).is_weakened; };
    for (auto const* const zones : {"abc", "aab", "aabb", "--w", "aaaa"})
        BOOST_TEST(!is_weak(scene{zones}), zones);
    BOOST_TEST(is_weak(scene{"aabc"}));
    BOOST_TEST(is_weak(scene{"---", {1}}));
    scene s{"---w"};
    s.host(3).health = host_health::dead;
    BOOST_TEST(is_weak(s));
    s.host(4).health = host_health::dead;
    BOOST_TEST(!is_weak(s));
}

BOOST_AUTO_TEST_SUITE_END()
