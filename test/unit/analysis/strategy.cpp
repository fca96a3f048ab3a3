// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cmath>
#include <cstdint>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/analysis/detail/shape_moves.hpp>
#include <quorate/analysis/strategy.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_strategy)

using namespace examples;

BOOST_AUTO_TEST_CASE(the_dual_proves_each_best_strategy_of_random_systems) {
    shape_moves moves{7};
    int proven = 0;
    for (int round = 0; round < 600; ++round) {
        auto d = equal_nodes(2 + moves.below(6));
        // In a third of the rounds the capacities lie as far apart as they may.
        auto const some = [&] { return std::pow(round % 3 == 0 ? 10 : 1.5, moves.below(7)); };
        for (auto& node : d.nodes) node = {node.id, some(), some(), some()};
        d.reads.resize(1 + moves.below(3));
        for (auto& mix : d.reads) mix = {moves.below(5) / 4.0, 1.0 + moves.below(3)};
        auto s = gate_around(d.all(), nodes_of(d));
        s.threshold = 1 + moves.below(d.nodes.size());
        for (auto left = moves.below(10); left != 0; --left) moves.change(s);
        auto const rule = *gates_of(s, nodes_of(d));
        std::vector<node_id> ids(d.nodes.size());
        std::ranges::transform(d.nodes, ids.begin(), &node_profile::id);
        auto const p = reading(to_text(rule, ids), d);

        strategy_goal goal{static_cast<measure>(moves.below(3))};
        goal.resilience = moves.below(4) == 0 ? 1 : 0;
        auto const even = figures_of(p, uniform_strategy(p));
        if (moves.below(2) == 0) goal.load_max = even.load;
        if (moves.below(2) == 0) goal.latency_max = even.latency;
        if (moves.below(2) == 0) goal.network_max = even.network;
        strategy_program const program{p, goal};
        if (program.obstacle()) continue;
        auto const written = program.minimizing({goal.minimize});
        auto const found = solve(written);
        if (goal.resilience != 0 && found.is == solution::kind::infeasible) continue;
        BOOST_TEST_CONTEXT("round " << round) {
            BOOST_REQUIRE(is_proven(written, found));
            auto const figures = best(p, goal);
            BOOST_TEST(is_close(figures.of(goal.minimize),
                                found.value * program.unit_of(goal.minimize), 1e-6));
            BOOST_TEST(figures.load <= goal.load_max.value_or(1e9) * (1 + 1e-6));
            BOOST_TEST(figures.latency <= goal.latency_max.value_or(1e9) * (1 + 1e-6));
            BOOST_TEST(figures.network <= goal.network_max.value_or(1e9) * (1 + 1e-6));
        }
        ++proven;
    }
    BOOST_TEST(proven > 400);
}

// The only minimal resilient set is {a, c, d}. With b besides, the quorum {a, b} answers sooner.
BOOST_AUTO_TEST_CASE(a_resilient_set_may_be_faster_than_each_minimal_one_in_it) {
    auto const p =
        at(1, reading("2 of (a, {a,b}, c, d)", nodes_with({1, 1, 1, 1}, 1, {1, 1, 9, 9})));
    BOOST_TEST(is_close(best(p, {.minimize = measure::latency, .resilience = 1}).latency, 1));
}

BOOST_AUTO_TEST_CASE(of_equally_fast_strategies_the_least_loaded_one_is_taken) {
    auto const figures = best(placed("2 of (a,b,c)", equal_nodes(3)), {measure::latency});
    BOOST_TEST(is_close(figures.load, 2.0 / 3));
}

BOOST_AUTO_TEST_CASE(a_learner_has_no_load) {
    auto const figures = best(placed("2 of (a,b,d)", equal_nodes(4)));
    BOOST_TEST(figures.nodes[2].load == 0);
    BOOST_TEST(is_close(figures.capacity, 1.5));
}

BOOST_AUTO_TEST_CASE(what_cannot_be_had_is_refused_in_words) {
    auto const p = placed("2 of (a,b,c)", equal_nodes(3));
    BOOST_TEST(fails(best_strategy(p, {.load_max = 0.6}), fault::unreachable, "meets the limits"));
    BOOST_TEST(fails(best_strategy(p, {.load_max = -1}), fault::bad_input, "network limit"));
    BOOST_TEST(fails(best_strategy(p, {.resilience = ~std::size_t{0}}), fault::unreachable,
                     "less resilience"));
    choice const good{letters("ab"), 1};
    for (choice const bad :
         {choice{letters("a"), 1}, {letters("abz"), 1}, {letters("ab"), 0}, {letters("ab"), -1}}) {
        BOOST_TEST(fails(make_strategy(p, {{bad}, {good}}), fault::bad_input, "reads"));
        BOOST_TEST(fails(make_strategy(p, {{good}, {bad}}), fault::bad_input, "writes"));
    }
    auto many = equal_nodes(16);
    many.reads.resize(32);
    BOOST_TEST(fails(best_strategy(placed("9 of (a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p)", many)),
                     fault::too_large, "fewer fractions"));
}

BOOST_AUTO_TEST_CASE(quorums_are_picked_as_often_as_the_strategy_says) {
    std::vector<choice> const choices{{letters("a"), 0.75}, {letters("b"), 0.25}};
    std::uint64_t random = 1;
    int firsts = 0;
    for (int i = 0; i < 4000; ++i) firsts += pick(choices, random) == letters("a") ? 1 : 0;
    BOOST_TEST(is_close(firsts, 3000, 0.03));
}

// (rule: witness-serves-nothing)
BOOST_AUTO_TEST_CASE(no_strategy_picks_a_witness) {
    auto const p = placed("3 of (a,b,c,d,e)", with_witnesses("e", equal_nodes(5)));
    BOOST_TEST(is_close(best(p).load, 0.75));
    BOOST_TEST(best(p).nodes[4].load == 0);
    BOOST_TEST(uniform_strategy(p).writes.size() == 4U);
    BOOST_TEST(fails(make_strategy(p, {{{letters("abc"), 1}}, {{letters("abe"), 1}}}),
                     fault::bad_input, "witness"));
    BOOST_TEST(fails(best_strategy(p, {.resilience = 2}), fault::unreachable, "set of servers"));
}

BOOST_AUTO_TEST_SUITE_END()
