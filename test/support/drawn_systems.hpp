// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DRAWN_SYSTEMS_HPP
#define QUORATE_TEST_SUPPORT_DRAWN_SYSTEMS_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/sim/random.hpp>
#include <support/any_system.hpp>
#include <support/lawful_rules.hpp>
#include <vector>

namespace quorate_test {

/// Any commit quorums of the first three or four nodes, with all election quorums that they allow.
template <class Terms>
any_system draw_table(quorate::sim::random& dice, std::uint32_t size) {
    static auto const three = closed_rules(3);
    static auto const four = closed_rules(4);
    auto const& rules = size == 3 ? three : four;
    auto const commit = rules[dice.below(rules.size())];
    auto const elect = dual_rule(commit, size);
    return any_rule{size, commit, Terms::elections_must_meet ? elect & commit : elect};
}

/// A system of some of the nodes 1 to `nodes`, which is at least 3. Many of these systems are
/// unlawful, and must be rejected.
template <class Terms>
std::optional<any_system> draw_system(quorate::sim::random& dice, std::size_t nodes) {
    auto const draw_nodes = [&] {
        std::vector<quorate::node_id> some;
        for (std::uint64_t id = 1; id <= nodes; ++id)
            if (dice.chance(2, 3)) some.push_back({id});
        return some;
    };
    auto const voters = draw_nodes();
    if (voters.empty()) return std::nullopt;
    auto const count = [&] { return static_cast<std::uint32_t>(1 + dice.below(voters.size())); };
    auto const kind = dice.below(5);
    if (kind == 0) return quorate::majority{voters};
    if (kind == 1) return quorate::sets::make(std::vector{voters, draw_nodes(), draw_nodes()});
    if (kind == 2) return draw_table<Terms>(dice, nodes == 3 ? 3 : 4);
    auto const commit = count();
    return quorate::flexible::make(voters, {commit, count()});
}

}  // namespace quorate_test

#endif
