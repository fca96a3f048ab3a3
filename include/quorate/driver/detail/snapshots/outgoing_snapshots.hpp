// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_OUTGOING_SNAPSHOTS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_OUTGOING_SNAPSHOTS_HPP

#include <atomic>
#include <cassert>
#include <optional>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/snapshots/snapshot_rejections.hpp>
#include <quorate/driver/detail/snapshots/snapshot_sender.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// The transfers of this node's snapshots to other members. It decides whose requests are served,
/// and has a `snapshot_sender` only while one is needed. Only `run` and `set_queued` are called
/// outside the strand.
template <class Policies>
class outgoing_snapshots {
public:
    struct request_result {
        std::optional<instant> needed_until{};  ///< if it is served: see `snapshot_sender::take`
        std::string rejection{};  ///< for the operator, if it is a new report of a wrong digest
    };

    /// Takes a request for a chunk. A member that the leader no longer waits for gets no answer,
    /// and starts again with the next offer. Nor does a node that is not a member: it has no right
    /// to the state, and would take a member's turn. Precondition: `m` is a `chunk_request`.
    template <class Raft>
    request_result take(message const& m, Raft const& raft, snapshot_shelf<Policies>& shelf,
                        node_options<Policies> const& options, instant now) {
        assert(std::holds_alternative<messages::chunk_request>(m.body));
        auto const* members = raft.configuration();
        if (!members || !members->is_member(m.from)) return {};
        auto const& request = std::get<messages::chunk_request>(m.body);
        if (snapshot_rejections::is_report(request))
            return {.rejection = rejections_.take(m, request.snapshot.at.index)};
        auto const from = raft.progress_of(m.from);
        if (from && from->left_alone) return {};
        return {.needed_until = sender_.get_or_make(shelf, options).take(m, now)};
    }
    /// Ends the transfers to members that have been silent for too long.
    void expire(instant now) {
        if (sender_) sender_->expire(now);
    }
    void release_memory(instant now) {
        if (!is_sending(now)) sender_.reset();
    }

    /// Prepares the next job; false if none is due.
    bool begin(instant now) { return sender_ && sender_->begin(now); }
    /// Blocks. Precondition: a job has begun.
    void run() {
        assert(is_busy());
        sender_->run();
    }
    /// Sends the chunk, and tells the core if it was the last one. Returns the snapshot that was
    /// read, and why it is unreadable, if it is. Precondition: a job has begun.
    template <class Pump, class Network>
    std::pair<snapshot_id, failure> end(Pump& pump, Network& network) {
        assert(is_busy());
        if (auto const sent = sender_->end(*pump.raft(), network, pump.now()))
            pump.step([&](auto& core, auto&) { core.snapshot_sent(sent->first, sent->second); });
        return sender_->take_failure();
    }
    /// Whether the job waits in a host's queue.
    void set_queued(bool is_queued) { is_queued_ = is_queued; }
    bool is_queued() const { return is_queued_; }

    bool is_busy() const { return sender_ && sender_->is_busy(); }
    /// Whether a member receives a snapshot, or waits for its turn.
    bool has_receivers() const { return sender_ && !sender_->queue().places().empty(); }
    /// Also true after the last transfer, while a snapshot is open or the rate limit applies.
    bool is_sending(instant now) const { return sender_ && !sender_->is_idle(now); }
    instant deadline() const { return sender_ ? sender_->deadline() : instant::max(); }
    void describe(snapshot_status& status) const {
        if (!sender_) return;
        auto const& queue = sender_->queue();
        for (auto const& p : queue.places())
            status.sends.push_back({p.who.id, p.sent, p.what.digest.bytes, !queue.has_turn(p.who)});
    }

private:
    core::on_demand<snapshot_sender<Policies>> sender_;
    snapshot_rejections rejections_;
    std::atomic<bool> is_queued_{false};
};

}  // namespace quorate::inline v1::driver

#endif
