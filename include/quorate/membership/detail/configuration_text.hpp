// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_CONFIGURATION_TEXT_HPP
#define QUORATE_MEMBERSHIP_DETAIL_CONFIGURATION_TEXT_HPP

#include <chrono>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

/// Configurations as text for people.
namespace quorate::inline v1::membership {

/// "1, 2, 3"
template <class Ids>
std::string joined_ids(Ids const& range) {
    std::string out;
    for (node_id id : range) out += (out.empty() ? "" : ", ") + std::to_string(id.value);
    return out;
}
/// "{1, 2, 3}"
template <class Ids>
std::string ids_text(Ids const& range) {
    return codecs::concat({"{", membership::joined_ids(range), "}"});
}

inline std::string lease_text(duration lease) {
    if (lease == duration{}) return {};
    return codecs::concat({" with a lease of ", lease / std::chrono::milliseconds{1}, " ms"});
}

/// The part of a `rule_text` that `threshold_tree::parse` reads.
inline std::string_view without_lease(std::string_view text) {
    return text.substr(0, text.find(" with a lease of "));
}

/// The `system_text` and the lease, such as "majority of (1,2,3) with a lease of 750 ms".
template <class Quorum>
std::string rule_text(Quorum const& q) {
    return quorums::system_text(q) + lease_text(quorums::lease_of(q));
}

/// The spelling of the first releases, such as "majority of {1, 2, 3}". Nodes that bootstrap
/// compare it, so it must not change (rule: old-peers-read-all).
template <class Quorum>
std::string handshake_text(Quorum const& q) {
    if constexpr (requires { std::string{q.text()}; }) return std::string{q.text()};
    else if constexpr (quorums::lease_holder<Quorum> && requires { q.rule(); })
        return handshake_text(q.rule()) + lease_text(q.lease());
    else if constexpr (requires { q.visit([](auto const&) { return 0; }); })
        return q.visit([](auto const& held) { return handshake_text(held); });
    else return codecs::concat({kind_of(q), " of ", ids_text(q.members())});
}

/// `rule_text` or `handshake_text`.
template <class Quorum>
using spelling = std::string (*)(Quorum const&);

/// The rule that is in effect: that of the system, or "majority of (1), pending majority of (1,2)".
template <class Quorum>
std::string rule_text(electorate<Quorum> const& e, spelling<Quorum> spell = rule_text<Quorum>) {
    if (!*e.sole_voter) return spell(e.quorum);
    auto out = codecs::concat({"majority of (", e.sole_voter->value, ")"});
    if (id_list::make(e.quorum.members())) out.append(", pending ").append(spell(e.quorum));
    return out;
}

/// "majority of (1,2,3), witnesses {3}, learners {4}"
template <class Quorum>
[[gnu::cold]] std::string to_text(electorate<Quorum> const& e,
                                  spelling<Quorum> spell = rule_text<Quorum>) {
    std::vector<node_id> learners;
    std::vector<node_id> vacant;
    std::vector<node_id> witnesses;
    std::vector<node_id> spares;
    for (member const& m : e.members) {
        if (!e.is_voter(m.who))
            (e.placement_of(m.who.id).spare ? spares : learners).push_back(m.who.id);
        if (is_witness(m.who.store)) witnesses.push_back(m.who.id);
    }
    for (node_id id : e.voters())
        if (!e.find(id)) vacant.push_back(id);
    auto out = rule_text(e, spell);
    if (!witnesses.empty()) out += codecs::concat({", witnesses ", ids_text(witnesses)});
    if (!vacant.empty()) out += codecs::concat({", vacant ", ids_text(vacant)});
    if (!learners.empty()) out += codecs::concat({", learners ", ids_text(learners)});
    if (!spares.empty()) out += codecs::concat({", spares ", ids_text(spares)});
    return out;
}
template <class Quorum>
[[gnu::cold]] std::string to_text(configuration<Quorum> const& c,
                                  spelling<Quorum> spell = rule_text<Quorum>) {
    if (!c.target) return to_text(c.current, spell);
    return to_text(c.current, spell) + (c.joint ? " and " : ", changing to ") +
           to_text(*c.target, spell);
}

}  // namespace quorate::inline v1::membership

#endif
