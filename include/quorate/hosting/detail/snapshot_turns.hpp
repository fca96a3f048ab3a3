// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SNAPSHOT_TURNS_HPP
#define QUORATE_HOSTING_DETAIL_SNAPSHOT_TURNS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/driver/detail/snapshots/chunk_window.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::hosting {

/// Bounds the snapshots that a host sends at a time, for all its groups together. The chunk
/// requests of other transfers wait here. Otherwise their replies would fill the one queue for
/// snapshots, and all transfers would stall.
///
/// A turn lasts until the receiver reports the last chunk, because a reply may spend seconds in the
/// link's queue (rule: waiting-is-not-a-timeout).
class snapshot_turns {
public:
    /// A transfer loses its turn after `patience` without activity, unless it waits in a busy link.
    snapshot_turns(std::size_t transfers_max, duration patience)
        : transfers_max_{transfers_max}, patience_{patience} {}

    /// Returns true if this chunk request may go to its node now. Otherwise keeps the parcel, or
    /// drops it because its reply is still in the link's queue.
    bool admit(parcel& request, duration now) {
        transfer const t{request.group, request.message.from.id};
        if (!is_repeated(t, request.message)) note_head_arrived(t, now);
        else if (is_in_link(t, now)) return false;
        if (running_.contains(t) || (waiting_.empty() && running_.size() < transfers_max_)) {
            running_.insert(t);
            auto const& snapshot = std::get<messages::chunk_request>(request.message.body).snapshot;
            auto& p = progress_[t];
            if (p.snapshot != snapshot || p.start != request.message.start)
                p = {snapshot, request.message.start};
            p.active_at = now;
            return true;
        }
        auto& held = waiting_[t];
        if (held.empty()) order_[t.second].emplace_back(++tickets_, t.first);
        std::erase_if(held,
                      [&](parcel const& p) { return p.message.body == request.message.body; });
        if (held.size() == requests_max) held.erase(held.begin());
        held.push_back(std::move(request));
        return false;
    }

    /// A node sends this reply. An error ends the transfer, and so does the head if the snapshot is
    /// empty or the receiver is a witness.
    void on_reply(std::uint64_t group, node_id to, messages::chunk_reply const& r, duration now,
                  bool is_to_witness = false) {
        auto const at = progress_.find({group, to});
        if (at == progress_.end()) return;
        auto const chunks = r.snapshot.digest.chunks;
        if (r.error != errc::ok || chunks == 0 || is_to_witness) return finish({group, to});
        auto& p = at->second;
        p.active_at = now;
        p.has_sent_all = p.has_sent_all || r.number + 1 == chunks;
        std::erase(p.sent, r.number);
        if (p.sent.size() == requests_max) p.sent.erase(p.sent.begin());
        p.sent.push_back(r.number);
    }

    /// Any other message has arrived. The replies to snapshot offers show what the receiver has.
    /// Returns true if the transfer has ended, so that `release` is due.
    bool on_message(std::uint64_t group, message const& m, duration now) {
        transfer const t{group, m.from.id};
        auto const at = progress_.find(t);
        if (at == progress_.end()) return false;
        auto& p = at->second;
        auto const* const ack = std::get_if<messages::append_reply>(&m.body);
        bool has_all = ack && ack->accepted;
        if (auto const* const report = std::get_if<messages::snapshot_reply>(&m.body)) {
            if (p.done && *p.done < report->done) {
                p.active_at = now;
                note_delivery(t, now);
            }
            p.done = report->done;
            has_all = report->done != 0 && report->of / 2 <= report->done;  // the rest is loading
        }
        if (!has_all || !p.has_sent_all) return false;
        note_delivery(t, now);
        finish(t);
        return true;
    }

    /// The link to that host has gone down or come up, so its queue is empty. Its waiting requests
    /// are dropped, because each would hold a turn for `patience` without getting a reply.
    void on_link_changed(node_id to) {
        order_.erase(to);
        std::erase_if(waiting_, [to](auto const& each) { return each.first.second == to; });
        std::erase_if(running_, [to](transfer const& t) { return t.second == to; });
        std::erase_if(progress_, [to](auto const& each) { return each.first.second == to; });
    }

    /// Whether that transfer waits for others: for its turn, or in the queue of a busy link.
    bool is_queued(std::uint64_t group, node_id to, duration now) const {
        return waiting_.contains({group, to}) || is_in_link({group, to}, now);
    }

    /// Returns the requests whose turn has come. Pass each of them to `admit` again.
    std::vector<parcel> release(duration now) {
        std::erase_if(deliveries_,
                      [&](auto const& each) { return !is_recent(each.second.at, now); });
        std::erase_if(running_, [&](transfer const& t) {
            return progress_[t].active_at + patience_ < now && !is_in_link(t, now);
        });
        std::erase_if(progress_, [&](auto const& each) { return is_lost(each.second, now); });
        std::vector<parcel> due;
        while (!order_.empty() && running_.size() < transfers_max_) {
            auto const next = take_next();
            running_.insert(next);
            progress_[next].active_at = now;
            auto held = waiting_.extract(next);
            for (auto& request : held.mapped()) due.push_back(std::move(request));
        }
        return due;
    }

private:
    using transfer = std::pair<std::uint64_t, node_id>;  // the group, and the receiver

    struct progress {
        snapshot_id snapshot{};
        start_number start{};  ///< of the receiver
        duration active_at{};
        std::optional<std::uint64_t> done{};  ///< as the receiver last reported
        std::vector<std::uint32_t> sent{};    ///< the numbers of the latest replies
        bool has_head_arrived = false;
        bool has_sent_all = false;
    };
    /// When a receiver last got a part of a snapshot.
    struct delivery {
        std::uint64_t group = 0;
        duration at{};
        std::optional<duration> before{};  ///< the same of another group
    };

    /// A receiver asks for the head, or for a window of chunks, and repeats that without a reply.
    static constexpr std::size_t requests_max = driver::chunk_window::ahead_max + 1;

    void finish(transfer const& t) {
        running_.erase(t);
        progress_.erase(t);
    }
    void note_delivery(transfer const& t, duration now) {
        auto& d = deliveries_.try_emplace(t.second, delivery{t.first}).first->second;
        if (std::exchange(d.group, t.first) != t.first) d.before = d.at;
        d.at = now;
    }
    /// A receiver asks for chunks once it has the head.
    void note_head_arrived(transfer const& t, duration now) {
        auto const at = progress_.find(t);
        if (at == progress_.end() || at->second.sent.empty()) return;
        if (!std::exchange(at->second.has_head_arrived, true)) note_delivery(t, now);
    }
    bool is_recent(duration at, duration now) const { return (now - at) / 3 <= patience_; }
    /// After so long, the replies count as lost even if their link is busy.
    bool is_lost(progress const& p, duration now) const {
        return patience_ < (now - p.active_at) / 60;
    }
    /// Whether this chunk request has been answered before.
    bool is_repeated(transfer const& t, message const& m) const {
        auto const& [snapshot, number] = std::get<messages::chunk_request>(m.body);
        auto const at = progress_.find(t);
        if (at == progress_.end()) return false;
        auto const& p = at->second;
        return p.snapshot == snapshot && p.start == m.start &&
               std::ranges::count(p.sent, number) != 0;
    }
    /// Whether the link delivers other groups' chunks, and so may still hold replies of `t`.
    bool is_in_link(transfer const& t, duration now) const {
        auto const p = progress_.find(t);
        auto const last = deliveries_.find(t.second);
        if (p == progress_.end() || is_lost(p->second, now) || last == deliveries_.end())
            return false;
        auto const& d = last->second;
        auto const at = d.group == t.first ? d.before : std::optional{d.at};
        return at && is_recent(*at, now);
    }
    /// The oldest waiting transfer of the receivers with the fewest turns. A host with a slow disk
    /// therefore cannot keep all turns from the others.
    transfer take_next() {
        auto const rank = [this](auto const& receiver) {
            auto const is_its = [&](transfer const& t) { return t.second == receiver.first; };
            return std::pair{std::ranges::count_if(running_, is_its), receiver.second.front()};
        };
        auto const best = std::ranges::min_element(order_, {}, rank);
        transfer const next{best->second.front().second, best->first};
        best->second.pop_front();
        if (best->second.empty()) order_.erase(best);
        return next;
    }

    std::size_t transfers_max_;
    duration patience_;
    std::set<transfer> running_;
    /// Of `running_`, and of transfers that lost their turn: their replies may still be in a link.
    std::map<transfer, progress> progress_;
    std::map<transfer, std::vector<parcel>> waiting_;
    /// The tickets and groups of `waiting_` for each receiver, oldest first.
    std::map<node_id, std::deque<std::pair<std::uint64_t, std::uint64_t>>> order_;
    std::uint64_t tickets_ = 0;
    std::map<node_id, delivery> deliveries_;  ///< by receiver
};

}  // namespace quorate::inline v1::hosting

#endif
