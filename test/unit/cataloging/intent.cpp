// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/intent.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_intent)

using namespace catalog_test;

/// Whether the catalog accepts the choice of host 4's copy.
bool chooses(scene const& s, bool force = false) {
    survey seen{times, {}};
    for (auto const& r : s.replicas) answer_poll(seen, r.host.value, {.replicas = {report_of(r)}});
    request const r{.what = verb::choose_copy, .groups = {{7, 7}}, .hosts = {{4}}, .force = force};
    intent const wanted{s.all, seen, r};
    BOOST_TEST(wanted.edits.empty() == (wanted.result.error.code == errc::configuration_invalid));
    return !wanted.result.error;
}

/// Makes host 4 the only member of another group, as a restore or a recovery does.
void add_copy(scene& s) {
    auto& r = s.add(4, {8, 8});
    r.state = replica_state::suspended;
    r.seats = {{{r.host, r.store}}};
}

BOOST_AUTO_TEST_CASE(only_force_replaces_a_group_with_a_leader_or_a_quorum) {
    scene s{"----"};
    add_copy(s);
    s.host(3).health = host_health::silent;
    BOOST_TEST((!chooses(s) && chooses(s, true)));
    s.on(1).leads = {};
    BOOST_TEST((!chooses(s) && chooses(s, true)));
    s.host(2).health = host_health::silent;
    BOOST_TEST(!chooses(s));  // they may only be cut off
    s.host(2).record.state = s.host(3).record.state = host_state::gone;
    BOOST_TEST(chooses(s));
}

// (rule: chosen-copies-run-first)
BOOST_AUTO_TEST_CASE(only_force_chooses_a_copy_that_cannot_elect_a_leader) {
    scene s{"---w", {1, 2, 4}};
    s.wipe(1);
    s.add(3, {8, 8}).state = replica_state::suspended;
    BOOST_TEST((!chooses(s) && chooses(s, true)));  // the witness may be ahead of host 2
    s.on(2).leads = {4};
    BOOST_TEST(chooses(s));
    s.wipe(2);
    BOOST_TEST(!chooses(s));
}

BOOST_AUTO_TEST_CASE(a_lost_group_is_replaced_only_if_no_server_may_return_with_it) {
    scene s{"----", {1}};
    s.wipe(1);
    add_copy(s);
    s.host(1).health = host_health::dead;
    BOOST_TEST(!chooses(s));
    s.host(1).record.state = host_state::gone;
    BOOST_TEST(chooses(s));
    s.on(4).state = replica_state::stopped;
    BOOST_TEST(!chooses(s));
}

BOOST_AUTO_TEST_CASE(a_replaced_copy_is_deleted_only_when_the_chosen_copy_has_a_leader) {
    scene s{"----", {1}};
    add_copy(s);
    s.commit(record_as_live(s.view(), s.on(4)));
    s.commit({edits::replaced{seven, scene::uuid()}});
    BOOST_TEST(s.orders(order_kind::suspend, 1));
    s.on(1).state = replica_state::suspended;
    BOOST_TEST(s.orders(order_kind::resume, 4));
    s.on(4).state = replica_state::running;
    BOOST_TEST(!s.next().is_possible());
    s.on(4).state = replica_state::stopped;
    BOOST_TEST(s.next().why().starts_with("host 1 keeps a replaced copy"));
    s.on(4).state = replica_state::current;
    s.on(4).leads = {2};
    BOOST_TEST(s.orders(order_kind::erase, 1));
}

BOOST_AUTO_TEST_SUITE_END()
