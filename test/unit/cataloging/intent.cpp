// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/intent.hpp>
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

BOOST_AUTO_TEST_CASE(only_force_replaces_a_group_with_a_leader_or_a_quorum) {
    scene s{"----"};
    s.add(4, {8, 8});
    s.host(3).health = host_health::silent;
    BOOST_TEST((!chooses(s) && chooses(s, true)));
    s.on(1).leads = {};
    BOOST_TEST((!chooses(s) && chooses(s, true)));
    s.host(2).health = host_health::silent;
    BOOST_TEST(chooses(s));
}

BOOST_AUTO_TEST_SUITE_END()
