// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_WEIGHTED_FORM_HPP
#define QUORATE_QUORUMS_DETAIL_WEIGHTED_FORM_HPP

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/tree_builder.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/gate_tree.hpp>

/// Recovers the weights of a rule that `rule_of` has stored as nested thresholds. The result is
/// only printed (rule: rules-keep-their-trees).
namespace quorate::inline v1::quorums {

/// Searches for the smallest weights with which one threshold decides as a tree does.
///
/// Members that are in the same gates form a *group*, and get the same weight. Each *shape*, a set
/// with the lowest slots of each group, must reach the threshold or miss it by at least 1. That is
/// a linear program, which the dual simplex method solves one violated inequality at a time.
class weight_search {
public:
    /// The tree must outlive this object. Precondition: it is finished, and has at most 16 members.
    explicit weight_search(gate_tree const& tree) : tree_{&tree} {
        for (slot_set rest = tree.members(); !rest.empty(); rest = rest - groups_[count_++]) {
            auto const first = lowest(rest);
            slot_set group = rest;
            for (gate const& g : tree.gates())
                group = g.members.contains(first) ? group & g.members : group - g.members;
            groups_[count_] = group;
            sizes_[count_] = group.size();
        }
        for (std::size_t i = 0; i <= count_; ++i) edges_[i][i] = 1;
    }

    /// Whether it finds weights, which may be fractions, whose sum is below `limit`.
    bool solve(double limit) {
        for (int pass = 0; pass < passes_max; ++pass) {
            auto const before = point_;
            for (slot_set shape; next_shape(shape);)
                if (!satisfy(shape) || limit <= sum(point_)) return false;
            if (point_ == before) return true;
        }
        return false;
    }

    /// The solution, multiplied by `scale` and rounded up. So its answers may be wrong.
    std::optional<gate_tree> rounded(int scale) const {
        auto const whole = [&](std::size_t i) {
            return static_cast<std::uint32_t>(point_[i] * scale + 1 - tolerance);
        };
        gate_tree flat;
        bool ok = flat.open(whole(count_));
        for (std::size_t g = 0; g < count_; ++g)
            for (auto rest = groups_[g].bits(); rest != 0; rest &= rest - 1)
                ok = ok && flat.add(lowest(slot_set{rest}), whole(g));
        return ok && flat.close() ? std::optional{flat} : std::nullopt;
    }

private:
    /// A number for each group, followed by one for the threshold.
    using row = std::array<double, truth_table::members_max + 1>;
    static constexpr int passes_max = 64;  ///< the simplex method can cycle
    static constexpr double tolerance = 1e-6;

    static std::size_t lowest(slot_set set) {
        return static_cast<std::size_t>(std::countr_zero(set.bits()));
    }
    double dot(row const& a, row const& b) const {
        double result = 0;
        for (std::size_t i = 0; i <= count_; ++i) result += a[i] * b[i];
        return result;
    }
    void add(row& to, row const& from, double factor) const {
        for (std::size_t i = 0; i <= count_; ++i) to[i] += factor * from[i];
    }
    double sum(row const& weights) const { return dot(sizes_, weights); }

    bool next_shape(slot_set& shape) const {
        for (std::size_t g = 0; g < count_; ++g) {
            if (auto const absent = groups_[g] - shape; !absent.empty()) {
                shape.insert(lowest(absent));
                return true;
            }
            shape = shape - groups_[g];
        }
        return false;
    }

    /// Moves along the cheapest edge until the shape gets the tree's answer. False if no edge
    /// leads there, which proves that the rule has no weights.
    bool satisfy(slot_set shape) {
        bool const decides = tree_->decides(shape);
        double const sign = decides ? 1 : -1;
        row inequality{};
        for (std::size_t g = 0; g < count_; ++g) inequality[g] = sign * (shape & groups_[g]).size();
        inequality[count_] = -sign;
        double const missing = (decides ? 0 : 1) - dot(inequality, point_);
        if (missing < tolerance) return true;

        row slopes{};
        auto const price = [&](std::size_t i) { return sum(edges_[i]) / slopes[i]; };
        std::size_t best = count_ + 1;
        for (std::size_t i = 0; i <= count_; ++i) {
            slopes[i] = dot(inequality, edges_[i]);
            if (tolerance < slopes[i] && (count_ < best || price(i) < price(best))) best = i;
        }
        if (count_ < best) return false;
        for (double& x : edges_[best]) x /= slopes[best];
        add(point_, edges_[best], missing);
        for (std::size_t i = 0; i <= count_; ++i)
            if (i != best) add(edges_[i], edges_[best], -slopes[i]);
        return true;
    }

    gate_tree const* tree_;
    slot_set groups_[truth_table::members_max];
    std::size_t count_ = 0;  ///< of the groups
    row sizes_{};
    row point_{};
    /// The directions in which `point_` can move. None lowers the sum of the weights.
    row edges_[truth_table::members_max + 1] = {};
};

/// Whether `rule_of` builds these gates for these answers. Renaming a voter can reorder them.
[[gnu::cold]] inline bool is_generated(gate_tree const& tree, truth_table const& answers) {
    auto const built = gates_from(answers);
    return built && std::ranges::is_permutation(built->gates(), tree.gates());
}

/// One gate with weights that has all answers of `tree`, if that is easier to read; otherwise
/// `tree`. The tree has the first `members` slots, or some of them.
///
/// A tree stays if a person has written it, or if it names each member once. Just two conditions
/// give way only to small weights: "a majority with node 4 or 5" is equivalent to
/// `7 of (1:2, 2:2, 3:2, 4:3, 5:3)`, in which nobody would recognize it.
[[gnu::cold]] inline gate_tree readable_form(gate_tree const& tree, std::size_t members) {
    if (members > truth_table::members_max || tree.is_read_once()) return tree;
    std::size_t const limit = tree.gates().size() <= 3 ? cost_of(tree) : 1000;
    weight_search search{tree};
    if (!search.solve(static_cast<double>(limit))) return tree;
    auto const answers_of = [members](gate_tree const& rule) {
        return truth_table{members, [&](slot_set set) { return rule.decides(set); }};
    };
    auto const answers = answers_of(tree);
    if (!is_generated(tree, answers)) return tree;
    for (int scale = 1; scale <= 4; ++scale)
        if (auto const flat = search.rounded(scale);
            flat && flat->total_weight(0) < limit && answers_of(*flat) == answers)
            return *flat;
    return tree;
}

}  // namespace quorate::inline v1::quorums

#endif
