// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/machine/client_views.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_client_views)

using namespace quorate::service;
using quorate::run_state;

BOOST_AUTO_TEST_CASE(a_host_names_the_addresses_that_this_client_can_use) {
    quorate::host_status status;
    status.id = {2};
    status.state = run_state::running;
    status.address = "10.0.0.2:7479";
    status.links.push_back({{1}, "10.0.0.1:7479", true, {}, "10.0.0.1:7379"});
    status.links.push_back({{3}, "10.0.0.3:7479", true, {}, "127.0.0.1:7379"});
    auto const view = client_view(status, {1, 1}, "0.0.0.0:7379", false);
    std::vector<view_message::member> const expected{
        {{2}, "10.0.0.2:7379"}, {{1}, "10.0.0.1:7379"}, {{3}, ""}};
    BOOST_TEST((view.members == expected && view.is_ready && !view.leader));
}

BOOST_AUTO_TEST_CASE(a_replica_between_elections_is_ready_unless_it_has_another_problem) {
    auto const is_ready = [](auto change) {
        quorate::node_status s;
        s.state = run_state::running;
        s.behind = true;  // as after a restart
        change(s);
        BOOST_TEST(!client_view(s, {}, true).is_ready);
        return replica_view(s, {}, true).is_ready;
    };
    BOOST_TEST(is_ready([](auto&) {}));
    BOOST_TEST(!is_ready([](auto& s) { s.role = quorate::role::pre_candidate; }));
    BOOST_TEST(!is_ready([](auto& s) { s.leader = {1}; }));
    BOOST_TEST(!is_ready([](auto& s) { s.removed = true; }));
    BOOST_TEST(!is_ready([](auto& s) { s.state = run_state::waiting; }));
}

// (rule: witness-serves-nothing)
BOOST_AUTO_TEST_CASE(clients_are_not_led_to_a_witness) {
    quorate::node_status s;
    s.state = run_state::running;
    s.witness = true;
    BOOST_TEST(!replica_view(s, {}, true).is_ready);
    s.leader = {1};
    BOOST_TEST(why_not_ready(s) == "");
    cluster_view cluster{};
    cluster.members.push_back({.id = {1}, .store = {1, 1}, .client_address = "a:1"});
    cluster.members.push_back(
        {.id = {3}, .store = {quorate::witness_mark, 1}, .client_address = "c:1"});
    auto const view = client_view(s, cluster, true);
    std::vector<view_message::member> const expected{{{1}, "a:1"}};
    BOOST_TEST((view.members == expected && !view.is_ready));
}

BOOST_AUTO_TEST_CASE(a_full_host_is_ready_unless_it_still_has_to_catch_up) {
    quorate::host_status host;
    host.state = quorate::run_state::running;
    host.is_full = true;
    host.is_catching_up = false;
    BOOST_TEST(quorate::service::why_not_ready(host) == "");
    host.is_catching_up = true;
    BOOST_TEST(quorate::service::why_not_ready(host).starts_with("this host is full"));
}

BOOST_AUTO_TEST_SUITE_END()
