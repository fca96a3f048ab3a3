// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_NODE_HPP
#define QUORATE_RAW_NODE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/quorums/majority.hpp>
#include <quorate/raw/detail/discovery.hpp>
#include <quorate/raw/detail/io.hpp>
#include <quorate/raw/detail/protocol.hpp>
#include <quorate/raw/detail/state_feed.hpp>
#include <quorate/raw/options.hpp>
#include <quorate/raw/recovery.hpp>
#include <string>
#include <utility>
#include <variant>

namespace quorate::inline v1::raw {

/// Reaches private members, for the library and its tests.
struct access {
    static stored_log& log_of(raw_recovery& recovered) { return recovered.log_; }
    template <class Node>
    static auto const& protocol_of(Node const& node) {
        return node.protocol_;
    }
};

}  // namespace quorate::inline v1::raw

namespace quorate::inline v1 {

/// What `raw_node::flush` calls. Bytes are valid only during a call. Each function may call the
/// node's members, but must not move or destroy the node.
///
///     // Delivers the bytes to that node's `receive`. They may be lost, repeated or reordered.
///     void send(node_id to, bytes_view message);
///     // Appends a record; `durable` reports it later. Keys rise by one, also across restarts.
///     void store(std::uint64_t key, bytes_view record);
///     // Passes the durable records `first` to `last`, at most 64, to `loaded`, now or later.
///     // Records that were discarded meanwhile may be left out.
///     void load(std::uint64_t first, std::uint64_t last);
///     // Executes a committed command. Indexes rise, with gaps.
///     void apply(log_index index, bytes_view command);
///     // Ends an accepted request. After `outcome_unknown`, it may still take effect.
///     void completed(std::uint64_t tag, failure const& error);
///
/// For snapshots it has all of the following. Without them, the log is never compacted.
///
///     // Saves the state as it is now, with the header; `snapshot_saved` reports that later.
///     void save_snapshot(log_index index, bytes_view header);
///     // Copies the newest snapshot of that node; see `wants_snapshot`.
///     void fetch_snapshot(node_id from);
///     // Replaces the state by that snapshot. Returns its header, in any container of bytes.
///     std::string restore_snapshot(log_index index);
///     // The records before this key may be deleted, at any time and in any order.
///     void discard_before(std::uint64_t key);
///
/// A message may also be misdelivered, and reordering causes resends. `to` can be the node's own ID
/// after that member was replaced. With the default options, a message or record is smaller than 2
/// MiB. An empty header from `restore_snapshot` stops the node.
///
/// One `load` runs at a time. If each takes 5 ms and a record has one command, a member catches up
/// at 12,800 commands per second; under more load, it needs a snapshot.
template <class Io>
concept raw_io = raw::sends<Io> && raw::stores<Io> && raw::loads<Io> && raw::applies<Io> &&
                 raw::completes<Io> && (raw::with_snapshots<Io> || raw::without_snapshots<Io>);

/// One Raft node for a program with its own event loop (doc/raw_node.md), network and storage.
///
/// Give it inputs in any order, and then call `flush`, the only function that calls back into the
/// program. No order of calls is unsafe. `now` comes from one monotonic clock. The node copies the
/// bytes that it needs. It never blocks, and throws only if memory or the system's entropy is
/// exhausted; destroy it then. One thread uses it at a time. It can be moved, but not copied.
///
/// A *request* takes a tag of the caller's choice. If it returns an error, it was rejected and is
/// over. Otherwise `flush` calls `completed` with that tag exactly once, unless the node is
/// destroyed first. Each request can be rejected with `queue_full` or `not_running`.
///
/// Within 20 election timeouts after a burst, a node frees its spare buffers, down to 16 MiB for
/// the process.
template <class Quorum = majority, term_policy Terms = sequential_terms>
class raw_node {
    static_assert(check_quorum_system<Quorum>());
    static_assert(!quorums::lease_holder<Quorum>,
                  "raw_node: leases need a clock's guarantees; use quorate::node, or no lease");

public:
    /// A node with empty storage waits until it is bootstrapped or added. `seed` only varies the
    /// election timeouts, and may be the same at all nodes. With invalid options or storage, the
    /// node is stopped from the start, and stores nothing; see `error`.
    raw_node(raw_options options, raw_recovery recovered, std::uint64_t seed, instant now)
        : protocol_{std::move(options), raw::access::log_of(recovered), seed, now},
          feed_{protocol_, raw::access::log_of(recovered)} {}

    // ---- the loop

    /// Does the pending work through `io`, a `raw_io`, and returns `error()`. The work of one call
    /// is bounded, and `deadline` says if some is left. In a callback it does nothing. An exception
    /// from a callback stops the node, and passes through.
    template <class Io>
    [[nodiscard]] failure const& flush(Io& io) {
        raw::check_io<Io>();
        if (is_flushing_) return error();
        flush_scope scope{*this};
        protocol_.begin_flush();
        if constexpr (raw_io<Io>)
            for (int pass = 0; pass < passes_max && protocol_.take_wake(); ++pass) run_pass(io);
        protocol_.end_flush();
        scope.is_finished = true;
        return error();
    }

    /// When to call `tick` and `flush`, unless another input comes first. It may have passed. Only
    /// a stopped node returns `instant::max()`.
    instant deadline() const {
        return std::min(protocol_.deadline(), error() ? instant::max() : discovery_.deadline());
    }

    /// Runs the timers that are due. An early call does no harm.
    void tick(instant now) {
        if (!protocol_.advance(now) || protocol_.now() < protocol_.raft().deadline()) return;
        protocol_.step([&](auto& raft, auto& out) { raft.tick(protocol_.now(), out); });
    }

    /// Takes the bytes that a peer passed to `send`. Any other bytes are safe too. An error is for
    /// the program's log, and says why the message was dropped: frame_corrupt, wrong_version,
    /// wrong_cluster, wrong_policies, node_not_found (it is for another ID), wrong_identity (it is
    /// for another store), queue_full, or `error()`.
    failure receive(bytes_view message, instant now) {
        if (!protocol_.advance(now)) return error();
        raw::packet p;
        if (auto bad = raw::read_packet(message, p)) return bad;
        if (auto bad = raw::check_address(p, protocol_.envelope(), protocol_.raft().self())) {
            if (bad.code == errc::wrong_identity)
                discovery_.on_other_store(protocol_, p.message.from.id);
            return bad;
        }
        if (!p.probe) return protocol_.receive(p);
        discovery_.on_probe(protocol_, *p.probe, p.envelope.cluster);
        return {};
    }

    /// Reports that this record and all earlier ones would survive a power failure. An old key does
    /// nothing, and one that was never passed to `store` stops the node.
    void durable(std::uint64_t key, instant now) {
        if (protocol_.advance(now)) protocol_.durable(key);
    }

    /// Answers `load` with one record, in any order. A record that is no longer wanted is ignored,
    /// and a damaged one stops the node. An unanswered `load` is repeated every election timeout.
    void loaded(std::uint64_t key, bytes_view record) {
        if (protocol_.advance(protocol_.now())) protocol_.loaded(key, record);
    }

    /// Reports that a peer has closed its connection and refuses a new one. If it was the leader,
    /// the election does not wait for the timeout. A wrong report costs at most an election.
    void peer_down(node_id peer, instant now) {
        if (!protocol_.advance(now)) return;
        protocol_.step([&](auto& raft, auto& out) {
            raft.peer_hung_up(peer);
            raft.peer_down(peer, protocol_.now(), out);
        });
    }

    /// Stops the node permanently. Call it after a failed write or sync
    /// (rule: failed-sync-is-final). `flush` then only completes the open requests.
    void stop(failure why = {}) {
        protocol_.fail(why ? std::move(why) : failure{errc::not_running, "the node was stopped"});
    }

    // ---- requests

    /// Creates a cluster, unless this node has one. That takes an election timeout, and then waits
    /// until all members answer that they have none. Any or all of the voters may call it. It
    /// completes when this node knows that its cluster has committed an entry.
    /// After `raw_recovery::import_state` or `recover_from_lost_quorum`, that node must call it. It
    /// then saves a snapshot; if that fails, `request_snapshot` repeats it.
    /// Errors, after which the node keeps running: wrong_cluster (the others have one without this
    /// store), membership_changed (the list is too old to protect a wiped node),
    /// configuration_invalid, option_invalid, change_in_progress.
    [[nodiscard]] failure bootstrap(raw_membership<Quorum> const& members, std::uint64_t tag,
                                    instant now) {
        if (auto bad = admit(now)) return bad;
        return discovery_.bootstrap(protocol_, members, tag);
    }

    /// Appends a command at the leader. It completes right after its `apply`, or with
    /// `outcome_unknown` if this node stops leading first.
    /// Rejections: no_leader, not_leader, transfer_in_progress, command_too_large.
    [[nodiscard]] failure propose(bytes_view command, std::uint64_t tag, instant now) {
        if (protocol_.options().command_bytes_max < command.size())
            return {errc::command_too_large, "split the command, or raise command_bytes_max"};
        auto why = protocol_.admit(now);
        if (why == errc::ok) why = protocol_.propose(command, tag);
        return why == errc::ok ? failure{} : raw::request_error(why);
    }

    /// A linearizable read, at any member. It completes when the state includes every write that
    /// had completed before this call. Errors: no_leader, leadership_lost, queue_full.
    [[nodiscard]] failure read(std::uint64_t tag, instant now) {
        if (auto bad = admit(now)) return bad;
        if (!leader()) return raw::request_error(errc::no_leader);
        protocol_.requests().add_read(tag);
        return {};
    }

    /// Changes to any other members and quorum system, at the leader. All new members, and a quorum
    /// of the new system, must answer within three election timeouts. Members catch up before they
    /// vote. It completes when the last step is committed. Errors: no_leader, not_leader,
    /// leader_not_ready, leadership_lost, change_in_progress, transfer_in_progress,
    /// configuration_invalid, node_not_found, wrong_cluster, catch_up_failed, outcome_unknown.
    [[nodiscard]] failure change_membership(raw_membership<Quorum> const& members,
                                            std::uint64_t tag, instant now) {
        if (auto bad = admit(now)) return bad;
        return discovery_.change(protocol_, members, {}, tag);
    }

    /// Admits a member again after it has lost its storage. Replaces a member's store by the one
    /// that now answers under its ID. If that store is the member already, it succeeds without a
    /// change. Otherwise it is like `change_membership`, with the further error unknown_node.
    [[nodiscard]] failure replace_member(node_id id, std::uint64_t tag, instant now) {
        if (auto bad = admit(now)) return bad;
        if (!id) return raw::request_error(errc::unknown_node);
        return discovery_.change(protocol_, membership(), id, tag);
    }

    /// Makes `system` the quorum system although only an election quorum answers. Members outside
    /// it become learners. Call it at a voter with the newest log. It completes and fails as
    /// `node::async_fall_back` does (doc/site_loss.md), and cannot be cancelled.
    [[nodiscard]] failure fall_back(Quorum const& system, std::uint64_t tag, instant now) {
        auto bad = admit(now);
        if (!bad)
            protocol_.step([&](auto& raft, auto& out) {
                bad = raft.fall_back(system, protocol_.now(), out);
                if (!bad) protocol_.requests().fallback = tag;
            });
        return bad;
    }

    /// Makes that voter the leader; ID 0 chooses the best one. It completes within an election
    /// timeout. Errors: not_leader, unknown_node, transfer_in_progress, transfer_failed,
    /// leadership_lost. The voter may still take over after the last two.
    [[nodiscard]] failure transfer_leadership(node_id to, std::uint64_t tag, instant now) {
        if (auto bad = admit(now)) return bad;
        auto why = errc::ok;
        protocol_.step([&](auto& raft, auto& out) {
            why = raft.transfer(to, protocol_.now(), out);
            if (why == errc::ok) protocol_.requests().transfer = tag;
        });
        return raw::request_error(why);
    }

    // ---- the state and its snapshots

    /// Until `resume_applying`, no callback uses the state, and no proposal or read succeeds.
    /// Called in `apply` or `restore_snapshot`, it lets that call's work finish later.
    void pause_applying() { feed_.pause(true); }
    void resume_applying() {
        feed_.pause(false);
        protocol_.wake();
    }

    /// Makes `flush` call `save_snapshot`. The call is made once at least one entry has been
    /// applied.
    void request_snapshot() {
        feed_.request_snapshot();
        protocol_.wake();
    }

    /// Tests whether a fetched snapshot should be stored. Returns the index of a fetched snapshot,
    /// if it should be stored and passed to `snapshot_saved`. Returns nothing if its header is
    /// damaged, foreign, or not newer than this node's.
    std::optional<log_index> wants_snapshot(bytes_view header) const {
        raw::snapshot_header h;
        bool const is_usable = !error() && protocol_.log().is_identity_durable() &&
                               !raw::read_snapshot_header(header, h) && !feed_.check(protocol_, h);
        if (!is_usable || h.base.at.index == feed_.snapshot()) return std::nullopt;
        return h.base.at.index;
    }

    /// Reports how many bytes of the snapshot the current fetch has received in total. If they do
    /// not rise for three election timeouts, `fetch_snapshot` is called again. The leader stops
    /// waiting after ten in which no attempt has got further than the earlier ones.
    void snapshot_progress(std::uint64_t total, instant now) {
        if (protocol_.advance(now)) protocol_.fetched(total);
    }

    /// Reports that a saved or fetched snapshot is durable. Afterwards, the snapshots before
    /// `status().snapshot` may be deleted, once nobody reads them. Errors: log_cut (there is a
    /// newer one), store_foreign, store_corrupt, store_version, configuration_invalid, or
    /// `error()`.
    failure snapshot_saved(bytes_view header, instant now) {
        if (!protocol_.advance(now)) return error();
        raw::snapshot_header h;
        if (auto bad = raw::read_snapshot_header(header, h)) return bad;
        return feed_.adopt(protocol_, h);
    }

    // ---- questions

    /// Returns the reason why the node has stopped, or success while it runs. The reference is
    /// valid for the node's lifetime.
    failure const& error() const { return protocol_.error(); }

    /// Returns the ID of the known leader, or 0 if there is none or the node has stopped.
    node_id leader() const { return error() ? node_id{} : protocol_.raft().leader().id; }

    /// The newest members in this node's log; during a change, those before it. It has no members
    /// while the log is empty.
    raw_membership<Quorum> membership() const {
        auto const* const c = protocol_.raft().configuration();
        if (!c) return {};
        raw_membership<Quorum> members{c->current.quorum};
        for (auto const& m : c->current.members)
            if (!c->current.is_voter(m.who)) members.learners.push_back(m.who.id);
        return members;
    }

    raw_status status() const {
        auto const& raft = protocol_.raft();
        auto const* const c = raft.configuration();
        raw_status s{.self = raft.self(),
                     .cluster = protocol_.envelope().cluster,
                     .role = error() ? role::follower : raft.current_role(),
                     .term = raft.current_term(),
                     .leader = leader(),
                     .last_index = raft.last_index(),
                     .commit = raft.commit(),
                     .applied = feed_.applied(),
                     .snapshot = feed_.snapshot(),
                     .is_changing = c && (c->target || !raft.is_configuration_committed()),
                     .is_removed = raft.is_removed(),
                     .members = {},
                     .last_term = raft.state().log.last_id().term};
        auto const* const l = std::get_if<core::leader>(&raft.state().office);
        for (member_id const who : raft.state().voters.members())
            if (auto const seen = raft.progress_of(who))
                s.members.push_back(
                    {who.id, seen->match, seen->reachable,
                     who == s.self ? s.applied : l->peers[s.members.size()].applied});
        return s;
    }

private:
    friend raw::access;
    using rules = core::rules<Quorum, Terms>;

    /// Callbacks that give inputs could otherwise keep one flush going forever.
    static constexpr int passes_max = 4;

    /// After an exception, nobody knows whether the callback has done its work.
    struct flush_scope {
        raw_node& node;
        bool is_finished = false;

        explicit flush_scope(raw_node& n) : node{n} { node.is_flushing_ = true; }
        flush_scope(flush_scope const&) = delete;
        flush_scope& operator=(flush_scope const&) = delete;
        ~flush_scope() {
            node.is_flushing_ = false;
            if (!is_finished)
                node.stop({errc::machine_failed, "a callback has thrown; restart this node"});
        }
    };

    failure admit(instant now) {
        auto const why = protocol_.admit(now);
        return why == errc::ok ? failure{} : raw::request_error(why);
    }

    /// Entries are sent before they are stored, so that they travel while the disk works. Any
    /// callback may stop the node.
    template <class Io>
    void run_pass(Io& io) {
        auto& p = protocol_;
        feed_.run(p, io);
        discovery_.run(p);
        if (!error()) p.replicate();
        if (!error())
            p.drain_messages([&](std::uint64_t to, bytes_view message) {
                if (!error()) io.send(node_id{to}, message);
            });
        if (!error())
            p.drain_records([&](std::uint64_t key, bytes_view record) {
                if (!error()) io.store(key, record);
            });
        if (!error())
            p.request_load(feed_.missing(), [&](auto first, auto last) { io.load(first, last); });
        if constexpr (raw::with_snapshots<Io>) {
            if (auto const key = p.log().take_first_key(); key && !error()) io.discard_before(key);
            if (auto const from = p.take_fetch(); from && !error()) io.fetch_snapshot(from);
        } else if (p.take_fetch()) {
            p.fail(raw::no_snapshots());
        }
        for (auto count = p.requests().ended(); count != 0; --count) {
            auto const ended = p.requests().take_ended();
            io.completed(ended.tag, ended.error);
        }
    }

    raw::protocol<rules> protocol_;
    raw::state_feed<rules> feed_;
    raw::discovery<rules> discovery_;
    bool is_flushing_ = false;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
