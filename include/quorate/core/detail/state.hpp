// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_STATE_HPP
#define QUORATE_CORE_DETAIL_STATE_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/electors.hpp>
#include <quorate/core/detail/fallback_order.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/ledger.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/core/detail/peer.hpp>
#include <quorate/core/detail/replay_watch.hpp>
#include <quorate/core/detail/rest_state.hpp>
#include <quorate/core/detail/rules.hpp>
#include <quorate/core/detail/term_history.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/errc.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <quorate/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::core {

/// Follows a leader, or waits for one.
struct follower {
    member_id leader;  ///< none if unknown
    /// When that leader was last heard of; none with no leader, or with a suspected one.
    std::optional<instant> heard;
    friend bool operator==(follower const&, follower const&) = default;
};

/// The connection that carried the leader's latest message.
struct leader_link {
    start_number start;  ///< of the leader's run
    bool has_ended = false;
    friend bool operator==(leader_link const&, leader_link const&) = default;
};

/// The replacement of a leader that this node suspects to be dead (failover.hpp).
struct failover {
    member_id leader;
    quorate::term term;  ///< of that leader
    instant since;
    instant until;
    member_id supports{};     ///< the last node that was granted a pre-vote
    log_id supported_last{};  ///< the end of that node's log
    /// Until then this node starts no early pre-vote, and grants another only for a newer log.
    instant supports_until = instant::min();
    friend bool operator==(failover const&, failover const&) = default;
};

/// When failed connections last made this node suspect a run of a leader.
struct suspicion {
    member_id leader;
    start_number start;
    instant at;
    friend bool operator==(suspicion const&, suspicion const&) = default;
};

/// Campaigns: first the pre-vote, which changes nothing anywhere, then the vote.
struct candidate {
    enum class answer : std::uint8_t { none, refused, granted };

    bool pre = true;  ///< this is the pre-vote
    /// The term that it asks about in a pre-vote; the current term in a vote.
    quorate::term wanted;
    /// Set in a pre-vote that the node's leader wanted: the node goes on following that leader.
    std::optional<follower> follows;
    bool transfer = false;        ///< the node's leader wanted this campaign
    bool is_restart = false;      ///< see restart.hpp
    std::vector<answer> answers;  ///< by position in state::voters, one for each member
    instant ask_at{};             ///< when it asks those again that have not answered
    /// Of a vote: this node's own is durable, and so is the end of the log that it named. Before
    /// that it takes no office, however many others vote for it. After a crash it could win the
    /// same term again, with another log (rule: promise-after-durable; Z06).
    bool stored = false;
    friend bool operator==(candidate const&, candidate const&) = default;
};

/// A read that waits at the leader for its round. A client of this node asked for it (no origin),
/// or a follower did.
struct waiting_read {
    std::uint64_t token = 0;  ///< chosen by the node that asks
    std::uint64_t round = 0;  ///< the read is answered when this round is confirmed
    log_index index;          ///< the answer, fixed when the read came
    member_id origin;
    start_number origin_start;
    friend bool operator==(waiting_read const&, waiting_read const&) = default;
};

/// How far the new voters of a change have come (change.hpp).
struct catch_up {
    std::uint32_t round = 0;  ///< 1, 2, ...; 0 before the first one
    log_index goal;           ///< the round ends when they all hold the log up to here
    instant began;            ///< when the round began
    /// How many entries up to the goal they held when last looked at, all of them added up.
    std::uint64_t held = 0;
    instant moved;       ///< when `held` last rose
    instant received{};  ///< when a snapshot transfer to any member last made progress
    friend bool operator==(catch_up const&, catch_up const&) = default;
};

/// What the disk or the state machine of this node is at.
struct work {
    instant since;   ///< when it came to that
    log_index last;  ///< where the log ended then, or what was committed of it
    friend bool operator==(work const&, work const&) = default;
};

/// Whether a leader needs its witnesses to commit (witness.hpp).
struct leaning {
    instant began;     ///< of the round
    log_index goal{};  ///< the round ends when the data voters alone could commit this
    log_index sent{};  ///< the last entry that a witness could get before it was committed
    bool is_on = false;
    std::optional<instant> exposed_since{};  ///< as of the last batch
    /// The read round that was begun when the data voters' time ran out; 0 while it has not.
    std::uint64_t asked = 0;
    friend bool operator==(leaning const&, leaning const&) = default;
};

/// Leads the current term.
struct leader {
    /// The highest session number in use. All members at the election share the first one; each
    /// that comes later gets the next (Z19).
    messages::session_number newest_session;
    /// The first entry of this leader's own term; no entry before it commits by being counted
    /// (Z23).
    log_index blank;
    /// By position in state::voters. The leader's own, if it is a member, says in `match` what the
    /// disk here holds.
    std::vector<peer> peers;
    quorum_gate match_gate;     ///< of the peers' `match`
    quorum_gate round_gate;     ///< of the peers' `round`
    std::uint64_t round = 0;    ///< the newest read round; never reused in a term
    bool round_wanted = false;  ///< a read waits for the round after that one
    ring<waiting_read> reads;   ///< ascending by round
    instant heartbeat_at;       ///< when the heartbeat timer runs next
    instant check_at;           ///< when the next quorum check is due
    instant prefer_from;        ///< before this it tries no preferred node
    log_index commit_before;    ///< the commit index when the heartbeat timer ran last
    log_index applied_before;   ///< the same of what the machine here had applied
    work machine;               ///< since it was last seen to get on, or to have nothing to do
    core::apply_deadline apply_deadline;
    /// When this leader hands over unless it has applied `blank`; set once another voter has.
    instant replays_until = instant::max();
    on_demand<core::catch_up> catching_up;  ///< set while new voters learn
    bool change_asked = false;         ///< a change was asked for here, and its end is not told yet
    change_end change_result;          ///< what will be told then
    on_demand<core::leaning> leaning;  ///< exists while a member is a witness
    friend bool operator==(leader const&, leader const&) = default;
};

/// A transfer of leadership that this node began as leader. It outlives the office: it ends when a
/// leader is known, or at its deadline.
struct transfer_order {
    member_id target;
    instant deadline;  ///< an election timeout after it began; then the leader goes on
    /// Nobody asked for this transfer: this leader prefers the target, which has a higher priority.
    /// The target holds a pre-vote before it campaigns.
    bool ask_first = false;
    friend bool operator==(transfer_order const&, transfer_order const&) = default;
};

/// The backoff of a preferred node: this leader tried to hand over to it, and it did not take over.
/// Or that of this node itself: as leader it gave its office away since its own work stood still.
struct backoff {
    member_id target;  ///< whom it is about
    instant until;     ///< it is not tried again before
    duration wait{};   ///< how long this backoff is; the next one is twice as long
    friend bool operator==(backoff const&, backoff const&) = default;
};

/// A read that this follower asked of its leader and that is not answered yet.
struct asked_read {
    std::uint64_t token = 0;
    instant expires;  ///< then it fails: question or answer was lost
    friend bool operator==(asked_read const&, asked_read const&) = default;
};

/// Entries that a leader appended and handed to its disk, and that are not durable yet.
struct unsynced_append {
    sequence after;  ///< they are durable when this write is
    log_index last;  ///< the last of them
    friend bool operator==(unsynced_append const&, unsynced_append const&) = default;
};

/// How much of the log the disk holds. The core notes where the log ends, and when the disk has all
/// that was asked for by then, it holds the log up to there.
struct stored_log {
    log_index last;        ///< the disk holds the log up to here
    unsynced_append next;  ///< what it will hold then
    friend bool operator==(stored_log const&, stored_log const&) = default;
};

/// The snapshot that this node receives.
struct incoming_snapshot {
    snapshot_id what;
    std::uint64_t done = 0;  ///< see messages::snapshot_reply
    std::uint64_t of = 0;
    instant moved;           ///< when `done` last rose
    message offer;           ///< the newest one, of whatever snapshot; its sender hears of the end
    term_history terms{};    ///< of `what`
    std::uint64_t lost = 0;  ///< the part of `done` and `of` that failed attempts have received
    std::uint8_t attempts = 1;
    friend bool operator==(incoming_snapshot const&, incoming_snapshot const&) = default;
};

/// All that one node's protocol knows: a regular value. `Rules`: see rules.hpp.
template <class Rules>
struct state {
    core_options options;  ///< valid, see validate(); never changes
    member_id self;        ///< never changes
    start_number start;    ///< of this run of the node; never changes
    /// The term never falls, and a vote in a term never changes. The disk may not have it yet.
    quorate::ballot ballot;
    log_view<typename Rules::quorum> log;     ///< as asked of the disk, which may be behind
    electors<typename Rules::quorum> voters;  ///< of the newest configuration in the log
    log_index voters_from;                    ///< the index of that configuration; 0 if none
    member_number number;  ///< this node's own; none if no configuration in the log has it
    bool began = false;    ///< it is a member of the log's first configuration (log_view)
    /// Where this node arrived, as its disk says; `in_repair`: its log has lost entries. None: a
    /// leader has not said so yet, or only the beginning of the log shows it (Z67).
    log_index joined;
    log_index commit;   ///< base <= commit <= last; never falls
    stored_log stored;  ///< how much of the log is durable here
    /// The commit index of an earlier run. It only protects entries; they are applied when a leader
    /// has confirmed them (rule: committed-entries-stay).
    log_index stored_commit;
    /// The newest snapshot of this node, if any; base <= its index <= commit. A leader offers it.
    snapshot_id snapshot;
    on_demand<incoming_snapshot> incoming;
    on_demand<term_history> compacted_terms;  ///< up to the log's base; they are not stored
    std::variant<follower, candidate, leader> office;  ///< the role, and what only this role knows
    /// Counts the pre-votes and votes of this run; answers repeat it, so none counts for another
    /// one.
    std::uint64_t campaigns = 0;
    on_demand<transfer_order> transfer;  ///< may outlive the office (transfer_order)
    /// An order brings its own code, so that a program that gives none does not compile it.
    struct running_fallback : fallback_order<typename Rules::quorum> {
        void (*advance)(state&, effects&) = nullptr;
    };
    /// From an operator's order until the driver has taken its result (fallback.hpp).
    on_demand<running_fallback> fallback;
    std::vector<backoff> backoffs;   ///< at most one for each node
    core::ledger ledger;             ///< what the disk was asked, and what waits for it
    ring<unsynced_append> unsynced;  ///< of a leader, both fields ascending; else meaningless
    ring<asked_read> asked_reads;    ///< of a follower; ascending by `expires`
    std::uint64_t random = 0;        ///< of the generator of election timeouts
    instant now;                     ///< of the input that came last
    instant election_at;             ///< when a node that does not lead campaigns
    std::optional<work> disk;        ///< none: everything asked of the disk is durable
    log_index applied;               ///< how far the machine of this node has come
    messages::state_report saved;    ///< what the machine has saved last, for the leader
    bool declines = false;           ///< see raft::decline_office()
    bool serves_nobody = false;      ///< likewise
    bool awaits_skip = false;        ///< see start_state
    bool is_full = false;  ///< of a follower: its disk is full, so its leader may hold entries back
    /// A committed entry at which this node was no member, as a voter said or as it knew as the
    /// leader. A leader's message clears it, because leaders send only to members.
    log_id removed;
    log_index leaders_commit;  ///< the highest commit index in a leader's append or offer
    core::leader_link leader_link;
    /// A leader's append, heartbeat or snapshot offer clears it.
    on_demand<core::failover> failover;
    std::vector<suspicion> suspicions;  ///< at most one for each leader
    /// When a restarted node asks for pre-votes early (restart.hpp); `instant::max()` until a peer
    /// has answered. Set only while the first election timer of this run is running.
    std::optional<instant> restart_vote_at;
    [[no_unique_address]] lease_notes_of<Rules> leases;
    [[no_unique_address]] rest_state_of<Rules> rest;

    friend bool operator==(state const&, state const&) = default;

    term current_term() const { return ballot.term; }
    /// No correct leader has another entry at this index, or before it.
    log_index known_commit() const { return std::max(commit, stored_commit); }
    /// The node follows as a follower, or in a pre-vote that its leader wanted; null otherwise.
    follower const* following() const {
        if (auto const* f = std::get_if<follower>(&office)) return f;
        auto const* c = std::get_if<candidate>(&office);
        return c && c->follows ? &*c->follows : nullptr;
    }
    bool is_self(std::size_t position) const { return voters.members()[position] == self; }
    /// Whether this node campaigns, or leads, by a fallback order.
    bool campaigns_to_fall_back() const {
        return fallback &&
               fallback->at() == fallback_order<typename Rules::quorum>::phase::campaigning;
    }
    bool is_falling_back() const {
        return fallback && fallback->at() == fallback_order<typename Rules::quorum>::phase::leading;
    }
    /// After a pause of the process, an acknowledgement may come before the timer ends the order.
    bool counts_election_quorums() const {
        return is_falling_back() && !fallback->has_expired(now);
    }
    /// Like `voters.commits` and `voters.commit_value`, but a leader that falls back also counts
    /// election quorums (rule: election-quorums-commit). Reads must not use these.
    template <class Pred>
    bool can_commit(Pred pred) const {
        return voters.commits(pred) || (counts_election_quorums() && voters.elects(pred));
    }
    template <class Value>
    std::uint64_t committable(Value value_of) const {
        auto const value = voters.commit_value(value_of);
        return counts_election_quorums() ? voters.elect_value(value_of, value) : value;
    }
    /// The priority of the member at this position, by the newest configuration.
    std::uint8_t priority(std::size_t position) const {
        auto const* m = log.configuration()->value.find(voters.members()[position]);
        return m ? m->priority : std::uint8_t{0};
    }
    /// Does this node know a committed configuration, the newest one, in which it has no vote?
    /// Then, unless it votes in the target, it does not campaign, nor lead any longer than it must.
    /// As long as it does not know, it campaigns: others may need what only this log has
    /// (rule: outsiders-campaign; Z60).
    bool is_retired() const { return !voters.is_voter(self) && voters_from <= commit; }
    /// Whether this node votes in the target of an unfinished change. Another log may already hold
    /// the step that gives it the vote. If this log is newer, the owner of that log cannot win, yet
    /// may refuse every other voter (rule: new-voters-campaign).
    bool votes_in_target() const {
        auto const* newest = log.configuration();
        return newest && newest->value.target && newest->value.target->is_voter(self);
    }
    /// The log id of the newest configuration; {0, 0} if there is none. The log may not hold that
    /// entry any more, and so not know its term, so the configuration itself says it
    /// (rule: base-keeps-its-configuration).
    log_id configuration_id() const {
        auto const* newest = log.configuration();
        return newest ? newest->at : log_id{};
    }
    /// Whether this node was told that it is no member any more, or has committed that as the
    /// leader. A follower's log proves nothing, because a later entry may add it again
    /// (rule: removed-node-is-told).
    bool is_removed() const {
        if (removed.index && configuration_id() <= removed) return true;
        return std::holds_alternative<leader>(office) && voters_from <= commit &&
               !voters.position(self);
    }
    /// Has this node arrived? A node that joins reads its way through the log, and a configuration
    /// that is history to the others is the newest one to it. By such a configuration it could
    /// elect itself, so it must not campaign until a leader has told it that it has arrived
    /// (rule: arrived-before-campaign; Z39).
    bool has_arrived() const { return !is_repairing() && (joined || began); }
    /// Has the disk of this node lost entries, which it may have acknowledged (repair.hpp)?
    bool is_repairing() const { return joined == in_repair; }
    /// What its replies say of that.
    start_number repairs() const { return is_repairing() ? start : start_number{}; }
    /// May this node ask for pre-votes? It must have been a member, it must not know that it was
    /// removed, and there must be a next term. Who may not campaign asks all the same: it hears if
    /// it was removed (rule: removed-node-is-told).
    bool may_ask() const {
        if (is_removed() || awaits_skip) return false;
        // Compaction may have dropped all configurations that had this node.
        return number ? next_term() <= term_max : joined && joined < voters_from;
    }
    /// It must also have arrived, not know that it neither has a vote nor is getting one, and be no
    /// witness (rule: witness-never-leads).
    bool may_campaign() const {
        return number && may_ask() && has_arrived() && (!is_retired() || votes_in_target()) &&
               !is_witness(self.store);
    }
    /// The term in which this node campaigns next. Precondition: it has a number.
    term next_term() const {
        assert(number);
        return Rules::terms::next(ballot.term, number);
    }
};

/// A leader knows nothing of a member that it follows from now on: answers to an earlier session do
/// not count (Z19).
template <class Rules>
peer new_peer(state<Rules> const& s, leader& l) {
    l.newest_session = next(l.newest_session);
    return peer::fresh(l.newest_session, next(s.log.last_index()));
}

/// The position of a member. Precondition: `p` is one of `l.peers`.
inline std::size_t position_of(leader const& l, peer const& p) {
    assert(l.peers.data() <= &p && &p < l.peers.data() + l.peers.size());
    return static_cast<std::size_t>(&p - l.peers.data());
}

/// A leader keeps one `peer` per member, by position, and a candidate one answer. When the
/// configuration changes, each of them moves to its member's new position. A member that was not in
/// the configuration before starts with nothing known of it: it is new, its store was wiped, or it
/// was away.
template <class Rules>
void reseat(state<Rules>& s, electors<typename Rules::quorum> const& before) {
    auto const move_all = [&](auto& values, auto make_fresh) {
        auto old = std::exchange(values, {});
        for (member_id who : s.voters.members()) {
            auto const at = before.position(who);
            values.push_back(at ? std::move(old[*at]) : make_fresh());
        }
    };
    if (auto* l = std::get_if<leader>(&s.office)) {
        move_all(l->peers, [&] { return new_peer(s, *l); });
        l->match_gate = l->round_gate = {};
        if (s.voters.has_witness()) l->leaning.get_or_make(s.now);
        else l->leaning.reset();
    }
    if (auto* c = std::get_if<candidate>(&s.office))
        move_all(c->answers, [] { return candidate::answer::none; });
}

/// Makes the newest configuration in the log effective, and all that follows from it.
template <class Rules>
void renew_voters(state<Rules>& s, effects& out) {
    auto const* newest = s.log.configuration();
    using electors_type = electors<typename Rules::quorum>;
    auto const before =
        std::exchange(s.voters, newest ? electors_type{newest->value} : electors_type{});
    s.voters_from = newest ? newest->at.index : log_index{};
    s.number = s.log.number_of(s.self);
    s.began = s.log.began_with(s.self);
    reseat(s, before);
    out.configuration_changed = true;
}

/// The same if the log grew or was cut. A configuration is effective when appended and gone when
/// cut off, so this is called after both (rule: newest-configuration-decides; Z36). It tells
/// configurations apart by their index. So it must be called between a cut and the next append,
/// which may put another configuration at the same index.
template <class Rules>
void refresh_voters(state<Rules>& s, effects& out) {
    auto const* newest = s.log.configuration();
    auto const from = newest ? newest->at.index : log_index{};
    if (from == s.voters_from) return;
    renew_voters(s, out);
}

/// A message from this node, in its current term.
template <class Rules, class Body>
message request(state<Rules> const& s, member_id to, Body body) {
    return {s.self, to, s.ballot.term, s.start, std::move(body)};
}

/// The reply to a message. It repeats the term and start number of its request, so that the asker
/// can tell what it answers (rule: answer-names-its-request).
template <class Rules, class Body>
message reply(state<Rules> const& s, message const& to, Body body) {
    return {s.self, to.from, to.term, to.start, std::move(body)};
}

/// Asks the disk for a write, as the next one of the one stream (rule: one-write-stream).
template <class Rules, class Write>
void ask_write(state<Rules>& s, effects& out, Write what) {
    if (!s.disk) s.disk = work{s.now, s.log.last_index()};
    // Not a move of the whole variant: with -O3 g++ 12 takes its other alternatives for used.
    auto& w = out.writes.emplace_back();
    w.number = s.ledger.issue();
    w.what = std::move(what);
}

/// Asks the disk for the ballot. A term and a vote that are decided within one input are one
/// record.
template <class Rules>
void ask_save_ballot(state<Rules>& s, effects& out) {
    if (!out.writes.empty())
        if (auto* last = std::get_if<writes::save_ballot>(&out.writes.back().what)) {
            last->ballot = s.ballot;
            return;
        }
    ask_write(s, out, writes::save_ballot{s.ballot});
}

/// Sends a promise now if everything asked of the disk is durable, and otherwise once it is
/// (rule: promise-after-durable). A promise to this node itself always goes by way of the ledger.
template <class Rules>
void promise(state<Rules>& s, message m, effects& out) {
    if (s.ledger.all_durable() && m.to != s.self) out.messages.push_back(std::move(m));
    else s.ledger.hold(std::move(m));
}

/// A configuration as the log and a snapshot have it.
template <class Rules>
shared_bytes payload_of(membership::configuration<typename Rules::quorum> const& c) {
    writer payload;
    membership::encode(payload, c, Rules::terms::name);
    return shared_bytes::copy_of(payload.view());
}

/// Lets the election timer run for a random time in [election_timeout, 2 * election_timeout), and
/// for `longer`. With equal times nodes would campaign together and split the votes (Raft 5.2).
template <class Rules>
void reset_election_timer(state<Rules>& s, duration longer = {}) {
    auto const span = static_cast<std::uint64_t>(s.options.election_timeout.count());
    auto const extra = static_cast<duration::rep>(codecs::splitmix64(s.random) % span);
    s.election_at = s.now + s.options.election_timeout + duration{extra} + longer;
    s.restart_vote_at.reset();
}

}  // namespace quorate::inline v1::core

#endif
