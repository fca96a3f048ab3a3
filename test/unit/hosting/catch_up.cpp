// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/hosting/detail/catch_up.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_catch_up)

using namespace quorate;
using namespace std::chrono_literals;

struct three_replicas {
    three_replicas() {
        for (auto& s : nodes) {
            s.state = run_state::running;
            s.leader = {2};
        }
        progress.restart(now);
        set_link(true);
    }
    void set_link(bool is_up, failure const& why = {}) {
        std::vector<link_status> const links{{{2}, "b", is_up, why}};
        progress.on_links(links, now);
    }
    /// Takes a step every 100 ms.
    bool is_complete_after(int steps) {
        auto const replicas = [this](group_id after, std::size_t) {
            std::vector<hosting::replica_status> next;
            if (after.value < nodes.size()) next.push_back({{after.value + 1}, nodes[after.value]});
            return next;
        };
        for (int i = 0; i < steps; ++i) progress.step(replicas, now += 100ms);
        return progress.is_complete();
    }

    std::vector<node_status> nodes = std::vector<node_status>(3);
    instant now{};
    hosting::catch_up progress{1s};
};

BOOST_FIXTURE_TEST_CASE(a_lagging_replica_is_waited_for_without_a_limit, three_replicas) {
    nodes[1].behind = true;
    nodes[2].snapshots.from = {2};
    BOOST_TEST(!is_complete_after(100));
    nodes[1].behind = false;
    BOOST_TEST(!is_complete_after(100));
    nodes[2].snapshots.from = {};
    BOOST_TEST(is_complete_after(3));
}

BOOST_FIXTURE_TEST_CASE(a_replica_may_learn_of_its_lag_late, three_replicas) {
    BOOST_TEST(!is_complete_after(1));
    nodes[0].behind = true;
    BOOST_TEST(!is_complete_after(5));
}

BOOST_FIXTURE_TEST_CASE(a_group_without_a_leader_delays_the_host_briefly, three_replicas) {
    nodes[0].leader = nodes[2].leader = {};
    BOOST_TEST(!is_complete_after(29));
    BOOST_TEST(is_complete_after(3));
}

BOOST_FIXTURE_TEST_CASE(a_host_that_reaches_no_other_waits_for_no_leader, three_replicas) {
    nodes[0].leader = {};
    set_link(false, {errc::node_not_found, "refused"});
    BOOST_TEST(is_complete_after(2));
}

BOOST_FIXTURE_TEST_CASE(later_lag_counts_only_after_the_host_was_cut_off, three_replicas) {
    BOOST_TEST(is_complete_after(2));
    nodes[0].behind = true;
    BOOST_TEST(is_complete_after(2));
    set_link(false);
    set_link(true);
    BOOST_TEST(!is_complete_after(2));
}

BOOST_AUTO_TEST_SUITE_END()
