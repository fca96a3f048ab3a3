// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/hosting/detail/sweep_queue.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(hosting_sweep_queue)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::sweep_queue;

namespace {

std::string drained(sweep_queue& q, duration now = {}) {
    std::string order;
    for (q.add_due(now); !q.empty();) {
        auto const item = q.take();
        order += item.task ? "t" : std::to_string(item.group.value);
    }
    return order;
}

}  // namespace

BOOST_AUTO_TEST_CASE(groups_and_tasks_keep_their_order_and_a_group_waits_once) {
    sweep_queue q;
    for (int round = 0; round < 2; ++round) {
        q.add(group_id{7});
        q.add([] {});
        q.add(group_id{3});
        q.add(group_id{7});
        BOOST_TEST(drained(q) == "7t3");
    }
}

BOOST_AUTO_TEST_CASE(only_the_last_plan_of_a_group_counts) {
    sweep_queue q;
    for (group_id const group : {group_id{1}, group_id{2}, group_id{3}}) q.plan(group, 1s);
    q.plan({1}, 3s);
    q.plan({2}, duration::max());
    BOOST_TEST(drained(q, 999ms) == "");
    BOOST_TEST(drained(q, 1s) == "3");
    BOOST_TEST(drained(q, 1h) == "1");
    BOOST_TEST(drained(q, 2h) == "");
}

BOOST_AUTO_TEST_SUITE_END()
