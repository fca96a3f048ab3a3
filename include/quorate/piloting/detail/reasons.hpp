// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_REASONS_HPP
#define QUORATE_PILOTING_DETAIL_REASONS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/piloting/detail/ruled_seats.hpp>
#include <quorate/piloting/detail/seat_search.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/detail/time_text.hpp>
#include <quorate/piloting/detail/zone_copies.hpp>
#include <quorate/piloting/options.hpp>
#include <string>
#include <tuple>
#include <vector>

/// What the autopilot says about servers, and why it cannot help one.
namespace quorate::inline v1::piloting {

/// Such as "node 4 (zone east)".
inline std::string name_of(server const& s) {
    return codecs::concat({"node ", s.id.value, s.zone.empty() ? "" : " (zone " + s.zone + ")"});
}
/// Such as "node 3 is silent". Precondition: it is failing.
inline std::string failure_text(server const& s) {
    assert(s.is_failing());
    if (s.is_damaged) return name_of(s) + " has a damaged state";
    if (s.is_full) return name_of(s) + " has a full disk";
    return name_of(s) + (s.health == server_health::silent         ? " is silent"
                         : s.health == server_health::cannot_store ? " takes no entries"
                                                                   : " has a new disk");
}

/// How an operator gets a working server for the seat of this failing voter.
inline std::string remedy_text(server const& voter) {
    if (voter.is_full) return "free space on its disk, or start a new server";
    // The leader cannot tell entries that were lost on their way from those that were not stored.
    if (voter.health == server_health::cannot_store)
        return "check that the network passes large packets to it (MTU), and check its disk; "
               "or start a new server";
    return "start this server again, or a new one";
}

/// Why a member's new disk cannot replace its old one; empty if it can.
inline std::string why_not_readmitted(situation const& s, server const& member) {
    // (rule: autopilot-keeps-roles)
    if (is_witness(member.other_store) != member.witness)
        return codecs::concat({"it came back as a ", member.witness ? "server" : "witness",
                               "; restart it in its old role with an empty directory, or run "
                               "`quoratectl replace`"});
    if (counts_on_zone(s, member) && !member.other_zone.empty() && member.other_zone != member.zone)
        return codecs::concat(
            {"it came back in zone ", member.other_zone,
             ", but the program's rule counts it in zone ", member.zone,
             "; restart it there, or accept the new zone with `quoratectl replace`"});
    slot_set others;
    for (std::size_t slot = 0; slot < s.quorum.seats.size(); ++slot)
        if (s.quorum.seats[slot] != member.id) others.insert(slot);
    if (s.quorum.commits(others) && s.quorum.elects(others)) return "";
    return "the other voters are no quorum without it; change the quorum system first";
}

/// Why an applicant cannot be admitted; empty if it can.
inline std::string why_not_admitted(situation const& s, autopilot_options const& o,
                                    server const& applicant) {
    if (auto const* const member = s.member(applicant.id))
        return codecs::concat({"its ID is that of the member at ", member->address,
                               "; start it there, or with another ID"});
    // (rule: removed-servers-stay-out)
    if (!applicant.is_empty)
        return "it was removed from the cluster; stop it, or restart it with an empty directory";
    auto const is_member = [](server const& each) { return each.role != server_role::applicant; };
    if (std::ranges::count_if(s.servers, is_member) < o.members_max) return "";
    return codecs::concat({"the cluster has its limit of ", o.members_max,
                           " members; remove one, or raise --max-members"});
}

/// What will become of a failing voter.
struct prospect {
    server const* voter;
    /// The server that can have its seat: a spare, an applicant, or the voter with its new disk.
    server const* successor = nullptr;
    std::string obstacle{};  ///< why there is no successor, and what to do
};

/// The spares that work or will soon, and the applicants that will be spares. Those that fit fewer
/// seats or need less time come first.
inline std::vector<server const*> candidates_of(situation const& s, autopilot_options const& o) {
    std::vector<server const*> all;
    for (server const& each : s.servers) {
        bool const is_coming =
            each.health == server_health::catching_up
                ? each.since < o.dead_after
                : !each.is_failing() || (each.health == server_health::new_disk &&
                                         why_not_readmitted(s, each).empty());
        if (each.role == server_role::applicant ? why_not_admitted(s, o, each).empty()
                                                : each.role == server_role::spare && is_coming)
            all.push_back(&each);
    }
    std::ranges::sort(all, {}, [](server const* c) {
        return std::tuple{!c->is_listed, !c->witness, c->role, c->health, c->id};
    });
    return all;
}

/// Gives the voter's seat in `seats` to the first candidate that may have it.
inline prospect find_successor(situation const& s, server const& voter, seating& seats,
                               std::vector<server const*>& candidates) {
    auto const remedy = remedy_text(voter);
    auto why = "there is no working spare; " +
               (voter.is_damaged ? "start a new server, or see doc/repair.md" : remedy);
    bool const may_be_unlisted = unlisted_decide(s.quorum, seats);
    auto const weakens = [&, now = seats] {
        auto const most = failures_counted(now.size());
        return !s.quorum.is_majority() &&
               zone_copies(quorum_with(s, seats), now, seats, most)
                   .is_weaker_than(zone_copies(s.quorum, now, now, most));
    };
    auto& seat = *std::ranges::find(seats, &voter);
    for (server const* const c : candidates) {
        renaming const move{voter.id, c->id};
        seat = c;
        if (!can_replace(*c, voter)) {
            why = "a witness cannot take the place of a server; start a new server";
        } else if (c->zone != voter.zone && weakens()) {
            why = codecs::concat({"with a spare in its place, a write would be in fewer zones; ",
                                  remedy, " in its zone"});
        } else if (s.rule && !ruled_seating_of(s, seats)) {
            why = codecs::concat({"the program's rule allows no spare in its place; ", remedy,
                                  " in its zone, or name other voters with `quoratectl rule`"});
        } else if (c->has_failed_change) {
            why = "the last change that used a spare failed; the leader's log has the reason";
        } else if (!may_be_unlisted && unlisted_decide(s.quorum, seats)) {
            why =
                "servers outside the --found list would be a quorum; start a listed server again, "
                "or add the spare to the list";
            break;
        } else if (!s.quorum.can_rename({&move, 1})) {
            why =
                "the quorum type cannot rename its members; give it renamed() or from_tree(), or "
                "change the membership yourself";
            break;
        } else {
            std::erase(candidates, c);
            return {&voter, c};
        }
    }
    seat = &voter;
    return {&voter, nullptr, why};
}

/// The failing voters, the longest failure first. A server is the successor of at most one.
/// Precondition: no seat is vacant.
inline std::vector<prospect> prospects_of(situation const& s, autopilot_options const& o) {
    auto seats = seating_of(s);
    assert(!seats.empty());
    auto failing = seats;
    std::erase_if(failing, [](server const* v) { return !v->is_failing(); });
    std::ranges::sort(failing, {}, [](server const* v) {
        return std::tuple{-v->failed_for, v->id};
    });
    auto candidates = candidates_of(s, o);
    std::vector<prospect> all;
    for (server const* const voter : failing) {
        bool const has_new_disk = voter->health == server_health::new_disk;
        auto why = has_new_disk ? why_not_readmitted(s, *voter) : "";
        if (has_new_disk && why.empty() && voter->has_failed_change)
            why = "its readmission failed; the leader's log has the reason";
        all.push_back(has_new_disk && why.empty() ? prospect{voter, voter}
                                                  : find_successor(s, *voter, seats, candidates));
        if (!why.empty() && !all.back().successor) all.back().obstacle = why;
    }
    return all;
}

}  // namespace quorate::inline v1::piloting

#endif
