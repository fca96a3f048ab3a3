// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_AUTOPILOT_LAWS_HPP
#define QUORATE_TEST_SIM_AUTOPILOT_LAWS_HPP

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <support/kinds.hpp>
#include <utility>
#include <vector>

/// What an autopilot may do, and what it must achieve (O32, O33). These functions try all cases,
/// and share no code with quorate/piloting.
namespace quorate_test::piloted {

namespace sim = quorate::sim;
using quorate::member_id;
using quorate::node_id;
using quorate::slot_set;
using quorum = any_kind<quorate::sequential_terms>;
using electorate = quorate::membership::electorate<quorum>;
using configuration = quorate::membership::configuration<quorum>;
using stores = std::vector<member_id>;

/// Zones are named "a", "b", and so on.
inline constexpr std::size_t zone_count = 4;
inline std::string zone_name(std::size_t zone) { return {static_cast<char>('a' + zone)}; }

template <class Range, class Value>
bool contains(Range const& all, Value const& value) {
    return std::ranges::find(all, value) != std::ranges::end(all);
}
inline sim::decision_rule rule_of(electorate const& e) {
    return sim::rule_of(configuration{e, std::nullopt});
}
/// Whether the nodes after the first `listed` ones commit or elect alone.
inline bool unlisted_are_quorum(sim::decision_rule const& rule, std::size_t listed) {
    auto const is_unlisted = [&](member_id m) { return listed < m.id.value; };
    return rule.commits(is_unlisted) || rule.elects(is_unlisted);
}

/// Which further failures a cluster survives.
struct survival {
    int failures = 0;  ///< of any nodes; -1 without a quorum
    slot_set zones;

    bool covers(survival const& other) const {
        return other.failures <= failures && (other.zones - zones).empty();
    }
};

/// `zones` says where the members are. A cluster that needs witnesses to commit does not survive
/// the failure of servers that may have the only copies of a write.
inline survival survival_of(sim::decision_rule const& rule, stores const& working,
                            electorate const& zones) {
    auto const up = rule.those([&](member_id m) { return contains(working, m); });
    auto const witnesses = slot_set::first(rule.members.size()) - rule.those(sim::is_server);
    auto const holders =
        (up & rule.those([&](member_id m) { return contains(rule.voters, m); })) - witnesses;
    bool const is_exposed = !rule.commit_table[up - witnesses];
    auto const survives = [&](slot_set failed) {
        return rule.commit_table[up - failed] && rule.elect_table[up - failed] &&
               !(is_exposed && !(holders & failed).empty() &&
                 rule.commit_table[failed | witnesses]);
    };
    survival s{survives({}) ? up.size() : -1, {}};
    for (auto bits = up.bits(); bits != 0; bits = (bits - 1) & up.bits())
        if (std::popcount(bits) <= s.failures && !survives(slot_set{bits}))
            s.failures = std::popcount(bits) - 1;
    for (std::size_t z = 0; z < zone_count; ++z) {
        auto const name = zone_name(z);
        if (survives(
                rule.those([&](member_id m) { return zones.placement_of(m.id).zone == name; })))
            s.zones.insert(z);
    }
    return s;
}

/// The zone of a member. One without a zone fails alone.
inline std::string site_of(electorate const& e, member_id m) {
    auto const zone = e.placement_of(m.id).zone;
    return zone.empty() ? std::to_string(m.id.value) : zone;
}

/// The fewest zones whose servers commit.
struct zone_spread {
    int without_witnesses = 64;
    int with_witnesses = 64;

    /// Compares up to `most` zones.
    bool covers(zone_spread const& other, int most = 2) const {
        return std::min(other.without_witnesses, most) <= without_witnesses &&
               std::min(other.with_witnesses, most) <= with_witnesses;
    }
};
/// The members `anywhere` may be in any zone.
inline zone_spread spread_of(sim::decision_rule const& rule, electorate const& zones,
                             slot_set anywhere = {}) {
    auto const witnesses = slot_set::first(rule.members.size()) - rule.those(sim::is_server);
    std::map<std::string, slot_set> sites;
    for (std::size_t slot = 0; slot < rule.members.size(); ++slot)
        if (!witnesses.contains(slot)) sites[site_of(zones, rule.members[slot])].insert(slot);
    zone_spread s;
    for (std::uint64_t bits = 1; bits >> sites.size() == 0; ++bits) {
        slot_set there = anywhere - witnesses;
        for (std::size_t i = 0; auto const& site : sites)
            if (slot_set{bits}.contains(i++)) there = there | site.second;
        auto const count = std::popcount(bits);
        if (rule.commit_table[there]) s.without_witnesses = std::min(s.without_witnesses, count);
        if (rule.commit_table[there | witnesses])
            s.with_witnesses = std::min(s.with_witnesses, count);
    }
    return s;
}
inline bool is_majority(sim::decision_rule const& rule) {
    auto const voters = rule.those([&](member_id m) { return contains(rule.voters, m); });
    for (auto bits = voters.bits(); bits != 0; bits = (bits - 1) & voters.bits())
        if (rule.commit_table[slot_set{bits}] != (voters.size() < 2 * std::popcount(bits)))
            return false;
    return true;
}

/// Whether `now` survives all that `chosen` did without a fault. True if a voter of `chosen` has
/// not returned to its zone. A server without a zone may be in any, so no vote returns to it.
inline bool is_as_strong(electorate const& now, electorate const& chosen, stores const& working) {
    auto const old = rule_of(chosen);
    bool knows_zones = true;
    for (member_id const m : old.voters) {
        auto const* const back = now.find(m.id);
        if (!back || !contains(working, back->who) || site_of(now, m) != site_of(chosen, m))
            return true;
        if (sim::is_server(m) && chosen.placement_of(m.id).zone.empty()) knows_zones = false;
    }
    auto const rule = rule_of(now);
    // A dead voter is a fault that has not ended. `better_seating` says whether to replace it.
    if (!std::ranges::all_of(rule.voters, [&](member_id m) { return contains(working, m); }))
        return true;
    auto const before = survival_of(old, old.members, chosen);
    auto const after = survival_of(rule, working, now);
    if (!knows_zones) return before.failures <= after.failures;
    auto const spread = spread_of(rule, now);
    auto const old_spread = spread_of(old, chosen);
    // One zone may stand in for another. If writes reach more zones now, no change may undo that.
    return before.failures <= after.failures && spread.covers(old_spread) &&
           (before.zones.size() <= after.zones.size() ||
            old_spread.without_witnesses < spread.without_witnesses);
}

/// The true state of the servers, as far as a leader can have noticed it. All others have failed.
struct health {
    stores working;
    stores changed;  ///< too recently to be noticed, so each counts as working or as failed
    stores present;  ///< those of both lists that work at this very moment
};

/// Whether `step` survives all that `before` does, for some state of the changed servers in
/// which the cluster has a quorum. A cluster that truly has no quorum has nothing to lose.
/// Votes that return may cost a zone, if they gain another, or if writes then reach more zones.
inline bool is_no_worse(electorate const& before, configuration const& step, health const& h,
                        bool returns_votes) {
    auto const old_rule = rule_of(before);
    auto const next = sim::known_of(step);
    bool const spreads_writes =
        !spread_of(old_rule, before).covers(spread_of(next.goal.value_or(next.now), before), 64);
    for (std::uint64_t bits = 0; bits >> h.changed.size() == 0; ++bits) {
        auto working = h.working;
        for (std::size_t i = 0; i < h.changed.size(); ++i)
            if (slot_set{bits}.contains(i)) working.push_back(h.changed[i]);
        auto old = survival_of(old_rule, working, before);
        if (old.failures < 0) continue;
        auto const goal = survival_of(next.goal.value_or(next.now), working, before);
        if (returns_votes && (spreads_writes || old.zones.size() <= goal.zones.size()))
            old.zones = {};
        if (survival_of(next.now, working, before).covers(old) && goal.covers(old)) return true;
    }
    return survival_of(old_rule, h.present, before).failures < 0;
}

/// The voters of `a` that are no voters of `b`, in ascending order.
inline std::vector<node_id> voters_only_in(electorate const& a, electorate const& b) {
    std::vector<node_id> ids;
    for (node_id const id : a.quorum.members())
        if (!contains(b.quorum.members(), id)) ids.push_back(id);
    return ids;
}

/// Whether `after` decides like `before` with `in[i]` in the seat of `out[i]`.
inline bool decides_alike(quorum const& before, quorum const& after,
                          std::vector<node_id> const& out, std::vector<node_id> const& in) {
    std::vector<node_id> seats{before.members().begin(), before.members().end()};
    for (std::size_t i = 0; i < out.size(); ++i) std::ranges::replace(seats, out[i], in[i]);
    for (std::uint64_t bits = 0; bits >> seats.size() == 0; ++bits) {
        slot_set const old{bits};
        auto const renamed = quorate::slots_where(after, [&](node_id id) {
            return old.contains(
                static_cast<std::size_t>(std::ranges::find(seats, id) - seats.begin()));
        });
        if (quorate::commits(before, old) != quorate::commits(after, renamed) ||
            quorate::elects(before, old) != quorate::elects(after, renamed))
            return false;
    }
    return true;
}

/// Which rule an autopilot breaks if it changes `before` to `after`; empty if it breaks none.
/// The servers `stand_ins` have the seats of witnesses.
inline std::string broken_rule(electorate const& before, electorate const& after,
                               std::size_t listed, std::vector<node_id> const& stand_ins) {
    if (before.autopilot_paused || after.autopilot_paused) return "ignores the pause";
    auto const out = voters_only_in(before, after);
    auto in = voters_only_in(after, before);
    if (out.size() != in.size() || after.held().size() < before.held().size())
        return "changes the number of voters";
    for (node_id const id : in)
        if (!before.placement_of(id).spare) return "promotes a node that is no spare";
    for (node_id const id : out)
        if (!after.placement_of(id).spare) return "does not keep a former voter as a spare";
    for (auto const& m : before.members) {
        auto const* const kept = after.find(m.who.id);
        if (!kept && !before.placement_of(m.who.id).spare) return "removes a node that is no spare";
        if (kept && sim::is_server(kept->who) != sim::is_server(m.who)) return "changes a role";
    }
    for (auto const& m : after.members)
        if (!before.find(m.who.id) && !contains(before.quorum.members(), m.who.id) &&
            !after.placement_of(m.who.id).spare)
            return "admits a node, but not as a spare";
    if (unlisted_are_quorum(rule_of(after), listed) &&
        !unlisted_are_quorum(rule_of(before), listed))
        return "makes the unlisted servers a quorum";
    auto const keeps_data = [&](node_id from, node_id to) {
        return sim::is_server(after.find(to)->who) || !sim::is_server(after.find(from)->who) ||
               contains(stand_ins, from);
    };
    for (bool more = true; more; more = std::ranges::next_permutation(in).found)
        if (std::ranges::equal(out, in, keeps_data) &&
            decides_alike(before.quorum, after.quorum, out, in))
            return "";
    return "changes the shape of the quorum system, or gives a server's seat to a witness";
}

/// Tries every way to give seats to working spares. Refers to its arguments.
class better_seating {
public:
    better_seating(electorate const& e, stores const& working, std::size_t listed)
        : electorate_{e},
          working_{working},
          listed_{listed},
          rule_{rule_of(e)},
          members_{rule_.members},
          survival_{survival_of(rule_, working, e)},
          may_be_unlisted_{unlisted_are_quorum(rule_, listed)} {}

    /// Describes one that the rules allow, and that is better; empty if there is none.
    std::string find() { return try_from(0, 0) ? moves() : ""; }
    bool can_replace_dead_voter() {
        must_replace_ = true;
        return try_from(0, 0);
    }

private:
    bool is_seat(std::size_t slot) const { return contains(voters_, members_[slot]); }
    void exchange(std::size_t seat, std::size_t slot) {
        std::ranges::replace(rule_.voters, rule_.members[seat], rule_.members[slot]);
        std::swap(rule_.members[seat], rule_.members[slot]);
    }
    bool works(member_id m) const { return contains(working_, m); }
    bool may_take(member_id spare, member_id voter) const {
        auto const place = electorate_.placement_of(spare.id);
        if (!works(spare) || !place.spare) return false;
        if (!works(voter)) return sim::is_server(spare) || !sim::is_server(voter);
        // A spare whose zone is unknown may be in that of the voter.
        return sim::is_server(spare) == sim::is_server(voter) && !place.zone.empty();
    }
    bool try_from(std::size_t seat, int dead_replaced) {
        if (seat == members_.size()) return is_better(dead_replaced);
        if (try_from(seat + 1, dead_replaced)) return true;
        if (!is_seat(seat)) return false;
        for (std::size_t slot = 0; slot < members_.size(); ++slot) {
            if (is_seat(slot) || !may_take(rule_.members[slot], members_[seat])) continue;
            exchange(seat, slot);
            if (try_from(seat + 1, dead_replaced + (works(members_[seat]) ? 0 : 1))) return true;
            exchange(seat, slot);
        }
        return false;
    }
    bool is_better(int dead_replaced) const {
        if (must_replace_ && dead_replaced == 0) return false;
        if (!may_be_unlisted_ && unlisted_are_quorum(rule_, listed_)) return false;
        auto const s = survival_of(rule_, working_, electorate_);
        return s.covers(survival_) && (!survival_.covers(s) || dead_replaced != 0) &&
               keeps_copies();
    }
    /// Only the dead voters of a majority must be replaced at the cost of a zone with a copy.
    bool keeps_copies() const {
        bool moves_working = false;
        slot_set anywhere;
        auto const has_zone = [&](member_id m) {
            return !electorate_.placement_of(m.id).zone.empty();
        };
        for (std::size_t seat = 0; seat < members_.size(); ++seat) {
            if (!is_seat(seat) || rule_.members[seat] == members_[seat]) continue;
            moves_working = moves_working || works(members_[seat]);
            if (has_zone(members_[seat]) && !has_zone(rule_.members[seat])) anywhere.insert(seat);
        }
        return (is_majority_ && !moves_working) ||
               spread_of(rule_, electorate_, anywhere).covers(spread_, 64);
    }
    std::string moves() const {
        std::string text;
        for (std::size_t seat = 0; seat < members_.size(); ++seat)
            if (is_seat(seat) && rule_.members[seat] != members_[seat])
                text += " " + std::to_string(rule_.members[seat].id.value) + " for " +
                        std::to_string(members_[seat].id.value) + ";";
        return text;
    }

    electorate const& electorate_;
    stores const& working_;
    std::size_t listed_;
    sim::decision_rule rule_;  ///< its members are exchanged, while its tables stay
    stores members_;           ///< as they are seated now
    stores voters_ = rule_.voters;
    survival survival_;
    bool may_be_unlisted_;
    bool is_majority_ = quorate::kind_of(electorate_.quorum) == quorate::majority::name;
    zone_spread spread_ = spread_of(rule_, electorate_);
    bool must_replace_ = false;
};

}  // namespace quorate_test::piloted

#endif
