// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_SHAPE_HPP
#define QUORATE_ANALYSIS_DETAIL_SHAPE_HPP

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <utility>
#include <vector>

/// What a search varies: a tree of thresholds in which each node stands once. Nodes that are
/// interchangeable are of one *kind*, and a leaf names a kind instead of a node. So two trees that
/// differ by a swap of such nodes, or by the order of parts, have one shape in normal form.
namespace quorate::inline v1::analysis {

struct shape {
    std::uint32_t kind = 0;       ///< of a leaf; a gate in normal form has the lowest kind in it
    std::uint32_t threshold = 0;  ///< of a gate
    std::uint32_t weight = 1;     ///< in the gate around it
    std::vector<shape> parts{};   ///< none: it is a leaf

    bool is_leaf() const { return parts.empty(); }
    std::uint32_t total_weight() const {
        std::uint32_t total = 0;
        for (auto const& part : parts) total += part.weight;
        return total;
    }
    /// Is it a gate that needs any one of its parts, or all of them? Precondition: normal form.
    bool needs_any() const { return !is_leaf() && threshold == 1; }
    bool needs_all() const { return !is_leaf() && threshold == total_weight(); }
};

/// A total order of shapes: below, at or above 0 as `a` comes before, with or behind `b`.
inline int compare(shape const& a, shape const& b) {
    if (a.kind != b.kind) return a.kind < b.kind ? -1 : 1;
    if (a.parts.size() != b.parts.size()) return a.parts.size() > b.parts.size() ? -1 : 1;
    if (a.weight != b.weight) return a.weight > b.weight ? -1 : 1;
    if (a.threshold != b.threshold) return a.threshold < b.threshold ? -1 : 1;
    for (std::size_t i = 0; i < a.parts.size(); ++i)
        if (auto const order = compare(a.parts[i], b.parts[i]); order != 0) return order;
    return 0;
}

/// Brings the threshold of a gate into reach, and drops weights that make no difference.
inline void settle_weights(shape& gate) {
    gate.threshold = std::clamp(gate.threshold, std::uint32_t{1}, gate.total_weight());
    auto lightest = gate.threshold;
    std::uint32_t heaviest = 0;
    for (auto& part : gate.parts) {
        part.weight = std::min(part.weight, gate.threshold);
        lightest = std::min(lightest, part.weight);
        heaviest = std::max(heaviest, part.weight);
    }
    if (gate.total_weight() - lightest < gate.threshold)
        gate.threshold = static_cast<std::uint32_t>(gate.parts.size());
    else if (lightest == heaviest) gate.threshold = (gate.threshold + lightest - 1) / lightest;
    else return;
    for (auto& part : gate.parts) part.weight = 1;
}

/// Merges "any" gates into an "any" gate around them, and "all" gates into an "all" gate.
inline void flatten(shape& gate) {
    bool const any = gate.needs_any();
    bool const all = gate.needs_all();
    auto const merges = [&](shape const& s) {
        return (any && s.needs_any()) || (all && s.needs_all());
    };
    if (std::ranges::none_of(gate.parts, merges)) return;
    for (auto& part : std::exchange(gate.parts, {})) {
        if (!merges(part)) gate.parts.push_back(std::move(part));
        else
            for (auto& inner : part.parts) gate.parts.push_back(std::move(inner));
    }
    if (all) gate.threshold = gate.total_weight();
}

/// Gives a shape its normal form, which decides for the same sets: every gate has two parts or
/// more, in the order of `compare`, and nothing that `settle_weights` or `flatten` would change.
inline void normalize(shape& s) {
    if (s.is_leaf()) return;
    for (auto& part : s.parts) normalize(part);
    if (s.parts.size() == 1) {
        auto lone = std::move(s.parts.front());
        lone.weight = s.weight;
        s = std::move(lone);
        return;
    }
    settle_weights(s);
    flatten(s);
    std::sort(s.parts.begin(), s.parts.end(),
              [](shape const& a, shape const& b) { return compare(a, b) < 0; });
    s.kind = s.parts.front().kind;
}

/// How much there is to read in the text of a shape: its gates and its weights above 1.
inline std::size_t complexity_of(shape const& s) {
    std::size_t sum = s.weight - 1 + (s.is_leaf() ? 0 : 1);
    for (auto const& part : s.parts) sum += complexity_of(part);
    return sum;
}

/// Adds a shape to the open gate of a tree. Each leaf takes the first unused node of its kind.
inline bool add_shape(gate_tree& tree, shape const& s, std::vector<slot_set>& unused) {
    if (s.is_leaf()) {
        auto const nodes = unused[s.kind].bits();
        unused[s.kind] = slot_set{nodes & (nodes - 1)};
        return tree.add(static_cast<std::size_t>(std::countr_zero(nodes)), s.weight);
    }
    bool ok = tree.open(s.threshold, s.weight);
    for (auto const& part : s.parts) ok = ok && add_shape(tree, part, unused);
    return ok && tree.close();
}

/// The rule of a shape; nothing if the shape is deeper than a gate_tree can be. `kinds` has the
/// nodes of each kind. Precondition: the shape has as many leaves of each kind.
inline std::optional<gate_tree> gates_of(shape const& s, std::vector<slot_set> kinds) {
    gate_tree tree;
    bool const ok = s.is_leaf() ? tree.open(1) && add_shape(tree, s, kinds) && tree.close()
                                : add_shape(tree, s, kinds);
    return ok ? std::optional{tree} : std::nullopt;
}

/// A gate around one leaf for each of these nodes, with the threshold 1; not in normal form.
inline shape gate_around(slot_set nodes, std::vector<slot_set> const& kinds) {
    shape gate{.threshold = 1};
    for (std::uint32_t kind = 0; kind < kinds.size(); ++kind)
        for (auto left = (nodes & kinds[kind]).size(); left != 0; --left)
            gate.parts.push_back({.kind = kind});
    return gate;
}

}  // namespace quorate::inline v1::analysis

#endif
