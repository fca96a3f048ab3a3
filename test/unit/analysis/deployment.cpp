// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <limits>
#include <quorate/analysis/deployment.hpp>
#include <quorate/quorums/majority.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_deployment)

using namespace examples;

BOOST_AUTO_TEST_CASE(each_number_out_of_bounds_is_named) {
    auto const is_refused = [](auto spoil, std::string_view words, fault why = fault::bad_input) {
        auto d = regions("eua");
        d.nodes[1].name = "paris";
        spoil(d);
        return fails(place(majority::of(1, 2, 3), d), why, words);
    };
    constexpr auto nan = std::numeric_limits<double>::quiet_NaN();
    BOOST_TEST(is_refused([](auto& d) { d.nodes.clear(); }, "no nodes"));
    BOOST_TEST(is_refused([](auto& d) { d = equal_nodes(17); }, "at most 16", fault::too_large));
    BOOST_TEST(is_refused([](auto& d) { d.nodes[1].id = {1}; }, "paris: its ID"));
    BOOST_TEST(is_refused([](auto& d) { d.nodes[1].id = {7}; }, "member 2"));
    BOOST_TEST(is_refused([](auto& d) { d.nodes[1].read_capacity = 0; }, "paris: a capacity"));
    BOOST_TEST(
        is_refused([](auto& d) { d.nodes[1].write_capacity = 2e6; }, "a factor of a million"));
    BOOST_TEST(is_refused([](auto& d) { d.nodes[2].latency = nan; }, "node 3: a latency"));
    BOOST_TEST(is_refused([](auto& d) { d.nodes[2].clients = -1; }, "client weight"));
    BOOST_TEST(is_refused([](auto& d) { d.reads = {{90, 1}}; }, "from 0 to 1"));
    BOOST_TEST(is_refused([](auto& d) { d.reads.clear(); }, "at least one read fraction"));
    BOOST_TEST(is_refused([](auto& d) { d.reads.resize(33); }, "32", fault::too_large));
    BOOST_TEST(is_refused([](auto& d) { d.round_trips[1].pop_back(); }, "one column"));
    BOOST_TEST(is_refused([](auto& d) { d.round_trips[0][1] = -1; }, "from 1 to paris"));
}

BOOST_AUTO_TEST_CASE(sets_are_of_positions_whatever_the_ids_are) {
    auto const p = placed("3 of (2:2, 5, 9)", {{{{9}}, {{4}}, {{2}}, {{5}}}});
    BOOST_TEST((p.voters == letters("acd")));
    BOOST_TEST(p.works(letters("ac")));
    BOOST_TEST(!p.works(letters("abd")));
}

BOOST_AUTO_TEST_CASE(tolerance_counts_nodes_and_zones) {
    auto const of = [](std::string_view system, std::string_view zones) {
        return tolerance_of(placed(system, regions(zones)));
    };
    BOOST_TEST((of("3 of (a,b,c,d,e)", "eeuua") == tolerance{2, 1}));
    BOOST_TEST((of("3 of (a,b,c,d,e)", "eeeua") == tolerance{2, 0}));
    BOOST_TEST((of("commit 2 of (a,b,c,d,e) elect 4 of (a,b,c,d,e)", "eeuua") == tolerance{1, 0}));
    BOOST_TEST(zones_of(equal_nodes(4)).size() == 4U);
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(servers_that_cannot_decide_alone_are_refused) {
    auto const is_refused = [](char const* system, char const* witnesses, char const* words) {
        return fails(place(threshold_tree::of(system), with_witnesses(witnesses, equal_nodes(3))),
                     fault::bad_input, words);
    };
    BOOST_TEST(is_refused("2 of (a,b,c)", "bc", "a write that no server stores"));
    BOOST_TEST(is_refused("all of (a,b,c)", "c", "{1, 2}, cannot commit alone"));
    BOOST_TEST(is_refused("commit 2 of (a,b,c) elect 3 of (a,b,c)", "c", "cannot elect"));
    BOOST_TEST(is_refused("2 of (a,b,c)", "abc", "every node is a witness"));
}

BOOST_AUTO_TEST_CASE(a_witness_holds_no_copy_and_makes_availability_a_range) {
    auto const p = placed("3 of (a,b,c,d,e)", with_witnesses("e", regions("eeuua")));
    auto const copies = *copies_of(p);
    BOOST_TEST((copies.while_protected == 3 && copies.while_exposed == 2 && copies.zones.empty()));
    BOOST_TEST((copies.zones_while_exposed == std::vector<std::string>{"e", "u"}));
    BOOST_TEST(!copies_of(placed("2 of (a,b,c)", p.where)));
    auto const [least, most] =
        availability_of(placed("2 of (a,b,c)", with_witnesses("c", equal_nodes(3))), 0.1);
    BOOST_TEST(is_close(least, 0.81));
    BOOST_TEST(is_close(most, 0.972));
}

BOOST_AUTO_TEST_SUITE_END()
