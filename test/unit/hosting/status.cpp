// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/hosting/status.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_status)

using namespace quorate;

node_status member_of_two() {
    node_status s;
    s.state = run_state::running;
    s.members = {{{{1}, {1, 1}}, "a"}, {{{2}, {2, 2}}, "b"}};
    return s;
}

BOOST_AUTO_TEST_CASE(an_orphan_has_no_leader_and_an_absent_member) {
    host_status all;
    auto s = member_of_two();
    hosting::count_replica(all, {{1}, s, {}, {{3}}});
    hosting::count_replica(all, {{2}, s, {}, {{2}}});
    s.leader = {1};
    hosting::count_replica(all, {{3}, s, {}, {{2}}});
    BOOST_TEST(all.leaderless == 1U);
    BOOST_TEST(all.orphans == 1U);
    BOOST_TEST(all.degraded == 1U);
    BOOST_TEST_REQUIRE(all.troubles.size() == 3U);
    BOOST_TEST(all.troubles[0].group.value == 2U);
}

BOOST_AUTO_TEST_CASE(a_replica_that_knows_its_leader_may_lag) {
    host_status all;
    auto s = member_of_two();
    s.leader = {2};
    hosting::count_replica(all, {{1}, s, {}, {}});
    s.behind = true;
    hosting::count_replica(all, {{2}, s, {}, {}});
    BOOST_TEST(all.lagging == 1U);
    BOOST_TEST(to_string(all.troubles.at(0).what) == "lagging");
}

// Its data may be needed for a quorum when that member returns.
BOOST_AUTO_TEST_CASE(a_replica_with_an_unreachable_member_is_no_orphan) {
    host_status all;
    all.links = {{{2}, "b", true, {}}, {{3}, "c", false, {}}};
    auto s = member_of_two();
    s.members.push_back({{{3}, {3, 3}}, "c"});
    hosting::count_replica(all, {{1}, s, {}, {{2}}});
    BOOST_TEST(all.orphans == 0U);
    BOOST_TEST(all.troubles.at(0).text ==
               "the group has no known leader, and host 3 is unreachable; host 2 runs no replica "
               "of this group; this replica may be an orphan");
}

// It knows no member to ask, so it never learns that it was removed.
BOOST_AUTO_TEST_CASE(a_replica_without_entries_is_listed_with_advice) {
    host_status all;
    node_status s;
    s.state = run_state::running;
    hosting::count_replica(all, {{1}, s, {}, {}});
    BOOST_TEST(all.leaderless == 1U);
    BOOST_TEST(all.troubles.at(0).text.starts_with("this replica has received no log entry"));
}

BOOST_AUTO_TEST_CASE(many_groups_without_a_leader_do_not_hide_worse_ones) {
    host_status all;
    auto s = member_of_two();
    for (std::uint64_t group = 1; group <= 50; ++group)
        hosting::count_replica(all, {{group}, s, {}, {}});
    s.stalled.disk = true;
    hosting::count_replica(all, {{51}, s, {}, {}});
    s.state = run_state::stopped;
    s.failure = {errc::store_full, "too long"};
    hosting::count_replica(all, {{52}, s, {}, {}});
    BOOST_TEST(all.leaderless == 50U);
    BOOST_TEST(all.stalled == 1U);
    BOOST_TEST(all.stopped == 1U);
    BOOST_TEST_REQUIRE(all.troubles.size() == host_status::troubles_max);
    BOOST_TEST(all.troubles[0].text == "too long");
    BOOST_TEST(all.troubles[1].group.value == 51U);
    BOOST_TEST(all.troubles.back().group.value == 18U);
}

BOOST_AUTO_TEST_CASE(a_replica_whose_group_has_an_old_address_of_its_host_is_degraded) {
    auto s = member_of_two();
    s.id = s.leader = {1};
    auto const is_degraded = [&](char const* configured, char const* actual) {
        s.members[0].address = configured;
        s.address = actual;
        auto const found = hosting::trouble_of({{1}, s}, {});
        return found && found->what == trouble::degraded;
    };
    BOOST_TEST(!is_degraded("10.0.0.1:7", "10.0.0.1:7"));
    BOOST_TEST(!is_degraded("name:7", "10.0.0.1:7"));
    BOOST_TEST(!is_degraded("10.0.0.1:7", "0.0.0.0:7"));
    BOOST_TEST(!is_degraded("a:7,b:8", "a:7"));
    BOOST_TEST(is_degraded("10.0.0.1:7", "0.0.0.0:8"));
    BOOST_TEST(is_degraded("a:7,b:8", "a:8"));
    BOOST_TEST_REQUIRE(is_degraded("10.0.0.1:7", "10.0.0.2:7"));
    auto const text = hosting::trouble_of({{1}, s}, {}).value().text;
    BOOST_TEST(
        text.find("this host at 10.0.0.1:7, not at 10.0.0.2:7; run 'quoratectl address 1'") !=
        text.npos);
}

BOOST_AUTO_TEST_CASE(repairs_failed_snapshots_and_different_states_are_summed) {
    host_status all;
    auto s = member_of_two();
    hosting::count_replica(all, {{1}, s});
    s.repairs = true;
    s.snapshots.differences = 2;
    hosting::count_replica(all, {{2}, s});
    s.snapshots.failure = {errc::store_full, "no space"};
    hosting::count_replica(all, {{3}, s});
    BOOST_TEST(all.repairing == 2U);
    BOOST_TEST(all.snapshots_failing == 1U);
    BOOST_TEST(all.state_differences == 4U);
}

BOOST_AUTO_TEST_SUITE_END()
