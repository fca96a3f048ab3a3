// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_MAJORITY_OR_TREE_HPP
#define QUORATE_QUORUMS_DETAIL_MAJORITY_OR_TREE_HPP

#include <cstdint>
#include <optional>
#include <quorate/detail/on_demand.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <span>
#include <string>
#include <string_view>

namespace quorate::inline v1::quorums {

/// Decides and is encoded like `one_of<majority, threshold_tree>`, but keeps a tree on the heap. A
/// node holds several copies of its system, so the room for a tree would double the memory of each
/// idle replica of a host.
class majority_or_tree {
    using wide = one_of<majority, threshold_tree>;

public:
    static constexpr std::string_view name = wide::name;

    majority_or_tree() = default;
    majority_or_tree(majority const& q) : majority_{q} {}
    majority_or_tree(threshold_tree const& q) { tree_.get_or_make(q); }

    /// Calls `f` with the system that this holds.
    template <class F>
    auto visit(F f) const {
        return tree_ ? f(std::as_const(*tree_)) : f(majority_);
    }

    std::span<node_id const> members() const {
        return tree_ ? tree_->members() : majority_.members();
    }
    bool commits(slot_set acked) const {
        return visit([&](auto const& q) { return quorate::commits(q, acked); });
    }
    bool elects(slot_set votes) const {
        return visit([&](auto const& q) { return quorate::elects(q, votes); });
    }
    bool symmetric() const { return !tree_ || tree_->symmetric(); }
    template <held_by_slot Held>
    std::uint64_t commit_index(Held const& held) const {
        return visit([&](auto const& q) { return quorums::commit_index(q, held); });
    }
    std::optional<gate_tree> gates(question which) const {
        return visit([&](auto const& q) { return gates_of(q, which); });
    }
    std::optional<majority_or_tree> renamed(renamings all) const {
        return visit(
            [&](auto const& q) -> std::optional<majority_or_tree> { return renamer{all}.of(q); });
    }
    friend bool operator==(majority_or_tree const&, majority_or_tree const&) = default;

    std::string kind() const {
        return visit([](auto const& q) { return kind_of(q); });
    }
    void encode_named(writer& out) const {
        visit([&](auto const& q) { encode_quorum(out, q); });
    }
    static std::optional<majority_or_tree> decode_named(reader& in) {
        auto const read = wide::decode_named(in);
        if (!read) return std::nullopt;
        return read->visit([](auto const& q) { return majority_or_tree{q}; });
    }
    void encode(writer& out) const { encode_named(out); }
    static std::optional<majority_or_tree> decode(reader& in) { return decode_named(in); }

private:
    majority majority_;  ///< empty if there is a tree
    core::on_demand<threshold_tree> tree_;
};

}  // namespace quorate::inline v1::quorums

#endif
