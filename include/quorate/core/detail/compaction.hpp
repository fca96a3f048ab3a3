// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_COMPACTION_HPP
#define QUORATE_CORE_DETAIL_COMPACTION_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/replication.hpp>
#include <quorate/core/detail/snapshot_progress.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/term_history.hpp>
#include <quorate/core/detail/transfer.hpp>
#include <quorate/entry.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

/// A log is cut at its front when a snapshot stands for the entries there.
namespace quorate::inline v1::core {

/// What a log or a snapshot must have that begins behind the entry `at`
/// (rule: base-keeps-its-configuration). Precondition: the log holds `at`, or it is the base.
template <class Rules>
log_base base_at(state<Rules> const& s, log_index at) {
    assert(s.log.term_at(at));
    log_base base{{*s.log.term_at(at), at}, {}};
    for (auto const& c : s.log.configurations_at(at))
        base.configurations.push_back({c.at, payload_of<Rules>(c.value)});
    return base;
}

/// The terms of the entries up to `at`, as far back as this node knows them.
template <class Rules>
term_history terms_upto(state<Rules> const& s, log_index at) {
    auto history = s.compacted_terms ? *s.compacted_terms : term_history{};
    if (auto const base = s.log.base(); base.index) extend(history, {base.term, base.index});
    for (auto const& run : s.log.runs())
        if (run.first <= at) extend(history, run);
    return history;
}

/// What travels beside a message without entries. An offer carries the terms of its snapshot
/// (rule: committed-entries-stay).
template <class Rules>
shared_bytes attachment_of(state<Rules> const& s, message const& m) {
    auto const* const offer = std::get_if<messages::snapshot_offer>(&m.body);
    if (!offer) return {};
    return encode_history(terms_upto(s, offer->snapshot.at.index));
}

/// Writes down that this node has arrived, if only the first entry of its log says it. This must
/// stand in the stream *before* the record that takes the entry away. The other way round, a power
/// loss between the two could leave a cluster in which no node may campaign
/// (rule: arrived-before-campaign; Z67).
template <class Rules>
void keep_arrival(state<Rules>& s, effects& out) {
    if (s.joined || !s.has_arrived()) return;
    s.joined = {1};
    ask_write(s, out, writes::save_joined{s.joined});
}

/// Does this member get on with a snapshot, or with the log behind it?
template <class Rules>
bool is_receiving(state<Rules> const& s, peer const& p) {
    return p.receives.at && p.left_until <= s.now &&
           s.now < p.receives.moved + transfer_timeouts * s.options.election_timeout;
}

/// Up to where the log may be cut. The newest snapshot must reach its base. A leader also keeps
/// what a member will need that receives a snapshot: cut sooner, the log would send it the next
/// snapshot when it has this one, again and again (rule: receiving-is-progress; Z90).
template <class Rules>
log_index compaction_limit(state<Rules> const& s) {
    auto limit = s.snapshot.at.index;
    if (auto const* l = std::get_if<leader>(&s.office))
        for (peer const& p : l->peers)
            if (is_receiving(s, p)) limit = std::min(limit, p.receives.at);
    return limit;
}

/// A member that receives a snapshot too slowly for the log of its leader.
struct slow_receiver {
    member_id who;
    std::uint64_t done = 0;  ///< bytes that it got while the leader watched ...
    std::uint64_t of = 0;    ///< ... of so many
    duration took{};         ///< since then
    duration pause{};        ///< then it is offered one again
};

/// See raft::leave_slowest(). That member is offered nothing for 10 to 1000 election timeouts.
/// Otherwise it would get the next snapshot at once, just as slowly, again and again
/// (rule: receiving-is-progress; Z90).
template <class Rules>
std::optional<slow_receiver> leave_slowest(state<Rules>& s) {
    auto* const l = std::get_if<leader>(&s.office);
    if (!l) return std::nullopt;
    auto const limit = compaction_limit(s);
    for (std::size_t at = 0; at < l->peers.size(); ++at) {
        auto& p = l->peers[at];
        auto& r = p.receives;
        if (!is_receiving(s, p) || r.at != limit) continue;
        p.left_for = next_pause(p.left_for, s.options.election_timeout);
        p.left_until = s.now + p.left_for;
        return slow_receiver{s.voters.members()[at], r.done - r.before, r.of - r.before,
                             s.now - r.since, p.left_for};
    }
    return std::nullopt;
}

/// A leader cut its log. Who needs an entry that is gone gets a snapshot
/// (rule: snapshot-where-the-log-ends).
template <class Rules>
void leave_behind(state<Rules>& s, leader& l) {
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto& p = l.peers[at];
        bool const lacks = p.next <= s.log.base().index;
        if (!s.is_self(at) && lacks && p.mode != peer_mode::snapshot) p.start_snapshot();
    }
}

/// Removes the entries up to `upto`, if the log has any.
template <class Rules>
void compact_log(state<Rules>& s, log_index upto, effects& out) {
    if (upto <= s.log.base().index) return;
    keep_arrival(s, out);
    auto base = base_at(s, upto);
    s.compacted_terms.get_or_make() = terms_upto(s, upto);
    s.log.compact_to(upto);
    ask_write(s, out, writes::compact_to{std::move(base)});
    if (auto* l = std::get_if<leader>(&s.office)) leave_behind(s, *l);
}

/// See raft::snapshot_taken().
template <class Rules>
void note_snapshot(state<Rules>& s, snapshot_id const& newest, log_index upto, effects& out) {
    bool const is_usable = newest.at.index <= stable_index(s) && s.log.holds(newest.at);
    if (is_usable && s.snapshot.at.index <= newest.at.index) s.snapshot = newest;
    compact_log(s, std::min(upto, compaction_limit(s)), out);
}

/// How far a leader can compact its log without causing another snapshot transfer.
struct member_needs {
    static constexpr log_index nothing{~std::uint64_t{0}};

    log_index receivers = nothing;  ///< for members that receive a snapshot
    log_index present = nothing;    ///< for those, and for all members that take entries
    log_index all = nothing;        ///< also for members that are silent or full
    bool wants_snapshot = false;    ///< a member that responds needs one, or is receiving one
};

/// See raft::needs_of_members().
template <class Rules>
member_needs needs_of_members(state<Rules> const& s) {
    member_needs needs;
    auto const* const l = std::get_if<leader>(&s.office);
    for (std::size_t at = 0; l && at < l->peers.size(); ++at) {
        auto const& p = l->peers[at];
        if (s.is_self(at) || s.now < p.left_until) continue;
        if (is_receiving(s, p)) {
            needs.wants_snapshot = true;
            needs.receivers = std::min(needs.receivers, p.receives.at);
        } else if (p.mode == peer_mode::snapshot) {
            if (p.reachable() == reachability::yes && !p.is_spared) needs.wants_snapshot = true;
        } else {
            bool const is_present = p.reachable() != reachability::no && !p.is_spared;
            auto& limit = is_present ? needs.present : needs.all;
            limit = std::min(limit, p.match);
        }
    }
    needs.present = std::min(needs.present, needs.receivers);
    needs.all = std::min(needs.all, needs.present);
    return needs;
}

/// See raft::note_saving().
template <class Rules>
void note_saving(state<Rules>& s) {
    if (auto* const l = std::get_if<leader>(&s.office))
        for (peer& p : l->peers)
            if (p.mode == peer_mode::snapshot && !is_receiving(s, p)) {
                p.receives = {};
                note_transfer_progress(*l, p, s.now);
            }
}

/// See raft::snapshot_sent(). The member's log may begin behind `at` now, so the leader asks. It
/// counts nothing as held there before the member says so itself (rule: match-rises-by-acks; Z93).
template <class Rules>
void on_snapshot_sent(state<Rules>& s, leader& l, member_id to, log_id at) {
    auto const position = s.voters.position(to);
    if (!position || l.peers[*position].mode != peer_mode::snapshot) return;
    auto& p = l.peers[*position];
    if (s.log.holds(at)) p.start_probe(next(at.index));
}

}  // namespace quorate::inline v1::core

#endif
