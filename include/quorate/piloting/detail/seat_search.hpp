// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_SEAT_SEARCH_HPP
#define QUORATE_PILOTING_DETAIL_SEAT_SEARCH_HPP

#include <algorithm>
#include <array>
#include <bit>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/piloting/detail/ruled_seats.hpp>
#include <quorate/piloting/detail/seating.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/detail/zone_copies.hpp>
#include <quorate/piloting/options.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::piloting {

inline bool is_dead(server const& s, autopilot_options const& o) {
    return s.is_failing() && o.dead_after <= s.failed_for;
}
inline bool is_steady(server const& s, autopilot_options const& o) {
    return s.health == server_health::working && o.stable_after <= s.since;
}
inline bool is_ready_spare(server const& s, autopilot_options const& o) {
    return s.role == server_role::spare && is_steady(s, o) && s.retry_in == duration{};
}

/// (rule: autopilot-keeps-roles)
inline bool can_replace(server const& spare, server const& dead) {
    return dead.witness || !spare.witness || owes_vote(dead, spare);
}

/// Finds the best way to give seats to spares. It may move several seats at once, because a zone
/// that holds four of five seats must lose two before the cluster survives its failure.
///
/// It runs on the node's executor, so its work is bounded. It examines every seating of up to nine
/// voters and spares. In a larger cluster it may return a smaller improvement, from which the next
/// search continues, or miss a way to spread the seats. Refers to its arguments.
class seat_search {
public:
    /// `now` is `seating_of(s)`, without a vacant seat.
    seat_search(situation const& s, autopilot_options const& o, seating const& now)
        : situation_{s},
          quorum_{s.quorum},
          options_{o},
          now_{now},
          tried_{now},
          best_{now},
          unlisted_decide_{unlisted_decide(s.quorum, now)} {
        auto const zones = zones_of(s);
        assert(zones.size() <= 64);
        auto const index_of = [&](server const& each) {
            return static_cast<std::size_t>(std::ranges::find(zones, each.zone) - zones.begin());
        };
        no_zone_ = zones.size();
        zone_seats_.resize(no_zone_ + 1);
        // (rule: autopilot-is-patient)
        bool const is_settled = std::ranges::all_of(
            now, [&](server const* v) { return is_steady(*v, o) || is_dead(*v, o); });
        for (std::size_t slot = 0; slot < now.size(); ++slot) {
            seat const each{slot, index_of(*now[slot]), is_dead(*now[slot], o)};
            zone_seats_[each.zone].insert(slot);
            if (each.is_dead) movable_.insert(movable_.begin() + dead_++, each);
            else if (is_settled) movable_.push_back(each);
        }
        for (server const& each : s.servers)
            if (is_ready_spare(each, o)) add_spare(each, index_of(each));
        for (seat const& each : movable_)
            returnable_ +=
                std::ranges::any_of(groups_,
                                    [&](spare_group const& g) {
                                        return owes_vote(*now[each.slot], *g.spares.front());
                                    })
                    ? 1
                    : 0;
    }

    /// The best seating that it finds; the present one if no other is better.
    seating run() {
        auto const most = std::min(spare_count_, movable_.size());
        if (most == 0) return best_;
        auto const before = working_voters_of(now_);
        zones_now_ = zones_survived_by(before);
        best_score_[zones_survived] = std::popcount(zones_now_);
        if (is_perfect()) return best_;
        best_score_[failures_survived] = failures_survived_by(before);
        // Without zones, no move lowers the number of copies.
        if (no_zone_ != 0)
            copies_now_ = zone_copies(quorum_, now_, now_, failures_counted(now_.size()));
        work_ = 0;
        // Half of the work is shared out, so that seatings with many moves are tried too.
        for (std::size_t moves = 1; moves <= most && !is_perfect(); ++moves) {
            work_limit_ = work_max / 2 + work_max / 2 * moves / most;
            try_moves(moves, 0);
            if (work_limit_ <= work_ && best_ != now_) break;
        }
        return best_;
    }

private:
    /// Compared in this order; more is better.
    enum criterion : std::uint8_t {
        failures_survived,
        dead_replaced,
        copies_kept,
        votes_returned,
        zones_survived,
        working_voters_kept,
        same_role,
        same_zone,
        listed,
        leader_kept,
        criteria
    };
    using score = std::array<int, criteria>;
    struct seat {
        std::size_t slot;
        std::size_t zone;
        bool is_dead;
    };
    /// Spares that are equally good in every seat.
    struct spare_group {
        std::vector<server const*> spares;
        std::size_t zone;
        std::size_t seated = 0;
    };
    /// A unit is about one remembered answer of the quorum system.
    static constexpr std::size_t work_max = 50'000;

    static bool are_alike(server const& a, server const& b) {
        return a.witness == b.witness && a.is_listed == b.is_listed;
    }
    void add_spare(server const& spare, std::size_t zone) {
        ++spare_count_;
        for (spare_group& g : groups_)
            if (g.zone == zone && are_alike(*g.spares.front(), spare))
                return g.spares.push_back(&spare);
        groups_.push_back({{&spare}, zone});
    }
    bool is_perfect() const {
        return best_score_[dead_replaced] == dead_ && best_score_[copies_kept] == 0 &&
               best_score_[votes_returned] == returnable_ &&
               best_score_[zones_survived] == static_cast<int>(no_zone_);
    }

    void try_moves(std::size_t moves, std::size_t from) {
        if (moves == 0) return consider();
        for (auto at = from; at + moves <= movable_.size(); ++at)
            for (spare_group& g : groups_) {
                if (work_limit_ <= ++work_) return;
                seat const& s = movable_[at];
                if (g.seated == g.spares.size() || !may_take(g, s)) continue;
                put(*g.spares[g.seated++], s.slot, s.zone, g.zone);
                try_moves(moves - 1, at + 1);
                put(*now_[s.slot], s.slot, g.zone, s.zone);
                --g.seated;
            }
    }
    bool may_take(spare_group const& g, seat const& s) const {
        server const& spare = *g.spares.front();
        server const& voter = *now_[s.slot];
        if (s.is_dead) return can_replace(spare, voter);
        if (owes_vote(voter, spare)) return true;
        // (rule: autopilot-keeps-roles)
        return spare.witness == voter.witness && g.zone != no_zone_ &&
               (g.zone != s.zone || !are_alike(spare, voter));
    }
    void put(server const& who, std::size_t slot, std::size_t old_zone, std::size_t new_zone) {
        tried_[slot] = &who;
        zone_seats_[old_zone] = zone_seats_[old_zone] - slot_set{std::uint64_t{1} << slot};
        zone_seats_[new_zone].insert(slot);
    }

    void consider() {
        work_ += now_.size() + cost_of(1);
        // (rule: one-command-one-cluster)
        if (!unlisted_decide_ && unlisted_decide(quorum_, tried_)) return;
        auto const after = working_voters_of(tried_);
        auto const zones = zones_survived_by(after);
        auto s = score_of_moves();
        s[failures_survived] = failures_survived_by(after);
        s[zones_survived] = std::popcount(zones);
        // Pairs of zones are not compared: seats in zones a, a, b survive the loss of b and c
        // together, and could then never be spread over all three (rule: autopilot-never-worsens).
        bool const loses_zone = (zones_now_ & ~zones) != 0;
        bool const only_returns =
            s[dead_replaced] == 0 && s[votes_returned] == -s[working_voters_kept];
        if ((loses_zone && !only_returns) || s <= best_score_) return;
        auto const ruled = situation_.rule ? allowed_by_rule(s) : std::nullopt;
        if (situation_.rule && !ruled) return;
        if (no_zone_ != 0 && !score_copies(s, ruled ? ruled->quorum : quorum_)) return;
        best_ = tried_;
        best_score_ = s;
    }
    /// The score is that of the present system. So if the rule gives another one, only dead voters
    /// and lent votes justify the move, and no later search undoes it.
    std::optional<ruled_seating> allowed_by_rule(score const& s) {
        work_ += std::size_t{1} << std::min(now_.size(), any_quorum::few_seats);
        auto ruled = ruled_seating_of(situation_, tried_);
        if (ruled && !ruled->is_renaming && s[votes_returned] < -s[working_voters_kept])
            ruled.reset();
        return ruled;
    }
    /// Sets `copies_kept`, and returns whether the seating is allowed and still the best one.
    /// `next` is the system that would decide.
    bool score_copies(score& s, any_quorum const& next) {
        auto const most = std::min(copies_now_.while_protected + 1, failures_counted(now_.size()));
        auto const copies = zone_copies(next, now_, tried_, most);
        work_ += cost_of(now_.size());
        // A vote that returns may cost a zone only if writes then reach more zones again.
        if (s[zones_survived] < std::popcount(zones_now_) && !copies_now_.is_weaker_than(copies))
            return false;
        if (!copies.is_weaker_than(copies_now_)) return true;
        // (rule: autopilot-keeps-copies)
        if (!is_majority_) is_majority_ = quorum_.is_majority();
        s[copies_kept] = copies.while_protected == 1 && copies_now_.while_protected != 1 ? -2 : -1;
        return *is_majority_ && s[working_voters_kept] == 0 && best_score_ < s;
    }
    std::size_t cost_of(std::size_t checks) const { return checks * (quorum_.answers ? 2U : 48U); }
    bool survives(membership::voter_facts const& voters, slot_set lost) {
        work_ += cost_of(1);
        return !effect_of_loss(quorum_, voters, lost).stops_writes;
    }
    /// One bit for each zone.
    std::uint64_t zones_survived_by(membership::voter_facts const& voters) {
        std::uint64_t zones = 0;
        bool const has_quorum = survives(voters, {});
        for (std::size_t z = 0; has_quorum && z < no_zone_; ++z)
            if ((zone_seats_[z] & voters.any()).empty() || survives(voters, zone_seats_[z]))
                zones |= std::uint64_t{1} << z;
        return zones;
    }
    /// -1 without a quorum.
    int failures_survived_by(membership::voter_facts const& voters) {
        auto const [known, is_new] = failures_.try_emplace(
            {voters.any().bits(), (voters.any() & voters.witnesses).bits()}, -1);
        if (!is_new || !survives(voters, {})) return known->second;
        auto const margin = margin_of(quorum_, voters, &membership::loss_effect::stops_writes, {},
                                      failures_counted(now_.size()));
        work_ += cost_of(margin.tries);
        return known->second = static_cast<int>(margin.survived);
    }
    score score_of_moves() const {
        score s{};
        for (std::size_t slot = 0; slot < now_.size(); ++slot) {
            server const& from = *now_[slot];
            server const& to = *tried_[slot];
            if (&from == &to) continue;
            if (is_dead(from, options_)) ++s[dead_replaced];
            else --s[working_voters_kept];
            s[votes_returned] += owes_vote(from, to) ? 1 : 0;
            s[same_role] -= from.witness != to.witness ? 1 : 0;
            s[same_zone] -= from.zone != to.zone ? 1 : 0;
            s[listed] -= to.is_listed ? 0 : 1;
            s[leader_kept] -= from.leads ? 1 : 0;
        }
        return s;
    }

    situation const& situation_;
    any_quorum const& quorum_;
    autopilot_options const& options_;
    seating const& now_;
    seating tried_;
    seating best_;
    bool unlisted_decide_;
    score best_score_{};
    std::vector<seat> movable_;  ///< those of dead voters first
    int dead_ = 0;
    int returnable_ = 0;  ///< lent votes for which a spare is ready
    membership::copy_count copies_now_;
    std::optional<bool> is_majority_;  ///< asked only when needed
    std::vector<spare_group> groups_;
    std::size_t spare_count_ = 0;
    std::size_t no_zone_ = 0;           ///< the number of zones, and the index for "unknown"
    std::vector<slot_set> zone_seats_;  ///< in `tried_`, by the index of the zone
    std::uint64_t zones_now_ = 0;       ///< that the present seating survives
    /// The failures survived, by the seats that work and those of them that are witnesses.
    std::map<std::pair<std::uint64_t, std::uint64_t>, int> failures_;
    std::size_t work_ = 0;
    std::size_t work_limit_ = 0;
};

}  // namespace quorate::inline v1::piloting

#endif
