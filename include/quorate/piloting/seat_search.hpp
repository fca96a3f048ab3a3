// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_SEAT_SEARCH_HPP
#define QUORATE_PILOTING_SEAT_SEARCH_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/piloting/options.hpp>
#include <quorate/piloting/seating.hpp>
#include <quorate/piloting/situation.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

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

/// Finds the best way to give seats to spares. It may move several seats at once, because a zone
/// that holds four of five seats must lose two before the cluster survives its failure. Refers to
/// its arguments.
class seat_search {
public:
    /// `now` is `seating_of(s)`, without a vacant seat.
    seat_search(situation const& s, autopilot_options const& o, seating const& now)
        : situation_{s},
          options_{o},
          zones_{zones_of(s)},
          now_{now},
          margin_now_{s.quorum, now, zones_},
          tried_{now},
          best_{now},
          unlisted_decide_{unlisted_decide(s.quorum, now)} {
        for (server const& each : s.servers)
            if (is_ready_spare(each, o)) spares_.push_back(&each);
        // (rule: autopilot-is-patient)
        is_settled_ = std::ranges::all_of(
            now, [&](server const* v) { return is_steady(*v, o) || is_dead(*v, o); });
    }

    /// The best seating that it finds; the present one if no other is better.
    seating run() {
        bool const has_dead =
            std::ranges::any_of(now_, [&](server const* v) { return is_dead(*v, options_); });
        bool const needs_zone = margin_now_.zones_survived() < static_cast<int>(zones_.size());
        if (spares_.empty() || (!has_dead && !(is_settled_ && needs_zone))) return best_;
        best_score_ = score_of(margin_now_);
        for (std::size_t moves = 1; moves <= std::min(spares_.size(), now_.size()); ++moves)
            try_moves(moves, 0);
        return best_;
    }

private:
    /// Compared in this order; more is better.
    enum criterion : std::uint8_t {
        failures_survived,
        dead_replaced,
        zones_survived,
        working_voters_kept,
        same_role,
        same_zone,
        listed,
        leader_kept,
        criteria
    };
    using score = std::array<int, criteria>;
    /// Seatings with fewer moves come first, and a later search goes on from their result.
    static constexpr int seatings_max = 20'000;

    void try_moves(std::size_t moves, std::size_t from) {
        if (moves == 0) return consider();
        for (auto slot = from; slot + moves <= now_.size(); ++slot)
            for (std::size_t i = 0; i < spares_.size() && count_ < seatings_max; ++i) {
                auto const* const spare = spares_[i];
                if (!spare || !may_take(*spare, *now_[slot]) || has_twin_before(i)) continue;
                tried_[slot] = std::exchange(spares_[i], nullptr);
                try_moves(moves - 1, slot + 1);
                spares_[i] = std::exchange(tried_[slot], now_[slot]);
            }
    }
    /// (rule: autopilot-keeps-roles)
    bool may_take(server const& spare, server const& voter) const {
        if (is_dead(voter, options_)) return voter.witness || !spare.witness;
        return is_settled_ && spare.witness == voter.witness && !spare.zone.empty() &&
               !are_alike(spare, voter);
    }
    static bool are_alike(server const& a, server const& b) {
        return a.zone == b.zone && a.witness == b.witness && a.is_listed == b.is_listed;
    }
    bool has_twin_before(std::size_t i) const {
        for (std::size_t before = 0; before < i; ++before)
            if (spares_[before] && are_alike(*spares_[before], *spares_[i])) return true;
        return false;
    }

    void consider() {
        ++count_;
        // (rule: one-command-one-cluster)
        if (!unlisted_decide_ && unlisted_decide(situation_.quorum, tried_)) return;
        margin const after{situation_.quorum, tried_, zones_};
        auto const s = score_of(after);
        if (s <= best_score_) return;
        // (rule: autopilot-never-worsens)
        if (!after.covers(margin_now_)) return;
        best_ = tried_;
        best_score_ = s;
    }
    score score_of(margin const& m) {
        score s{};
        auto const [known, is_new] =
            failures_.try_emplace({m.working().bits(), m.witnesses().bits()});
        if (is_new) known->second = m.failures_survived();
        s[failures_survived] = known->second;
        s[zones_survived] = m.zones_survived();
        for (std::size_t slot = 0; slot < now_.size(); ++slot) {
            server const& from = *now_[slot];
            server const& to = *tried_[slot];
            if (&from == &to) continue;
            if (is_dead(from, options_)) ++s[dead_replaced];
            else --s[working_voters_kept];
            s[same_role] -= from.witness != to.witness ? 1 : 0;
            s[same_zone] -= from.zone != to.zone ? 1 : 0;
            s[listed] -= to.is_listed ? 0 : 1;
            s[leader_kept] -= from.leads ? 1 : 0;
        }
        return s;
    }

    situation const& situation_;
    autopilot_options const& options_;
    std::vector<std::string> zones_;
    seating const& now_;
    margin margin_now_;
    std::vector<server const*> spares_;  ///< null while one has a seat in `tried_`
    seating tried_;
    seating best_;
    score best_score_{};
    /// The failures survived, by the seats that work and those of them that are witnesses.
    std::map<std::pair<std::uint64_t, std::uint64_t>, int> failures_;
    int count_ = 0;
    bool unlisted_decide_;
    bool is_settled_ = false;  ///< every voter is steady or dead, so working ones may be moved
};

}  // namespace quorate::inline v1::piloting

#include <quorate/macros/pop.hpp>

#endif
