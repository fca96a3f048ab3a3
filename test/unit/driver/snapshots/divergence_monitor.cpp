// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/snapshots/divergence_monitor.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_divergence_monitor)

using namespace quorate;

namespace {

struct recording_announcer {
    void tell(events::states_differ const& e) { entries.push_back(e.at); }
    void notice(std::string const& text) { last_notice = text; }

    std::vector<log_index> entries;
    std::string last_notice;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_member_with_another_state_is_reported_once) {
    driver::divergence_monitor monitor;
    recording_announcer announcer;
    monitor.on_saved({{10}, 1, 77});
    monitor.compare_own({{1}, {}}, announcer);
    monitor.compare({{2}, {}}, {{10}, 1, 77}, announcer);
    BOOST_TEST(monitor.differences() == 0U);

    monitor.compare({{3}, {}}, {{10}, 1, 78}, announcer);
    monitor.compare({{3}, {}}, {{10}, 1, 78}, announcer);
    BOOST_TEST(monitor.differences() == 1U);
    BOOST_TEST((announcer.entries == std::vector{log_index{10}}));
    BOOST_TEST(
        announcer.last_notice.starts_with("the state of node 3 differs from that of nodes 1, 2"));
}

BOOST_AUTO_TEST_CASE(a_node_without_a_snapshot_has_nothing_to_compare) {
    driver::divergence_monitor monitor;
    recording_announcer announcer;
    monitor.compare({{2}, {}}, {{}, 0, 5}, announcer);
    monitor.compare_own({{1}, {}}, announcer);
    BOOST_TEST(monitor.differences() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
