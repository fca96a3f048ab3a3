// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_SYSTEM_TEXT_HPP
#define QUORATE_QUORUMS_DETAIL_SYSTEM_TEXT_HPP

#include <concepts>
#include <optional>
#include <quorate/detail/optional_members.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/detail/weighted_form.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/tree_text.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>

/// The one spelling of a quorum system, whatever its type, in the text syntax of doc/quorums.md.
namespace quorate::inline v1::quorums {

/// The gates of a system in the canonical form of `threshold_tree`. Making a tree would also check
/// that the quorums intersect, which can take 50 ms, and every view of the members needs these.
struct system_gates {
    id_list members;
    gate_tree commit;
    gate_tree elect;
    friend bool operator==(system_gates const&, system_gates const&) = default;
};

/// Nothing if the type does not describe itself by gates.
template <class Quorum>
std::optional<system_gates> gates_of_system(Quorum const& q) {
    auto const members = id_list::make(q.members());
    if (!members) return std::nullopt;
    auto const canonical = [&](question which) {
        auto const gates = quorums::gates_of(q, which);
        quorums::slot_map const places{q, [&](node_id id) { return *members->slot_of(id); }};
        return gates ? quorums::canonical(gates->moved(places)) : std::nullopt;
    };
    auto const commit = canonical(question::commits);
    auto const elect = canonical(question::elects);
    if (!commit || !elect) return std::nullopt;
    return system_gates{*members, *commit, *elect};
}

/// Whether the system is a plain majority. A majority follows its voters when they change.
template <class Quorum>
bool is_majority(Quorum const& q) {
    auto const gates = gates_of_system(q);
    auto const m = gates ? majority::make(gates->members.ids()) : std::nullopt;
    return m && gates == gates_of_system(*m);
}

/// The text form of these gates, whose slots are indexes into `ids`.
inline std::string gates_text(system_gates const& g, std::span<node_id const> ids) {
    auto const text = [&](gate_tree const& rule) {
        return quorate::to_text(rule, ids, letter_names{});
    };
    return g.commit == g.elect ? text(g.commit)
                               : "commit " + text(g.commit) + " elect " + text(g.elect);
}

/// The text for people, in which a weighted rule has its weights.
[[gnu::cold]] inline std::string readable_text(system_gates g) {
    bool const is_symmetric = g.commit == g.elect;
    g.commit = readable_form(g.commit, g.members.size());
    g.elect = is_symmetric ? g.commit : readable_form(g.elect, g.members.size());
    return gates_text(g, g.members.ids());
}

/// The system without its lease, such as "majority of (1,2,3)" or "3 of (1:2, 2, 3)". Only a type
/// without gates has a text that cannot be parsed: its own `text()`, or "its_kind of (1,2,3)".
template <class Quorum>
[[gnu::cold]] std::string system_text(Quorum const& q) {
    auto const with_members = [&](std::string text) {
        text += " of (";
        for (node_id const id : q.members())
            text.append(text.back() == '(' ? "" : ",").append(std::to_string(id.value));
        return text + ")";
    };
    // A node that knows only majorities compiles no gates.
    if constexpr (gate_described<Quorum> && !std::same_as<Quorum, majority>)
        if (auto const g = gates_of_system(q))
            return is_majority(q) ? with_members("majority") : readable_text(*g);
    if constexpr (requires { std::string{q.text()}; }) return std::string{q.text()};
    else if constexpr (lease_holder<Quorum> && requires { q.rule(); })
        return quorums::system_text(q.rule());
    else if constexpr (requires { q.visit([](auto const&) { return 0; }); })
        return q.visit([](auto const& held) { return quorums::system_text(held); });
    else {
        QUORATE_WARN_IF_PUBLIC(
            Quorum, text,
            "quorum_system: text is ignored; it must be public std::string text() const");
        return with_members(std::string{kind_of(q)});
    }
}

}  // namespace quorate::inline v1::quorums

#endif
