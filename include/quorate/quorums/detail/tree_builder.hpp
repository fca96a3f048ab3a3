// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_TREE_BUILDER_HPP
#define QUORATE_QUORUMS_DETAIL_TREE_BUILDER_HPP

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <type_traits>

/// Finds a small tree of thresholds that gives the answers of a truth table.
namespace quorate::inline v1::quorums {

/// Not constexpr, so that a constant expression that calls it does not compile: the compiler's
/// message then shows this name, which says what is wrong.
inline void this_rule_is_too_irregular_for_constexpr_so_declare_it_const_instead() {}

/// Builds one candidate tree for a rule.
///
/// Slots that can change places without changing an answer form a *group*. So an answer depends
/// only on how many slots of each group a set has, and it suffices to ask about *shapes*: the sets
/// that have the lowest slots of each group. If only one threshold of a group matters, the group is
/// *folded* into a gate, for which one of its slots stands from then on. That finds every tree in
/// which each member appears once. Any other rule becomes "any of" its minimal shapes.
class tree_builder {
public:
    /// The table must outlive this object. Precondition: the rule is upward closed, accepts all
    /// members, and rejects the empty set.
    constexpr explicit tree_builder(truth_table const& rule) : rule_{&rule} {
        for (std::size_t slot = 0; slot < rule.members(); ++slot) inputs_[slot] = mask{1} << slot;
        live_ = (mask{1} << rule.members()) - 1;
        find_groups();
    }

    /// Folds groups until none is left that can be folded.
    constexpr void fold() {
        for (mask before = 0; before != live_; find_groups()) {
            before = live_;
            for (std::size_t g = 0; g < group_count_; ++g) fold(groups_[g]);
        }
    }

    /// The tree, or nothing if it exceeds the bounds of a `gate_tree`. Call this once.
    constexpr std::optional<gate_tree> build() {
        mask shapes[gate_tree::gates_max] = {};
        mask ranges[gate_tree::gates_max] = {};  // see `range_of`
        std::size_t count = 0;
        for (mask shape = 0; next_shape(shape, live_);) {
            if (!is_minimal(shape)) continue;
            std::size_t i = 0;
            while (i < count && size(shape & ranges[i]) < size(shapes[i])) ++i;
            if (i < count) continue;
            if (count == gate_tree::gates_max) return std::nullopt;
            if (std::is_constant_evaluated() && count << rule_->members() >= constant_work_max)
                this_rule_is_too_irregular_for_constexpr_so_declare_it_const_instead();
            shapes[count] = shape;
            ranges[count++] = range_of(shape);
        }
        auto const outer = count == 1 ? gate_kind::other : gate_kind::any;
        if (count != 1) open();
        for (std::size_t i = 0; i < count; ++i) {
            if (ranges[i] != 0) add_gate(inputs_of(ranges[i]), size(shapes[i]), outer);
            else add_shape(shapes[i]);
        }
        if (count != 1) close(1);
        return ok_ ? std::optional{tree_} : std::nullopt;
    }

private:
    /// A set of slots, or a set of inputs. Input i is the member in slot i if i < members_max, and
    /// otherwise the gate `folded_[i - members_max]`.
    using mask = std::uint32_t;
    static constexpr std::size_t members_max = truth_table::members_max;
    /// Finding and checking a tree takes time in proportion to its alternatives times the sets of
    /// members. Up to this product, that stays within clang's default limit for a constant.
    static constexpr std::size_t constant_work_max = 8192;
    struct folded_gate {
        mask inputs = 0;
        std::uint32_t threshold = 0;
    };
    enum class gate_kind : std::uint8_t { any, all, other };

    static constexpr std::uint32_t size(mask set) {
        return static_cast<std::uint32_t>(std::popcount(set));
    }
    static constexpr mask lowest(mask set) { return set & (~set + 1); }
    static constexpr std::size_t index_of(mask set) {
        return static_cast<std::size_t>(std::countr_zero(set));
    }
    constexpr bool accepts(mask set) const { return (*rule_)[slot_set{set | present_}]; }

    constexpr bool are_interchangeable(mask a, mask b) const {
        mask const others = live_ & ~(a | b);
        for (mask set = others; accepts(set | a) == accepts(set | b); set = (set - 1) & others)
            if (set == 0) return true;
        return false;
    }
    constexpr void find_groups() {
        group_count_ = 0;
        for (mask rest = live_; rest != 0; rest &= rest - 1) {
            std::size_t g = 0;
            while (g < group_count_ && !are_interchangeable(lowest(groups_[g]), lowest(rest))) ++g;
            if (g == group_count_) groups_[group_count_++] = 0;
            groups_[g] |= lowest(rest);
        }
    }
    /// Steps to the next shape inside `range`, a union of groups. After the last shape, it returns
    /// false and leaves the empty set.
    constexpr bool next_shape(mask& shape, mask range) const {
        for (std::size_t g = 0; g < group_count_; ++g) {
            if (mask const absent = groups_[g] & range & ~shape) {
                shape |= lowest(absent);
                return true;
            }
            shape &= ~groups_[g];
        }
        return false;
    }

    /// Does an answer ever differ between these two subsets of a group?
    constexpr bool differ(mask smaller, mask larger, mask group) const {
        mask others = 0;
        while (accepts(others | smaller) == accepts(others | larger))
            if (!next_shape(others, live_ & ~group)) return false;
        return true;
    }
    constexpr void fold(mask& group) {
        if (size(group) == 1) return;
        mask needed = 0;
        for (mask smaller = 0; smaller != group;) {
            mask const larger = smaller | lowest(group & ~smaller);
            if (differ(smaller, larger, group)) {
                if (needed != 0) return;
                needed = larger;
            }
            smaller = larger;
        }
        if (needed == 0) return;
        // With all other needed slots present, the lowest slot decides as the gate does.
        mask const kept = lowest(group);
        folded_[folded_count_] = {inputs_of(group), size(needed)};
        inputs_[index_of(kept)] = mask{1} << (members_max + folded_count_++);
        present_ |= needed & ~kept;
        live_ &= ~group | kept;
        group = kept;
    }

    constexpr bool is_minimal(mask shape) const {
        if (!accepts(shape)) return false;
        for (std::size_t g = 0; g < group_count_; ++g)
            if ((shape & groups_[g]) != 0 && accepts(shape ^ lowest(groups_[g]))) return false;
        return true;
    }
    constexpr bool accepts_any(std::uint32_t count, mask range) const {
        for (mask shape = 0; next_shape(shape, range);)
            if (!accepts(shape) && size(shape) == count) return false;
        return true;
    }
    /// A union of groups that contains the shape, and in which every set of the shape's size is
    /// accepted, so that one gate covers them all. 0 if there is no such union.
    constexpr mask range_of(mask shape) const {
        mask range = 0;
        for (std::size_t g = 0; g < group_count_; ++g)
            if ((groups_[g] & shape) != 0) range |= groups_[g];
        if (range != shape && !accepts_any(size(shape), range)) return 0;
        for (std::size_t g = 0; g < group_count_; ++g)
            if ((groups_[g] & range) == 0 && accepts_any(size(shape), range | groups_[g]))
                range |= groups_[g];
        return range;
    }

    constexpr mask inputs_of(mask slots) const {
        mask inputs = 0;
        for (; slots != 0; slots &= slots - 1) inputs |= inputs_[index_of(slots)];
        return inputs;
    }
    constexpr void open() { ok_ = ok_ && tree_.open(0); }
    constexpr void close(std::uint32_t threshold) { ok_ = ok_ && tree_.close(threshold); }
    constexpr void close_all_of() {
        if (ok_) close(static_cast<std::uint32_t>(tree_.open_weight()));
    }
    constexpr void add_inputs(mask inputs, gate_kind outer) {
        for (; inputs != 0; inputs &= inputs - 1) {
            auto const i = index_of(inputs);
            if (i < members_max) ok_ = ok_ && tree_.add(i);
            else
                add_gate(folded_[i - members_max].inputs, folded_[i - members_max].threshold,
                         outer);
        }
    }
    /// Adds "`threshold` of these inputs". "Any of" inside "any of" needs no gate of its own, and
    /// neither does "all of" inside "all of".
    constexpr void add_gate(mask inputs, std::uint32_t threshold, gate_kind outer) {
        auto kind = gate_kind::other;
        if (threshold == 1) kind = gate_kind::any;
        else if (threshold == size(inputs)) kind = gate_kind::all;
        bool const is_only_member = tree_.gates().empty() && index_of(inputs) < members_max;
        bool const is_merged =
            size(inputs) == 1 ? !is_only_member : kind == outer && kind != gate_kind::other;
        if (is_merged) return add_inputs(inputs, outer);
        open();
        add_inputs(inputs, kind);
        if (kind == gate_kind::all) close_all_of();
        else close(threshold);
    }
    /// Adds "so many of each group".
    constexpr void add_shape(mask shape) {
        open();
        for (std::size_t g = 0; g < group_count_; ++g)
            if (mask const part = groups_[g] & shape)
                add_gate(inputs_of(groups_[g]), size(part), gate_kind::all);
        close_all_of();
    }

    truth_table const* rule_;
    mask live_ = 0;                  ///< the slots that stand for an input
    mask present_ = 0;               ///< folded slots that every set is asked with
    mask inputs_[members_max] = {};  ///< by live slot
    mask groups_[members_max] = {};
    std::size_t group_count_ = 0;
    folded_gate folded_[members_max] = {};
    std::size_t folded_count_ = 0;
    gate_tree tree_;
    bool ok_ = true;
};

/// The number of gates and of places of members, which is what evaluating and printing cost.
constexpr std::size_t cost_of(gate_tree const& tree) {
    std::size_t cost = 0;
    for (gate const& g : tree.gates()) cost += 1 + static_cast<std::size_t>(g.members.size());
    return cost;
}

/// A small tree with the answers of `rule`, which has only the members that matter. Nothing if no
/// tree is found within the bounds of a `gate_tree`. Precondition: as for `tree_builder`.
constexpr std::optional<gate_tree> gates_from(truth_table const& rule) {
    // Folding can nest too deeply, so the second round does without it.
    for (bool const folds : {true, false}) {
        auto const build = [folds](truth_table const& table) {
            tree_builder builder{table};
            if (folds) builder.fold();
            return builder.build();
        };
        auto const any_of_form = build(rule);
        if (any_of_form && any_of_form->is_read_once()) return any_of_form;
        auto const of_dual = build(rule.dual());
        if (of_dual && (!any_of_form || cost_of(*of_dual) <= cost_of(*any_of_form)))
            return of_dual->dual();
        if (any_of_form) return any_of_form;
    }
    return std::nullopt;
}

}  // namespace quorate::inline v1::quorums

#endif
