// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_ALL_SHAPES_HPP
#define QUORATE_ANALYSIS_DETAIL_ALL_SHAPES_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/quorum_system.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::analysis {

/// Makes each shape without weights exactly once, the smaller ones first: a gate is a choice of
/// smaller shapes, in descending order of their making, with each threshold.
class shape_maker {
public:
    /// `kinds` has the nodes of each kind. The maker gives up when it holds `shapes_max` shapes.
    shape_maker(std::vector<slot_set> const& kinds, std::size_t shapes_max)
        : shapes_max_{shapes_max} {
        for (std::uint32_t kind = 0; kind < kinds.size(); ++kind) {
            made_.push_back({shape{.kind = kind}, {kind}});
            unused_.push_back(kinds[kind].size());
            nodes_ += static_cast<std::size_t>(kinds[kind].size());
        }
        ends_ = {0, made_.size()};
    }

    /// The shapes of all nodes, in normal form; nothing if there are too many.
    std::optional<std::vector<shape>> make() && {
        for (std::size_t leaves = 2; leaves <= nodes_; ++leaves) {
            choose_parts(leaves, made_.size());
            if (made_.size() >= shapes_max_) return std::nullopt;
            ends_.push_back(made_.size());
        }
        std::vector<shape> whole;
        for (auto i = ends_[nodes_ - 1]; i < made_.size(); ++i)
            whole.push_back(std::move(made_[i].tree));
        return whole;
    }

private:
    struct entry {
        shape tree;
        std::vector<std::uint32_t> leaves;  // their kinds
    };

    // Completes `chosen_` in every way by so many more leaves, with shapes made before `end`.
    void choose_parts(std::size_t leaves, std::size_t end) {
        if (leaves == 0) return add_gates();
        if (leaves < ends_.size() && ends_[leaves] < end) end = ends_[leaves];
        for (std::size_t i = 0; i < end && made_.size() < shapes_max_; ++i) {
            bool fits = true;
            for (auto const kind : made_[i].leaves) fits = --unused_[kind] >= 0 && fits;
            if (fits) {
                chosen_.push_back(i);
                choose_parts(leaves - made_[i].leaves.size(), i + 1);
                chosen_.pop_back();
            }
            for (auto const kind : made_[i].leaves) ++unused_[kind];
        }
    }
    void add_gates() {
        entry gate;
        auto lowest = std::uint32_t{1};
        auto highest = static_cast<std::uint32_t>(chosen_.size());
        for (auto const i : chosen_) {
            auto const& [part, leaves] = made_[i];
            // An "any" gate in an "any" gate is one gate, which another choice of parts makes.
            if (part.needs_any()) lowest = 2;
            if (part.needs_all()) highest = static_cast<std::uint32_t>(chosen_.size()) - 1;
            gate.tree.parts.push_back(part);
            for (auto const kind : leaves) gate.leaves.push_back(kind);
        }
        if (highest < lowest) return;
        gate.tree.threshold = lowest;
        normalize(gate.tree);
        for (; gate.tree.threshold <= highest; ++gate.tree.threshold) made_.push_back(gate);
    }

    std::size_t shapes_max_;
    std::size_t nodes_ = 0;
    std::vector<entry> made_;
    std::vector<std::size_t> ends_;    // ends_[k]: so many shapes have k leaves or fewer
    std::vector<int> unused_;          // by kind: the nodes that no chosen part has
    std::vector<std::size_t> chosen_;  // the parts of the next gate, as positions in made_
};

/// Every shape without weights that has these nodes; nothing if they and their parts are
/// `shapes_max` or more. Precondition: there is a kind, and no kind is empty.
inline std::optional<std::vector<shape>> all_shapes(std::vector<slot_set> const& kinds,
                                                    std::size_t shapes_max) {
    return shape_maker{kinds, shapes_max}.make();
}

}  // namespace quorate::inline v1::analysis

#endif
