// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_LOAD_HPP
#define QUORATE_ANALYSIS_DETAIL_LOAD_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/analysis/detail/simplex.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <span>
#include <vector>

/// The load of a rule: in what share of all decisions the busiest member must take part, if quorums
/// are picked as well as can be (Naor and Wool, 1998). Where k of n members decide the load is k/n,
/// in a grid 1/sqrt(n): large systems can share work.
namespace quorate::inline v1::analysis {

/// The load of a rule with these minimal quorums over the first `members` slots; 1 if there is no
/// quorum. Precondition: no quorum is empty.
///
/// A packing of quorums gives each quorum q a number x[q] >= 0, such that the numbers of the
/// quorums of no member sum up to more than 1. The least load is 1 over the largest sum of all
/// x[q].
inline double quorum_load(std::span<slot_set const> minimal, std::size_t members) {
    if (minimal.empty()) return 1;
    linear_program packing;
    packing.costs.emplace_back(minimal.size(), -1.0);
    for (std::size_t slot = 0; slot < members; ++slot) {
        auto& member = packing.constraints.emplace_back();
        member.bound = 1;
        for (auto const quorum : minimal) member.factors.push_back(quorum.contains(slot) ? 1 : 0);
    }
    return -1 / solve(packing).value;
}

/// The load of a tree whose members stand in one place each and whose gates weigh 1; nothing for
/// another tree.
///
/// A gate that needs k of its parts picks each part with a probability p <= 1, and these sum up to
/// k. A part of load l then loads its busiest member with p * l. The largest such load is as small
/// as it can be, say t, if each part has p = min(1, t / l).
inline std::optional<double> quorum_load(gate_tree const& tree, std::size_t at = 0) {
    quorums::gate const& g = tree.gates()[at];
    std::vector<double> loads(static_cast<std::size_t>(g.members.size()), 1.0);
    bool plain = tree.is_read_once();
    tree.for_each_in(at, [&](std::size_t i) {
        plain = plain && tree.gates()[i].weight == 1;
        auto const part = plain ? quorum_load(tree, i) : std::nullopt;
        plain = plain && part;
        if (part) loads.push_back(*part);
    });
    if (!plain) return std::nullopt;
    // The sum of min(1, t / l) grows with t; parts whose load is below t are always picked.
    std::ranges::sort(loads);
    double rest = g.threshold;
    double slope = 0;
    for (auto l : loads) slope += 1 / l;
    for (auto l : loads) {
        auto const t = rest / slope;
        if (t <= l + 1e-12) return t;
        rest -= 1;
        slope -= 1 / l;
    }
    return loads.back();
}

}  // namespace quorate::inline v1::analysis

#endif
