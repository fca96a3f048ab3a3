// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_ANSWERS_HPP
#define QUORATE_QUORUMS_DETAIL_ANSWERS_HPP

#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::quorums {

/// Adds a number to a digest that depends on the order of its numbers.
constexpr void add_to_digest(std::uint64_t& digest, std::uint64_t number) {
    auto state = digest ^ number;
    digest = codecs::splitmix64(state);
}

/// A digest of what a system does: its members, its lease, and its answers for all sets. It is
/// never 0, and depends neither on the type nor on the order of the members. Beyond 16 members, it
/// covers the canonical gates and a sample of the sets instead. Logs store it, so it must never
/// change (doc/contributing/formats/wire.md). Precondition: the members form an `id_list`.
template <quorum_rule Q>
[[gnu::cold]] std::uint64_t digest_of_answers(Q const& q) {
    auto const list = id_list::make(q.members());
    assert(list);
    auto const members = list.value_or(id_list{});
    slot_map const slots{q, [&](node_id id) { return members.slot_of(id).value_or(0); }};
    std::uint64_t digest = 0;
    auto const add = [&](std::uint64_t number) { add_to_digest(digest, number); };
    auto const ask = [&](slot_set set) {
        add((commits(q, slots(set)) ? 2U : 0U) + (elects(q, slots(set)) ? 1U : 0U));
    };
    for (node_id const id : members.ids()) add(id.value);
    add(static_cast<std::uint64_t>(std::chrono::nanoseconds{lease_of(q)}.count()));
    if (members.size() <= truth_table::members_max) {
        for (std::uint64_t set = 0; set <= members.all().bits(); ++set) ask(slot_set{set});
        return digest | 1U;
    }
    for (question const which : {question::commits, question::elects}) {
        auto const gates = gates_of(q, which);
        auto const tree = gates ? canonical(gates->moved(slots)) : gates;
        if (!tree) continue;
        for (gate const& g : tree->gates()) {
            add(g.members.bits());
            for (std::uint32_t const field : {g.threshold, g.weight, g.span}) add(field);
        }
    }
    // A set that grows to all members crosses the boundary of the rule, where an edit shows.
    std::uint64_t seed = 0;
    for (int chain = 0; chain < 1024; ++chain)
        for (slot_set set; set != members.all();) {
            auto const place = static_cast<std::size_t>(codecs::splitmix64(seed) % members.size());
            if (set.contains(place)) continue;
            set.insert(place);
            ask(set);
        }
    return digest | 1U;
}

}  // namespace quorate::inline v1::quorums

#endif
