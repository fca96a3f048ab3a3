// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/compaction_planner.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_compaction_planner)

using namespace quorate;
using namespace std::chrono_literals;
using planner = hosting::compaction_planner;
using driver::compaction_need;

BOOST_AUTO_TEST_CASE(replicas_that_cannot_compact_do_not_take_the_turns_of_others) {
    std::vector<planner::replica> all;
    for (std::uint64_t g = 1; g <= 200; ++g) all.push_back({{g}, {1}, 4096 + g, 0});
    planner p;
    auto const first = p.plan(all, compaction_need::soon, 0, {});
    BOOST_TEST((first.size() == 128U && first.front().first == group_id{200}));
    BOOST_TEST(p.plan(all, compaction_need::soon, 0, instant{1s}).size() == 72U);
    BOOST_TEST(p.plan(all, compaction_need::soon, 0, instant{2s}).empty());
    BOOST_TEST(p.plan(all, compaction_need::soon, 0, instant{5s}).size() == 128U);
}

BOOST_AUTO_TEST_CASE(the_new_snapshots_fit_on_the_disk_together) {
    auto const asked = planner{}.plan({{{1}, {1}, 30, 600}, {{2}, {1}, 20, 600}, {{3}, {1}, 0, 0}},
                                      compaction_need::urgent, 1000, {});
    std::vector<planner::request> const expected{{{1}, compaction_need::urgent},
                                                 {{2}, compaction_need::trim}};
    BOOST_TEST((asked == expected));
}

BOOST_AUTO_TEST_SUITE_END()
