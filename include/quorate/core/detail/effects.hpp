// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_EFFECTS_HPP
#define QUORATE_CORE_DETAIL_EFFECTS_HPP

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <optional>
#include <quorate/entry.hpp>
#include <quorate/errc.hpp>
#include <quorate/message.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <variant>

/// What the core asks for, as plain data. The driver obeys in the order in which the members of
/// `effects` stand.
namespace quorate::inline v1::core {

/// Numbers the writes that a core asks for: "durable up to s" means all of them up to s.
using sequence = strong_number<struct sequence_tag>;

constexpr sequence next(sequence s) { return {s.value + 1}; }

/// The writes of the one persistence stream (rule: one-write-stream). They are numbered 1, 2, 3,
/// ... in the order in which they are asked for; `raft::durable(s)` covers all up to s.
namespace writes {
/// Save the term and the vote in it.
struct save_ballot {
    quorate::ballot ballot;
};
/// Drop the entries behind `last`. This is a record in the stream, never a cut of a file, which
/// could take along a ballot that was written behind those entries
/// (rule: truncation-is-a-record; Z58).
struct truncate_after {
    log_index last;
};
/// Whose bytes the entries are.
enum class entry_source : std::uint8_t {
    proposals,  ///< the commands just proposed, to be sealed with the leader's term
    message,    ///< the last entries of the message that is being received, as they came
};
/// Append entries [first, first + count).
struct append_entries {
    log_index first;
    std::uint32_t count = 0;
    quorate::term term;
    entry_source from = entry_source::proposals;
};
/// Append the blank entry of a new leader (Raft 8).
struct append_blank {
    log_id id;
};
/// Append the configuration with which a node bootstraps, or the next step of a change.
struct append_configuration {
    log_id id;
    shared_bytes payload;  ///< as membership::encode wrote it
};
/// Note that this node has arrived, for good. A node that forgot this would wait for a leader, and
/// where all nodes wait there is never one (rule: arrived-before-campaign; Z67).
struct save_joined {
    log_index at;
};
/// Forget the entries up to base.at, which a durable snapshot stands for.
struct compact_to {
    log_base base;
};
/// Drop all entries, and begin the log anew behind base.at: a snapshot was installed.
struct reset_to {
    log_base base;
};
}  // namespace writes

/// One write with its number in the stream.
struct numbered_write {
    sequence number;
    std::variant<writes::save_ballot, writes::truncate_after, writes::append_entries,
                 writes::append_blank, writes::append_configuration, writes::save_joined,
                 writes::compact_to, writes::reset_to>
        what;
};

/// "Fetch entries from `first` on for this follower, as many as fit, and call `raft::loaded`." The
/// core does not know the sizes of entries, so the store decides how many fit.
struct load_request {
    member_id to;
    /// The term in which this node asks as leader. If it leads again later, its log may be another
    /// one, and it drops the answer.
    quorate::term term;
    messages::session_number session;
    log_index first;
    std::uint32_t entries_max = 0;
    std::uint64_t bytes_max = 0;  ///< at least one entry is loaded even if it is larger
    friend bool operator==(load_request const&, load_request const&) = default;
};

/// "Fetch this snapshot from this member, load it into a fresh machine, and call
/// `raft::installed`." The same request again means: it has not moved for a while, so go on with it
/// or begin anew. Another one replaces it.
struct fetch_request {
    member_id from;
    snapshot_id what;
    friend bool operator==(fetch_request const&, fetch_request const&) = default;
};

/// The read that was asked for under `token` may run once `index` is applied; or, if `error` is not
/// `ok`, it failed.
struct read_released {
    std::uint64_t token = 0;
    errc error = errc::ok;
    log_index index;
    friend bool operator==(read_released const&, read_released const&) = default;
};

/// A leader's message and what this node holds exclude each other, so one of the two has lost
/// something. The node stops: to go on would hide the loss (rule: contradiction-stops-the-node).
struct contradiction {
    enum class kind : std::uint8_t {
        two_leaders,      ///< it leads a term that another node leads
        committed_entry,  ///< it has another entry where one is committed here
        lost_entries,     ///< this store acknowledged entries to it and does not hold them
    };
    kind what = kind::two_leaders;
    member_id leader;
    log_index index;  ///< of the entry, or of the last one acknowledged
    friend bool operator==(contradiction const&, contradiction const&) = default;
};

/// How a change of the membership ended: `ok`; catch_up_failed, if `who`, a new voter, did not
/// catch up, so that the voters are those of before; or outcome_unknown, if this node leads no
/// more.
struct change_end {
    errc why = errc::ok;
    member_id who{};
    friend bool operator==(change_end const&, change_end const&) = default;
};

/// What a member's machine has saved.
struct saved_by {
    member_id who;
    messages::state_report what;
    friend bool operator==(saved_by const&, saved_by const&) = default;
};

/// What one input, or a batch of inputs, asks for.
struct effects {
    /// 1. Stage these, in order, for the disk.
    boost::container::small_vector<numbered_write, 4> writes;
    /// 2. Send these now. What they promise is durable already; the core holds the others back.
    boost::container::small_vector<message, 8> messages;
    /// 3. Fetch these entries and send them. This need not wait for this node's own disk.
    boost::container::small_vector<load_request, 8> loads;
    /// 4. Answer these reads when their index is applied.
    boost::container::small_vector<read_released, 4> reads;
    /// 5. Fetch this snapshot.
    std::optional<fetch_request> fetch;
    /// 6. Role, term or leader changed: ask the core what they are.
    bool office_changed = false;
    /// 7. Another configuration is the newest in the log now: appended, or uncovered by a cut.
    bool configuration_changed = false;
    /// 8. A transfer of leadership by this node ended, with `ok` if its target leads. A user asked
    /// for it, or this node began it on its own.
    std::optional<errc> transfer_ended;
    /// 9. A change of the membership that was asked for here ended.
    std::optional<change_end> change_ended;
    /// 10. A member tells its leader of another state than before: compare it with those of others.
    std::optional<saved_by> saved;
    /// 11. A fallback order ended: take its result from the core.
    bool fallback_ended = false;
    /// A follower should know a higher commit index, and there was no entry to send it with: call
    /// `replicate` again soon.
    bool commit_waits = false;
    /// If not `ok`, the data contradicts itself: stop this node and say why. Nothing else in here
    /// is valid then, except `shown`.
    errc fatal = errc::ok;
    contradiction shown{};  ///< only if `fatal` is set: what contradicts what

    /// Stops the node.
    void stop(contradiction const& c) {
        fatal = errc::log_conflict;
        shown = c;
    }

    void clear() {
        writes.clear();
        messages.clear();
        loads.clear();
        reads.clear();
        fetch.reset();
        office_changed = configuration_changed = commit_waits = fallback_ended = false;
        transfer_ended.reset();
        change_ended.reset();
        saved.reset();
        fatal = errc::ok;
    }
};

}  // namespace quorate::inline v1::core

#endif
