// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <optional>
#include <own_quorum/primary_plus_one.hpp>
#include <quorate/sim/detail/next_system.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/subject.hpp>
#include <set>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(sim_next_system)

using namespace quorate;
using id_vector = std::vector<node_id>;

struct with_inherited_draw : sim::default_subject {
    using quorum = one_of<majority, threshold_tree>;
};
struct with_own_draw : with_inherited_draw {
    static std::optional<majority> draw_system(sim::random&, id_vector const&) { return {}; }
};
static_assert(sim::draws_own_systems<sim::default_subject, majority>);
static_assert(!sim::draws_own_systems<with_inherited_draw, with_inherited_draw::quorum>);
static_assert(sim::draws_own_systems<with_own_draw, with_own_draw::quorum>);

BOOST_AUTO_TEST_CASE(a_change_leads_to_a_majority_or_to_the_first_system_on_other_nodes) {
    sim::random dice{1};
    auto const first = threshold_tree::of("2 of (1, 1 of (2, 3))");
    std::set<std::string> seen;
    for (int i = 0; i < 100; ++i)
        if (auto const q = sim::draw_next_system(dice, first, {{1}, {4}, {5}}, {{4}, {5}}))
            seen.insert(q->text());
    BOOST_TEST((seen == std::set<std::string>{"2 of (4, 5)", "2 of (1, 1 of (4, 5))",
                                              "2 of (4, 1 of (1, 5))", "2 of (5, 1 of (1, 4))"}));
}

BOOST_AUTO_TEST_CASE(too_few_nodes_get_a_majority_with_the_same_lease) {
    sim::random dice{1};
    std::chrono::seconds const lease{1};
    auto const first = leased<majority>::of({1, 2, 3}, lease);
    BOOST_TEST(
        (sim::draw_next_system(dice, first, {{1}, {2}}, {{2}}) == leased{majority::of(2), lease}));
}

BOOST_AUTO_TEST_CASE(the_report_says_if_a_type_cannot_get_other_voters) {
    sim::random dice{1};
    id_vector const nodes{{1}, {2}, {3}, {4}};
    BOOST_TEST(!sim::draw_next_system(dice, primary_of_three, nodes, nodes));
    auto sum = sim::report::none();
    BOOST_TEST(describe(sum).find("draw_system") == std::string::npos);
    sim::report one;
    one.changes.skipped = 2;
    BOOST_TEST(describe(sum += one).find("membership changes skipped 2: ") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
