// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/page/zone_margin.hpp>
#include <string>
#include <support/sample_views.hpp>

BOOST_AUTO_TEST_SUITE(service_page_zone_margin)

using namespace sample_views;
using quorate::service::current_zones_text;
using quorate::service::full_strength_zones_text;

BOOST_AUTO_TEST_CASE(only_zones_with_voters_are_named) {
    auto const four = with_spare(view(majority_text(3)));
    BOOST_TEST(full_strength_zones_text(four) == "");
    BOOST_TEST(full_strength_zones_text(with_zones(four, {"", "", "", "d"})) == "");
    BOOST_TEST(full_strength_zones_text(with_zones(four, {"a", "b", "c", "d"})) ==
               "With all members up, it survives the loss of zone a, b or c.");
    BOOST_TEST(full_strength_zones_text(with_zones(four, {"a", "a", "b", "b"})) ==
               "With all members up, it survives the loss of zone b, but not of zone a. Zone a can "
               "hold all copies of a write.");
    BOOST_TEST(full_strength_zones_text(with_zones(four, {"a", "a", "a"})) ==
               "With all members up, it does not survive the loss of zone a. Zone a can hold all "
               "copies of a write.");
    BOOST_TEST(full_strength_zones_text(with_zones(four, {"a"})) ==
               "With all members up, it survives the loss of zone a. No zone is "
               "stored for nodes 2 and 3.");
}

BOOST_AUTO_TEST_CASE(a_leader_counts_the_voters_that_work) {
    auto five = with_zones(view(majority_text(5)), {"a", "a", "b", "b", "c"});
    BOOST_TEST(current_zones_text(five) == "");
    BOOST_TEST(current_zones_text(with_down(five, {2})) ==
               "At present, the cluster survives the loss of zone a or c, but not of zone b.");
    BOOST_TEST(current_zones_text(with_down(five, {5})) ==
               "At present, the cluster does not survive the loss of zone a or b.");
    BOOST_TEST(current_zones_text(with_down(five, {2, 3, 4})) == "");
    member(five, 5).answers = quorate::reachability::unknown;
    BOOST_TEST(current_zones_text(five) == "");
}

BOOST_AUTO_TEST_CASE(each_zone_that_is_needed_has_its_outcome) {
    using quorate::service::zone_outcomes_text;
    BOOST_TEST(zone_outcomes_text(with_zones(view(majority_text(3)), {"a", "b", "c"})) == "");
    BOOST_TEST(zone_outcomes_text(with_zones(view(majority_text(3)), {"a", "a", "b"})) ==
               "If zone a is lost, the cluster may lose writes.");
    auto sites = with_zones(view("commit 2 of (2 of (1,2,3), 1 of (4,5)) elect 3 of (1,2,3,4,5)"),
                            {"a", "a", "a", "b", "b"});
    BOOST_TEST(zone_outcomes_text(sites).ends_with(
        "b is lost, the cluster can be recovered with all writes."));
    sites.has_sequential_terms = true;
    BOOST_TEST(zone_outcomes_text(sites) ==
               "If zone a is lost, the cluster can be recovered with all writes. If zone b is "
               "lost, the cluster can fall back.");
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(an_exposed_cluster_needs_the_zone_with_the_newest_writes) {
    auto const three = with_zones(view(majority_text(3), 3), {"a", "b", "c"});
    BOOST_TEST(
        full_strength_zones_text(three).starts_with("With all members up and while protected"));
    BOOST_TEST(current_zones_text(exposed(three, {2})) ==
               "At present, the cluster survives the loss of zone b or c, but not of zone a. Zone "
               "a can hold all copies of a write.");
}

BOOST_AUTO_TEST_SUITE_END()
