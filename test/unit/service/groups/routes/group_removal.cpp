// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/groups/routes/group_removal.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_group_removal)

using namespace quorate::service;
using quorate::run_state;

// (rule: drop-spares-members)
BOOST_AUTO_TEST_CASE(only_an_unused_replica_is_dropped_without_force) {
    quorate::hosting::replica_status replica{{7}};
    std::vector<quorate::link_status> links{{{2}, "h:2", true, {}}};
    auto const is_dropped = [&] { return !decide_drop({}, replica, links); };
    BOOST_TEST((decide_drop({}, replica, links).value().kind == answer_kind::try_again));
    replica.node = sample_members::status();
    replica.node->members = sample_members::report().configuration.current.members;
    BOOST_TEST(!is_dropped());
    BOOST_TEST(!decide_drop({.force = true}, replica, links));
    auto const plan = decide_drop({.plan = true, .force = true}, replica, links).value();
    BOOST_TEST(plan.text.find("WARNING") != std::string::npos);
    replica.node->leader = {};
    BOOST_TEST(!is_dropped());
    // Hosts 1 and 3 may be electing a leader. Host 4 is not a member.
    replica.absent = {{2}, {4}};
    BOOST_TEST_REQUIRE(!is_dropped());
    BOOST_TEST((decide_drop({}, replica, links).value().kind == answer_kind::try_again));
    BOOST_TEST(!decide_drop({.force = true}, replica, links));
    replica.node->members.push_back({{{5}, {9, 5}}, "h:5"});  // it has a copy, but no majority
    replica.absent = {{2}, {3}};
    BOOST_TEST(is_dropped());
    links.push_back({{3}, "h:3", false, {}});
    BOOST_TEST(!is_dropped());
    replica.absent.clear();
    for (auto const state : {run_state::waiting, run_state::stopped}) {
        replica.node->state = state;
        BOOST_TEST(is_dropped());
    }
    BOOST_TEST((decide_drop({.plan = true}, replica, links).value().kind == answer_kind::planned));
}

BOOST_AUTO_TEST_CASE(a_last_copy_is_dropped_only_by_force) {
    quorate::hosting::replica_status replica{{7}, sample_members::status()};
    replica.node->state = run_state::stopped;
    replica.node->members = {{{replica.node->id, {1, 1}}, "h:1"}, {{{9}, {9, 9}}, "h:9"}};
    BOOST_TEST(!decide_drop({}, replica, {}));
    std::vector<quorate::link_status> const down{{{9}, "h:9", false, {}}};
    BOOST_TEST(decide_drop({}, replica, down).has_value());
    BOOST_TEST(decide_drop({}, {.group = {7}, .why_not = "it is suspended"}, {}).has_value());
    BOOST_TEST(!decide_drop({}, {.group = {7}, .why_not = "it is damaged"}, {}, true));
    replica.absent = {{9}};
    BOOST_TEST((decide_drop({}, replica, {}).value().kind == answer_kind::refused));
    BOOST_TEST(!decide_drop({.force = true}, replica, {}));
    auto const plan = decide_drop({.plan = true, .force = true}, replica, {}).value();
    BOOST_TEST(plan.text.find("WARNING") != std::string::npos);
    replica.node->state = run_state::running;
    replica.node->leader = {};
    BOOST_TEST(decide_drop({}, replica, {}).has_value());  // an orphan
    BOOST_TEST(!decide_drop({.force = true}, replica, {}));
}

BOOST_AUTO_TEST_CASE(a_stopped_server_beside_a_witness_is_dropped_only_by_force) {
    quorate::hosting::replica_status replica{{7}, sample_members::status()};
    replica.node->state = run_state::stopped;
    replica.node->members = {{{replica.node->id, {1, 1}}, "h:1"},
                             {{{8}, {8, 8}}, "h:8"},
                             {{{9}, {quorate::witness_mark, 9}}, "h:9"}};
    BOOST_TEST((decide_drop({}, replica, {}).value().kind == answer_kind::refused));
    BOOST_TEST(!decide_drop({.force = true}, replica, {}));
    replica.node->witness = true;
    BOOST_TEST(!decide_drop({}, replica, {}));
}

BOOST_AUTO_TEST_CASE(only_the_leader_destroys_and_a_plan_never_does) {
    auto const status = sample_members::status();
    cluster_answer members;
    members.view = cluster_view{.asked = {1}, .leads = true};
    members.view->members.push_back({.id = {3}, .answers = quorate::reachability::no});
    BOOST_TEST(!decide_destruction({7}, {}, members, status));
    auto const plan = decide_destruction({7}, {.plan = true}, members, status).value();
    BOOST_TEST(plan.text.find("WARNING: host 3 ") != std::string::npos);
    members.view->leads = false;
    BOOST_TEST(
        (decide_destruction({7}, {}, members, status).value().kind == answer_kind::not_leader));
    BOOST_TEST(
        (destruction_answer({7}, quorate::errc::not_running, status).kind == answer_kind::unknown));
}

BOOST_AUTO_TEST_SUITE_END()
