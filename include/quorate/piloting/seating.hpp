// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_SEATING_HPP
#define QUORATE_PILOTING_SEATING_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/membership/failure_margin.hpp>
#include <quorate/piloting/situation.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::piloting {

/// The server in each seat of the quorum system, by slot.
using seating = std::vector<server const*>;

/// The voters of a situation; empty if a seat is vacant. Refers to the situation.
inline seating seating_of(situation const& s) {
    seating all;
    for (node_id const id : s.quorum.seats) {
        all.push_back(s.member(id));
        if (!all.back()) return {};
    }
    return all;
}

template <class Predicate>
slot_set seats_where(seating const& all, Predicate is_meant) {
    slot_set seats;
    for (std::size_t slot = 0; slot < all.size(); ++slot)
        if (is_meant(*all[slot])) seats.insert(slot);
    return seats;
}

/// The zones of the voters and spares, in ascending order.
inline std::vector<std::string> zones_of(situation const& s) {
    std::vector<std::string> zones;
    for (server const& each : s.servers)
        if (each.role <= server_role::spare && !each.zone.empty()) zones.push_back(each.zone);
    std::ranges::sort(zones);
    zones.erase(std::unique(zones.begin(), zones.end()), zones.end());
    return zones;
}

inline slot_set seats_in(seating const& all, std::string const& zone) {
    return seats_where(all, [&](server const& s) { return s.zone == zone; });
}

/// Which further failures a seating survives. A server that is not working counts as failed.
/// Refers to the quorum system.
class margin {
public:
    margin(any_quorum const& quorum, seating const& all)
        : quorum_{quorum},
          working_{
              seats_where(all, [](server const& s) { return s.health == server_health::working; })},
          witnesses_{working_ & seats_where(all, [](server const& s) { return s.witness; })},
          leans_{!witnesses_.empty() && !quorum.commits(working_ - witnesses_)} {}

    slot_set working() const { return working_; }
    slot_set witnesses() const { return witnesses_; }
    /// How many failures it has examined, as a measure of its work.
    int checks() const { return checks_; }

    /// If the cluster needs its witnesses to commit, the failed servers must not be the only ones
    /// with a write (rule: witness-keeps-positions).
    bool survives(slot_set failed) {
        ++checks_;
        auto const up = working_ - failed;
        return quorum_.commits(up) && quorum_.elects(up) &&
               !(leans_ && quorum_.commits((working_ & failed) | witnesses_));
    }
    /// How many servers may fail, whichever they are; -1 if it has no quorum even now.
    int failures_survived() {
        int const most = quorum_.seats.size() <= any_quorum::few_seats ? working_.size() : 2;
        int count = -1;
        while (count < most && survives_any(count + 1, {}, 0)) ++count;
        return count;
    }

private:
    bool survives_any(int count, slot_set failed, std::size_t from) {
        if (count == 0) return survives(failed);
        for (auto slot = from; slot < quorum_.seats.size(); ++slot) {
            auto more = failed;
            more.insert(slot);
            if (working_.contains(slot) && !survives_any(count - 1, more, slot + 1)) return false;
        }
        return true;
    }

    any_quorum const& quorum_;
    slot_set working_;
    slot_set witnesses_;  ///< that work
    bool leans_;
    int checks_ = 0;
};

/// Whether the servers outside the list of the automatic start can commit or elect alone.
inline bool unlisted_decide(any_quorum const& quorum, seating const& all) {
    auto const unlisted = seats_where(all, [](server const& s) { return !s.is_listed; });
    return quorum.commits(unlisted) || quorum.elects(unlisted);
}

}  // namespace quorate::inline v1::piloting

#endif
