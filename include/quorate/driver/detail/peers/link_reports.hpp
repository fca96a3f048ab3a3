// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PEERS_LINK_REPORTS_HPP
#define QUORATE_DRIVER_DETAIL_PEERS_LINK_REPORTS_HPP

#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/peers/driver_messages.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <quorate/node/status.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// Tells a leader which members its followers cannot connect to (rule: one-failure-margin).
///
/// A follower repeats its report while it lacks a link, so a healthy cluster sends none. A report
/// is a `driver_message` whose body is a list of IDs. Used on the node's strand.
class link_reports {
public:
    /// Looks for missing links once per `interval` and after each change of the leader, and passes
    /// them to the leader and to the status.
    template <class Raft, class Network, class Board>
    void poll(instant now, duration interval, Raft const& raft, Network& network, Board& board) {
        if (now < due_ && raft.leader().id == leader_) return;
        auto missing = network.missing_links(raft);
        send(missing, now + interval, raft, network);
        if (missing != board.now().missing_links)
            board.set(&node_status::missing_links, std::move(missing));
    }
    /// Reports the links that this node lacks now. The next report is due at `next`.
    template <class Raft, class Network>
    [[gnu::cold]] void send(std::vector<node_id> const& missing, instant next, Raft const& raft,
                            Network& network) {
        auto const leader = raft.leader();
        due_ = next;
        leader_ = leader.id;
        bool const lacked_links = std::exchange(lacks_links_, !missing.empty());
        if (!(lacks_links_ || lacked_links) || !leader || !network.reaches(leader)) return;
        // Only an autopilot and a port for operators show margins.
        if (auto const of_leader = network.addresses().of(leader);
            !of_leader.autopilot && of_leader.client.empty())
            return;
        writer ids;
        for (node_id const id : missing) ids.u64(id.value);
        network.send(driver::driver_parcel(raft, leader, driver_message::missing_links,
                                           shared_bytes::copy_of(ids.view())));
    }

    /// Keeps a member's report until `expires`, since the report that withdraws it may be lost.
    template <class Raft>
    [[gnu::cold]] void receive(parcel const& p, instant expires, Raft const& raft) {
        auto const from = p.message.from;
        auto const* const c = raft.configuration();
        if (!c || !c->is_member(from)) return;
        std::erase_if(received_,
                      [&](report const& r) { return r.from == from || !c->is_member(r.from); });
        auto& missing = received_.emplace_back(report{from, expires}).missing;
        reader in{p.body.view()};
        while (sizeof(std::uint64_t) <= in.rest().size() &&
               missing.size() < 2 * membership::members_max)
            missing.push_back({in.u64()});
    }
    /// The links that this member has lately reported as missing.
    std::vector<node_id> missing_at(member_id who, instant now) const {
        for (report const& r : received_)
            if (r.from == who && now < r.expires) return r.missing;
        return {};
    }

private:
    struct report {
        member_id from;
        instant expires;
        std::vector<node_id> missing{};
    };

    std::vector<report> received_;
    instant due_{};
    node_id leader_;
    bool lacks_links_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
