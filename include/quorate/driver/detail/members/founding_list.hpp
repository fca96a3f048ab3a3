// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_FOUNDING_LIST_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_FOUNDING_LIST_HPP

#include <algorithm>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/start.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::driver {

/// The servers that found a cluster by themselves at any start at which all of them are empty.
/// The other voters must then be no quorum, or there could be two clusters
/// (rule: voters-stay-in-the-list). Pure.
struct founding_list {
    std::vector<first_member> members;
    bool is_for_nobody_else = false;  ///< only that option makes it one

    bool contains(node_id id) const {
        return std::ranges::find(members, id, &first_member::id) != members.end();
    }
    template <class Quorum>
    bool others_decide(membership::electorate<Quorum> const& e) const {
        auto const is_other = [&](node_id id) { return !contains(id); };
        return e.is_quorum(question::commits, is_other) || e.is_quorum(question::elects, is_other);
    }

    /// Fails if an ordered change from the log's newest configuration to `next` outgrows the list.
    template <class Quorum>
    [[gnu::cold]] failure check(core::log_view<Quorum> const& log,
                                membership::electorate<Quorum> const& next) const {
        auto const& now = log.configuration()->value.current;
        if (*now.sole_voter || !id_list::make(next.quorum.members())) return {};
        if (others_decide(now) || !others_decide(next) || is_way_back(log, next)) return {};
        std::string longer;
        auto const add = [&](node_id id, std::string const& address, bool witness, bool spare) {
            longer += codecs::concat({longer.empty() ? "" : ",", id.value, "=", address,
                                      witness ? "/witness" : "", spare ? "/spare" : ""});
        };
        for (first_member const& m : members) {
            auto const* const known = next.find(m.id);
            add(m.id, known ? known->address : m.address, m.witness, m.spare);
        }
        for (membership::member const& m : next.members)
            if (next.is_voter(m.who) && !contains(m.who.id))
                add(m.who.id, m.address, is_witness(m.who.store), false);
        if (is_for_nobody_else)
            return {errc::configuration_invalid,
                    "membership change: the other voters would be a quorum, and with an empty "
                    "disk this node would found a second cluster at once; first restart it without "
                    "nobody_else (--nobody-else), or with the list " +
                        longer};
        return {errc::configuration_invalid,
                "membership change: servers outside the list of first members would be a quorum, "
                "so the listed ones could found a second cluster with empty disks; first restart "
                "each server with this longer list, in async_start or as --found " +
                    longer};
    }

private:
    /// Whether all new voters may have lost their votes in a fallback. That is so for a learner,
    /// unless the log shows that it has never had a vote.
    template <class Quorum>
    static bool is_way_back(core::log_view<Quorum> const& log,
                            membership::electorate<Quorum> const& next) {
        auto const& now = log.configuration()->value.current;
        auto const may_have_voted = [&](node_id id) {
            for (auto at = log.last_index(); at;) {
                auto const earlier = log.configurations_at(at);
                if (earlier.empty()) return true;
                auto const& e = earlier.back().value.current;
                if (std::ranges::count(e.voters(), id) != 0) return true;
                if (!e.find(id)) break;
                at = earlier.back().at.index - 1;
            }
            return false;
        };
        bool gains_voters = false;
        for (membership::member const& m : next.members) {
            if (!next.is_voter(m.who) || now.is_voter(m.who)) continue;
            if (now.placement_of(m.who.id).spare || !may_have_voted(m.who.id)) return false;
            gains_voters = true;
        }
        return gains_voters;
    }
};

}  // namespace quorate::inline v1::driver

#endif
