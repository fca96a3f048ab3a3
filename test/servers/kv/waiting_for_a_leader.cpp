// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

/// What a client meets when its node knows no leader: during an election, without a quorum, and at
/// a node that was removed.
BOOST_AUTO_TEST_SUITE(process_waiting_for_a_leader)

namespace {

using namespace process;

/// A cluster of three with a client at a node that does not lead.
struct three_nodes {
    explicit three_nodes(std::vector<std::string> options = {}) {
        nodes.options = std::move(options);
        nodes.start_all();
        leader = nodes.leader();
        follower = leader % 3 + 1;
        client = nodes.connect(follower);
        BOOST_REQUIRE(eventually([&] { return client.call({"SET", "n", "0"})->text == "OK"; }));
    }
    cluster nodes{3};
    std::size_t leader = 0;
    std::size_t follower = 0;
    redis_connection client;
};

}  // namespace

// The first to campaign may do so after almost two election timeouts, so on a slow machine the
// election can take longer than requests wait by default.
BOOST_AUTO_TEST_CASE(an_election_costs_time_and_no_errors) {
    three_nodes scene{{"--election-wait", "60000"}};
    auto& [nodes, leader, follower, client] = scene;
    nodes[leader].kill();
    std::string requests;
    for (int i = 1; i <= 100; ++i)
        requests += redis_connection::encode({"SET", "n", std::to_string(i)}) +
                    redis_connection::encode({"GET", "n"});
    BOOST_TEST(client.send_raw(requests));
    bool known = true;  // whether the write before took effect
    for (int i = 1; i <= 100; ++i) {
        auto const written = client.receive();
        auto const read = client.receive();
        BOOST_REQUIRE((written && read));
        // What was sent to the old leader before this node noticed its end may be unknown.
        BOOST_TEST((written->text == "OK" || written->is_error("UNKNOWN")), written->text);
        known = written->text == "OK";
        if (known) BOOST_TEST(read->text == std::to_string(i));
    }
    BOOST_TEST(known);
}

BOOST_FIXTURE_TEST_CASE(without_a_quorum_a_request_ends_after_the_wait, three_nodes) {
    nodes[leader].kill();
    nodes[6 - leader - follower].kill();
    // The first one may have been sent to the leader that is gone.
    client.call({"SET", "n", "1"});
    auto const begin = steady::now();
    BOOST_TEST(client.call({"SET", "n", "1"})->is_error("TRYAGAIN"));
    BOOST_TEST(client.call({"GET", "n"})->is_error("TRYAGAIN"));
    auto const passed = steady::now() - begin;
    BOOST_TEST((passed > std::chrono::seconds{3} && passed < std::chrono::seconds{20}));
}

// A slow machine makes the next leader later and never earlier. By default it would lead after one
// to two seconds.
BOOST_AUTO_TEST_CASE(nobody_campaigns_before_the_election_timeout_that_was_asked_for) {
    cluster nodes{3};
    nodes.options = {"--election-timeout", "3000", "--no-fast-failover"};
    nodes.start_all();
    nodes[nodes.leader()].kill();
    auto const begin = steady::now();
    BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
    // The last heartbeat may be 300 ms old.
    BOOST_TEST((steady::now() - begin >= std::chrono::milliseconds{2600}));
}

BOOST_FIXTURE_TEST_CASE(a_removed_node_says_so, three_nodes) {
    auto old = nodes.connect(leader);
    auto const id = std::to_string(leader);
    BOOST_REQUIRE(eventually([&] { return old.call({"CLUSTER.REMOVE", id})->type == '+'; }));
    BOOST_TEST(eventually([&] { return old.call({"GET", "n"})->is_error("REMOVED"); }));
    BOOST_TEST(old.call({"SET", "n", "1"})->is_error("REMOVED"));
    BOOST_TEST(nodes.field(leader, "note").find("removed from its cluster") != std::string::npos);
    BOOST_TEST(client.call({"GET", "n"})->text == "0");
}

BOOST_AUTO_TEST_SUITE_END()
