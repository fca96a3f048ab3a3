// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/analysis/detail/simplex.hpp>
#include <quorate/detail/splitmix64.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_simplex)

using namespace examples;

BOOST_AUTO_TEST_CASE(a_small_program_has_its_known_vertex_and_prices) {
    linear_program const program{{{-3, -5}}, {{{1, 0}, 4}, {{0, 2}, 12}, {{3, 2}, 18}}};
    auto const found = solve(program);
    BOOST_TEST(is_close(found.value, -36));
    BOOST_TEST(is_close(found.variables[0], 2));
    BOOST_TEST(is_close(found.prices[1], -1.5));
    BOOST_TEST(is_proven(program, found));
}

BOOST_AUTO_TEST_CASE(programs_without_an_optimum_say_why) {
    auto const apart = solve({{{1, 1}}, {{{1, 1}, 3, true}, {{1, 1}, 1}}});
    BOOST_TEST((apart.is == solution::kind::infeasible));
    BOOST_TEST(is_close(apart.value, 2));
    BOOST_TEST(apart.prices == (std::vector<double>{1, -1}));
    BOOST_TEST((solve({{{-1, 0}}, {{{1, -1}, 1}}}).is == solution::kind::unbounded));
}

BOOST_AUTO_TEST_CASE(later_costs_choose_among_the_optimal_solutions_only) {
    auto const found = solve({{{1, 1, 2}, {5, 3, 0}}, {{{1, 1, 1}, 1, true}}});
    BOOST_TEST(found.variables == (std::vector<double>{0, 1, 0}));
}

// Beale's program, on which the steepest column can go round in circles.
BOOST_AUTO_TEST_CASE(a_degenerate_program_ends) {
    linear_program const program{
        {{-0.75, 20, -0.5, 6}},
        {{{0.25, -8, -1, 9}, 0}, {{0.5, -12, -0.5, 3}, 0}, {{0, 0, 1, 0}, 1}}};
    BOOST_TEST(is_close(solve(program).value, -1.25));
}

BOOST_AUTO_TEST_CASE(a_spoilt_answer_fails_the_check) {
    linear_program const program{{{-3, -5}}, {{{1, 0}, 4}, {{0, 2}, 12}, {{3, 2}, 18}}};
    auto const found = solve(program);
    BOOST_TEST(is_checked(program, found));
    auto spoilt = found;
    spoilt.variables = {7, 3};  // as cheap, and not feasible
    BOOST_TEST(!is_checked(program, spoilt));
    spoilt.variables = {0, 0};  // feasible, and not optimal
    BOOST_TEST(!is_checked(program, spoilt));
    spoilt.prices = {0, 0, 0};  // they agree with the variables, and prove nothing
    BOOST_TEST(!is_checked(program, spoilt));
}

BOOST_AUTO_TEST_CASE(twice_the_digits_solve_what_doubles_take_for_noise) {
    linear_program const program{{{-1}}, {{{1e-12}, 1}}};
    BOOST_TEST(!is_checked(program, solve_in<double>(program)));
    BOOST_TEST(is_close(solve(program).value, -1e12));
    auto const third = double_double{1} / 3;
    BOOST_TEST(is_close(static_cast<double>(third * 3 + 1e-20 - 1) * 1e20, 1));
}

// Small whole numbers make ties, and equations that repeat each other.
BOOST_AUTO_TEST_CASE(the_dual_proves_each_optimum_of_random_programs) {
    std::uint64_t random = 1;
    auto const below = [&](unsigned end) {
        return static_cast<double>(codecs::splitmix64(random) % end);
    };
    for (int round = 0; round < 2000; ++round) {
        std::vector<double> inside(2 + static_cast<std::size_t>(below(5)));
        linear_program program{{inside}, {{std::vector(inside.size(), 1.0), 20}}};
        for (auto& x : inside) x = below(3);
        for (auto& cost : program.costs[0]) cost = below(7) - 3;
        while (below(6) != 0) {
            constraint c{inside, 0, below(3) == 0};
            for (std::size_t j = 0; j < inside.size(); ++j) {
                c.factors[j] = below(4) - 1;
                c.bound += c.factors[j] * inside[j];
            }
            if (c.bound >= 0) program.constraints.push_back(c);
        }
        BOOST_REQUIRE_MESSAGE(is_proven(program, solve(program)), "round " << round);
    }
}

BOOST_AUTO_TEST_SUITE_END()
