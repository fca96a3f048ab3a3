// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_SITE_LOSS_HPP
#define QUORATE_MEMBERSHIP_DETAIL_SITE_LOSS_HPP

#include <cstdint>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <string_view>

/// What an operator can do after the loss of a site, or of any other set of voters. A `Rule` has
/// `commits(slot_set)` and `elects(slot_set)`, and all sets are of its slots. Pure.
namespace quorate::inline v1::membership {

/// From the best to the worst. Each is a promise, except that the last one names a risk.
enum class site_outcome : std::uint8_t {
    goes_on,           ///< the survivors commit and elect
    can_fall_back,     ///< they only elect, which is enough for a fallback
    can_be_recovered,  ///< the server with their best log has every acknowledged write
    may_lose_writes,   ///< a recovery is needed, and they may lack acknowledged writes
};

/// The answer of `site_loss_of`.
struct site_loss {
    site_outcome outcome = site_outcome::may_lose_writes;
    /// The survivors whose logs must be compared before a recovery. A witness is among them,
    /// because only its log shows whether the servers lack a write. Empty if writes may be lost.
    slot_set compare{};
    /// The outcome holds only while the cluster is protected: once it leans on a witness, the lost
    /// servers can hold all copies of a write.
    bool needs_protection = false;

    friend bool operator==(site_loss const&, site_loss const&) = default;
};

/// Whether `survivors` share a member with every commit quorum of `voters`. The best of their logs
/// then has every committed entry.
template <class Rule>
bool meets_every_commit(Rule const& rule, slot_set voters, slot_set survivors) {
    return !rule.commits(voters - survivors);
}

/// What follows if the voters `lost` are destroyed now. For a cluster at full strength, `v` is
/// `{voters, voters, witnesses}`. `has_sequential_terms` is the term policy's
/// `elections_must_meet`. Survivors that commit but do not elect need a recovery, because they
/// work only for as long as one of them happens to lead (rule: one-failure-margin).
template <class Rule>
site_loss site_loss_of(Rule const& rule, voter_facts const& v, slot_set lost,
                       bool has_sequential_terms) {
    using enum site_outcome;
    auto const voters = v.any() | v.stored | lost;
    auto const survivors = v.any() - lost;
    auto const effect = effect_of_loss(rule, v, lost);
    // A site that commits with its own witness may have done so unseen, after its links had failed.
    if (effect.loses_writes || !meets_every_commit(rule, voters, survivors)) return {};
    auto exposed = v;
    exposed.newest = v.newest.value_or(slot_set{});
    auto const outcome = !effect.stops_writes ? goes_on
                         : has_sequential_terms && rule.elects(v.electing - lost)
                             ? can_fall_back
                             : can_be_recovered;
    return {outcome, survivors, effect_of_loss(rule, exposed, lost).loses_writes};
}

/// What follows "the cluster", such as "can fall back".
inline char const* to_text(site_outcome outcome) {
    switch (outcome) {
        case site_outcome::goes_on: return "goes on";
        case site_outcome::can_fall_back: return "can fall back";
        case site_outcome::can_be_recovered: return "can be recovered with all writes";
        case site_outcome::may_lose_writes: break;
    }
    return "may lose writes";
}

/// The outcome with its condition, such as "goes on (while protected)".
inline std::string to_text(site_loss const& loss) {
    return std::string{to_text(loss.outcome)} + (loss.needs_protection ? " (while protected)" : "");
}

/// Whether a recovery keeps all writes, in sentences that each end a line. `compare` names the
/// survivors to compare, such as "{4, 5}". Pass an empty text if writes may be lost, and also if a
/// log shows a membership change that is unfinished or not committed.
inline std::string recovery_advice(std::string_view compare) {
    std::string text = "A recovery may lose acknowledged writes.\n";
    if (!compare.empty())
        text = "Compare the logs of the nodes " + std::string{compare} +
               ".\nA recovery keeps all acknowledged writes if all nodes of that set are stopped "
               "and undamaged, the chosen server has the best log among them (the highest term, "
               "then the highest index), and no fallback or membership change was in progress or "
               "has followed.\n";
    return text +
           "A silent site may have fallen back and accepted more writes, so recover only if it is "
           "known to be stopped or destroyed.\n";
}

}  // namespace quorate::inline v1::membership

#endif
