// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_VOTER_SET_HPP
#define QUORATE_PILOTING_DETAIL_VOTER_SET_HPP

#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <vector>

namespace quorate::inline v1::piloting {

/// A quorum system of any type, which a restored cluster may get.
struct voter_set {
    std::vector<node_id> voters{};  ///< empty if there is no such system
    std::string encoded{};
    std::string text{};
    std::vector<wanted_member> members{};  ///< as the backup has them; empty for the list's system
    std::vector<membership::lent_vote> lent_votes{};
    bool is_majority = false;
};

/// Nothing if the bytes are no value of this type.
template <class Quorum>
std::optional<Quorum> decoded_system(std::string const& encoded) {
    if (encoded.empty()) return std::nullopt;
    reader in{std::as_bytes(std::span{encoded})};
    return quorums::decode_quorum<Quorum>(in);
}

template <class Quorum>
voter_set voter_set_of(std::optional<Quorum> const& q) {
    if (!q || !id_list::make(q->members())) return {};
    writer out;
    quorums::encode_quorum(out, *q);
    auto const& voters = q->members();
    return {{std::ranges::begin(voters), std::ranges::end(voters)},
            {reinterpret_cast<char const*>(out.view().data()), out.size()},
            membership::rule_text(*q),
            {},
            {},
            quorums::is_majority(*q)};
}

/// The voters of a configuration entry, by the rule of `membership::quorum_system_in`.
template <class Quorum>
voter_set voter_set_in(std::string const& entry) {
    auto const bytes = std::as_bytes(std::span{entry});
    auto const c =
        membership::decode_configuration<Quorum>(bytes, membership::name_rules(bytes).first);
    if (!c) return {};
    // A readmission keeps the system, and only its target has all members.
    bool const is_readmitting = c->target && c->target->quorum == c->current.quorum;
    auto const& e = c->joint || is_readmitting ? *c->target : c->current;
    auto set = piloting::voter_set_of<Quorum>(e.quorum);
    for (membership::member const& m : e.members) {
        auto const p = e.placement_of(m.who.id);
        set.members.push_back(
            {m.who.id, {}, {}, m.priority, is_witness(m.who.store), p.zone, p.spare});
    }
    set.lent_votes = e.lent_votes();
    return set;
}

}  // namespace quorate::inline v1::piloting

#endif
