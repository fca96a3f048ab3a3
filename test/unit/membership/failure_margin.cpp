// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <string>
#include <vector>

// (rule: one-failure-margin)
BOOST_AUTO_TEST_SUITE(membership_failure_margin)

using quorate::slot_set;
using quorate::threshold_tree;
using quorate::membership::copy_count;
using quorate::membership::count_copies;
using quorate::membership::voter_facts;

namespace {

/// "13" are the nodes 1 and 3.
slot_set nodes(std::string const& digits) {
    slot_set all;
    for (char const c : digits) all.insert(static_cast<std::size_t>(c - '1'));
    return all;
}
std::string effect(char const* system, voter_facts const& facts, std::string const& lost) {
    auto const e = effect_of_loss(threshold_tree::of(system), facts, nodes(lost));
    return std::string{e.stops_writes ? "stops" : "goes on"} + (e.loses_writes ? ", loses" : "");
}
constexpr char const* three = "majority of (1,2,3)";
constexpr char const* five = "majority of (1,2,3,4,5)";

}  // namespace

BOOST_AUTO_TEST_CASE(a_voter_that_cannot_commit_is_no_margin) {
    voter_facts const third_is_full{nodes("12"), nodes("123")};
    BOOST_TEST(effect(three, third_is_full, "3") == "goes on");
    BOOST_TEST(effect(three, third_is_full, "2") == "stops");
    BOOST_TEST(effect(three, third_is_full, "12") == "stops, loses");
    BOOST_TEST(effect(three, {nodes("123"), nodes("12")}, "2") == "stops");
}

BOOST_AUTO_TEST_CASE(the_survivors_must_elect_over_their_links) {
    voter_facts of_three{nodes("123"), nodes("123")};
    of_three.broken_links = {nodes("12")};
    BOOST_TEST(effect(three, of_three, "3") == "stops");
    BOOST_TEST(effect(three, of_three, "1") == "goes on");
    of_three.witnesses = nodes("2");
    BOOST_TEST(effect(three, of_three, "3") == "stops");
    BOOST_TEST(effect(three, of_three, "1") == "goes on");

    voter_facts of_five{nodes("12345"), nodes("12345")};
    of_five.broken_links = {nodes("12")};
    BOOST_TEST(effect(five, of_five, "5") == "goes on");
    // Only node 3 reaches a quorum, and the others may have longer logs.
    BOOST_TEST(effect(five, of_five, "45") == "stops");
    BOOST_TEST(margin_of(threshold_tree::of(five), of_five).survived == 1U);
    of_five.broken_links = {nodes("12"), nodes("34")};
    BOOST_TEST(effect(five, of_five, "5") == "goes on");
    of_five.broken_links.push_back(nodes("13"));
    BOOST_TEST(effect(five, of_five, "5") == "stops");
}

BOOST_AUTO_TEST_CASE(an_exposed_group_needs_the_holder_of_the_newest_entry) {
    voter_facts facts{nodes("123"), nodes("123"), nodes("3")};
    BOOST_TEST(effect(three, facts, "1") == "goes on");
    BOOST_TEST(effect(three, facts, "13") == "stops");
    facts.newest = nodes("1");
    BOOST_TEST(effect(three, facts, "1") == "stops, loses");
    BOOST_TEST(effect(three, facts, "2") == "goes on");
    facts.newest = slot_set{};
    BOOST_TEST(effect(three, facts, "2") == "stops, loses");
    BOOST_TEST(effect(three, facts, "3") == "goes on");
}

BOOST_AUTO_TEST_CASE(two_witnesses_can_commit_the_next_write_with_one_of_two_current_servers) {
    voter_facts facts{nodes("1245"), nodes("1245"), nodes("45")};
    BOOST_TEST(effect(five, facts, "1") == "stops, loses");
    facts.newest = nodes("12");
    BOOST_TEST(effect(five, facts, "1") == "stops, loses");
    BOOST_TEST(effect(five, facts, "4") == "goes on");
}

BOOST_AUTO_TEST_CASE(a_silent_voter_may_return_and_help_to_commit_the_next_write) {
    BOOST_TEST(effect(five, {nodes("124"), nodes("124"), nodes("45")}, "1") == "stops, loses");
    BOOST_TEST(effect(three, {nodes("13"), nodes("13")}, "12") == "stops, loses");
    BOOST_TEST(effect(three, {nodes("13"), nodes("13")}, "1") == "stops");
}

BOOST_AUTO_TEST_CASE(copies_are_counted_in_disks_and_in_zones) {
    auto const regions = threshold_tree::of("2 of (2 of (1,2,3), 1 of (4,5))");
    auto const all = nodes("12345");
    BOOST_TEST((count_copies(regions, all, {}) == copy_count{3, 3}));
    BOOST_TEST((count_copies(regions, all, {}, std::vector{nodes("123"), nodes("45")}) ==
                copy_count{2, 2}));
    BOOST_TEST((count_copies(regions, all, {}, std::vector{nodes("1234")}) == copy_count{1, 1}));
    BOOST_TEST((count_copies(threshold_tree::of(five), all, nodes("5"),
                             std::vector{nodes("12"), nodes("34")}) == copy_count{2, 1}));
}

BOOST_AUTO_TEST_SUITE_END()
