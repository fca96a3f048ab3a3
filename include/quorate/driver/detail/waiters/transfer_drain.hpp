// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_TRANSFER_DRAIN_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_TRANSFER_DRAIN_HPP

#include <cstddef>
#include <optional>
#include <quorate/core/detail/state.hpp>
#include <quorate/errc.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// Lets the writes in flight complete before a leadership transfer changes the term, which would
/// make their outcome unknown (rule: transfer-drains-writes).
///
/// The leader holds back its `timeout_now`, and asks the other members to pause forwarding. Each
/// confirms once all its forwarded writes are answered. Both messages are a `forward_reply` with
/// the number 0, which no write has. Safety depends on neither.
class transfer_drain {
public:
    bool empty(instant now) const { return !held_ && !is_paused(now); }
    instant deadline() const { return held_ ? give_up_ : instant::max(); }
    /// Whether this follower forwards no writes.
    bool is_paused(instant now) const { return now < paused_until_; }
    void resume() {
        paused_until_ = instant::min();
        owes_confirmation_ = false;
    }

    /// Takes the leader's `timeout_now`. False if the caller has to send it now.
    template <class Raft, class Endpoint>
    bool hold(message const& timeout_now, Raft const& raft, Endpoint& endpoint) {
        auto const& s = raft.state();
        // The writes of a stalled leader would not complete.
        if (!s.transfer || raft.stalled().disk || raft.stalled().machine) return false;
        if (std::exchange(transfer_ends_, s.transfer->deadline) != s.transfer->deadline) {
            give_up_ = transfer_ends_ - s.options.election_timeout / 2;  // the rest is for the vote
            ask_members(raft, endpoint);
        } else if (!held_) {
            return false;
        }
        held_ = timeout_now;
        return true;
    }
    /// Takes a `forward_reply` with the number 0.
    template <class Raft>
    void receive(message const& m, Raft const& raft, instant now) {
        if (m.term != raft.current_term()) return;
        std::erase(unconfirmed_, m.from);
        if (m.from != raft.leader()) return;
        // If the transfer fails, the leader rejects writes for as long.
        paused_until_ = now + raft.state().options.election_timeout;
        owes_confirmation_ = true;
    }
    /// Sends what is due. `has_writes`: this node has appended or forwarded writes in flight.
    template <class Raft, class Endpoint>
    void advance(bool has_writes, Raft const& raft, instant now, Endpoint& endpoint) {
        if (owes_confirmation_ && !has_writes) {
            owes_confirmation_ = false;
            endpoint.send(notice(raft, raft.leader(), errc::ok));
        }
        if (!held_) return;
        std::erase_if(unconfirmed_, [&](member_id who) { return !endpoint.reaches(who); });
        auto const& transfer = raft.state().transfer;
        bool const is_current =
            transfer && transfer->deadline == transfer_ends_ && held_->term == raft.current_term();
        if (is_current && now < give_up_ && (has_writes || !unconfirmed_.empty())) return;
        if (is_current) endpoint.send(parcel{*held_, {}, {}});
        held_.reset();
    }

private:
    template <class Raft>
    static parcel notice(Raft const& raft, member_id to, errc what) {
        return {
            {raft.self(), to, raft.current_term(), raft.start(), messages::forward_reply{0, what}},
            {},
            {}};
    }
    template <class Raft, class Endpoint>
    void ask_members(Raft const& raft, Endpoint& endpoint) {
        auto const& s = raft.state();
        auto const* const leader = std::get_if<core::leader>(&s.office);
        unconfirmed_.clear();
        for (std::size_t at = 0; leader && at < leader->peers.size(); ++at) {
            auto const who = s.voters.members()[at];
            if (s.is_self(at) || !endpoint.send(notice(raft, who, errc::transfer_in_progress)))
                continue;
            if (leader->peers[at].reachable() != reachability::no) unconfirmed_.push_back(who);
        }
    }

    // Of the leader.
    std::optional<message> held_;
    std::vector<member_id> unconfirmed_;
    instant transfer_ends_ = instant::min();  ///< identifies the transfer
    instant give_up_{};
    // Of a follower.
    instant paused_until_ = instant::min();
    bool owes_confirmation_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
