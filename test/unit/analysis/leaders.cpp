// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/analysis/leaders.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_leaders)

using namespace examples;

BOOST_AUTO_TEST_CASE(the_region_in_the_middle_should_lead) {
    auto const leaders = leaders_of(placed("2 of (a,b,c)", regions("eua")));
    BOOST_REQUIRE(leaders.size() == 3U);
    BOOST_TEST(leaders[0].node == 1U);
    BOOST_TEST(leaders[0].commit == 80);
    BOOST_TEST(is_close(leaders[0].latency, 80 + (80 + 120) / 3.0));
    BOOST_TEST(leaders[0].election == 240);
    BOOST_TEST(leaders[2].commit == 120);
    BOOST_TEST((leaders[0].priority == 2 && leaders[1].priority == 1 && leaders[2].priority == 0));
}

BOOST_AUTO_TEST_CASE(clients_draw_the_leader_and_a_lease_spares_reads_the_quorum) {
    auto d = regions("eua");
    d.nodes[0].clients = d.nodes[1].clients = 0;
    d.reads = {{0.9, 1}};
    BOOST_TEST(leaders_of(placed("2 of (a,b,c)", d))[0].latency == 120);
    d.leases = true;
    auto const leader = leaders_of(placed("2 of (a,b,c)", d))[0];
    BOOST_TEST(leader.node == 2U);
    BOOST_TEST(is_close(leader.latency, 12));
}

BOOST_AUTO_TEST_CASE(a_small_commit_quorum_is_paid_for_by_elections) {
    auto const p = placed("commit 2 of (a,b,c,d,e) elect 4 of (a,b,c,d,e)", regions("eeeua"));
    auto const leaders = leaders_of(p);
    BOOST_TEST(leaders[0].commit == 1);
    BOOST_TEST(leaders[0].election == 80 + 80 + 1);
    BOOST_TEST(leaders[2].priority == leaders[0].priority);
    BOOST_TEST(leaders_of(p, letters("a"))[0].election == 160 + 160 + 1);
    BOOST_TEST(leaders_of(p, letters("a")).size() == 4U);
    BOOST_TEST(leaders_of(p, letters("de")).empty());
}

// Rule: commit-quorum-in-reach.
BOOST_AUTO_TEST_CASE(a_pre_vote_waits_for_a_commit_quorum_and_no_learner_leads) {
    auto const leaders =
        leaders_of(placed("commit 3 of (a,b,c) elect 2 of (a,b,c)", regions("eeua")));
    BOOST_TEST(leaders.size() == 3U);
    BOOST_TEST(std::ranges::find(leaders, 0U, &leader_figures::node)->election == 80 + 1 + 80);
}

BOOST_AUTO_TEST_CASE(followers_add_capacity_for_reads_but_not_for_writes) {
    auto d = nodes_with({100, 100, 100}, 10);
    d.reads = {{0.9, 1}};
    BOOST_TEST(is_close(raft_capacity(d, letters("a")), 1 / (0.9 / 1000 + 0.1 / 100)));
    BOOST_TEST(is_close(raft_capacity(d, d.all()), 1 / (0.3 / 1000 + 0.1 / 100)));
    d.nodes[2].write_capacity = 10;
    BOOST_TEST(is_close(raft_capacity(d, d.all()), 100));
    d.reads = {{1, 1}};
    BOOST_TEST(is_close(raft_capacity(d, d.all()), 3000));
}

// (rule: witness-never-leads; rule: witness-trails)
BOOST_AUTO_TEST_CASE(a_near_witness_neither_leads_nor_speeds_up_a_commit) {
    auto const leaders = leaders_of(placed("2 of (a,b,c)", with_witnesses("c", regions("eue"))));
    BOOST_REQUIRE(leaders.size() == 2U);
    for (auto const& l : leaders)
        BOOST_TEST((l.node != 2 && l.commit == 80 && l.forward == 40 && !l.is_exposed));
}

// (rule: lean-only-to-commit)
BOOST_AUTO_TEST_CASE(a_leaning_leader_asks_the_witness_after_the_servers) {
    auto const p = placed("3 of (a,b,c,d,e)", with_witnesses("e", regions("eeuua")));
    auto const leader = leaders_of(p, letters("cd")).front();
    BOOST_TEST(leader.is_exposed);
    BOOST_TEST(leader.commit == 1 + 160);
    BOOST_TEST(leader.election == 160 + 160 + 161);
    BOOST_TEST(!leaders_of(p, letters("de")).front().is_exposed);
}

BOOST_AUTO_TEST_CASE(a_small_witness_does_not_limit_the_capacity) {
    auto const d = with_witnesses("c", nodes_with({1e7, 1e7, 1}));
    BOOST_TEST(!check(d));
    BOOST_TEST(is_close(raft_capacity(d, d.all()), 1e7 / 0.75));
}

BOOST_AUTO_TEST_SUITE_END()
