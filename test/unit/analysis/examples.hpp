// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_ANALYSIS_EXAMPLES_HPP
#define QUORATE_TEST_UNIT_ANALYSIS_EXAMPLES_HPP

#include <boost/test/unit_test.hpp>
#include <cmath>
#include <cstddef>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

/// Deployments and systems for the tests of analysis/, in few words.
namespace examples {

using namespace quorate;
using namespace quorate::analysis;

template <class T>
T must(result<T> r) {
    if (auto const* bad = std::get_if<error>(&r)) BOOST_FAIL(bad->text);
    return std::get<T>(std::move(r));
}

/// Is it an error of this kind, whose text has these words?
template <class T>
bool fails(result<T> const& r, fault why, std::string_view words) {
    auto const* bad = std::get_if<error>(&r);
    return bad && bad->why == why && bad->text.find(words) != std::string::npos;
}

inline boost::test_tools::predicate_result is_close(double got, double wanted,
                                                    double share = 1e-9) {
    boost::test_tools::predicate_result r{std::abs(got - wanted) <=
                                          share * std::abs(wanted) + 1e-15};
    r.message() << got << " is not " << wanted;
    return r;
}

/// "ac" is the first node and the third.
inline slot_set letters(std::string_view names) {
    slot_set set;
    for (char const c : names) set.insert(static_cast<std::size_t>(c - 'a'));
    return set;
}

/// The nodes a, b, ... with these capacities for writes. Each reads `times` as fast.
inline deployment nodes_with(std::vector<double> const& writes, double times = 1,
                             std::vector<double> const& latencies = {}) {
    deployment d;
    for (std::size_t i = 0; i < writes.size(); ++i)
        d.nodes.push_back(
            {{i + 1}, times * writes[i], writes[i], latencies.empty() ? 1 : latencies[i]});
    return d;
}
inline deployment equal_nodes(std::size_t count) { return nodes_with(std::vector(count, 1.0)); }

/// One node for each letter, which is its region: e, u or a. Inside a region a round trip takes 1
/// ms; e to u 80, u to a 120, e to a 160.
inline deployment regions(std::string_view of_nodes) {
    auto d = equal_nodes(of_nodes.size());
    for (std::size_t i = 0; i < of_nodes.size(); ++i) {
        d.nodes[i].zone = of_nodes[i];
        auto& row = d.round_trips.emplace_back();
        for (char const other : of_nodes) {
            auto const has = [&](char c) { return other == c || of_nodes[i] == c; };
            row.push_back(other == of_nodes[i] ? 1 : !has('a') ? 80 : has('u') ? 120 : 160);
        }
    }
    return d;
}

/// The same nodes, of which these are witnesses.
inline deployment with_witnesses(std::string_view names, deployment d) {
    for (char const c : names) d.nodes[static_cast<std::size_t>(c - 'a')].witness = true;
    return d;
}

inline placement placed(std::string_view system, deployment d) {
    return must(place(threshold_tree::of(system), std::move(d)));
}

/// The system with these read quorums, in which every set writes that meets them all.
inline placement reading(std::string const& rule, deployment d) {
    quorums::tree_rules rules;
    letter_names names;
    BOOST_REQUIRE(!quorums::tree_parser(rule, names).parse(rules));
    rules.commit = rules.elect.dual();
    threshold_tree system;
    BOOST_REQUIRE(!threshold_tree::make(rules, system));
    return must(place(system, std::move(d)));
}

inline placement at(double read_fraction, placement p) {
    p.where.reads = {{read_fraction, 1}};
    return p;
}

inline strategy_figures best(placement const& p, strategy_goal const& goal = {}) {
    return figures_of(p, must(best_strategy(p, goal)));
}

/// Does the dual solution prove that the solution is optimal?
inline bool is_proven(linear_program const& program, solution const& found) {
    auto const slack = 1e-8 * (1 + std::abs(found.value));
    auto reduced = program.costs.front();
    double primal = 0;
    double dual = 0;
    bool holds = found.is == solution::kind::optimal;
    for (std::size_t i = 0; holds && i < program.constraints.size(); ++i) {
        auto const& [factors, bound, is_equation] = program.constraints[i];
        double used = 0;
        double size = 1 + bound;
        for (std::size_t j = 0; j < factors.size(); ++j) {
            used += factors[j] * found.variables[j];
            size += std::abs(factors[j] * found.variables[j]);
            reduced[j] -= factors[j] * found.prices[i];
        }
        auto const leeway = 1e-8 * size;
        holds = used <= bound + leeway &&
                (is_equation ? used >= bound - leeway : found.prices[i] <= slack);
        dual += bound * found.prices[i];
    }
    for (std::size_t j = 0; holds && j < reduced.size(); ++j) {
        holds = found.variables[j] >= 0 && reduced[j] >= -slack;
        primal += program.costs.front()[j] * found.variables[j];
    }
    return holds && std::abs(primal - dual) <= slack && std::abs(primal - found.value) <= slack;
}

}  // namespace examples

#endif
