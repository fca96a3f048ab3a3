// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_SHAPE_MOVES_HPP
#define QUORATE_ANALYSIS_DETAIL_SHAPE_MOVES_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::analysis {

/// Small random changes of a shape, which keep its leaves. The same seed gives the same changes.
class shape_moves {
public:
    static constexpr std::uint32_t weight_max = 5;

    explicit shape_moves(std::uint64_t seed) : random_{seed} {}

    /// A number from 0 to below `end`. Precondition: end > 0.
    std::uint32_t below(std::size_t end) {
        return static_cast<std::uint32_t>(codecs::splitmix64(random_) % end);
    }

    /// Makes one change. The shape is in normal form before and afterwards.
    void change(shape& root) {
        if (root.is_leaf()) return;
        auto& gate = any(root, false);
        switch (below(7)) {
            case 0: gate.threshold = gate.threshold + 2 * below(2) - 1; break;
            case 1: swap_leaves(root); break;
            case 2: group(gate); break;
            case 3: ungroup(gate); break;
            case 4: reweigh(gate); break;
            default: move_part(root, gate); break;
        }
        normalize(root);
    }

private:
    static void collect(shape& s, bool leaves, std::vector<shape*>& found) {
        if (s.is_leaf() == leaves) found.push_back(&s);
        for (auto& part : s.parts) collect(part, leaves, found);
    }
    // A random leaf, or a random gate.
    shape& any(shape& root, bool leaf) {
        found_.clear();
        collect(root, leaf, found_);
        return *found_[below(found_.size())];
    }
    static void lower(shape& gate, std::uint32_t by) {
        gate.threshold = gate.threshold > by ? gate.threshold - by : 1;
    }
    shape take_part(shape& gate) {
        std::swap(gate.parts[below(gate.parts.size())], gate.parts.back());
        auto part = std::move(gate.parts.back());
        gate.parts.pop_back();
        return part;
    }

    void swap_leaves(shape& root) {
        auto& first = any(root, true);
        std::swap(first.kind, any(root, true).kind);
    }
    // Puts some parts of a gate, but not all, into a gate of their own.
    void group(shape& gate) {
        if (gate.parts.size() < 3) return;
        shape inner;
        for (auto left = 2 + below(gate.parts.size() - 2); left != 0; --left)
            inner.parts.push_back(take_part(gate));
        inner.threshold = 1 + below(inner.total_weight());
        lower(gate, below(inner.total_weight()));
        gate.parts.push_back(std::move(inner));
    }
    void ungroup(shape& gate) {
        auto inner = take_part(gate);
        if (inner.is_leaf()) return gate.parts.push_back(std::move(inner));
        gate.threshold += below(inner.total_weight());
        for (auto& part : inner.parts) gate.parts.push_back(std::move(part));
    }
    void reweigh(shape& gate) {
        auto& part = gate.parts[below(gate.parts.size())];
        if (part.weight < weight_max && below(2) == 0) {
            ++part.weight;
            gate.threshold += below(2);
        } else if (part.weight > 1) {
            --part.weight;
            lower(gate, below(2));
        }
    }
    // Moves a part into another gate, or pairs it with a leaf.
    void move_part(shape& root, shape& from) {
        auto part = take_part(from);
        lower(from, below(part.weight + 1));
        part.weight = 1;
        auto& to = any(root, below(3) == 0);
        if (to.is_leaf()) {
            to.parts.push_back({.kind = to.kind});
            to.threshold = 1;
        }
        to.threshold += below(2);
        to.parts.push_back(std::move(part));
    }

    std::uint64_t random_;
    std::vector<shape*> found_;  // of `any`; it is kept for its memory
};

}  // namespace quorate::inline v1::analysis

#endif
