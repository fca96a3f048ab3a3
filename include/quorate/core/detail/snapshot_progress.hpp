// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_SNAPSHOT_PROGRESS_HPP
#define QUORATE_CORE_DETAIL_SNAPSHOT_PROGRESS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/state.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <variant>

/// What counts as progress of a snapshot transfer (rule: only-real-progress-counts).
namespace quorate::inline v1::core {

/// Bytes that a member receives a second time count as progress only in so many attempts.
inline constexpr std::uint8_t fetch_attempts_max = 5;

/// See raft::fetched(). A lower count than before means that the fetch has begun again.
inline void note_fetched(incoming_snapshot& in, std::uint64_t done, std::uint64_t of, instant now) {
    if (in.lost + done < in.done && in.attempts < fetch_attempts_max) {
        ++in.attempts;
        in.lost = in.done;
    }
    if (in.lost + done <= in.done) return;
    in.done = in.lost + done;
    in.of = in.lost + of;
    in.moved = now;
}

/// Keeps the newest offer. A new session may belong to a new change, which must not fail for the
/// attempts that an earlier change has used.
inline void note_offer(incoming_snapshot& in, message const& offer) {
    auto const session = [](message const& m) {
        return std::pair{m.term, std::get<messages::snapshot_offer>(m.body).session};
    };
    if (session(offer) != session(in.offer)) in.attempts = 0;
    in.offer = offer;
}

/// Tells a change whose new voters may be waiting for this member's transfer.
inline void note_transfer_progress(leader& l, peer const& p, instant now) {
    if (l.catching_up && p.fetch_attempts <= fetch_attempts_max) l.catching_up->received = now;
}

/// A member has reported how much of a snapshot it has. One that restarted reports 0 again.
inline void note_received_bytes(leader& l, peer& p, messages::snapshot_reply const& answer,
                                instant now) {
    auto& r = p.receives;
    bool const begins_again =
        answer.done == 0 && r.done != 0 && p.fetch_attempts < fetch_attempts_max;
    if (r.at != answer.at.index || begins_again)
        r = {answer.at.index, 0, 0, now, now, answer.done, r.queued_at};
    r.of = answer.of;
    if (answer.done <= r.done) return;
    if (r.done == 0 && p.fetch_attempts <= fetch_attempts_max) ++p.fetch_attempts;
    r.done = answer.done;
    r.moved = now;
    note_transfer_progress(l, p, now);
}

/// See raft::note_queued_snapshots(). The time in a queue does not count toward a standstill. It is
/// not progress either, or a transfer that always fails could keep a change going forever
/// (rule: waiting-is-not-a-timeout).
template <class Rules, class F>
void note_queued_snapshots(state<Rules>& s, F is_queued) {
    auto* const l = std::get_if<leader>(&s.office);
    if (!l) return;
    duration longest{};
    for (std::size_t at = 0; at < l->peers.size(); ++at) {
        auto& r = l->peers[at].receives;
        if (!r.at) continue;
        auto const waited = r.queued_at < s.now ? s.now - r.queued_at : duration{};
        r.moved = std::min(s.now, r.moved + waited);
        r.queued_at = is_queued(s.voters.members()[at].id) ? s.now : instant::max();
        longest = std::max(longest, waited);
    }
    if (auto& k = l->catching_up)
        k->received = std::min(s.now, std::max(k->received, k->moved) + longest);
}

}  // namespace quorate::inline v1::core

#endif
