// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_FAILURE_MARGIN_HPP
#define QUORATE_MEMBERSHIP_DETAIL_FAILURE_MARGIN_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <span>
#include <vector>

/// Which losses a group survives. Reports, plans and autopilots only collect the facts. A `Rule`
/// has `commits(slot_set)` and `elects(slot_set)`, and all sets are of its slots. Pure.
namespace quorate::inline v1::membership {

/// What is known about the voters of a group. An unfilled vote is in none of the sets.
struct voter_facts {
    slot_set committing;  ///< they answer, keep up with the log, and have room for more entries
    slot_set electing;    ///< they answer, and have their vote
    slot_set witnesses{};
    /// Only while the leader reports exposure: see `sure_holders`. An empty set is the worst case,
    /// in which any server may be the one with the newest entry.
    std::optional<slot_set> newest{};
    /// Only for a group that has stopped without a leader: the voters that may have their disks,
    /// even silent ones. Any quorum of them may have made the last write.
    slot_set stored{};
    /// Pairs of voters of which one cannot connect to the other; see `find_broken_links`.
    std::vector<slot_set> broken_links{};

    slot_set of(question which) const { return which == question::commits ? committing : electing; }
    slot_set any() const { return committing | electing; }
};

/// The pairs of `voters` for which `lacks_link(from, to)` holds in either direction. Its arguments
/// are slots.
template <class LacksLink>
std::vector<slot_set> find_broken_links(slot_set voters, LacksLink lacks_link) {
    std::vector<slot_set> pairs;
    for (std::size_t b = 1; b < 64 && voters.bits() >> b != 0; ++b)
        for (std::size_t a = 0; a < b && voters.contains(b); ++a)
            if (voters.contains(a) && (lacks_link(a, b) || lacks_link(b, a)))
                pairs.emplace_back(std::uint64_t{1} << a | std::uint64_t{1} << b);
    return pairs;
}

/// Whether broken links can leave the voters that outlast `lost` without a leader that commits.
///
/// A voter without links to a quorum cannot lead. It may also have the longest log, and then it
/// votes for nobody else, so the next voter must find its quorum among the rest.
template <class Rule>
bool links_prevent_leader(Rule const& rule, voter_facts const& v, slot_set lost) {
    auto const survivors = v.any() - lost;
    auto const matters = [&](slot_set link) { return (link - survivors).empty(); };
    if (std::ranges::none_of(v.broken_links, matters)) return false;
    auto voting = v.electing - lost;
    auto const can_lead = [&](slot_set candidate) {
        auto reached = survivors;
        for (slot_set const link : v.broken_links)
            if (!(link & candidate).empty()) reached = reached - (link - candidate);
        return rule.elects(voting & reached) && rule.commits(v.committing & reached);
    };
    for (auto untried = voting - v.witnesses; !untried.empty();) {
        slot_set const candidate{untried.bits() & ~(untried.bits() - 1)};
        untried = untried - candidate;
        if (can_lead(candidate)) continue;
        voting = voting - candidate;
        untried = voting - v.witnesses;
    }
    return (voting - v.witnesses).empty();
}

/// `voter_facts::newest` of an exposed group, in which the data voters `current` answer and have
/// the newest committed entry. If they could commit alone, the exposure has another cause, such as
/// a recent election, and only the leader is certain to have all that a witness has.
template <class Rule>
slot_set sure_holders(Rule const& rule, slot_set current, slot_set leader) {
    return current.empty() || rule.commits(current) ? leader : current | leader;
}

/// Whether witnesses help to commit, or will have to.
template <class Rule>
bool is_exposed(Rule const& rule, voter_facts const& v) {
    return v.newest ||
           (!(v.committing & v.witnesses).empty() && !rule.commits(v.committing - v.witnesses));
}

/// False is a promise, whereas true means that it can happen.
struct loss_effect {
    bool stops_writes = false;  ///< the remaining voters cannot commit, or cannot elect a leader
    bool loses_writes = false;  ///< no remaining voter that answers has some acknowledged write
};

/// What happens if the voters `lost`, such as one node or one zone, are destroyed now
/// (rule: one-failure-margin).
template <class Rule>
loss_effect effect_of_loss(Rule const& rule, voter_facts const& v, slot_set lost) {
    bool const exposed = is_exposed(rule, v);
    auto const servers = v.any() - v.witnesses;
    auto holders = v.newest.value_or(v.committing & servers);
    if (holders.empty()) holders = servers;
    auto const helpers = exposed ? v.witnesses : slot_set{};
    // The holders have the earlier writes, but the last one may have reached only a commit quorum.
    // A silent voter may have returned just in time to be part of it.
    bool const loses = !(holders & lost).empty() &&
                       ((holders - lost).empty() || rule.commits((lost - v.witnesses) | helpers));
    auto const copies = v.stored - v.witnesses;
    bool const loses_stored =
        !(copies & lost).empty() && ((copies - lost).empty() || rule.commits(lost | v.witnesses));
    // A witness votes for no server that lacks its newest entry (rule: witness-keeps-positions).
    bool const stops =
        !rule.commits(v.committing - lost) || !rule.elects(v.electing - lost) || (exposed && loses);
    return {stops || links_prevent_leader(rule, v, lost), loses || loses_stored};
}

/// One of the two questions: `&loss_effect::stops_writes` or `&loss_effect::loses_writes`.
using harm = bool loss_effect::*;

/// How many losses do no harm. It is all zero if the harm is done already.
struct failure_margin {
    /// Enough for all sets of 12 voters, and for all pairs of the most that a group can have.
    static constexpr std::size_t tries_max = 4096;

    /// So many may be lost, whichever they are. If `fatal` is empty, this is a lower bound.
    std::size_t survived = 0;
    slot_set indispensable{};  ///< the voters of each single loss that does harm
    slot_set fatal{};          ///< the voters of one of the smallest combinations that do harm
    std::size_t tries = 0;     ///< the combinations that were examined
};

/// The margin in units that fail as a whole. Each of `zones` is a unit, and so is each voter that
/// is in none of them. The search ends after combinations of `most` units, or after `tries_max`.
template <class Rule>
failure_margin margin_of(Rule const& rule, voter_facts const& v,
                         harm which = &loss_effect::stops_writes,
                         std::span<slot_set const> zones = {}, std::size_t most = 64,
                         std::size_t tries_max = failure_margin::tries_max) {
    std::array<slot_set, 64> units;
    std::size_t count = 0;
    auto rest = v.any();
    auto const add = [&](slot_set unit) {
        if ((unit & rest).empty()) return;
        units[count++] = unit;
        rest = rest - unit;
    };
    for (slot_set const zone : zones) add(zone);
    while (!rest.empty()) add(slot_set{rest.bits() & ~(rest.bits() - 1)});

    failure_margin margin;
    auto const harms = [&](slot_set lost) { return effect_of_loss(rule, v, lost).*which; };
    if (harms({})) return margin;
    auto const survives = [&](auto const& again, slot_set lost, std::size_t from,
                              std::size_t more) -> bool {
        if (more == 0) {
            if (margin.tries == tries_max) return false;
            ++margin.tries;
            if (harms(lost)) margin.fatal = lost & v.any();
            return margin.fatal.empty();
        }
        for (auto at = from; at + more <= count; ++at)
            if (!again(again, lost | units[at], at + 1, more - 1)) return false;
        return true;
    };
    while (margin.survived < count && margin.survived < most &&
           survives(survives, {}, 0, margin.survived + 1))
        ++margin.survived;
    for (std::size_t at = 0; margin.survived == 0 && at < count; ++at)
        if (harms(units[at])) margin.indispensable = margin.indispensable | (units[at] & v.any());
    return margin;
}

/// The fewest zones, or disks, that hold an acknowledged write. A witness holds no copy.
struct copy_count {
    std::size_t while_protected = 0;
    std::size_t while_exposed = 0;

    /// An automatic change must not have this result (rule: autopilot-keeps-copies).
    bool is_weaker_than(copy_count const& other) const {
        return while_protected < other.while_protected || while_exposed < other.while_exposed;
    }
    friend bool operator==(copy_count const&, copy_count const&) = default;
};

/// What a configuration guarantees, whichever of its `voters` work. A voter that is in none of
/// `zones` counts as a zone of its own. It counts up to `most`, which must be positive. After
/// `tries_max`, the result is a lower bound.
template <class Rule>
copy_count count_copies(Rule const& rule, slot_set voters, slot_set witnesses,
                        std::span<slot_set const> zones = {}, std::size_t most = 64,
                        std::size_t tries_max = failure_margin::tries_max) {
    auto const count = [&](std::optional<slot_set> newest) {
        voter_facts const all{voters, voters, witnesses, newest};
        return margin_of(rule, all, &loss_effect::loses_writes, zones, most - 1, tries_max)
                   .survived +
               1;
    };
    auto const usual = count(std::nullopt);
    return {usual, witnesses.empty() ? usual : count(slot_set{})};
}

}  // namespace quorate::inline v1::membership

#endif
