// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_FULL_DISKS_HPP
#define QUORATE_CORE_DETAIL_FULL_DISKS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/state.hpp>
#include <quorate/space.hpp>
#include <variant>

/// A leader works without the members whose disks are full, as long as the others form a quorum
/// (rule: full-disks-are-spared).
namespace quorate::inline v1::core {

/// See raft::note_disk_levels().
template <class Rules, class F>
disk_level note_disk_levels(state<Rules>& s, F level_of) {
    auto* const l = std::get_if<leader>(&s.office);
    if (!l) {
        s.is_full = disk_level::full <= level_of(s.self.id);
        return disk_level::ample;
    }
    auto const level_at = [&](std::size_t at) { return level_of(s.voters.members()[at].id); };
    auto worst = disk_level::low;
    for (std::size_t at = 0; at < l->peers.size(); ++at) {
        auto const level = level_at(at);
        worst = std::max(worst, level);
        l->peers[at].is_full = disk_level::full <= level;
    }
    auto needed = disk_level::low;
    auto const counts = [&](std::size_t at) {
        return level_at(at) <= needed &&
               (s.is_self(at) || l->peers[at].reachable() != reachability::no);
    };
    while (needed < worst && !s.can_commit(counts))
        needed = needed == disk_level::low ? disk_level::full : disk_level::exhausted;
    // A follower spends the last of its reserve only on a leader's first entry or a configuration.
    bool const must_commit = s.commit < std::max(l->blank, s.voters_from);
    auto const allowed = must_commit ? needed : std::min(needed, disk_level::full);
    for (std::size_t at = 0; at < l->peers.size(); ++at)
        l->peers[at].is_spared =
            allowed < worst && (s.is_self(at) ? needed : allowed) < level_at(at);
    return needed;
}

/// What becomes of a full member that would accept this node's snapshot
/// (rule: full-members-take-smaller-snapshots).
enum class full_member_outlook : std::uint8_t {
    waits,
    gets_snapshot,  ///< and no entries instead
    /// The log still reaches it. It has applied all that it shares with this log, and no entry of
    /// this term has replaced the rest.
    stranded,
};
template <class Rules>
full_member_outlook outlook_of(state<Rules> const& s, node_id id) {
    auto const* const l = std::get_if<leader>(&s.office);
    auto const base = s.log.base().index;
    for (std::size_t at = 0; l && at < l->peers.size(); ++at) {
        if (s.voters.members()[at].id != id || id == s.self.id) continue;
        auto const& p = l->peers[at];
        if (p.mode == peer_mode::replicate ? p.next <= base : p.match < base)
            return full_member_outlook::gets_snapshot;
        bool const is_stranded = p.is_spared && base <= p.match && p.match <= p.applied &&
                                 p.match < l->blank && l->blank <= s.commit;
        return is_stranded ? full_member_outlook::stranded : full_member_outlook::waits;
    }
    return full_member_outlook::waits;
}

}  // namespace quorate::inline v1::core

#endif
