// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_RAFT_HPP
#define QUORATE_CORE_DETAIL_RAFT_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/change.hpp>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/compaction.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/election.hpp>
#include <quorate/core/detail/failover.hpp>
#include <quorate/core/detail/fallback.hpp>
#include <quorate/core/detail/following.hpp>
#include <quorate/core/detail/full_disks.hpp>
#include <quorate/core/detail/installation.hpp>
#include <quorate/core/detail/invariants.hpp>
#include <quorate/core/detail/lazy_commit.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/linger.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/read_index.hpp>
#include <quorate/core/detail/replication.hpp>
#include <quorate/core/detail/rest.hpp>
#include <quorate/core/detail/restart.hpp>
#include <quorate/core/detail/rules.hpp>
#include <quorate/core/detail/snapshot_progress.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/transfer.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <quorate/options.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::core {

/// What a raft starts from: durable facts only, as recovered_log has them. On a fact that is not
/// durable it could build a promise that a crash takes back.
template <class Quorum>
struct start_state {
    member_id self;
    start_number start;
    quorate::ballot ballot;
    log_id base;  ///< the log begins behind it
    log_index last;
    std::vector<term_run> terms;  ///< ascending, covering (base, last]
    std::vector<logged_configuration<Quorum>> configurations;
    /// The index at which a leader told this node that its log had reached what was committed; none
    /// if no leader told it.
    log_index joined{};
    /// The snapshot from which the machine was loaded. Its entry is the base, or lies in the log
    /// with this term, and never beyond the log (rule: snapshot-within-the-log).
    snapshot_id snapshot{};
    /// The last entry that a machine which keeps its state itself has applied; none: that of the
    /// snapshot.
    log_index held{};
    /// An entry that an earlier run knew to be committed; none if the log does not keep that.
    log_index commit{};
    /// The log ends with the entry of a recovery, so all of it counts as committed. The node does
    /// not campaign before `raft::skip_to`.
    bool awaits_skip = false;

    log_index applied() const { return held ? held : std::max(base.index, snapshot.at.index); }
};

/// The protocol of one node, as a copyable value. Its inputs are time, messages and completions of
/// writes. Its outputs are effects, which are data. It knows no command, clock, thread or I/O, so
/// the same object runs in production, in the simulator, in exhaustive search and in scripts. One
/// thread uses it at a time.
///
/// After each input the driver obeys the effects *in order*. When a batch of inputs is done, it
/// calls `replicate` until that asks for no more loads; so what the batch gathered travels
/// together.
///
/// With `Rests` an idle group runs long timers (rest.hpp). The driver must then report every
/// session that begins or ends.
template <quorum_system Quorum, term_policy Terms = sequential_terms, bool Rests = false>
class raft {
public:
    using rules_type = rules<Quorum, Terms, Rests>;

    /// `seed` is for the random election timeouts. Nodes with equal seeds would campaign together,
    /// again and again.
    raft(core_options const& options, start_state<Quorum> from, std::uint64_t seed, instant now) {
        s_.options = options;
        s_.self = from.self;
        s_.start = from.start;
        s_.ballot = from.ballot;
        s_.joined = from.joined;
        s_.log = {term_view{from.base, from.last, std::move(from.terms)},
                  std::move(from.configurations)};
        effects nobody_listens_yet;
        refresh_voters(s_, nobody_listens_yet);
        s_.snapshot = from.snapshot;
        s_.applied = from.applied();
        s_.commit = std::max({from.base.index, from.snapshot.at.index, s_.applied});
        s_.awaits_skip = from.awaits_skip;
        if (from.awaits_skip) s_.commit = from.last;
        s_.stored_commit = std::min(from.commit, from.last);
        s_.stored = {from.last, {{}, from.last}};
        s_.random = seed;
        s_.now = now;
        if (s_.log.last_index()) note_received(s_);
        // A node always starts as a follower. A leader that resumed its office would use its term
        // and its indexes a second time, for other entries (rule: vote-once-per-term; Z07).
        reset_election_timer(s_);
        allow_restart_vote(s_);
        // A node that needs no other vote campaigns at once: that disturbs nobody.
        if (s_.voters.elects([&](std::size_t at) { return s_.is_self(at); })) s_.election_at = now;
        // Any other node cannot win before it has met a peer.
        if constexpr (Rests)
            if (now < s_.election_at)
                start_long_timer(s_, rest_phase::paused, rest_election_timeouts);
        assert_invariants(s_);
    }

    /// Time passed. Must be called at `deadline()` or soon after it; an earlier call does no harm.
    void tick(instant now, effects& out, [[maybe_unused]] timer_hints hints = {}) {
        checked_step const step{s_};
        s_.now = now;
        expire_asked_reads(s_, out);
        if (s_.transfer && s_.transfer->deadline <= now) {
            // A node that has left this office may be no member any more. Then it never hears which
            // node leads next, so the transfer ends here without that.
            bool const leads = std::holds_alternative<core::leader>(s_.office);
            end_transfer(s_, leads ? errc::transfer_failed : errc::leadership_lost, out);
            leave_office_if_retired(s_, out);
        }
        if constexpr (Rests) {
            auto* const l = std::get_if<core::leader>(&s_.office);
            if (l) postpone_heartbeat(s_, *l, hints);
            if (l && l->heartbeat_at <= now && !lingers(s_, *l, hints)) plan_rest(s_, *l);
            if (!l && campaign_at() <= now) plan_campaign(s_, out);
        }
        if (auto* l = std::get_if<core::leader>(&s_.office)) {
            if (l->heartbeat_at <= now) on_heartbeat_timer(s_, *l, out);
            if (l->check_at <= now) check_quorum(s_, *l, out);
            go_on_after_wait(s_, out);
            if constexpr (Rests) review_rest(s_);
        } else if (campaign_at() <= now) {
            on_election_timer(s_, out);
        }
        if constexpr (Rests)  // again, so that the timer does not expire only to be postponed
            if (auto* l = std::get_if<core::leader>(&s_.office)) postpone_heartbeat(s_, *l, hints);
        if (auto* c = std::get_if<candidate>(&s_.office); c && c->ask_at <= now)
            ask_for_votes(s_, *c, out);
        if (s_.fallback) continue_fallback(out);
    }

    /// A message arrived. `entries` are those of an append; for a snapshot offer, it has only the
    /// terms, from `decode_history`. Dropped without an answer are a message to another pair of
    /// stores (rule: node-is-its-store), a reply to another start, term or session, and a message
    /// with a term that no node enters.
    void receive(message const& m, received_entries<Quorum> const& entries, instant now,
                 effects& out) {
        if (m.to != s_.self || m.from == s_.self || !has_lawful_terms(m)) return;
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests)
            if (is_woken_by(s_, m)) core::wake(s_, out);
        dispatch(m, entries, out);
        if (s_.fallback) note_fallback_answer(s_, m);
        if constexpr (Rests) {
            rest_after(s_, m, out);
            note_reader(s_, m);
            mark_if_lazy(s_, out);
        }
    }

    /// Appends `count` commands to the leader's log and asks for the write `append_entries`. Gives
    /// the index of the first command, or why nothing was appended: no_leader, not_leader,
    /// transfer_in_progress (rule: transfer-after-catch-up).
    std::pair<log_index, errc> propose(std::uint32_t count, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests) core::wake(s_, out);
        if (!std::holds_alternative<core::leader>(s_.office))
            return {{}, leader() ? errc::not_leader : errc::no_leader};
        if (s_.transfer) return {{}, errc::transfer_in_progress};
        if (s_.is_falling_back()) return {{}, errc::no_leader};
        if constexpr (Rests) note_write(s_, std::get<core::leader>(s_.office));
        auto const first = next(s_.log.last_index());
        s_.log.append(s_.ballot.term, count);
        ask_write(s_, out, writes::append_entries{first, count, s_.ballot.term});
        note_own_append(s_);
        return {first, errc::ok};
    }

    /// Bootstraps a cluster. `c` becomes the first entry of the log, in the first term of this
    /// node's own. When it is durable, this node campaigns, and the others get it by replication.
    /// Asks for save_ballot and append_configuration. Preconditions: the log is empty, and this
    /// node is a member of `c`. All first members do this with the same `c`
    /// (rule: one-first-configuration).
    ///
    /// With `imported`, a durable snapshot of `first_entry(c)`, the log begins after that entry
    /// instead (rule: imports-precede-the-log).
    void bootstrap(membership::configuration<Quorum> c, instant now, effects& out,
                   snapshot_id const& imported = {}) {
        assert(c.find(s_.self));
        checked_step const step{s_};
        s_.now = now;
        end_rest(s_);
        auto const first = first_entry(c).term;
        // A bootstrapping node that lost power may find the ballot of its first attempt and no
        // entry. No other node has heard of that attempt, so it may be made again.
        assert(s_.log.last_index() == log_index{} &&
               (!s_.ballot.term || s_.ballot == ballot{first, s_.self}));
        s_.ballot = {first, s_.self};
        ask_save_ballot(s_, out);
        if (imported.at.index) replace_log(s_, imported, {{imported.at, std::move(c)}}, out);
        else append_configuration(s_, std::move(c), out);
    }
    /// Where `bootstrap` puts this configuration.
    log_id first_entry(membership::configuration<Quorum> const& c) const {
        return {Terms::next({}, c.find(s_.self)->number), {1}};
    }

    /// Makes `next` the membership, by the steps of membership::make_plan(). The leader appends the
    /// first step, and each other one when the step before is committed; a later leader goes on
    /// with them. The end comes as effects::change_ended. If this gives a failure, nothing was
    /// appended and no end comes; its codes are no_leader, not_leader, leader_not_ready,
    /// change_in_progress, transfer_in_progress, and configuration_invalid, with a text that says
    /// what is wrong. The members of `next` must ascend by id, and one that stays is named with the
    /// store that it has. Their numbers are given here. A later `era` begins with the first step;
    /// all members must know its level.
    failure change(membership::electorate<Quorum> const& next, instant now, effects& out,
                   membership::era const& era = {}) {
        assert(std::ranges::is_sorted(next.members, {}, [](auto const& m) { return m.who.id; }));
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests) wake_everyone(s_, out);
        return start_change(s_, next, era, out);
    }

    /// Orders this node to reach `system` with an election quorum in place of a commit quorum
    /// (fallback.hpp). The end comes as effects::fallback_ended, unless this fails at once:
    /// configuration_invalid, change_in_progress, no_configuration, log_behind.
    [[gnu::cold]] failure fall_back(Quorum const& system, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        auto bad = order_fallback(s_, system);
        if (!bad) continue_fallback(out);
        return bad;
    }
    /// Withdraws an order for which this node has not been elected yet. False if it is too late.
    bool withdraw_fallback() {
        if (s_.fallback && !s_.fallback->is_pending()) return false;
        s_.fallback.reset();
        return true;
    }
    /// The result of an order that has ended, once. Errors: quorum_in_reach, no_election_quorum,
    /// node_not_found, log_behind, timed_out, configuration_invalid, catch_up_failed,
    /// outcome_unknown.
    std::optional<failure> take_fallback_result() {
        if (!s_.fallback || s_.fallback->is_pending() || s_.is_falling_back()) return std::nullopt;
        auto result = s_.fallback->result();
        s_.fallback.reset();
        return result;
    }

    /// Asks for a read index. The answer comes as effects::reads with this token; a refusal
    /// (no_leader, queue_full) comes at once. Tokens must differ within a run of this node. The
    /// index is good only for reads that began before this call (rule: read-round-comes-after).
    void read(std::uint64_t token, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests) core::wake(s_, out);
        if (auto* l = std::get_if<core::leader>(&s_.office))
            take_read(s_, *l,
                      waiting_read{.token = token, .index = {}, .origin = {}, .origin_start = {}},
                      out);
        else if (leader()) ask_leader(s_, leader(), token, out);
        else out.reads.push_back({token, errc::no_leader, {}});
    }

    /// Hands leadership to the voter `to`; none: to `best_successor`. The
    /// end comes as effects::transfer_ended, unless this gives an error: not_leader,
    /// transfer_in_progress, unknown_node.
    errc transfer(node_id to, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests) core::wake(s_, out);
        return start_transfer(s_, to, out);
    }

    /// Until when no later office begins: no other leader commits anything before. Nothing if that
    /// is not for `least` any more; then a blank entry renews the lease, unless it cannot be
    /// renewed (renews_lease). What was told is kept: until then this node gives no lease up as it
    /// hands over, and brings in no shorter one.
    std::optional<instant> lead_alone_until(duration least, instant now, effects& out)
        requires has_leases<rules_type>
    {
        checked_step const step{s_};
        s_.now = now;
        if constexpr (Rests) core::wake(s_, out);
        if (!std::holds_alternative<core::leader>(s_.office)) return std::nullopt;
        auto end = lease_end(s_);
        keep_lease(s_, out);
        // A change that brings a shorter lease must come to its end.
        if (auto const& target = s_.log.configuration()->value.target) {
            auto const next = quorums::lease_of(target->quorum);
            end = std::min(end, now + next);
            least = std::min(least, next);
        }
        if (end <= now || end < now + least) return std::nullopt;
        return s_.leases.told = std::max(s_.leases.told, end);
    }
    /// Is an entry on its way that will renew the lease of this leader?
    bool renews_lease() const
        requires has_leases<rules_type>
    {
        return !s_.leases.made.empty();
    }

    /// All writes up to `s` are durable: sends the promises that waited for them.
    void durable(sequence s, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        s_.ledger.durable(s);
        note_stored(s_, s);
        on_disk_moved(s_);
        if (auto* l = std::get_if<core::leader>(&s_.office)) {
            note_own_durable(s_, *l, s);
            release_reads(s_, *l, out);
        }
        while (s_.ledger.has_due()) {
            auto const m = s_.ledger.take_due();
            // If the term moved on meanwhile, this would be an answer in a term that the node has
            // left (rule: stale-promises-are-dropped).
            if (m.term != s_.ballot.term) continue;
            if (m.to == s_.self) dispatch(m, {}, out);
            else out.messages.push_back(m);
        }
        if constexpr (Rests) mark_if_lazy(s_, out);
    }

    /// The state machine of this node has applied the log up to `upto`. Precondition: that
    /// entry is committed.
    void applied(log_index upto) {
        assert(upto <= s_.commit);
        s_.applied = upto;
    }
    /// It has saved this state. A leader is told of that, and compares (effects::saved).
    void saved(messages::state_report const& what) { s_.saved = what; }

    /// The connection to a node broke, so what was on its way may be lost. A leader looks again for
    /// the last entry that both logs hold. A follower fails the reads that it asked of this leader.
    void unreachable(node_id node, effects& out) {
        checked_step const step{s_};
        if (auto* l = std::get_if<core::leader>(&s_.office)) {
            for (std::size_t at = 0; at < l->peers.size(); ++at) {
                if (s_.voters.members()[at].id != node || s_.is_self(at)) continue;
                if (l->peers[at].mode != peer_mode::snapshot)
                    l->peers[at].start_probe(l->peers[at].next);
                l->peers[at].paused = true;  // until the heartbeat timer sends again
                // The peer's answers were true of that connection
                // (rule: facts-are-of-their-source).
                l->peers[at].heard = false;
            }
        } else if (leader().id == node) {
            fail_asked_reads(s_, out);
        }
    }

    // Evidence that the leader is dead (failover.hpp), or a follower (witness.hpp).

    /// The connection on which `node` sends to this node has ended.
    void peer_hung_up(node_id node) { on_peer_hung_up(s_, node); }
    /// An attempt to connect to `node` found no process at its address.
    void peer_down(node_id node, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        on_peer_down(s_, node, out);
    }
    /// This run of `who` has completed a handshake at the address where this node dials it.
    void peer_answered(member_id who, start_number start, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        ask_again_when_connected(s_, who);
        on_peer_answered(s_, who, start, out);
        plan_restart_vote(s_);
    }

    // Rest (rest.hpp).

    /// A caller needs the group: returns to the short timers. A node without a leader does not
    /// pause before it has begun another pre-vote. Proposals, reads, transfers and changes wake the
    /// node by themselves.
    void wake(instant now, effects& out)
        requires Rests
    {
        checked_step const step{s_};
        s_.now = now;
        core::wake(s_, out);
    }
    /// Somebody reads at this node: for so many election timeouts, its leader should send each new
    /// commit index at once (lazy_commit.hpp). This wakes neither node.
    void want_commits(int timeouts, instant now, effects& out)
        requires Rests
    {
        core::want_commits(s_, after_timeouts(s_, now, timeouts), out);
    }
    /// A leader sends its commit index to the lazy followers now.
    void flush_commit(effects& out)
        requires Rests
    {
        if (auto* l = std::get_if<core::leader>(&s_.office)) core::flush_commit(s_, *l, out);
    }
    /// A handshake with `node` has succeeded, whichever side dialled.
    void session_began(node_id node, instant now, effects& out)
        requires Rests
    {
        checked_step const step{s_};
        s_.now = now;
        on_session_began(s_, node, out);
    }
    /// A connection with `node` is lost. Call it before `unreachable`.
    void session_ended(node_id node, instant now)
        requires Rests
    {
        checked_step const step{s_};
        s_.now = now;
        on_session_ended(s_, node);
    }
    /// Tells a leader how full the disks are. It calls `level_of(node_id)` for each member. Returns
    /// the level of the fullest disk that a commit quorum needs; `low` if none of those is full.
    /// Members above it get no entries and no snapshot, and a leader above it hands over.
    template <class F>
    disk_level note_disk_levels(F level_of) {
        return core::note_disk_levels(s_, level_of);
    }
    /// Until then, this node does not hand over to another member because of its priority.
    void defer_preference(member_id who, instant until) {
        assert(who != s_.self);
        auto& b = backoff_of(s_, who);
        if (b.until < until) b.until = until;
    }
    /// Tells a leader which members have slow disks. It calls `is_slow(node_id)` for each member.
    template <class F>
    void note_slow_disks(F is_slow, instant now)
        requires Rests
    {
        s_.now = now;
        core::note_slow_disks(s_, is_slow);
    }
    /// Tells a leader whose snapshots wait for other groups' work. It calls `is_queued(node_id)`
    /// for each member that receives a snapshot.
    template <class F>
    void note_queued_snapshots(F is_queued, instant now)
        requires Rests
    {
        s_.now = now;
        core::note_queued_snapshots(s_, is_queued);
    }
    /// Whether this node runs the short timers: it neither rests nor pauses.
    bool is_awake() const
        requires Rests
    {
        return core::is_awake(s_);
    }
    /// Frees the memory of the queues that are empty. The value of the core does not change.
    void release_memory() { core::release_memory(s_); }
    /// Whether this node is a leader or follower at rest.
    bool is_resting() const { return core::is_resting(s_); }

    /// Answers a load_request: the driver has `count` entries from load.first on, `bytes` large in
    /// all; 0 if there were none. Gives the append to send with them, or nothing if they are not
    /// wanted any more.
    std::optional<message> loaded(load_request const& load, std::uint32_t count,
                                  std::uint64_t bytes) {
        checked_step const step{s_};
        auto* l = std::get_if<core::leader>(&s_.office);
        return l ? on_loaded(s_, *l, load, count, bytes) : std::nullopt;
    }

    /// This node has this snapshot, durably, which is its newest one; and its log may be cut up to
    /// `upto`, which an older snapshot reaches. Cuts less if a member still needs it, and never
    /// more than the newest snapshot covers: base() says how much. May be called again at any time
    /// with the same snapshot. One of an index above stable_index() does not count.
    void snapshot_taken(snapshot_id const& newest, log_index upto, instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        note_snapshot(s_, newest, upto, out);
    }

    // For a state machine that syncs its own state, and has a snapshot only at times.

    /// This node has no snapshot now. The next one will have about this size, which decides whether
    /// a full member gets it.
    void forget_snapshot(std::uint64_t next_bytes) {
        s_.snapshot = {};
        s_.snapshot.digest.bytes = next_bytes;
    }
    /// Compacts the log up to `upto`, which the machine has synced, but not beyond a snapshot that
    /// this node keeps. Precondition: `upto` is at most stable_index().
    void machine_synced(log_index upto, effects& out) {
        checked_step const step{s_};
        assert(upto <= stable_index());
        compact_log(s_, s_.snapshot.at.index ? std::min(upto, s_.snapshot.at.index) : upto, out);
    }
    member_needs needs_of_members(instant now) {
        s_.now = now;
        return core::needs_of_members(s_);
    }
    /// The snapshot that members wait for makes progress, so a membership change must not time out
    /// (rule: waiting-is-not-a-timeout).
    void note_saving() { core::note_saving(s_); }

    /// The log has reached its bound. If a member that receives a snapshot holds it back, this
    /// leader waits no longer for that one, and tells which it is.
    std::optional<slow_receiver> leave_slowest(instant now) {
        s_.now = now;
        return core::leave_slowest(s_);
    }

    /// `done` of `of` bytes of the snapshot that effects::fetch asked for are received and loaded.
    /// As long as `done` rises, this node waits for the snapshot.
    void fetched(std::uint64_t done, std::uint64_t of, instant now) {
        s_.now = now;
        if (s_.incoming) note_fetched(*s_.incoming, done, of, now);
    }

    /// A snapshot that was fetched is durable here, and a fresh machine is loaded from it. `there`
    /// are the configurations in its head. The result says what to do with that machine.
    installation installed(snapshot_id const& what, std::vector<logged_configuration<Quorum>> there,
                           instant now, effects& out) {
        checked_step const step{s_};
        s_.now = now;
        return install(s_, what, std::move(there), out);
    }

    /// The same at a start, if a crash came before the log was replaced. The term in which the
    /// snapshot arrived may be lost too (rule: installation-is-resumed). Precondition: the snapshot
    /// is beyond the log's base, and the log does not hold it.
    void resume_installation(snapshot_id const& what,
                             std::vector<logged_configuration<Quorum>> there, effects& out) {
        checked_step const step{s_};
        assert(s_.commit < what.at.index && !s_.log.holds(what.at));
        learn_term(s_, what.at.term, out);
        replace_log(s_, what, std::move(there), out);
    }

    /// See `start_state::awaits_skip`.
    bool awaits_skip() const { return s_.awaits_skip; }
    /// Continues the log after a durable snapshot of this node's whole log, which was saved under a
    /// later index (rule: successors-skip-ahead). Precondition: `awaits_skip()`.
    void skip_to(snapshot_id const& what, std::vector<logged_configuration<Quorum>> there,
                 instant now, effects& out) {
        checked_step const step{s_};
        assert(s_.awaits_skip && s_.log.last_index() < what.at.index);
        s_.now = now;
        s_.awaits_skip = false;
        end_rest(s_);
        replace_log(s_, what, std::move(there), out);
        reset_election_timer(s_);
    }

    /// Enters a term that another member has entered, if it is higher.
    /// Precondition: `t` is at most term_max.
    void note_term(term t, instant now, effects& out) {
        checked_step const step{s_};
        assert(t <= term_max);
        s_.now = now;
        learn_term(s_, t, out);
    }

    /// This node has sent the snapshot of `at` to a member.
    void snapshot_sent(member_id to, log_id at) {
        checked_step const step{s_};
        if (auto* l = std::get_if<core::leader>(&s_.office)) on_snapshot_sent(s_, *l, to, at);
    }

    /// Whether this node must not lead if another can: it offers its office, and takes none. If it
    /// `serves_nobody`, it offers it again without a pause.
    void decline_office(bool does, bool serves_nobody = false) {
        s_.declines = does;
        s_.serves_nobody = serves_nobody;
    }

    /// Ends a batch of inputs. A leader goes on with a change that is half done, begins a round for
    /// the reads that came, and asks for the loads that the followers' windows allow. Entries take
    /// the commit index along; `commit_may_wait` for the next one, if you call this again soon.
    void replicate(effects& out, bool commit_may_wait = false) {
        checked_step const step{s_};
        if (s_.is_falling_back()) continue_fallback(out);  // it decides about an unfinished change
        if (auto* l = std::get_if<core::leader>(&s_.office)) go_on_with_change(s_, *l, out);
        if (auto* l = std::get_if<core::leader>(&s_.office))
            core::replicate(s_, *l, commit_may_wait, out);
        if constexpr (Rests) resume_heartbeats(s_);
    }

    role current_role() const {
        if (std::holds_alternative<core::leader>(s_.office)) return role::leader;
        auto const* c = std::get_if<candidate>(&s_.office);
        if (!c) return role::follower;
        return c->pre ? role::pre_candidate : role::candidate;
    }
    member_id self() const { return s_.self; }
    start_number start() const { return s_.start; }
    term current_term() const { return s_.ballot.term; }
    /// The leader of the current term, which may be this node; none if it is not known.
    member_id leader() const {
        if (std::holds_alternative<core::leader>(s_.office)) return s_.self;
        auto const* f = s_.following();
        return f ? f->leader : member_id{};
    }
    /// Whether this node began to suspect its leader less than an election timeout before `now`,
    /// and has heard from no leader since.
    bool has_just_lost_leader(instant now) const { return s_.failover && now < s_.failover->until; }
    /// Does this node not lead in a term that it may have led before, in an earlier run or in this
    /// one? It voted for itself then.
    bool may_have_led() const {
        return s_.ballot.voted_for == s_.self && !std::holds_alternative<core::leader>(s_.office);
    }
    /// While this node leads: the first entry of its term; none otherwise.
    log_index office_began() const {
        auto const* l = std::get_if<core::leader>(&s_.office);
        return l ? l->blank : log_index{};
    }
    /// How long a leader may read alone behind an entry, by the newest configuration; 0: not at
    /// all.
    duration lease() const { return s_.voters.leases().first; }
    /// Does this leader commit nothing yet since the one before it may still read?
    bool waits_for_lease() const {
        return office_began() && s_.commit < office_began() && !may_commit(s_);
    }
    /// Since when this leader's cluster is exposed, as of the last `replicate` (witness.hpp).
    /// Nothing if it is protected, or if this node does not lead.
    std::optional<instant> exposed_since() const {
        auto const* l = std::get_if<core::leader>(&s_.office);
        return l && l->leaning ? l->leaning->exposed_since : std::nullopt;
    }
    /// Whether this leader has relied on a witness in its term. Until then it is exposed only
    /// because it does not know yet what the others hold.
    bool has_leaned() const {
        auto const* l = std::get_if<core::leader>(&s_.office);
        return l && l->leaning && (l->leaning->is_on || l->leaning->sent);
    }
    stalled_work stalled() const { return what_stalls(s_); }
    log_index commit() const { return s_.commit; }
    log_index last_index() const { return s_.log.last_index(); }
    /// The log begins behind this entry.
    log_id base() const { return s_.log.base(); }
    /// A snapshot may be of this entry or of one before it.
    log_index stable_index() const { return core::stable_index(s_); }
    /// What belongs to a snapshot of `at`, beside the state of the machine. Precondition: the log
    /// holds `at`, or it is the base.
    log_base base_at(log_index at) const {
        assert(term_at(at));
        return core::base_at(s_, at);
    }
    /// Nothing if compacted or beyond the end (rule: unknown-is-not-term-zero; Z20).
    std::optional<term> term_at(log_index i) const { return s_.log.term_at(i); }
    /// The newest configuration in the log, committed or not; none in an empty log.
    membership::configuration<Quorum> const* configuration() const {
        auto const* newest = s_.log.configuration();
        return newest ? &newest->value : nullptr;
    }
    /// The index of that configuration; 0 in an empty log.
    log_index configured_at() const { return s_.voters_from; }
    /// The log id of that configuration. Nodes compare these ids as they compare logs, and the
    /// higher one knows the newer configuration.
    log_id configuration_id() const { return s_.configuration_id(); }
    /// Whether this node knows that its newest configuration is committed.
    bool is_configuration_committed() const { return s_.voters_from <= s_.commit; }
    /// Does this node know a committed configuration, its newest one, in which it has no vote?
    bool is_retired() const { return s_.is_retired(); }
    /// Does this node know, or was it told, that it is no member any more? Then it asks nobody for
    /// votes, until a leader makes it one again.
    bool is_removed() const { return s_.is_removed(); }
    /// Has its disk lost entries, which this node gets back from the others? It has no vote then.
    bool is_repairing() const { return s_.is_repairing(); }
    /// Is a transfer of leadership under way? Then proposals are refused.
    bool is_handing_over() const { return s_.transfer.has_value(); }
    /// Does this node campaign because its leader has asked it to?
    bool is_taking_over() const {
        auto const* const c = std::get_if<candidate>(&s_.office);
        return c && c->transfer;
    }
    /// What a leader knows of one member's log.
    struct progress {
        log_index match;           ///< it holds this leader's log up to here, durably
        reachability reachable{};  ///< `yes`: it answered within the last two election timeouts
        bool left_alone = false;   ///< it gets no snapshot for a while (leave_slowest)
        bool repairs = false;      ///< its disk has lost entries: no vote until it has them back
        bool refuses = false;      ///< it refuses entries again and again, without progress
        bool lags = false;         ///< it needs a snapshot, or lacks more than can be in flight
    };
    /// What this leader knows of a member; nothing if this node does not lead or `who` is no
    /// member.
    std::optional<progress> progress_of(member_id who) const {
        auto const* l = std::get_if<core::leader>(&s_.office);
        auto const at = s_.voters.position(who);
        if (!l || !at) return std::nullopt;
        auto const& p = l->peers[*at];
        bool const lags = who != s_.self && is_far_behind(s_, p) && p.match < l->commit_before &&
                          !s_.voters.is_witness(*at);
        return progress{p.match,
                        who == s_.self ? reachability::yes : p.reachable(),
                        s_.now < p.left_until,
                        p.repairs,
                        p.refuses(),
                        lags};
    }
    /// The index up to which this node has no entries to send: at a leader, the last one that every
    /// member has acknowledged.
    log_index held_by_all() const {
        auto held = last_index();
        if (auto const* l = std::get_if<core::leader>(&s_.office))
            for (auto const& p : l->peers) held = std::min(held, p.match);
        return held;
    }
    /// When `tick` must be called, unless another input comes first.
    instant deadline() const {
        auto const* l = std::get_if<core::leader>(&s_.office);
        auto at = l ? std::min(l->heartbeat_at, l->check_at) : campaign_at();
        if constexpr (has_leases<rules_type>)
            if (l && s_.now < s_.leases.commits_from) at = std::min(at, s_.leases.commits_from);
        if (auto const* c = std::get_if<candidate>(&s_.office)) at = std::min(at, c->ask_at);
        if (s_.transfer) at = std::min(at, s_.transfer->deadline);
        if (s_.fallback) at = std::min(at, s_.fallback->deadline());
        if (!s_.asked_reads.empty()) at = std::min(at, s_.asked_reads.front().expires);
        return at;
    }
    /// All that the protocol of this node knows, for tests and checkers to look at.
    core::state<rules_type> const& state() const { return s_; }

    friend bool operator==(raft const&, raft const&) = default;

private:
    [[gnu::cold]] void continue_fallback(effects& out) {
        if constexpr (Rests)
            if (s_.fallback->is_pending()) core::wake(s_, out);
        s_.fallback->advance(s_, out);
    }
    instant campaign_at() const {
        auto const at = std::min(
            {s_.election_at, early_campaign_at(s_), s_.restart_vote_at.value_or(instant::max())});
        if constexpr (Rests) return std::max(at, s_.rest.until);
        else return at;
    }

    void dispatch(message const& m, received_entries<Quorum> const& entries, effects& out) {
        codecs::match(m.body, [&]<class Body>(Body const& body) {
            if constexpr (std::is_same_v<Body, messages::append>)
                on_append(s_, m, body, entries, out);
            else if constexpr (std::is_same_v<Body, messages::snapshot_offer>)
                on_offer(s_, m, body, entries.terms, out);
            else if constexpr (requires { on(s_, m, body, out); }) on(s_, m, body, out);
            else
                static_assert(std::is_same_v<Body, messages::forward> ||
                                  std::is_same_v<Body, messages::forward_reply> ||
                                  std::is_same_v<Body, messages::chunk_request> ||
                                  std::is_same_v<Body, messages::chunk_reply>,
                              "a message type was added to quorate: handle it here, or list it "
                              "above if the driver does");
        });
    }

    core::state<rules_type> s_;
};

}  // namespace quorate::inline v1::core

#endif
