// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_DECISION_HPP
#define QUORATE_PILOTING_DETAIL_DECISION_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/piloting/detail/change.hpp>
#include <quorate/piloting/detail/reasons.hpp>
#include <quorate/piloting/detail/returning_voters.hpp>
#include <quorate/piloting/detail/seat_search.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/detail/zone_copies.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/quorums/renaming.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::piloting {

/// A change that changes nothing yet.
inline change begin_change(situation const& s, autopilot_action action, std::string reason) {
    change c{action, std::move(reason)};
    for (server const& m : s.servers)
        if (m.role != server_role::applicant)
            c.members.push_back({m.id, m.address, m.store, m.priority, m.witness});
    return c;
}

/// Voters come first, because they restore the margin.
inline std::optional<change> readmit(situation const& s, autopilot_options const& o) {
    server const* found = nullptr;
    for (server const& m : s.servers)
        if (m.health == server_health::new_disk && o.stable_after <= m.since &&
            m.retry_in == duration{} && why_not_readmitted(s, m).empty() &&
            (!found || m.role < found->role))
            found = &m;
    if (!found) return std::nullopt;
    auto c = begin_change(
        s, autopilot_action::readmit,
        codecs::concat({"readmit ", name_of(*found), ", which has answered with another disk for ",
                        time_text(found->since)}));
    c.member(found->id).store = found->other_store;
    // Only the change itself learns the zone of a server that has no autopilot.
    if (counts_on_zone(s, *found)) c.member(found->id).zone = found->zone;
    c.relies_on = {found->id};
    return c;
}

inline std::string why_moved(server const& voter, server const& spare) {
    if (!voter.is_failing() && owes_vote(voter, spare)) return "because that vote was only lent";
    if (!voter.is_failing()) return "so that the cluster survives the loss of more zones";
    if (voter.is_damaged) return "because " + failure_text(voter);
    if (voter.health == server_health::silent)
        return "after a silence of " + time_text(voter.failed_for);
    return codecs::concat({"because node ", voter.id.value, " has not stored the log for ",
                           time_text(voter.failed_for)});
}

/// One change moves all seats, and makes their former holders spares, so the number of voters
/// never changes (rule: autopilot-never-worsens).
inline std::optional<change> move_seats(situation const& s, autopilot_options const& o,
                                        seating const& now) {
    auto const best = seat_search{s, o, now}.run();
    auto c = begin_change(s, autopilot_action::spread, "");
    for (std::size_t slot = 0; slot < now.size(); ++slot) {
        server const& from = *now[slot];
        server const& to = *best[slot];
        if (&from == &to) continue;
        if (from.is_failing()) c.action = autopilot_action::replace;
        c.reason += codecs::concat({c.seats.empty() ? "" : "; ", "give the place of ",
                                    name_of(from), " to ", name_of(to), ", ", why_moved(from, to)});
        c.seats.push_back({from.id, to.id});
        c.member(from.id).spare = true;
        c.relies_on.push_back(to.id);
    }
    if (c.seats.empty() || !s.quorum.can_rename(c.seats)) return std::nullopt;
    // The search assumes that all links work (rule: autopilot-never-worsens).
    if (c.action == autopilot_action::spread && has_broken_link(best)) return std::nullopt;
    if (auto ruled = s.rule ? ruled_seating_of(s, best) : std::nullopt)
        c.system = std::move(ruled->encoded);
    c.source = system_source::derived;
    c.lent_votes = lent_votes_after(now, best);
    auto const zones_in = [&](seating const& all) {
        return zone_copies(quorum_with(s, all), all, all, 2).while_protected;
    };
    if (zones_in(best) < zones_in(now))
        c.reason += "; until the vote returns, a write can be in only one zone";
    return c;
}

/// A voter's first zone may leave the rule without a value. The system then stays, and the servers
/// report that it differs from the rule.
inline std::optional<change> store_zones(situation const& s) {
    auto c = begin_change(s, autopilot_action::store_zones, "");
    for (server const& m : s.servers) {
        bool const differs = !m.announced_zone.empty() && m.announced_zone != m.zone;
        if (!differs || m.is_failing() || m.retry_in != duration{}) continue;
        c.reason += codecs::concat({c.reason.empty() ? "" : "; ", "store that node ", m.id.value,
                                    " is in zone ", m.announced_zone, ", as it announces"});
        c.member(m.id).zone = m.announced_zone;
        c.relies_on.push_back(m.id);
    }
    if (c.reason.empty()) return std::nullopt;
    if (s.rule && !s.is_pending && !s.rule(voters_after(s, c, s.quorum.seats)))
        c.source = system_source::given;
    return c;
}

inline std::optional<change> admit(situation const& s, autopilot_options const& o) {
    for (server const& a : s.servers) {
        if (a.role != server_role::applicant || (a.since < o.stable_after && !s.is_pending) ||
            a.retry_in != duration{} || !why_not_admitted(s, o, a).empty())
            continue;
        bool const will_vote = completes_pending_system(s, a.id) && !owed_voters(s, o);
        bool const is_spare = !will_vote && !returns_as_learner(s, a.id);
        auto const* const role = will_vote  ? " as the last missing voter"
                                 : is_spare ? " as a spare"
                                            : " as a learner";
        auto c = begin_change(s, autopilot_action::admit,
                              codecs::concat({"admit ", name_of(a), " at ", a.address, role,
                                              ", after it has asked for ", time_text(a.since)}));
        c.members.push_back({a.id, a.address, a.store, 0, a.witness, a.zone, is_spare});
        c.relies_on = {a.id};
        return c;
    }
    return std::nullopt;
}

/// Whether a learner in this server's zone is silent. After a fallback, such a zone is a lost site,
/// which only an operator gives up.
inline bool is_in_lost_site(situation const& s, server const& m) {
    return !m.zone.empty() && std::ranges::any_of(s.servers, [&](server const& other) {
        return other.role == server_role::learner && other.health == server_health::silent &&
               other.zone == m.zone;
    });
}

inline std::optional<change> remove_spare(situation const& s, autopilot_options const& o) {
    for (server const& m : s.servers) {
        if (o.remove_after == duration{} || m.role != server_role::spare ||
            m.health != server_health::silent || m.since < o.remove_after ||
            m.retry_in != duration{})
            continue;
        if (is_in_lost_site(s, m)) continue;
        auto c =
            begin_change(s, autopilot_action::remove,
                         codecs::concat({"remove ", name_of(m), ", a spare, after a silence of ",
                                         time_text(m.since)}));
        std::erase_if(c.members, [&](wanted_member const& w) { return w.id == m.id; });
        c.relies_on = {m.id};
        return c;
    }
    return std::nullopt;
}

/// Why the autopilot can make no change at all, however long it waits; empty if it can.
inline std::string why_blocked(situation const& s) {
    if (!s.has_level)
        return "the cluster's level is too low for the autopilot; upgrade all servers, and run "
               "`quoratectl upgrade`";
    auto const now = seating_of(s);
    if (now.empty()) return "a voter's place is vacant; fill it with `quoratectl replace`";
    // (rule: autopilot-leaves-lost-quorums)
    auto const answers = [](server const& v) {
        return v.health != server_health::silent && v.health != server_health::new_disk;
    };
    if (s.quorum.commits(seats_where(now, answers))) return "";
    return "the voters that answer are no quorum; start the others with their data";
}

/// How long it must still wait after the last change (rule: autopilot-is-patient). A pending
/// cluster has no clients that haste could disturb.
inline duration quiet_wait(situation const& s, autopilot_options const& o) {
    return s.is_pending ? duration{} : std::max(o.stable_after - s.quiet_for, duration{});
}

/// The autopilot's one decision: the change to make now, if any.
inline std::optional<change> decide(situation const& s, autopilot_options const& o) {
    if (s.is_paused || s.is_changing || quiet_wait(s, o) != duration{}) return std::nullopt;
    if (!why_blocked(s).empty()) return std::nullopt;
    auto readmission = readmit(s, o);
    auto const is_voter = [&](node_id id) { return s.member(id)->role == server_role::voter; };
    if (readmission && is_voter(readmission->relies_on.front())) return readmission;
    // Only the founder of a restored cluster knows which voters must return, so it keeps its seat.
    auto const* const owed = owed_voters(s, o);
    auto moved = owed ? std::nullopt : move_seats(s, o, seating_of(s));
    if (moved && moved->action == autopilot_action::replace) return moved;
    auto upkeep = readmission ? readmission : store_zones(s);
    if (!upkeep) upkeep = admit(s, o);
    // Only `return_voters` opens the cluster, because it also restores priorities and spares.
    if (upkeep && owed && s.is_pending) upkeep->source = system_source::pending;
    if (upkeep) return upkeep;
    if (owed)
        if (auto c = return_voters(s, o, *owed, begin_change(s, autopilot_action::admit, "")))
            return c;
    return moved ? moved : remove_spare(s, o);
}

struct planned_change {
    piloting::change change;
    duration due_in{};
};

/// The first change that `decide` makes from now on, if every server stays as it is.
inline std::optional<planned_change> plan_ahead(situation const& s, autopilot_options const& o) {
    auto const earliest = quiet_wait(s, o);
    std::vector<duration> waits{earliest};
    for (server const& each : s.servers) {
        waits.push_back(o.stable_after - each.since);
        waits.push_back(each.retry_in);
        if (!each.is_failing()) continue;
        if (each.role == server_role::voter) waits.push_back(o.dead_after - each.failed_for);
        else waits.push_back(o.remove_after - each.since);
    }
    for (duration& wait : waits) wait = std::max(wait, earliest);
    std::ranges::sort(waits);
    waits.erase(std::unique(waits.begin(), waits.end()), waits.end());
    // Time only adds to what it may do, so a binary search finds the moment. Mostly there is
    // nothing to do, which the longest wait shows at once.
    std::optional<planned_change> first;
    std::size_t begin = 0;
    for (auto end = waits.size(); begin < end;) {
        auto const at = first ? (begin + end) / 2 : end - 1;
        auto c = decide(advanced(s, waits[at]), o);
        if (c) first = planned_change{std::move(*c), waits[at]};
        if (c) end = at;
        else begin = at + 1;
    }
    return first;
}

}  // namespace quorate::inline v1::piloting

#endif
