// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <fstream>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/analysis/strategy.hpp>
#include <sstream>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_quoracle)

using namespace examples;

// The examples of the Python package quoracle: those of its tutorial, and those that its repository
// has for Whittaker et al., "Read-Write Quorum Systems Made Practical" (2021), with the case study.
// Each expected figure is what version 0.0.4 computes. Its seconds are milliseconds here.
namespace {

boost::test_tools::predicate_result agrees(double got, double wanted) {
    return is_close(got, wanted, 1e-6);
}

/// The figures of the best system. As in quoracle, its read quorums need not meet each other.
strategy_figures searched(deployment const& d, std::size_t survive, strategy_goal const& goal) {
    auto const found = must(best_system<distinct_terms>(d, {{survive, 0}, goal}));
    BOOST_TEST(found.is_exhaustive);
    return best(must(place(found.system, d)), goal);
}

constexpr char const* rows = "any of ({a,b,c}, {d,e,f})";
deployment tutorial_nodes(double times = 10) {
    return nodes_with({1000, 500, 1000, 500, 1000, 500}, times, {1, 2, 3, 4, 5, 6});
}

constexpr char const* pairs = "any of ({a,b}, {c,d})";
deployment paper_nodes(double times = 2) {
    return nodes_with({100, 100, 50, 50}, times, {4, 4, 1, 1});
}

constexpr char const* most = "majority of (a,b,c,d,e)";
constexpr char const* staggered = "any of ({a,b}, {c,d,e})";
constexpr char const* paths = "any of ({a,b}, {a,c,e}, {d,e}, {b,c,d})";
deployment case_study() {
    auto d = nodes_with({2000, 1000, 2000, 1000, 2000}, 2, {1, 1, 3, 4, 5});
    d.reads = {{1, 0},    {0.9, 10}, {0.8, 20}, {0.7, 100}, {0.6, 100}, {0.5, 100},
               {0.4, 60}, {0.3, 30}, {0.2, 30}, {0.1, 20},  {0, 0}};
    return d;
}

}  // namespace

BOOST_AUTO_TEST_CASE(tutorial_quorums_and_resilience) {
    auto const p = reading(rows, equal_nodes(6));
    auto const even = uniform_strategy(p);
    BOOST_TEST((even.reads.size() == 2 && even.writes.size() == 9));
    BOOST_TEST(
        (p.elects[letters("abc")] && p.elects[letters("abcd")] && !p.elects[letters("abd")]));
    BOOST_TEST((p.commits[letters("ad")] && !p.commits[letters("ab")]));
    auto const a = *analyze(threshold_tree::of(
        "commit all of (any of (a,b,c), any of (d,e,f)) elect any of ({a,b,c}, {d,e,f})"));
    BOOST_TEST((a.elects.failures_survived == 1 && a.commits.failures_survived == 2));
    BOOST_TEST(tolerance_of(p).nodes == 1U);
    BOOST_CHECK_THROW(threshold_tree::of("commit any of (d,e,f) elect any of (a,b,c)"),
                      std::invalid_argument);
}

BOOST_AUTO_TEST_CASE(tutorial_a_strategy_by_hand) {
    auto const p = reading(rows, equal_nodes(6));
    auto const s =
        must(make_strategy(p, {{{letters("abc"), 2}, {letters("def"), 1}},
                               {{letters("ad"), 1}, {letters("be"), 1}, {letters("cf"), 1}}}));
    BOOST_TEST(agrees(figures_of(at(1, p), s).load, 0.6666666667));
    BOOST_TEST(agrees(figures_of(at(0, p), s).load, 0.3333333333));
    auto const f = figures_of(at(0.25, p), s);
    BOOST_TEST(agrees(f.load, 0.4166666667));
    for (std::size_t i = 0; i < 6; ++i) {
        BOOST_TEST(agrees(f.nodes[i].load, i < 3 ? 0.4166666667 : 0.3333333333));
        BOOST_TEST(agrees(f.nodes[i].utilization, i < 3 ? 1 : 0.8));
        BOOST_TEST(agrees(f.nodes[i].throughput, i < 3 ? 1 : 0.8));
    }
}

BOOST_AUTO_TEST_CASE(tutorial_load_and_distributions) {
    auto p = at(0.25, reading(rows, equal_nodes(6)));
    auto const s = must(best_strategy(p));
    BOOST_TEST(agrees(figures_of(p, s).load, 0.3749999975));
    BOOST_TEST(agrees(figures_of(p, s).capacity, 2.666666684));
    BOOST_TEST(agrees(figures_of(at(0, p), s).load, 0.33333333));
    BOOST_TEST(agrees(figures_of(at(0.5, p), s).load, 0.416666665));
    BOOST_TEST(agrees(figures_of(at(1, p), s).load, 0.5));
    p.where.reads = {{0.1, 1}, {0.75, 1}};
    BOOST_TEST(agrees(best(p).load, 0.4041666647));
}

BOOST_AUTO_TEST_CASE(tutorial_capacities) {
    BOOST_TEST(agrees(best(at(0.75, reading(rows, tutorial_nodes(1)))).load, 0.00075));
    BOOST_TEST(agrees(best(at(0.75, reading(rows, tutorial_nodes(1)))).capacity, 1333.333333));
    auto const p = reading(rows, tutorial_nodes());
    BOOST_TEST(agrees(best(at(1, p)).capacity, 10000));
    BOOST_TEST(agrees(best(at(0.5, p)).capacity, 3913.04345));
    BOOST_TEST(agrees(best(at(0, p)).capacity, 2000));
}

BOOST_AUTO_TEST_CASE(tutorial_resilient_strategies) {
    auto const p = reading(rows, tutorial_nodes());
    BOOST_TEST(agrees(best(at(0.5, p), {.resilience = 1}).capacity, 1666.666667));
    BOOST_TEST(agrees(best(at(0, p), {.resilience = 1}).capacity, 1000));
    auto const write_two = at(0, reading("4 of (a,b,c,d,e)", tutorial_nodes()));
    BOOST_TEST(agrees(best(write_two).capacity, 2000));
    BOOST_TEST(agrees(best(write_two, {.resilience = 1}).capacity, 1333.333333));
}

BOOST_AUTO_TEST_CASE(tutorial_latency) {
    auto const p = at(0.5, reading(rows, tutorial_nodes()));
    auto const s = must(best_strategy(p, {measure::latency}));
    BOOST_TEST(agrees(figures_of(at(1, p), s).latency, 3));
    BOOST_TEST(agrees(figures_of(at(0, p), s).latency, 4));
    BOOST_TEST(agrees(figures_of(p, s).latency, 3.5));
    auto const limited = best(p, {.minimize = measure::latency, .load_max = 1.0 / 1500});
    BOOST_TEST(agrees(limited.latency, 3.666667));
    BOOST_TEST(agrees(limited.capacity, 1499.999992));
    BOOST_TEST(agrees(best(p, {.latency_max = 4}).capacity, 3856.209089));
    BOOST_TEST(agrees(best(p, {.latency_max = 4}).latency, 4.000001));
    BOOST_TEST(fails(best_strategy(p, {.latency_max = 1}), fault::unreachable, "no strategy"));
}

BOOST_AUTO_TEST_CASE(tutorial_network_load) {
    auto const p = at(0.5, reading(rows, tutorial_nodes()));
    BOOST_TEST(agrees(best(p, {measure::network}).network, 2.5));
    BOOST_TEST(agrees(best(p, {measure::network, 1.0 / 2000, 4}).network, 2.5));
}

BOOST_AUTO_TEST_CASE(tutorial_search) {
    auto d = tutorial_nodes();
    d.reads = {{0.75, 1}};
    strategy_goal const goal{.latency_max = 4, .network_max = 4, .resilience = 1};
    auto const theirs = best(reading("3 of (a, c, e, any of (b,d,f))", d), goal);
    BOOST_TEST(agrees(theirs.capacity, 3499.999954));
    BOOST_TEST(agrees(theirs.latency, 3.907143));
    BOOST_TEST(agrees(theirs.network, 3.985714267));
    BOOST_TEST(agrees(searched(d, 1, goal).capacity, 3499.999954));
}

BOOST_AUTO_TEST_CASE(paper_capacities) {
    BOOST_TEST(agrees(best(at(1, reading("any of ({a,b}, {b,c}, {a,c})", equal_nodes(3)))).capacity,
                      1.500000015));
    BOOST_TEST(agrees(best(at(1, reading(pairs, paper_nodes(1)))).capacity, 149.9999993));
    auto const p = reading(pairs, paper_nodes());
    BOOST_TEST(agrees(best(at(1, p)).capacity, 299.9999985));
    BOOST_TEST(agrees(best(at(0.5, p)).capacity, 200));
    BOOST_TEST(agrees(best(at(0, p)).capacity, 100));
    auto crossed = reading("any of ({a,c}, {b,d})", paper_nodes());
    crossed.where.reads = {{0, 10}, {0.25, 4}, {0.5, 2}, {0.75, 1}, {1, 1}};
    BOOST_TEST(agrees(best(crossed).capacity, 159.3040293));
}

BOOST_AUTO_TEST_CASE(paper_resilience_latency_and_search) {
    auto const p = at(1, reading(pairs, paper_nodes()));
    auto const two = at(1, reading("2 of (a,b,c,d)", paper_nodes()));
    BOOST_TEST(agrees(best(two).capacity, 300.000003));
    BOOST_TEST(agrees(best(p, {.resilience = 1}).capacity, 100));
    BOOST_TEST(agrees(best(two, {.resilience = 1}).capacity, 200));
    BOOST_TEST(agrees(best(p).latency, 3));
    BOOST_TEST(agrees(best(p).network, 2));
    strategy_goal const goal{.minimize = measure::latency, .load_max = 1.0 / 150, .network_max = 2};
    BOOST_TEST(agrees(probability_of(0, must(best_strategy(p, goal)).reads), 0.33333333));
    auto const found = searched(p.where, 0, goal);
    BOOST_TEST(agrees(found.latency, 1));
    BOOST_TEST(agrees(found.network, 1));
    // Better: quoracle stops at the limit, 150. To read at c and d equally often is as fast.
    BOOST_TEST(agrees(found.capacity, 200));
}

BOOST_AUTO_TEST_CASE(case_study_capacities) {
    auto const d = case_study();
    auto const even = figures_of(reading(most, d), uniform_strategy(reading(most, d)));
    BOOST_TEST(agrees(even.capacity, 2291.602355));
    BOOST_TEST(agrees(even.latency, 4.5));
    BOOST_TEST(agrees(best(reading(most, d)).capacity, 3666.563768));
    BOOST_TEST(agrees(best(reading(staggered, d)).capacity, 4200.216121));
    BOOST_TEST(agrees(best(reading(paths, d)).capacity, 4124.884231));
    BOOST_TEST(agrees(searched(d, 1, {}).capacity, 5005.185295));
}

BOOST_AUTO_TEST_CASE(case_study_resilient_capacities) {
    auto const d = case_study();
    strategy_goal const goal{.resilience = 1};
    BOOST_TEST(agrees(best(reading(most, d), goal).capacity, 2749.922826));
    BOOST_TEST(agrees(best(reading(staggered, d), goal).capacity, 1374.961413));
    BOOST_TEST(agrees(best(reading(paths, d), goal).capacity, 1374.961413));
    BOOST_TEST(agrees(searched(d, 1, goal).capacity, 3012.026269));
}

BOOST_AUTO_TEST_CASE(case_study_latencies) {
    auto const d = case_study();
    strategy_goal const goal{.minimize = measure::latency, .load_max = 1.0 / 2000};
    auto const has = [](strategy_figures const& f, double latency, double capacity) {
        BOOST_TEST(agrees(f.latency, latency));
        BOOST_TEST(agrees(f.capacity, capacity));
    };
    has(best(reading(most, d), goal), 3.238298, 2000);
    // Better: of the equally fast strategies quoracle gives one with the capacity 2637.611969. If
    // it is asked for the least load at this latency, it finds this one.
    has(best(reading(staggered, d), goal), 1.953191, 2704.408249);
    has(best(reading(paths, d), goal), 2.43357, 2161.141509);
    has(searched(d, 1, goal), 1.476595, 2000);
}

BOOST_AUTO_TEST_CASE(the_search_of_the_plots) {
    auto d = nodes_with({1000, 500, 1000, 500, 1000}, 10);
    d.reads = {{0.9, 1}};
    BOOST_TEST(agrees(searched(d, 0, {}).capacity, 9756.097532));
}

BOOST_AUTO_TEST_CASE(the_loads_of_the_tables_and_plots) {
    std::ifstream file{QUORATE_TEST_DIR "/cli/quoracle/loads.txt"};
    std::string rule;
    std::optional<placement> p;
    int compared = 0;
    for (std::string line, word; std::getline(file, line);) {
        std::istringstream words{line};
        words >> word;
        if (word == "system") std::getline(words, rule);
        if (word == "capacities") {
            deployment d;
            for (double read = 0, write = 0; words >> read >> write;)
                d.nodes.push_back({{d.nodes.size() + 1}, read, write});
            p = reading(rule, d);
        }
        if (word != "load") continue;
        double load = 0;
        strategy_goal goal;
        words >> load >> goal.resilience;
        p->where.reads.clear();
        for (double fraction = 0; words >> fraction;) p->where.reads.push_back({fraction, 1});
        BOOST_TEST_INFO(rule << ": " << line);
        if (load == 0) BOOST_TEST(fails(best_strategy(*p, goal), fault::unreachable, "resilience"));
        else BOOST_TEST(agrees(best(*p, goal).load, load));
        ++compared;
    }
    BOOST_TEST(compared == 374);
}

BOOST_AUTO_TEST_SUITE_END()
