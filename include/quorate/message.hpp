// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MESSAGE_HPP
#define QUORATE_MESSAGE_HPP

#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/types.hpp>
#include <variant>

/// The closed set of messages between nodes, as plain structs and one variant. Entries, commands
/// and results are not in them: they travel beside a message, as bytes that the core never sees
/// (`parcel` in transport.hpp).
///
/// Every reply repeats what identifies its request: in the header the request's term and the start
/// number of the node that asked, and in the body the session, round or number. It also says the
/// replier's own term. A reply to another start, term or session is dropped whole and never
/// corrected: what it says was true of something else
/// (rule: answer-names-its-request; Z17-Z19, Z28, Z43, Z65).
namespace quorate::inline v1::messages {

/// Numbers the replication sessions of one leader. A session begins each time the leader follows a
/// peer anew; answers to an earlier one are not true of it (rule: answer-names-its-request; Z19).
using session_number = strong_number<struct session_number_tag>;

constexpr session_number next(session_number s) { return {s.value + 1}; }

/// "Would you vote for me in header.term?" This changes nothing at the voter (thesis 9.6).
struct pre_vote {
    log_id last;              ///< the end of the sender's log
    std::uint64_t round = 0;  ///< counts the sender's campaigns in this run of it
    bool transfer = false;    ///< the sender's leader wants to know
    friend bool operator==(pre_vote const&, pre_vote const&) = default;
};

/// RequestVote (Raft 5.2). It promises nothing, so it leaves before the candidate's own vote is
/// durable.
struct vote {
    log_id last;
    std::uint64_t round = 0;
    /// The leader asked for this campaign. So a voter grants its vote although it hears of that
    /// leader (rule: transfer-passes-stickiness; Z32).
    bool transfer = false;
    friend bool operator==(vote const&, vote const&) = default;
};

/// Answers a vote or a pre_vote.
struct vote_reply {
    term voter_term;          ///< the voter's own; the asker learns it if it is higher
    std::uint64_t round = 0;  ///< as in the request
    bool pre = false;         ///< this answers a pre_vote
    bool granted = false;
    /// Where a committed configuration stands that does not have the asker; none if the voter knows
    /// none (rule: removed-node-is-told; Z75).
    log_id removed{};
    friend bool operator==(vote_reply const&, vote_reply const&) = default;
};

/// Up to where a member that repairs its log must agree with this leader before it may vote again:
/// the end of the leader's log when it heard of the repair (rule: lost-log-has-no-vote).
struct repair_goal {
    start_number of;  ///< of that member, as it said; none: it repairs nothing
    log_index upto;
    friend bool operator==(repair_goal const&, repair_goal const&) = default;
};

/// AppendEntries (Raft 5.3) with `count` entries behind `prev`. With none it only asks whether the
/// logs agree up to `prev`.
struct append {
    session_number session;
    std::uint64_t number = 0;  ///< of this request within the session
    log_id prev;
    std::uint32_t count = 0;
    log_index commit;  ///< the leader's
    repair_goal repair{};
    friend bool operator==(append const&, append const&) = default;
};

/// Answers an append; an acceptance leaves only when the entries are durable. It counts what this
/// one request brought (rule: ack-counts-this-request), and says when the log has arrived, so that
/// its sender may vote (rule: vote-after-arrival).
struct append_reply {
    session_number session;
    std::uint64_t number = 0;
    term follower_term;
    bool accepted = false;
    log_index matched;  ///< accepted: prev + count of that request, never "my last index" (Z17)
    /// rejected: the last entry here that may still agree. The leader looks there next; it is never
    /// a match (Z18). accepted: `lazy_hint` or none.
    log_id hint;
    /// accepted: the follower has arrived, durably, so it may campaign (Z67).
    bool arrived = false;
    start_number repairs{};  ///< the follower's, if it repairs its log

    /// Nobody reads at the follower, so it needs no message that only has a new commit index.
    static constexpr log_id lazy_hint{{}, {1}};

    friend bool operator==(append_reply const&, append_reply const&) = default;
};

/// Says who leads. Its answer does not wait for the disk; otherwise a slow disk would cost the
/// leader its office.
struct heartbeat {
    session_number session;
    std::uint64_t round = 0;  ///< the leader's newest read round; the leader numbers them (Z43)
    log_index commit;         ///< min(commit, what this follower is known to hold) (Z16)
    bool rests = false;       ///< the group is idle, so the next heartbeat may take long
    friend bool operator==(heartbeat const&, heartbeat const&) = default;
};

/// What a machine had saved: two members that say the same entry have the same digest. Nothing as
/// long as nobody compares them.
struct state_report {
    log_index at;               ///< the last entry in it; none: nothing is said
    std::uint32_t version = 0;  ///< of the bytes that the machine writes: others have others
    std::uint64_t digest = 0;
    friend bool operator==(state_report const&, state_report const&) = default;
};

/// Answers a heartbeat.
struct heartbeat_reply {
    session_number session;
    std::uint64_t round = 0;
    term follower_term;
    log_index applied;  ///< how far the follower's machine has come
    /// Its own work stood still a short while ago, so it would not take an office that is offered
    /// to it (rule: stalled-leader-offers-office).
    bool declines = false;
    start_number repairs{};  ///< the follower's, if it repairs its log
    state_report state{};
    friend bool operator==(heartbeat_reply const&, heartbeat_reply const&) = default;
};

/// Offers a snapshot to a follower that lacks entries which the leader's log does not hold any
/// more. A follower that holds this much of the log already answers with an append_reply.
struct snapshot_offer {
    session_number session;
    std::uint64_t number = 0;  ///< of this request within the session, counted with the appends
    snapshot_id snapshot;
    log_index commit;  ///< the leader's
    friend bool operator==(snapshot_offer const&, snapshot_offer const&) = default;
};

/// Answers a snapshot_offer: this follower receives a snapshot, perhaps another one. It promises
/// nothing.
struct snapshot_reply {
    session_number session;
    term follower_term;
    log_id at;               ///< of the snapshot that it receives; none if it receives none
    std::uint64_t done = 0;  ///< so much of it is received and loaded ...
    std::uint64_t of = 0;    ///< ... of so much
    friend bool operator==(snapshot_reply const&, snapshot_reply const&) = default;
};

/// Asks for a chunk of a snapshot. Who receives a snapshot pulls it, a few chunks ahead, so it sets
/// the pace, and what was lost is asked for again. Any node that has the snapshot may answer.
struct chunk_request {
    snapshot_id snapshot;
    /// The first one has 0. The number behind the last chunk asks for the head of the snapshot.
    std::uint32_t number = 0;
    friend bool operator==(chunk_request const&, chunk_request const&) = default;
};

/// Answers a chunk_request. The bytes travel beside it.
struct chunk_reply {
    snapshot_id snapshot;
    std::uint32_t number = 0;    ///< as in the request
    std::uint32_t checksum = 0;  ///< CRC-32C of the bytes
    errc error = errc::ok;       ///< why there are no bytes: the snapshot is gone, or damaged
    friend bool operator==(chunk_reply const&, chunk_reply const&) = default;
};

/// Leadership transfer (thesis 3.10): the receiver is to campaign now, without a pre-vote.
struct timeout_now {
    /// With a pre-vote all the same. The leader only prefers the receiver, and a campaign that
    /// fails would cost the cluster a leader for nothing (rule: preferred-asks-first).
    bool ask_first = false;
    /// The last entry for which the leader reads by itself no more; none: it never did.
    log_id given_up{};
    friend bool operator==(timeout_now const&, timeout_now const&) = default;
};

/// A follower asks for a read index (thesis 6.4), for all the reads that it has gathered.
struct read_index {
    std::uint64_t number = 0;  ///< rises within a run of the sender
    friend bool operator==(read_index const&, read_index const&) = default;
};

/// Answers a read_index.
struct read_index_reply {
    std::uint64_t number = 0;
    errc error = errc::ok;
    log_index index;  ///< valid if error is ok: the reads may run once this is applied
    friend bool operator==(read_index_reply const&, read_index_reply const&) = default;
};

/// A write that a follower passes on to its leader, once. The command travels beside it.
/// header.term is the leader's term that the write is meant for. `number` rises within a run of the
/// sender, and the leader notes it before it decides. Otherwise a duplicate could be accepted after
/// the first one was refused (rule: forward-decided-once; Z62).
struct forward {
    std::uint64_t number = 0;
    friend bool operator==(forward const&, forward const&) = default;
};

/// Answers a forward. `ok`: the write was applied, and its result travels beside.
/// `outcome_unknown`: nobody knows. Anything else: the write was certainly not appended.
struct forward_reply {
    std::uint64_t number = 0;
    errc error = errc::ok;
    log_index at{};  ///< ok: of its entry
    friend bool operator==(forward_reply const&, forward_reply const&) = default;
};

}  // namespace quorate::inline v1::messages

namespace quorate::inline v1 {

/// One message between two nodes.
struct message {
    member_id from;
    member_id to;        ///< which store is meant; another store of that id drops the message
    quorate::term term;  ///< of the request; a reply repeats it
    start_number start;  ///< a request: the sender's; a reply: the requester's, repeated
    std::variant<messages::pre_vote, messages::vote, messages::vote_reply, messages::append,
                 messages::append_reply, messages::heartbeat, messages::heartbeat_reply,
                 messages::timeout_now, messages::read_index, messages::read_index_reply,
                 messages::forward, messages::forward_reply, messages::snapshot_offer,
                 messages::snapshot_reply, messages::chunk_request, messages::chunk_reply>
        body;

    /// Is it a forwarded write, or the answer to one? Only the node handles these.
    bool is_about_forwarding() const {
        return std::holds_alternative<messages::forward>(body) ||
               std::holds_alternative<messages::forward_reply>(body);
    }
    /// Does it ask for a chunk of a snapshot, or bring one? Only the node handles these, and a
    /// transport may have another way for them.
    bool is_about_chunk() const {
        return std::holds_alternative<messages::chunk_request>(body) ||
               std::holds_alternative<messages::chunk_reply>(body);
    }

    friend bool operator==(message const&, message const&) = default;
};

}  // namespace quorate::inline v1

#endif
