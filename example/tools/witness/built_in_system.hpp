// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_WITNESS_BUILT_IN_SYSTEM_HPP
#define QUORATE_EXAMPLE_WITNESS_BUILT_IN_SYSTEM_HPP

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/detail/quorum_kind.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/weighted.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace witness_program {

/// A system of any built-in quorum type without a lease. No `one_of` can list them all, because
/// `joint`, `any_of` and `hierarchical` nest. It does not check that the quorums of such parts
/// intersect: the leader has done that, and a witness never leads.
class built_in_system {
    using question = quorate::question;
    using slot_set = quorate::slot_set;
    using gate_tree = quorate::gate_tree;
    using simple_system =
        quorate::one_of<quorate::majority, quorate::flexible, quorate::weighted, quorate::tie_break,
                        quorate::sets, quorate::threshold_tree>;

public:
    static constexpr std::string_view name = quorate::quorums::built_in_name;

    built_in_system() = default;
    /// For a system without parts.
    template <class Simple>
        requires std::constructible_from<simple_system, Simple>
    explicit built_in_system(Simple const& simple) {
        auto const q = std::make_shared<simple_system const>(simple);
        members_.assign(q->members().begin(), q->members().end());
        decides_ = [q](question which, slot_set s) {
            return quorate::quorums::decides(*q, which, s);
        };
        gates_ = [q](question which) { return q->gates(which); };
        kind_ = q->kind();
        text_ = quorate::membership::handshake_text(*q);
        quorate::writer out;
        q->encode_named(out);
        encoding_.assign(out.view().begin(), out.view().end());
    }

    std::span<quorate::node_id const> members() const { return members_; }
    bool commits(slot_set acked) const { return decides_ && decides_(question::commits, acked); }
    bool elects(slot_set votes) const { return decides_ && decides_(question::elects, votes); }
    std::optional<gate_tree> gates(question which) const {
        return gates_ ? gates_(which) : std::nullopt;
    }
    std::string kind() const { return kind_; }
    /// For the handshake of a bootstrap. Messages show the gates.
    std::string text() const { return text_; }
    friend bool operator==(built_in_system const& x, built_in_system const& y) {
        return x.encoding_ == y.encoding_;
    }

    /// Writes the same bytes as the system's own type.
    void encode_named(quorate::writer& out) const { out.bytes(encoding_); }
    void encode(quorate::writer& out) const { encode_named(out); }
    /// Total. `depth` bounds the nesting as in `kind_fits`.
    static std::optional<built_in_system> decode_named(quorate::reader& in, std::size_t depth = 8) {
        if (depth == 0) return std::nullopt;
        if (auto const simple = simple_system::decode_named(in)) return built_in_system{*simple};
        auto const start = in.rest();
        auto q = decode_composed(in, depth);
        if (q) q->encoding_.assign(start.data(), start.data() + start.size() - in.rest().size());
        return q;
    }
    static std::optional<built_in_system> decode(quorate::reader& in) { return decode_named(in); }

private:
    static std::optional<built_in_system> decode_composed(quorate::reader& in, std::size_t depth) {
        std::string const head{in.text()};
        bool const has_groups = head == "hierarchical";
        if (!has_groups && head != "joint" && head != "any_of") return std::nullopt;
        auto needed = has_groups ? quorate::thresholds::decode(in) : quorate::thresholds{1, 1};
        auto const count = in.u32();
        if (head == "joint") needed = {count, count};
        if (count == 0 || (has_groups && !needed.fit(count))) return std::nullopt;
        std::vector<built_in_system> parts;
        std::vector<std::string> kinds;
        while (parts.size() < count) {
            auto part = decode_named(in, depth - 1);
            if (!part) return std::nullopt;
            // `hierarchical` lists each kind of its groups once.
            if (!has_groups || std::ranges::count(kinds, part->kind_) == 0)
                kinds.push_back(part->kind_);
            parts.push_back(std::move(*part));
        }
        auto q = compose(parts, needed);
        if (!q) return std::nullopt;
        q->kind_ = head;
        for (auto const& kind : kinds) q->kind_ += (&kind == kinds.data() ? "(" : ",") + kind;
        q->kind_ += ')';
        q->text_ = q->kind_ + " of " + quorate::membership::ids_text(q->members_);
        return q;
    }

    /// The system in which a set decides if it decides in as many parts as are needed.
    static std::optional<built_in_system> compose(std::vector<built_in_system> const& parts,
                                                  quorate::thresholds needed) {
        std::optional all{quorate::id_list{}};
        for (auto const& part : parts)
            if (all) all = quorate::id_list::unite(all->ids(), part.members());
        if (!all) return std::nullopt;
        using placed_parts = std::vector<std::pair<built_in_system, quorate::quorums::slot_map>>;
        auto const placed = std::make_shared<placed_parts>();
        auto const place_of = [&ids = *all](quorate::node_id id) {
            return ids.slot_of(id).value_or(0);
        };
        for (auto const& part : parts)
            placed->emplace_back(part, quorate::quorums::slot_map{part, place_of});
        built_in_system q;
        q.members_.assign(all->ids().begin(), all->ids().end());
        q.decides_ = [placed, needed](question which, slot_set s) {
            std::uint32_t deciding = 0;
            for (auto const& [part, slots] : *placed)
                if (part.decides_(which, slots(s))) ++deciding;
            return needed.of(which) <= deciding;
        };
        q.gates_ = [placed, needed](question which) {
            gate_tree tree;
            bool fits = tree.open(needed.of(which));
            for (auto const& [part, slots] : *placed) {
                auto const rule = part.gates(which);
                fits = fits && rule && tree.append(*rule, slots);
            }
            return fits && tree.close() ? std::optional{tree} : std::nullopt;
        };
        return q;
    }

    std::vector<quorate::node_id> members_;
    std::function<bool(question, slot_set)> decides_;
    std::function<std::optional<gate_tree>(question)> gates_;
    std::string kind_;
    std::string text_;
    std::vector<std::byte> encoding_;
};

}  // namespace witness_program

#endif
