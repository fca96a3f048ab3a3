// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_SNAPSHOT_TURNS_HPP
#define QUORATE_HOSTING_SNAPSHOT_TURNS_HPP

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Bounds the snapshots that a host sends at a time, for all its groups together. The chunk
/// requests of other transfers wait here, first come, first served. Otherwise their replies would
/// overflow the one queue for snapshots, and each lost chunk would stall its transfer.
class snapshot_turns {
public:
    /// A transfer loses its turn after `patience` without a request or a reply.
    snapshot_turns(std::size_t transfers_max, duration patience)
        : transfers_max_{transfers_max}, patience_{patience} {}

    /// Returns true if this chunk request may go to its node now. Otherwise takes the parcel.
    bool admit(parcel& request, duration now) {
        transfer const t{request.group, request.message.from.id};
        if (running_.contains(t) || (waiting_.empty() && running_.size() < transfers_max_)) {
            running_[t] = now;
            return true;
        }
        auto& held = waiting_[t];
        if (held.empty()) order_.push_back(t);
        if (held.size() == held_max) held.erase(held.begin());
        held.push_back(std::move(request));
        return false;
    }

    /// A node sends this reply. The last chunk, or an error, ends the transfer.
    void on_reply(std::uint64_t group, node_id to, messages::chunk_reply const& r, duration now) {
        auto const at = running_.find({group, to});
        if (at == running_.end()) return;
        auto const chunks = r.snapshot.digest.chunks;
        if (r.error != errc::ok || chunks == 0 || r.number + 1 == chunks) running_.erase(at);
        else at->second = now;
    }

    /// Returns the requests whose turn has come. Pass each of them to `admit` again.
    std::vector<parcel> release(duration now) {
        std::erase_if(running_, [&](auto const& each) { return each.second + patience_ < now; });
        std::vector<parcel> due;
        for (; !order_.empty() && running_.size() < transfers_max_; order_.pop_front()) {
            running_[order_.front()] = now;
            auto held = waiting_.extract(order_.front());
            for (auto& request : held.mapped()) due.push_back(std::move(request));
        }
        return due;
    }

private:
    using transfer = std::pair<std::uint64_t, node_id>;  // the group, and the receiver

    /// A receiver asks for the head, or for four chunks. It repeats that when it gets no reply.
    static constexpr std::size_t held_max = 5;

    std::size_t transfers_max_;
    duration patience_;
    std::map<transfer, duration> running_;  ///< with the time of the last activity
    std::map<transfer, std::vector<parcel>> waiting_;
    std::deque<transfer> order_;  ///< of `waiting_`
};

}  // namespace quorate::inline v1::hosting

#endif
