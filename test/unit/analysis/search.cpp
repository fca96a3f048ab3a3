// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/quorums/obligations.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_search)

using namespace examples;

namespace {
constexpr search_options briefly{.steps_max = 10'000'000};
}

BOOST_AUTO_TEST_CASE(an_answer_is_lawful_survives_enough_and_has_the_value_that_it_claims) {
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        auto d = regions(std::string_view{"euaeuae"}.substr(0, 3 + seed % 5));
        for (auto& node : d.nodes) {
            node.id = {(node.id.value * 5 + seed) % 11 + 1};  // ids in no order
            node.write_capacity = static_cast<double>(node.id.value);
        }
        demands asked{{seed % 2, seed % 3 == 0 ? 1U : 0U}};
        if (seed % 4 != 0) asked.strategy.emplace();
        search_options const options{seed, 3'000'000};
        auto const found = must(best_system(d, asked, options));
        BOOST_TEST(lawful<sequential_terms>(found.system));
        auto const p = must(place(found.system, d));
        BOOST_TEST((p.voters == d.all()));
        BOOST_TEST(tolerance_of(p).nodes >= asked.survive.nodes);
        BOOST_TEST(tolerance_of(p).zones >= asked.survive.zones);
        BOOST_TEST(is_close(asked.strategy ? best(p).load : leaders_of(p)[0].latency, found.value));
    }
}

BOOST_AUTO_TEST_CASE(three_regions_decide_by_majority) {
    analysis::deployment const three{
        .nodes = {{{1}}, {{2}}, {{3}}},
        .round_trips = {{0, 80, 160}, {80, 0, 120}, {160, 120, 0}},
    };
    auto const answer = analysis::best_system(three, {.survive = {.nodes = 1}});
    auto const text = std::get<analysis::search_result>(answer).system.text();  // 2 of (1, 2, 3)
    BOOST_TEST(text == "2 of (1, 2, 3)");
}

BOOST_AUTO_TEST_CASE(only_distinct_terms_allow_read_quorums_that_do_not_meet) {
    auto d = equal_nodes(4);
    d.reads = {{1, 1}};
    demands const asked{{0, 0}, strategy_goal{}};
    auto const distinct = must(best_system<distinct_terms>(d, asked));
    BOOST_TEST(distinct.system.text() == "commit 4 of (1, 2, 3, 4) elect 1 of (1, 2, 3, 4)");
    BOOST_TEST(distinct.is_exhaustive);
    // No tree without weights does as well.
    auto const sequential = must(best_system(d, asked));
    BOOST_TEST(sequential.system.text() == "3 of (1:2, 2, 3, 4)");
    BOOST_TEST(is_close(sequential.value, 0.6));
}

BOOST_AUTO_TEST_CASE(a_grid_elects_by_a_row_and_a_node_of_each_row) {
    auto const d = equal_nodes(9);
    judge j{d, {{0, 0}, strategy_goal{}}, true};
    auto row = gate_around(letters("abc"), j.kinds());
    row.threshold = 3;
    shape const grid{.threshold = 1, .parts = {row, row, row}};
    BOOST_TEST(is_close(j.score_of(grid).value, (1.0 / 3 + 5.0 / 9) / 2));
    auto const p = must(place(j.system_of(grid), d));
    BOOST_TEST(
        (p.elects[letters("abcdg")] && !p.elects[letters("abc")] && p.commits[letters("adg")]));
    j.score_of(grid);
    BOOST_TEST(j.systems() == 1U);
}

BOOST_AUTO_TEST_CASE(under_raft_a_commit_stays_in_a_region_unless_its_loss_must_be_survived) {
    auto const d = regions("eeeua");
    auto const commit = [&](tolerance survive) {
        return leaders_of(must(place(must(best_system(d, {survive}, briefly)).system, d)))[0]
            .commit;
    };
    BOOST_TEST(commit({1, 0}) == 1);
    BOOST_TEST(commit({1, 1}) == 80);
}

BOOST_AUTO_TEST_CASE(nodes_are_of_one_kind_if_the_demands_cannot_tell_them_apart) {
    auto d = regions("eeuua");
    d.nodes[0].write_capacity = 2;
    d.nodes[4].latency = 2;
    BOOST_TEST((kinds_of(d, {}) == std::vector{letters("ab"), letters("cd"), letters("e")}));
    BOOST_TEST((kinds_of(d, {{}, strategy_goal{}}) == std::vector{letters("a"), letters("bcde")}));
    BOOST_TEST(kinds_of(d, {{}, strategy_goal{.latency_max = 3}}).size() == 3U);
    BOOST_TEST(kinds_of(d, {{0, 1}, strategy_goal{}}).size() == 4U);
}

BOOST_AUTO_TEST_CASE(a_search_is_bounded_reports_progress_and_repeats_with_its_seed) {
    auto const d = nodes_with({5, 8, 10, 13, 17, 20, 24, 30, 40});
    demands const asked{{1, 0}, strategy_goal{}};
    std::vector<search_progress> heard;
    auto const listen = [&](search_progress const& p) { return heard.push_back(p), true; };
    auto const first = must(best_system(d, asked, {1, 25'000'000}, listen));
    BOOST_REQUIRE(heard.size() == 3U);
    BOOST_TEST(heard[1].systems < heard[2].systems);
    BOOST_TEST(first.value <= heard[2].best.value_or(0));
    BOOST_TEST(!first.is_exhaustive);
    auto const again = must(best_system(d, asked, {1, 25'000'000}));
    BOOST_TEST((again.system == first.system && again.systems == first.systems));
    auto const stopped = must(
        best_system(d, asked, {}, [](search_progress const& p) { return p.steps < 5'000'000; }));
    BOOST_TEST(stopped.systems == heard[1].systems);
}

BOOST_AUTO_TEST_CASE(demands_that_no_system_meets_are_refused) {
    auto const d = regions("eeuu");
    BOOST_TEST(
        fails(best_system(d, {{2, 0}}), fault::unreachable, "4 nodes survives the loss of 2"));
    BOOST_TEST(fails(best_system(d, {{1, 1}}), fault::unreachable, "add zones"));
    BOOST_TEST(fails(best_system(d, {{1, 0}, strategy_goal{.network_max = 1}}, briefly),
                     fault::unreachable, "no quorum system was found"));
    BOOST_TEST(fails(best_system({}, {}), fault::bad_input, "no nodes"));
    BOOST_TEST(must(best_system(equal_nodes(1), {{0, 0}})).system.text() == "1 of (1)");
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(the_servers_of_an_answer_decide_alone) {
    for (auto const* witnesses : {"a", "c", "ae", "bcd"}) {
        auto const d = with_witnesses(witnesses, regions("eeuua"));
        for (demands const& asked : {demands{{1, 0}}, demands{{1, 0}, strategy_goal{}}}) {
            auto const p = must(place(must(best_system(d, asked, briefly)).system, d));
            BOOST_TEST(tolerance_of(p).nodes >= 1U);
        }
    }
}

BOOST_AUTO_TEST_CASE(the_search_tells_a_witness_from_an_equal_server) {
    auto const kinds = kinds_of(with_witnesses("b", equal_nodes(3)), {});
    BOOST_TEST((kinds == std::vector{letters("ac"), letters("b")}));
}

BOOST_AUTO_TEST_CASE(witnesses_do_not_make_up_for_missing_servers) {
    auto const lacks = [](char const* witnesses, tolerance survive, char const* words) {
        return fails(best_system(with_witnesses(witnesses, regions("eeuua")), {survive}, briefly),
                     fault::unreachable, words);
    };
    BOOST_TEST(lacks("bcde", {0, 0}, "a second server"));
    BOOST_TEST(lacks("cde", {2, 0}, "need 3 servers"));
    BOOST_TEST(lacks("cde", {1, 1}, "servers in 2 zones"));
}

BOOST_AUTO_TEST_SUITE_END()
