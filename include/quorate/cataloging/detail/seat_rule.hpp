// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SEAT_RULE_HPP
#define QUORATE_CATALOGING_DETAIL_SEAT_RULE_HPP

#include <cstddef>
#include <functional>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/quorum_system.hpp>
#include <vector>

namespace quorate::inline v1::cataloging {

/// What the catalog needs of the hosts' quorum type. An empty `quorum` is a majority of the voters.
struct quorum_functions {
    using predicate = std::function<bool(question, slot_set)>;

    /// The system's rules, for sets of positions in `ids`; see `configurations::bind`.
    predicate (*bind)(byte_string const& quorum, std::vector<node_id> const& ids) = nullptr;
    /// Encodes a group's first configuration, or says why it is not lawful.
    failure (*encode_first)(std::vector<membership::member>, byte_string const& quorum,
                            membership::era, byte_string& out) = nullptr;
    /// The voters of a pending system; empty if a majority of any hosts may take its place.
    std::vector<node_id> (*fixed_voters)(byte_string const& quorum) = nullptr;
};

/// A group's quorum system, as a rule for membership/detail/failure_margin.hpp. A slot is a
/// position in the list of seats. Seats beyond `slots_max` count as failed.
class seat_rule {
public:
    static constexpr std::size_t slots_max = 64;

    /// The slots of the seats for which `holds(seat const&)` is true.
    template <class Predicate>
    static slot_set select(std::vector<seat> const& seats, Predicate holds) {
        slot_set selected;
        for (std::size_t slot = 0; slot < seats.size() && slot < slots_max; ++slot)
            if (std::invoke(holds, seats[slot])) selected.insert(slot);
        return selected;
    }

    seat_rule(quorum_functions const& functions, std::vector<seat> const& seats,
              byte_string const& quorum)
        : voters_{select(seats, &seat::votes)} {
        for (auto const& s : seats) votes_ += s.votes ? 1U : 0U;
        if (!quorum.empty()) current_ = functions.bind(quorum, ids_of(seats));
    }
    /// The reported configuration, with its unfilled votes, and both halves if it is joint.
    seat_rule(quorum_functions const& functions, replica_report const& r)
        : seat_rule{functions, r.seats, r.quorum} {
        votes_ += r.vacant->size();
        if (!r.has_target || r.joint_quorum->empty()) return;
        target_ = functions.bind(r.joint_quorum, ids_of(r.seats));
        target_members_ = select(r.seats, [](seat const& s) { return !s.leaves; });
    }

    slot_set voters() const { return voters_ | target_members_; }
    bool commits(slot_set up) const { return holds(question::commits, up); }
    bool elects(slot_set up) const { return holds(question::elects, up); }

private:
    static std::vector<node_id> ids_of(std::vector<seat> const& seats) {
        std::vector<node_id> ids;
        for (auto const& s : seats)
            if (ids.size() < slots_max) ids.push_back(s.who.id);
        return ids;
    }
    bool holds(question which, slot_set up) const {
        if (target_ && !target_(which, up & target_members_)) return false;
        auto const voting = up & voters_;
        return current_ ? current_(which, voting)
                        : votes_ < 2 * static_cast<std::size_t>(voting.size());
    }

    slot_set voters_;
    std::size_t votes_ = 0;
    quorum_functions::predicate current_;  ///< empty for a majority of `votes_`
    slot_set target_members_;
    quorum_functions::predicate target_;
};

}  // namespace quorate::inline v1::cataloging

#endif
