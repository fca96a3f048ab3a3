// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_SITUATION_HPP
#define QUORATE_PILOTING_DETAIL_SITUATION_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/start.hpp>
#include <quorate/piloting/detail/voter_set.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <vector>

/// The autopilot (doc/autopilot.md). `monitor` turns reports into a `situation`, `decide` turns
/// that into at most one change, and `shell` submits it.
namespace quorate::inline v1::piloting {

/// A member or an applicant.
struct server : autopilot_server {
    incarnation store{};
    std::uint8_t priority = 0;
    bool leads = false;
    /// It is in the list of the automatic start, or there is no such list.
    bool is_listed = true;
    bool is_empty = false;         ///< an applicant that was never a member
    incarnation other_store{};     ///< with `new_disk`
    std::string announced_zone{};  ///< empty if it announces none
    bool lacks_autopilot = false;
    /// Since it began to fail. Only `stable_after` without a failure resets this, so a server
    /// that keeps crashing is dead in the end.
    duration failed_for{};
    duration retry_in{};             ///< until a change may use it again, after one that failed
    bool has_failed_change = false;  ///< the last change that relied on it failed, not long ago
    bool can_vote = false;           ///< it answers, and its log is intact
    bool has_newest = false;         ///< it answers, and has the newest committed entry
    bool has_settled = false;        ///< it has not failed for `stable_after`
    std::optional<membership::lent_vote> lent_vote{};  ///< if it holds one
    bool is_damaged = false;               ///< it answers, and its state machine reports damage
    bool is_full = false;                  ///< it answers, and its disk is full
    std::vector<node_id> missing_links{};  ///< see `member_report`
    std::string other_zone{};  ///< that `other_store` announces, if it asks to be admitted

    bool lacks_link_to(server const& other) const {
        return std::ranges::count(missing_links, other.id) != 0;
    }
};

/// A quorum system of any type. Slots are indexes of `seats`. Copies share their remembered
/// answers, so they belong to one thread.
struct any_quorum {
    /// Up to this many seats, all sets of them can be examined.
    static constexpr std::size_t few_seats = 12;

    std::vector<node_id> seats;
    std::function<bool(question, slot_set)> decides;
    std::function<bool(std::span<renaming const>)> can_rename;
    std::function<bool()> is_majority;
    /// With few seats, two bytes for each set: 0 if not asked yet, 1 for no, 2 for yes.
    std::shared_ptr<std::vector<std::uint8_t>> answers =
        seats.size() <= few_seats
            ? std::make_shared<std::vector<std::uint8_t>>(std::size_t{2} << seats.size())
            : nullptr;

    bool commits(slot_set s) const { return answer(question::commits, s); }
    bool elects(slot_set s) const { return answer(question::elects, s); }
    bool answer(question which, slot_set s) const {
        if (!answers) return decides(which, s);
        auto& known = (*answers)[2 * s.bits() + (which == question::commits ? 0U : 1U)];
        if (known == 0) known = decides(which, s) ? 2 : 1;
        return known == 2;
    }
};
template <class Quorum>
any_quorum view_of(Quorum const& q) {
    auto const& members = q.members();
    return {{std::ranges::begin(members), std::ranges::end(members)},
            [q](question which, slot_set s) { return quorums::decides(q, which, s); },
            [q](std::span<renaming const> all) { return quorate::renamed(q, all).has_value(); },
            [q] { return quorums::is_majority(q); }};
}

/// The value of the program's rule for some voters.
struct ruled_system {
    any_quorum quorum;
    std::string encoded;  ///< see `voter_set`
};
/// Returns nothing if the rule has no safe value for these voters.
using rule_values = std::function<std::optional<ruled_system>(std::vector<first_member> const&)>;

/// All that a leader's autopilot knows.
struct situation {
    any_quorum quorum;
    std::vector<server> servers;  ///< the members, and then the applicants
    bool has_level = true;        ///< `levels::with_zones`
    bool is_paused = false;
    bool is_changing = false;  ///< anyone's membership change is in progress
    duration quiet_for{};      ///< since the last change or attempt, or the election
    duration changing_for{};   ///< since the change in progress began
    bool is_exposed = false;
    /// The filled votes of both halves, if `quorum` does not decide alone or has unfilled ones.
    std::optional<any_quorum> deciding{};
    std::vector<node_id> listed{};
    // Set only until the voters have returned after a restore.
    voter_set listed_voters{};
    voter_set former_voters{};  ///< of the backup
    rule_values rule{};         ///< empty unless the cluster follows a rule, or is pending with one
    /// Of the system that takes effect once they are members; see `electorate::sole_voter`.
    std::vector<node_id> pending_voters{};
    bool is_pending = false;  ///< the cluster serves no clients

    /// Null if the ID is no member's.
    server const* member(node_id id) const {
        for (server const& s : servers)
            if (s.id == id && s.role != server_role::applicant) return &s;
        return nullptr;
    }
};

/// The situation after `d`, if every server stays as it is.
inline situation advanced(situation s, duration d) {
    s.quiet_for += d;
    for (server& each : s.servers) {
        each.since += d;
        if (each.is_failing()) each.failed_for += d;
        each.retry_in -= std::min(each.retry_in, d);
    }
    return s;
}

}  // namespace quorate::inline v1::piloting

#endif
