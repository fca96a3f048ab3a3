// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_RETURNING_VOTERS_HPP
#define QUORATE_PILOTING_DETAIL_RETURNING_VOTERS_HPP

#include <algorithm>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/piloting/detail/change.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/detail/voter_set.hpp>
#include <quorate/piloting/options.hpp>
#include <string>
#include <vector>

/// How the only voter of a restored cluster gets the others back (rule: voters-return-once). A
/// recovered cluster counts as restored, and its last configuration as the backup's.
namespace quorate::inline v1::piloting {

/// Whether the backup's quorum system is meant for the servers that there are now.
inline bool has_same_members(situation const& s, autopilot_options const& o) {
    auto const& former = s.former_voters;
    auto const was_member = [&](node_id id) {
        return std::ranges::count(former.members, id, &wanted_member::id) != 0;
    };
    auto const is_expected = [&](node_id id) {
        auto const now = std::ranges::find(s.servers, id, &server::id);
        if (now == s.servers.end())
            return std::ranges::count(s.listed, id) != 0 || s.quiet_for < o.dead_after;
        auto const then = std::ranges::find(former.members, id, &wanted_member::id);
        return then != former.members.end() && then->witness == now->witness;
    };
    // A further listed voter is no reason to give up a system that an operator has designed.
    auto const& listed = s.listed_voters.voters;
    return (former.is_majority ? std::ranges::all_of(listed, was_member)
                               : std::ranges::any_of(listed, was_member)) &&
           std::ranges::all_of(former.voters, is_expected);
}

/// Whether an applicant must become a learner, as it was in the backup.
inline bool returns_as_learner(situation const& s, node_id id) {
    auto const& former = s.former_voters;
    auto const then = std::ranges::find(former.members, id, &wanted_member::id);
    return then != former.members.end() && !then->spare.value_or(false) &&
           std::ranges::count(former.voters, id) == 0 &&
           std::ranges::count(s.listed_voters.voters, id) == 0;
}

/// Whether this applicant is the last missing voter of a sole voter's pending system. Its admission
/// then puts that system into effect.
inline bool completes_pending_system(situation const& s, node_id applicant) {
    auto const& pending = s.pending_voters;
    auto const is_present = [&](node_id id) { return id == applicant || s.member(id); };
    return std::ranges::count(pending, applicant) != 0 && std::ranges::all_of(pending, is_present);
}

/// Whether these voters are all members, and the program's rule has no value for them.
inline bool fails_rule(situation const& s, voter_set const& set) {
    std::vector<first_member> voters;
    for (node_id const id : set.voters) {
        auto const* const m = s.member(id);
        if (!m) return false;
        auto const then = std::ranges::find(set.members, id, &wanted_member::id);
        bool const keeps_zone =
            m->zone.empty() && then != set.members.end() && then->witness == m->witness;
        voters.push_back(
            {id, {}, 0, m->witness, false, keeps_zone ? then->zone.value_or("") : m->zone});
    }
    return s.rule && !s.rule(voters);
}

/// The quorum system that a restored cluster still lacks, or null. Refers to the situation.
inline voter_set const* owed_voters(situation const& s, autopilot_options const& o) {
    if (s.listed_voters.voters.empty() || s.quorum.seats.size() != 1) return nullptr;
    auto const& former = s.former_voters;
    // Such a backup was itself taken before the voters had returned.
    bool const was_reduced =
        former.voters.size() == 1 &&
        std::ranges::any_of(former.members, [](auto const& m) { return m.spare.value_or(false); });
    bool const fits = !former.voters.empty() && has_same_members(s, o) && !was_reduced &&
                      !(s.is_pending && fails_rule(s, former));
    auto const& owed = fits ? former : s.listed_voters;
    // Only an operator replaces a system that somebody has designed by a majority.
    if (s.is_pending && !fits && !s.rule && owed.is_majority && !former.is_majority) return nullptr;
    // Only an operator makes learners.
    for (node_id const id : owed.voters)
        if (auto const* const m = s.member(id); m && m->role == server_role::learner)
            return nullptr;
    return !s.is_pending && owed.voters == s.quorum.seats ? nullptr : &owed;
}

/// Completes `c`, which changes nothing yet, once all owed voters are steady.
inline std::optional<change> return_voters(situation const& s, autopilot_options const& o,
                                           voter_set const& owed, change c) {
    bool const has_value = s.rule && !fails_rule(s, owed);
    if (s.is_pending && s.rule && !has_value) return std::nullopt;
    for (node_id const id : owed.voters) {
        auto const* const m = s.member(id);
        // A founder with a full disk can be replaced only after this change.
        if (m && m->leads && m->is_failing()) continue;
        if (!m || m->health != server_health::working || m->since < o.stable_after ||
            m->retry_in != duration{})
            return std::nullopt;
        if (!m->leads) c.relies_on.push_back(id);
    }
    for (wanted_member& m : c.members) {
        server const& now = *s.member(m.id);
        if (now.role == server_role::learner) continue;
        m.spare = std::ranges::count(owed.voters, m.id) == 0;
        auto const then = std::ranges::find(owed.members, m.id, &wanted_member::id);
        if (then == owed.members.end() || then->witness != m.witness) continue;
        m.spare = then->spare;
        if (m.priority == 0) m.priority = then->priority;
        if (now.zone.empty()) m.zone = then->zone;
    }
    c.system = owed.encoded;
    c.needs_warning = owed.members.empty();
    c.lent_votes = owed.lent_votes;
    c.reason = codecs::concat(
        {owed.members.empty() ? "set the list's quorum system, since the former one does not fit: "
                              : "set the former quorum system again: ",
         owed.text});
    c.source = system_source::given;
    if (has_value && (s.is_pending || owed.members.empty())) {
        c.source = system_source::rule;
        c.reason = "apply the program's rule to the voters " + membership::ids_text(owed.voters);
    }
    return c;
}

/// For which servers the return of the voters waits; empty if there are none.
inline std::string awaited_voters_text(situation const& s, autopilot_options const& o) {
    auto const* const owed = owed_voters(s, o);
    if (!owed) return "";
    std::vector<node_id> missing;
    for (node_id const id : owed->voters)
        if (auto const* const m = s.member(id); !m || m->health != server_health::working)
            missing.push_back(id);
    if (missing.empty()) return "";
    return codecs::concat(
        {s.is_pending ? "the restored or recovered cluster serves no clients until the servers "
                      : "the restored or recovered cluster has one voter until the servers ",
         membership::ids_text(missing),
         " work; if they are gone for good, choose other voters with `quoratectl system`"});
}

}  // namespace quorate::inline v1::piloting

#endif
