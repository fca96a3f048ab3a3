// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_LEASE_HPP
#define QUORATE_CORE_DETAIL_LEASE_HPP

#include <algorithm>
#include <chrono>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <type_traits>

/// Leases: a leader that reads without asking anybody, after LeaseGuard (Davis et al., SIGMOD
/// 2026), but without synchronised clocks. The log is the lease:
///
/// A leader reads alone for a time D after it *made* its newest committed entry. A new leader
/// commits nothing until D, a quarter of it and 10 ms have passed since its log last *received* an
/// entry.
///
/// Whoever is elected holds every committed entry, and received it after it was made. So it knows
/// of each lease, by E ∩ R ≠ ∅ and nothing more. Elections need not be majorities, votes are not
/// put off, and a voter that restarts has nothing to remember. D stands in the configuration
/// (quorums/leased.hpp), so all nodes go by the same one.
///
/// Each node counts time by its own clock. The quarter is for clocks that run a tenth too fast or
/// too slow, 11/9 at most, and the 10 ms are for clocks that move in steps
/// (rule: next-leader-waits).
namespace quorate::inline v1::core {

/// What a new leader waits beyond the lease.
inline duration lease_margin(duration lease) { return std::chrono::milliseconds{10} + lease / 4; }

/// Entries that this leader made, up to the last of them, and when.
struct made_entries {
    log_index last;
    instant at;
    friend bool operator==(made_entries const&, made_entries const&) = default;
};

/// What a node notes for leases.
struct lease_notes {
    /// When the log last got an entry that this node did not make. It was made before that. None:
    /// the log began empty.
    std::optional<instant> received;
    /// No leader before this node reads by an entry up to here: one of them said so as it handed
    /// over.
    log_id given_up;
    /// Up to then this leader commits nothing.
    instant commits_from = instant::min();
    ring<made_entries> made;              ///< not committed yet; both fields ascend
    made_entries newest;                  ///< the last ones that are committed; none at first
    log_index handed_over;                ///< by entries up to here this leader reads no more
    instant blank_from = instant::min();  ///< before it no read has a blank entry appended
    instant told = instant::min();        ///< until then no other node leads, as this one has told
    friend bool operator==(lease_notes const&, lease_notes const&) = default;
};
/// Of a node whose quorum system holds no lease: nothing.
struct no_lease_notes {
    friend bool operator==(no_lease_notes, no_lease_notes) = default;
};

template <class Rules>
inline constexpr bool has_leases = quorums::lease_holder<typename Rules::quorum>;
template <class Rules>
using lease_notes_of = std::conditional_t<has_leases<Rules>, lease_notes, no_lease_notes>;

template <class Rules>
struct state;
struct leader;

/// The log has entries that this node did not make: as it opens, too, and with a snapshot. Without
/// these two, a node that restarts would forget a lease that it has helped to give
/// (rule: opening-counts-as-receiving).
template <class Rules>
void note_received(state<Rules>& s) {
    if constexpr (has_leases<Rules>) s.leases.received = s.now;
}

/// This leader has just made the entries up to the end of its log. A lease counts from here, and
/// not from the commit: acknowledgements may come late, and the next leader's wait may be over by
/// then (rule: lease-counts-from-making).
template <class Rules>
void note_made(state<Rules>& s) {
    if constexpr (has_leases<Rules>) s.leases.made.push_back({s.log.last_index(), s.now});
}

/// Up to when this leader may read alone; instant::min() if not at all. Only entries from the
/// newest configuration on count: who leads next goes by that one, which may have a shorter lease
/// (rule: leases-of-the-newest-configuration). In a product the leader takes the shorter lease, and
/// the next leader waits for the longer one.
template <class Rules>
instant lease_end(state<Rules> const& s) {
    if (s.is_falling_back()) return instant::min();
    auto const lease = s.voters.leases().first;
    auto const& n = s.leases;
    bool const counts = n.handed_over < n.newest.last && s.voters_from <= n.newest.last;
    return lease == duration{} || !counts ? instant::min() : n.newest.at + lease;
}

/// The commit index of this leader rose.
template <class Rules>
void note_committed(state<Rules>& s) {
    if constexpr (has_leases<Rules>) {
        auto& n = s.leases;
        auto const before = n.newest.last;
        for (; !n.made.empty() && n.made.front().last <= s.commit; n.made.pop_front())
            n.newest = n.made.front();
        // Quorums are too slow for leases now, and one more blank entry would not help. (What was
        // made before this leader could commit says nothing of that.)
        auto const lease = s.voters.leases().first;
        if (before < n.newest.last && n.commits_from <= n.newest.at && n.newest.at + lease <= s.now)
            n.blank_from = s.now + 10 * lease;
    }
}

/// May this leader commit? Another one may have led before, and still read
/// (rule: next-leader-waits).
template <class Rules>
bool may_commit(state<Rules> const& s) {
    if constexpr (has_leases<Rules>) return s.leases.commits_from <= s.now;
    else return true;
}

/// This node takes office; its log is as it was when the others elected it. It need not wait if the
/// log ends with an entry up to which all leases were given up: a lease by a later one would need a
/// committed entry, which is not here (rule: target-need-not-wait).
template <class Rules>
void begin_leases(state<Rules>& s) {
    if constexpr (has_leases<Rules>) {
        auto& n = s.leases;
        n.made.clear();
        n.newest = {};
        n.handed_over = {};
        n.blank_from = n.commits_from = instant::min();
        auto const lease = s.voters.leases().second;
        if (lease != duration{} && n.received && n.given_up != s.log.last_id())
            n.commits_from = *n.received + lease + lease_margin(lease);
    }
}

/// Up to which entry this leader gives its leases up, as it tells another node to campaign. None if
/// it has told its program that no other node leads (rule: what-was-told-is-kept), or if it waits
/// itself: the leader before it may still read (rule: only-own-leases-are-given-up).
template <class Rules>
log_id give_up_leases(state<Rules>& s) {
    if constexpr (has_leases<Rules>) {
        auto& n = s.leases;
        if (s.voters.leases().second == duration{} || !may_commit(s) || s.now < n.told) return {};
        n.handed_over = s.log.last_index();
        return s.log.last_id();
    } else {
        return {};
    }
}
/// The leader of this node has given its leases up as far as that.
template <class Rules>
void note_given_up(state<Rules>& s, log_id upto) {
    if constexpr (has_leases<Rules>)
        if (upto.index) s.leases.given_up = upto;
}

/// Would the next leader wait for less, by this system, than this node has told its program? It
/// receives the configuration from now on (rule: what-was-told-is-kept).
template <class Rules>
bool breaks_word(state<Rules> const& s, typename Rules::quorum const& next) {
    if constexpr (has_leases<Rules>) return s.now + quorums::lease_of(next) < s.leases.told;
    else return false;
}

}  // namespace quorate::inline v1::core

#endif
