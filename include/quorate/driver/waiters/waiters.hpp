// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_WAITERS_WAITERS_HPP
#define QUORATE_DRIVER_WAITERS_WAITERS_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/driver/inbox.hpp>
#include <quorate/driver/machine/machine_traits.hpp>
#include <quorate/driver/waiters/read_waiters.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/driver/waiters/watchers.hpp>
#include <quorate/driver/waiters/write_waiters.hpp>
#include <quorate/error_category.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// The writes and reads that callers wait for, and how they end when they are cancelled, when the
/// office that they were taken in is over, or when the node stops. What they need from the core is
/// asked for by the pump.
class waiters {
public:
    // What concerns one kind alone is asked of it.
    write_waiters writes;
    read_waiters reads;
    driver::watchers watchers;

    waiters(machine_traits machine, std::uint32_t proposals_max, std::uint64_t proposal_bytes_max,
            std::uint32_t reads_max)
        : writes{machine, proposals_max, proposal_bytes_max}, reads_max_{reads_max} {}

    void begin_batch(instant now) {
        writes.begin_batch(now);
        reads.begin_batch(now);
        watchers.begin_batch(now);
    }

    /// What has gathered may wait for a leader until then.
    static void give_time(gathered& g, instant until) {
        for (auto& w : g.writes) w.write.give_up = until;
        for (auto& r : g.reads) r.give_up = until;
    }
    bool awaits_leader() const { return writes.awaits_leader() || reads.awaits_leader(); }
    /// Keeps what has gathered and may wait.
    void await_leader(gathered& g) {
        writes.await_leader(g);
        bound(g.reads);
        reads.await_leader(g.reads);
    }
    /// A leader can be asked: what has waited goes first.
    void resume(gathered& g) {
        writes.resume(g);
        reads.resume(g.reads);
    }
    void expire(instant now) {
        writes.expire(now);
        reads.expire();
    }
    instant deadline() const {
        return std::min({writes.deadline(), reads.deadline(), watchers.deadline()});
    }
    /// The token to ask the core with for the watchers; 0 if none of them has a question now.
    std::uint64_t watchers_question(instant now) {
        if (now < watchers.deadline()) return 0;
        auto const token = reads.next_token();
        watchers.question(token);
        return token;
    }
    /// A removed node receives no more entries, so its watchers and reads by position would wait
    /// forever, or take old data for current (rule: nothing-new-is-confirmed).
    /// Nor does it get another leader for the calls that wait for one.
    template <class Raft>
    void fail_if_removed(Raft const& raft) {
        if (watchers.empty() && !reads.awaits_positions() && !awaits_leader()) return;
        if (!raft.is_removed()) return;
        auto const why = removed();
        watchers.end_all(why);
        reads.fail_positions(why);
        if (raft.leader()) return;
        writes.fail_queued(why);
        reads.fail_queued(why);
    }
    static error_code removed() {
        return as_error_code(errc::no_leader,
                             "this node was removed from its cluster: ask a member");
    }

    /// Takes the reads that need not ask the leader.
    void take_conditional(gathered& g, cluster_id own, duration doubt_after) {
        bound(g.reads);
        reads.take_conditional(g.reads, own, doubt_after);
    }
    /// Takes the reads of a batch, as many as there is room for; the others end with queue_full.
    /// Gives the token to ask the core with, if any read was taken.
    std::optional<std::uint64_t> take(read_waiters::batch_type& batch) {
        bound(batch);
        return batch.empty() ? std::nullopt : std::optional{reads.add(batch)};
    }

    /// The core's answer to the reads of a token.
    void released(core::read_released const& r, seen_index& seen) {
        writes.placed(r, seen);
        writes.budget().note_end(r.error, reads.released(r));
        watchers.released(r);
    }

    /// Cancels an operation wherever it is: among what has gathered, in a log, at the leader, or
    /// waiting for an index. False if it is not here.
    bool cancel(gathered& g, cancellation c) {
        for (auto& w : g.writes)
            if (w.write && w.write.id == c.id)
                return w.write.end(writes.budget(), errc::cancelled), true;
        for (auto& r : g.reads)
            if (r.op && r.id == c.id) return complete(r.op, errc::cancelled, nullptr), true;
        return writes.cancel_waiting(c.id) || (!c.total && writes.cancel(c.id)) ||
               reads.cancel(c.id);
    }

    /// Ends with `why` all that has gathered. Nothing of it has reached a log or another node.
    void refuse(gathered& g, error_code const& why) {
        for (auto& w : g.writes)
            if (w.write) w.write.end(writes.budget(), why);
        for (auto& r : g.reads)
            if (r.op) complete(r.op, why, nullptr);
        g.clear();
    }

    /// Role, term or leader changed: what was taken in the office before can no longer end as it
    /// was meant to.
    template <class Raft, class Endpoint>
    void on_office_changed(Raft const& raft, Endpoint& endpoint) {
        office const now{raft.current_role() == role::leader, raft.current_term(), raft.leader()};
        if (office_.leading && (!now.leading || now.term != office_.term))
            writes.lose_office(raft.self(), endpoint);
        if (now.leader != office_.leader || now.term != office_.term) {
            writes.lose_leader();
            reads.lose_leader(raft.commit());
            if (!now.leader) watchers.lose_leader();
        }
        office_ = now;
    }

    /// Ends all operations. A write that stands in a log, here (of `self`, if there is a core) or
    /// at the leader, ends as unknown; all others end with `why`, which says not_running.
    template <class Endpoint>
    void end_all(error_code const& why, std::optional<member_id> self, Endpoint& endpoint) {
        auto const unknown =
            as_error_code(errc::outcome_unknown, "the outcome is not known: " + message_of(why));
        if (self) {
            writes.refuse_arrivals(*self, errc::not_running, endpoint);
            writes.lose_office(*self, endpoint, unknown);
        }
        writes.lose_leader(unknown);
        writes.end_waiting(why);
        reads.fail_all(why);
        watchers.end_all(why);
    }

    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        writes.drop();
        watchers.drop();
        auto const dropped = std::exchange(reads, {});
    }

private:
    void bound(read_waiters::batch_type& batch) {
        while (!batch.empty() && reads_max_ < reads.size() + batch.size()) {
            if (batch.back().op) complete(batch.back().op, errc::queue_full, nullptr);
            writes.budget().note_end(errc::queue_full);
            batch.pop_back();
        }
    }

    struct office {
        bool leading = false;
        quorate::term term;
        member_id leader;
    };

    std::uint32_t reads_max_;
    office office_;  ///< in which the operations were taken
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
