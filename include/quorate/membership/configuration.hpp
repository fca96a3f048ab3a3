// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_CONFIGURATION_HPP
#define QUORATE_MEMBERSHIP_CONFIGURATION_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::membership {

/// A member of a configuration.
struct member {
    member_id who;              ///< which store under which id
    std::string address;        ///< where the others reach it; at most address_size_max bytes
    member_number number{};     ///< of this admission of `who`; never given again
    std::uint8_t priority = 0;  ///< a leader hands over to a higher one that has caught up
    friend bool operator==(member const&, member const&) = default;
};

/// No half of a configuration has more members.
inline constexpr std::size_t members_max = 64;
inline constexpr std::size_t address_size_max = 255;
/// The address of a raw node. In a stored configuration, a zero byte and a digest may follow it.
inline constexpr std::string_view no_address = "-";

/// A witness gets committed entries with each heartbeat, or as soon as it lacks this many. So it
/// syncs far less often than the data voters.
inline constexpr std::uint64_t witness_batch = 256;

/// A quorum system bound to stores: each member has a pair (id, incarnation) and an address. A
/// member whose id is in `quorum.members()` votes; any other member is a learner. A voter's id that
/// no member has is a vacant seat. No node answers for it, so it helps no quorum. When the disk of
/// a node was wiped, its seat falls vacant before its id comes back as another member.
///
/// Invariant of a decoded one: ids are unique, ascending and not zero, and the voters that are
/// members commit and elect. For a type of the program's own, `check_rules` checks the latter.
template <class Quorum>
struct electorate {
    Quorum quorum;
    std::vector<member> members;
    /// Of the ids that have a zone or are spares, in ascending order. A vacant seat keeps its zone.
    /// See also `lender_of`.
    std::vector<placement> placements{};
    bool autopilot_paused = false;
    /// Set while the cluster is pending, and serves no clients. This member then decides alone.
    /// `quorum` names the awaited voters, or is a default value if none are known.
    codecs::unencoded<node_id> sole_voter{};
    /// What `quorum` answered in the program that stored it; 0 if that is not recorded. See
    /// rule_check.hpp.
    codecs::unencoded<std::uint64_t> rule_digest{};

    friend bool operator==(electorate const&, electorate const&) = default;

    placement placement_of(node_id id) const {
        for (placement const& p : placements)
            if (p.id == id) return p;
        return {id};
    }
    [[gnu::cold]] std::vector<lent_vote> lent_votes() const {
        std::vector<lent_vote> all;
        for (placement const& p : placements)
            for (node_id const id : quorum.members())
                if (p.id == lender_of(id) && !find(p.id)) all.push_back({id, p.zone, p.spare});
        return all;
    }
    /// Whether it needs `levels::with_zones`.
    bool has_placements() const { return !placements.empty() || autopilot_paused; }

    /// The member with this id, or null. Valid until `members` changes.
    member const* find(node_id id) const {
        auto const at = std::ranges::find(members, id, [](member const& m) { return m.who.id; });
        return at == members.end() ? nullptr : &*at;
    }
    /// The member that is exactly this pair, or null.
    member const* find(member_id who) const {
        auto const* m = find(who.id);
        return m && m->who == who ? m : nullptr;
    }
    /// The slots of the quorum system that are not vacant.
    slot_set held() const {
        return slots_where(quorum, [&](node_id id) { return find(id) != nullptr; });
    }
    /// The IDs that have a vote, vacant seats included.
    std::vector<node_id> voters() const {
        if (*sole_voter) return {*sole_voter};
        std::vector<node_id> ids;
        for (node_id const id : quorum.members()) ids.push_back(id);
        return ids;
    }
    /// Whether the voters that satisfy `takes_part(node_id)` form a quorum of this kind.
    template <class Pred>
    bool is_quorum(question which, Pred takes_part) const {
        if (*sole_voter) return takes_part(*sole_voter);
        return quorums::decides(quorum, which, slots_where(quorum, takes_part));
    }
    /// Whether those voters both commit and elect.
    template <class Pred>
    bool decides_with(Pred takes_part) const {
        return is_quorum(question::commits, takes_part) && is_quorum(question::elects, takes_part);
    }
    /// Do the voters that are members commit and elect?
    bool decides() const {
        return decides_with([&](node_id id) { return find(id) != nullptr; });
    }
    /// Whether this is a raw node's. Its members have no addresses, so the first one's can carry
    /// `rule_digest` past earlier releases, which ignore it.
    bool is_raw() const { return !members.empty() && members.front().address == no_address; }
    /// Whether it needs `extended_format`.
    bool is_extended() const { return *sole_voter || (rule_digest != 0 && !is_raw()); }
    bool has_witness() const {
        for (member const& m : members)
            if (is_witness(m.who.store)) return true;
        return false;
    }
    /// Is it a member that votes?
    bool is_voter(member_id who) const {
        if (*sole_voter) return find(who) && who.id == *sole_voter;
        return find(who) &&
               std::ranges::any_of(quorum.members(), [&](node_id id) { return id == who.id; });
    }
};

/// Which nodes decide: the value of a configuration entry. The newest one in a log counts, be it
/// committed or not (rule: newest-configuration-decides). While a change is half done it also holds
/// the target of the change, so that the next leader can finish it; otherwise a cluster could stay
/// between two memberships for ever (rule: change-stands-in-the-log). A product that the user wants
/// to keep is a quorum system like any other and no target.
template <class Quorum>
struct configuration {
    electorate<Quorum> current;
    std::optional<electorate<Quorum>> target;
    /// The number for the next new member, above all that were ever given.
    member_number next_number{1};
    /// Only with a target. True: a set decides if it decides in both halves (the product Q1 x Q2).
    /// False: the current half decides alone, and a member of the target only learns.
    bool joint = false;
    membership::era era{};

    friend bool operator==(configuration const&, configuration const&) = default;

    /// Does it vote now? A new voter of a target that is not joint does not yet.
    bool is_voter(member_id who) const {
        return current.is_voter(who) || (joint && target->is_voter(who));
    }
    /// The member that is exactly this pair, in either half, or null.
    member const* find(member_id who) const {
        auto const* m = current.find(who);
        return m || !target ? m : target->find(who);
    }
    bool is_member(member_id who) const { return find(who) != nullptr; }
    /// Whether a member of either half is a witness.
    bool has_witness() const { return current.has_witness() || (target && target->has_witness()); }
    bool has_placements() const {
        return current.has_placements() || (target && target->has_placements());
    }
    bool is_extended() const { return current.is_extended() || (target && target->is_extended()); }
    /// Calls `f(member const&)` once for each (id, incarnation) of either half.
    template <class F>
    void for_each_member(F&& f) const {
        for (auto const& m : current.members) f(m);
        if (!target) return;
        for (auto const& m : target->members)
            if (!current.find(m.who)) f(m);
    }
};

/// The members that stay if a change in the log ends now. A joint step is finished, and an earlier
/// one is given up, because its new voters may be lost.
template <class Quorum>
electorate<Quorum> const& settled_half(configuration<Quorum> const& c) {
    return c.joint ? *c.target : c.current;
}

/// Writes `no_address`, a zero byte and the digest as one text.
inline void encode_raw_address(writer& out, std::uint64_t rule_digest) {
    out.u32(10);
    out.u8(no_address.front());
    out.u8(0);
    out.u64(rule_digest);
}
/// The digest that `encode_raw_address` has written; 0 for any other address.
inline std::uint64_t digest_in_address(std::string_view address) {
    reader in{std::as_bytes(std::span{address})};
    bool const is_marked = in.u8() == no_address.front() && in.u8() == 0;
    auto const digest = in.u64();
    return is_marked && in.done() ? digest : 0;
}

template <class Quorum>
void encode(writer& out, electorate<Quorum> const& e, bool with_placements = false,
            bool is_extended = false) {
    if (*e.sole_voter && !id_list::make(e.quorum.members())) out.text("");
    else quorums::encode_quorum(out, e.quorum);
    out.u32(static_cast<std::uint32_t>(e.members.size()));
    for (auto const& m : e.members) {
        out.number(m.who.id);
        out.uuid(m.who.store);
        out.number(m.number);
        if (e.rule_digest != 0 && !is_extended && e.is_raw() && &m == &e.members.front())
            encode_raw_address(out, e.rule_digest);
        else out.text(m.address);
        out.u8(m.priority);
    }
    if (is_extended) {
        out.u64(e.rule_digest);
        out.number(*e.sole_voter);
    }
    if (!with_placements) return;
    out.u8(e.autopilot_paused ? 1 : 0);
    out.u32(static_cast<std::uint32_t>(e.placements.size()));
    for (placement const& p : e.placements) {
        out.number(p.id);
        out.text(p.zone);
        out.u8(p.spare ? 1 : 0);
    }
}

/// Writes the payload of a configuration entry (doc/contributing/formats/wire.md). It names the
/// term policy, and a node with another one refuses it: terms of two kinds in one log have no
/// order, so a term could have two winners (rule: one-winner-per-term).
template <class Quorum>
void encode(writer& out, configuration<Quorum> const& c, std::string_view terms) {
    encode(out, c.era, c.has_witness(), c.has_placements(), c.is_extended());
    out.text(terms);
    out.number(c.next_number);
    encode(out, c.current, c.has_placements(), c.is_extended());
    out.u8(!c.target ? 0 : c.joint ? 1 : 2);
    if (c.target) encode(out, *c.target, c.has_placements(), c.is_extended());
}

/// The reader fails unless the placements ascend, and each has a valid zone or is a spare.
[[gnu::cold]] inline void decode_placements(reader& in, std::vector<placement>& all,
                                            bool& is_paused) {
    auto const paused = in.u8();
    auto const count = in.u32();
    if (paused > 1 || count > members_max) in.fail();
    is_paused = paused == 1;
    for (std::uint32_t i = 0; i < count && in.ok(); ++i) {
        auto const id = in.number<node_id>();
        auto const zone = in.text();
        auto const spare = in.u8();
        bool const ascending = (all.empty() ? node_id{} : all.back().id) < id;
        if (!ascending || !is_valid_zone(zone) || spare > 1 || (zone.empty() && spare == 0))
            in.fail();
        else all.push_back({id, std::string{zone}, spare == 1});
    }
}

/// Total: nothing unless the bytes are an electorate that keeps its invariant.
template <class Quorum>
std::optional<electorate<Quorum>> decode_electorate(reader& in, bool with_placements = false,
                                                    bool is_extended = false) {
    bool const has_system = !is_extended || reader{in}.u32() != 0;
    if (!has_system) in.u32();
    auto quorum = has_system ? quorums::decode_quorum<Quorum>(in) : std::optional{Quorum{}};
    auto const count = in.u32();
    if (!quorum || std::ranges::size(quorum->members()) > quorum_members_max) return std::nullopt;
    if (count == 0 || count > members_max) return std::nullopt;
    electorate<Quorum> e{std::move(*quorum), {}};
    e.members.reserve(count);
    for (std::uint32_t i = 0; i < count; ++i) {
        auto const id = in.number<node_id>();
        auto const store = in.uuid<incarnation>();
        auto const number = in.number<member_number>();
        auto const address = in.text();
        auto const priority = in.u8();
        bool const ascending =
            e.members.empty() ? static_cast<bool>(id) : e.members.back().who.id < id;
        if (!in.ok() || !ascending || address.size() > address_size_max) return std::nullopt;
        e.members.push_back({{id, store}, std::string{address}, number, priority});
    }
    if (is_extended) {
        e.rule_digest = in.u64();
        e.sole_voter = in.number<node_id>();
    } else if (e.rule_digest = digest_in_address(e.members.front().address); e.rule_digest != 0) {
        e.members.front().address = no_address;
    }
    if (with_placements) decode_placements(in, e.placements, e.autopilot_paused);
    if (!in.ok() || (!has_system && !*e.sole_voter)) return std::nullopt;
    // A program's own type that has no quorum must still decode, or no recovery could replace it.
    bool const is_checked_later = !quorums::is_shipped<Quorum> && !*e.sole_voter;
    return is_checked_later || e.decides() ? std::optional{std::move(e)} : std::nullopt;
}

/// Does each id name one store, in both halves together (rule: node-is-its-store; Z56)? Has every
/// member a number that was given, and no two the same? Two members with one number could win one
/// distinct term (rule: numbers-given-once; Z55).
template <class Quorum>
bool are_members_lawful(configuration<Quorum> const& c) {
    bool lawful = c.next_number.value <= member_number_max + 1;
    std::vector<member> seen;
    auto const check = [&](member const& m) {
        lawful = lawful && m.number && m.number < c.next_number;
        for (member const& other : seen) {
            bool const same = other.who == m.who;
            lawful =
                lawful && (other.number == m.number) == same && (other.who.id == m.who.id) == same;
        }
        seen.push_back(m);
    };
    std::ranges::for_each(c.current.members, check);
    if (c.target) std::ranges::for_each(c.target->members, check);
    return lawful;
}

/// Gives each member the next number, in the order of ids. This is how a bootstrapping node numbers
/// the first members.
template <class Quorum>
void number_members(configuration<Quorum>& c) {
    for (member& m : c.current.members) {
        m.number = c.next_number;
        c.next_number = {c.next_number.value + 1};
    }
}

/// Total: nothing unless the bytes are a lawful configuration of this quorum type and these terms.
template <class Quorum>
std::optional<configuration<Quorum>> decode_configuration(bytes_view bytes,
                                                          std::string_view terms) {
    reader in{bytes};
    auto const era = decode_era(in);
    if (in.text() != terms) return std::nullopt;
    auto const next_number = in.number<member_number>();
    reader head{bytes};
    auto const format = read_format(head);
    bool const is_extended = reader{bytes}.u8() != format;
    auto current = decode_electorate<Quorum>(in, format == placement_format, is_extended);
    if (!current) return std::nullopt;
    configuration<Quorum> c{std::move(*current), std::nullopt, next_number, false, era};
    auto const kind = in.u8();
    c.joint = kind == 1;
    if (kind == 1 || kind == 2)
        c.target = decode_electorate<Quorum>(in, format == placement_format, is_extended);
    if (kind > 2 || (kind != 0 && !c.target) || !in.done()) return std::nullopt;
    if (format != format_of(era, c.has_witness(), c.has_placements())) return std::nullopt;
    if (is_extended != c.is_extended()) return std::nullopt;
    return are_members_lawful(c) ? std::optional{std::move(c)} : std::nullopt;
}

/// The names of the term policy and of the quorum system in a configuration entry. A node that
/// cannot decode the entry tells its operator these two. Empty if the bytes are no such entry at
/// all.
inline std::pair<std::string, std::string> name_rules(bytes_view bytes) {
    reader in{bytes};
    decode_era(in);
    std::string const terms{in.text()};
    in.number<member_number>();
    std::string const quorum{in.text()};
    return in.ok() ? std::pair{terms, quorum} : std::pair<std::string, std::string>{};
}

/// The quorum system that a configuration entry of any term policy leads to: the new one if the
/// entry is joint, and the pending one if a member votes alone. Nothing if there is none, or if its
/// type is not `Quorum`.
template <class Quorum>
std::optional<Quorum> quorum_system_in(bytes_view bytes) {
    auto const c = decode_configuration<Quorum>(bytes, name_rules(bytes).first);
    if (!c) return std::nullopt;
    auto const& system = membership::settled_half(*c).quorum;
    if (!id_list::make(system.members())) return std::nullopt;
    return system;
}

/// The number for the next new member, by a configuration entry of whatever quorum system and term
/// policy. None if the bytes are no such entry.
inline member_number next_number_in(bytes_view bytes) {
    reader in{bytes};
    decode_era(in);
    static_cast<void>(in.text());
    auto const n = in.number<member_number>();
    return in.ok() && n.value <= member_number_max + 1 ? n : member_number{};
}

}  // namespace quorate::inline v1::membership

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
