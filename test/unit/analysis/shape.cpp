// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/analysis/detail/all_shapes.hpp>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/analysis/detail/shape_moves.hpp>
#include <set>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_shape)

using namespace examples;

namespace {

/// The answers of a shape about all sets of up to six nodes.
std::uint64_t answers(shape const& s, std::vector<slot_set> const& kinds) {
    auto const rule = *gates_of(s, kinds);
    std::uint64_t bits = 0;
    for (std::uint64_t set = 0; set < 64; ++set)
        if (rule.decides(slot_set{set})) bits |= std::uint64_t{1} << set;
    return bits;
}

/// Every rule that is a threshold of rules over the blocks of a partition of `rest` and `blocks`.
void add_rules(std::uint64_t rest, std::vector<std::uint64_t> blocks, std::set<std::uint64_t>& all);

std::set<std::uint64_t> rules_of(std::uint64_t nodes) {
    std::set<std::uint64_t> all;
    if (slot_set{nodes}.size() == 1) all.insert(answers({}, {slot_set{nodes}}));
    for (auto first = (nodes - 1) & nodes; first != 0; first = (first - 1) & nodes)
        if ((first & nodes & ~(nodes - 1)) != 0)
            for (auto const rule : rules_of(first)) add_rules(nodes - first, {rule}, all);
    return all;
}

void add_rules(std::uint64_t rest, std::vector<std::uint64_t> blocks,
               std::set<std::uint64_t>& all) {
    if (rest == 0) {
        std::vector<std::uint64_t> at_least(blocks.size() + 1);
        at_least[0] = ~std::uint64_t{0};
        for (auto const block : blocks)
            for (auto k = blocks.size(); k != 0; --k) at_least[k] |= at_least[k - 1] & block;
        all.insert(at_least.begin() + 1, at_least.end());
    }
    blocks.push_back(0);
    for (auto next = rest; next != 0; next = (next - 1) & rest)
        if ((next & rest & ~(rest - 1)) != 0)
            for (auto const rule : rules_of(next)) {
                blocks.back() = rule;
                add_rules(rest - next, blocks, all);
            }
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_rule_of_different_nodes_is_made_exactly_once) {
    for (std::size_t count = 1; count <= 5; ++count) {
        auto const kinds = nodes_of(equal_nodes(count));
        auto const shapes = *all_shapes(kinds, 10'000);
        std::set<std::uint64_t> made;
        for (auto const& s : shapes) made.insert(answers(s, kinds));
        BOOST_TEST(made.size() == shapes.size());
        BOOST_TEST((made == rules_of(slot_set::first(count).bits())));
    }
}

BOOST_AUTO_TEST_CASE(rules_that_differ_by_a_swap_of_interchangeable_nodes_are_one_shape) {
    auto const before = [](shape const& a, shape const& b) { return compare(a, b) < 0; };
    auto const forget = [](auto const& self, shape& s) -> void {
        s.kind = s.kind < 3 ? 0 : 1;
        for (auto& part : s.parts) self(self, part);
    };
    std::set<shape, decltype(before)> merged{before};
    auto different = *all_shapes(nodes_of(equal_nodes(5)), 10'000);
    for (auto& s : different) {
        forget(forget, s);
        normalize(s);
        merged.insert(s);
    }
    BOOST_TEST(all_shapes({letters("abc"), letters("de")}, 10'000)->size() == merged.size());
    BOOST_TEST(all_shapes({letters("abc")}, 100)->size() == 5U);
    BOOST_TEST(!all_shapes(nodes_of(equal_nodes(16)), 1000));
}

BOOST_AUTO_TEST_CASE(moves_keep_the_nodes_and_the_normal_form_keeps_the_rule) {
    auto const kinds = nodes_of(equal_nodes(6));
    auto s = gate_around(slot_set::first(6), kinds);
    shape_moves moves{3};
    std::set<std::uint64_t> seen;
    for (int round = 0; round < 3000; ++round) {
        moves.change(s);
        auto const rule = gates_of(s, kinds);
        BOOST_REQUIRE((rule && rule->is_read_once() && rule->members() == slot_set::first(6)));
        seen.insert(answers(s, kinds));
        auto weighed = s;
        for (auto& part : weighed.parts) part.weight = 1 + moves.below(3);
        weighed.threshold = 1 + moves.below(weighed.total_weight());
        auto const before = answers(weighed, kinds);
        normalize(weighed);
        BOOST_REQUIRE(answers(weighed, kinds) == before);
    }
    BOOST_TEST(seen.size() > 900U);
}

BOOST_AUTO_TEST_SUITE_END()
