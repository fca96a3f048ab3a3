// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/quorums/analysis.hpp>
#include <quorate/quorums/availability.hpp>
#include <quorate/quorums/load.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/minimal_quorums.hpp>
#include <quorate/quorums/search.hpp>
#include <quorate/quorums/strategy.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_former_places)

using namespace examples;

BOOST_AUTO_TEST_CASE(the_names_of_quorums_lead_to_analysis) {
    auto const q = majority::of(1, 2, 3);
    auto const table = quorums::works_table(q);
    auto const tree = *q.gates(question::commits);
    auto const minimal = *minimal_quorums(q, question::commits);
    BOOST_TEST(quorums::failures_survived(quorums::analyze_table(table).sets_survived) == 1U);
    BOOST_TEST(quorums::analyze_tree(*quorums::stronger(tree, tree), 3).smallest_quorum == 2U);
    BOOST_TEST(quorums::count_deciding(tree, 0)[*quorums::largest_minimal(tree)] == 3U);
    BOOST_TEST(is_close(quorums::availability(table, std::vector(3, 0.5)), 0.5));
    BOOST_TEST(is_close(quorums::quorum_load(minimal, 3), 2.0 / 3));
    BOOST_TEST(is_close(quorums::quorum_packing(minimal, 3).maximum(), 1.5));
}

BOOST_AUTO_TEST_SUITE_END()
