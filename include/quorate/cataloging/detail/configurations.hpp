// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_CONFIGURATIONS_HPP
#define QUORATE_CATALOGING_DETAIL_CONFIGURATIONS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <optional>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/renaming.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Converts between the configurations of one quorum type, and the catalog's values. Pure.
template <class Quorum, class Terms>
struct configurations {
    using configuration = membership::configuration<Quorum>;

    static quorum_functions functions() { return {&bind, &encode_first, &fixed_voters}; }
    static std::optional<configuration> decode(bytes_view payload) {
        return membership::decode_configuration<Quorum>(payload, Terms::name);
    }
    static byte_string bytes_of(Quorum const& q) {
        writer out;
        quorums::encode_quorum(out, q);
        return {out.view().begin(), out.view().end()};
    }

    /// Fills in the members and the quorum system.
    static void describe(configuration const& c, replica_report& out) {
        out.seats.clear();
        c.for_each_member([&](membership::member const& m) {
            auto const* const later = c.target ? c.target->find(m.who) : &m;
            out.seats.push_back({m.who, later ? later->priority : m.priority,
                                 c.current.is_voter(m.who), is_witness(m.who.store), !later});
        });
        out.has_target = c.target.has_value();
        out.joint_quorum = c.joint ? bytes_of(c.target->quorum) : byte_string{};
        if (*c.current.sole_voter && !c.target)
            out.joint_quorum = id_list::make(c.current.quorum.members())
                                   ? bytes_of(c.current.quorum)
                                   : byte_string(1);
        out.vacant->clear();
        for (node_id const id : c.current.voters())
            if (!c.current.find(id)) out.vacant->push_back(id);
        bool const is_majority = *c.current.sole_voter || quorums::is_majority(c.current.quorum);
        out.quorum = is_majority ? byte_string{} : bytes_of(c.current.quorum);
    }

    /// The membership that an order asks for; nothing if the quorum type cannot express it.
    /// A pending group gets only the order that gives it its voters.
    static std::optional<wanted_membership<Quorum>> wanted_by(order const& o, Quorum const& now,
                                                              bool is_pending = false) {
        std::vector<wanted_member> members;
        std::vector<node_id> voters;
        for (auto const& s : o.seats) {
            auto const id = s.who.id;
            members.push_back({id, o.addresses.contains(id) ? o.addresses.at(id) : "", s.who.store,
                               s.priority, s.witness});
            if (s.votes) voters.push_back(id);
        }
        renaming const moved{o.from, o.to};
        std::optional<Quorum> next{now};
        if (!std::ranges::is_permutation(voters, now.members()))
            next = o.from ? renamed(now, {&moved, 1}) : std::nullopt;
        if (!next && (is_pending || quorums::is_majority(now)))
            next = quorums::majority_of(voters, now);
        if (!next) return std::nullopt;
        wanted_membership<Quorum> wanted{std::move(members), std::move(*next), o.at};
        if (is_pending) wanted.source = system_source::given;
        // The leader cannot ask the dead server whether it supports a witness in its place. All
        // programs with a catalog do, and the order names the store that the leader would ask for.
        wanted.force = o.from && std::ranges::any_of(o.seats, [&](seat const& s) {
                           return s.who.id == o.to && s.witness && s.who.store;
                       });
        return wanted;
    }

private:
    static std::optional<Quorum> from_bytes(byte_string const& bytes) {
        reader in{bytes};
        auto q = quorums::decode_quorum<Quorum>(in);
        return in.done() ? q : std::nullopt;
    }
    static std::vector<node_id> fixed_voters(byte_string const& quorum) {
        auto const q = from_bytes(quorum);
        if (!q || quorums::is_majority(*q)) return {};
        auto const& ids = q->members();
        return {ids.begin(), ids.end()};
    }
    /// Precondition: `quorum` is not empty.
    static quorum_functions::predicate bind(byte_string const& quorum,
                                            std::vector<node_id> const& ids) {
        assert(!quorum.empty() && ids.size() <= seat_rule::slots_max);
        auto q = from_bytes(quorum);
        if (!q) return [](question, slot_set) { return false; };
        std::vector<slot_set> votes;
        votes.reserve(ids.size());
        for (auto const id : ids)
            votes.push_back(slots_where(*q, [&](node_id voter) { return voter == id; }));
        return [system = std::move(*q), votes = std::move(votes)](question which, slot_set seats) {
            slot_set up;
            for (std::size_t slot = 0; slot < votes.size(); ++slot)
                if (seats.contains(slot)) up = up | votes[slot];
            return which == question::commits ? commits(system, up) : elects(system, up);
        };
    }
    static failure encode_first(std::vector<membership::member> members, byte_string const& quorum,
                                membership::era era, byte_string& out) {
        std::ranges::sort(members, {}, [](auto const& m) { return m.who.id; });
        std::vector<node_id> ids;
        std::vector<first_member> listed;
        for (auto const& m : members) {
            ids.push_back(m.who.id);
            listed.push_back({m.who.id, m.address, m.priority, is_witness(m.who.store)});
        }
        auto q = quorum.empty() ? quorums::majority_of<Quorum>(ids) : from_bytes(quorum);
        if (!q)
            return {errc::configuration_invalid,
                    "create: the hosts' quorum type cannot express this system; choose another"};
        if (auto bad = membership::check_members<Terms>("create", listed, *q)) return bad;
        configuration c{{std::move(*q), std::move(members)}, std::nullopt};
        if (era.level != 0) c.era = era;
        membership::record_rule<Terms>(c);
        membership::number_members(c);
        writer payload;
        membership::encode(payload, c, Terms::name);
        out.assign(payload.view().begin(), payload.view().end());
        return {};
    }
};

}  // namespace quorate::inline v1::cataloging

#endif
