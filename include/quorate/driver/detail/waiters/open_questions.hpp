// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_OPEN_QUESTIONS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_OPEN_QUESTIONS_HPP

#include <algorithm>
#include <chrono>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The nodes that a change needs to know: each that is new, and each member that gets another
/// address. They are asked now, at that address, who they are. What an earlier connection has shown
/// may be over: its other end may have died in silence (rule: asked-before-admitted; Z74, Z80).
class open_questions {
public:
    /// `store`: who must answer; none: whoever does.
    void add(node_id id, std::string address, incarnation store) {
        all_.push_back({id, std::move(address), store, std::nullopt, 0, {}});
    }
    /// Asks those that have not answered and whose turn has come.
    template <class Network>
    void ask(Network& network, instant now) {
        for (question& q : all_) {
            if (q.answer || now < q.again) continue;
            q.again = now + pause;
            network.ask(q.id, q.address);
        }
    }
    void take(node_id id, peer_identity const& peer, failure const& why) {
        auto const q = std::ranges::find_if(all_, [&](question const& each) {
            return each.id == id && each.address == peer.answered_at;
        });
        if (q == all_.end()) return;
        q->refusal = why.code == errc::node_not_found ? errc::ok : why.code;
        if (why) q->why = why.code == errc::node_not_found ? "" : why.text;
        else if (!q->store || q->store == peer.who.store) {
            q->answer = peer.who.store;
            q->level_most = peer.level_most;
            if (membership::is_valid_zone(peer.announced.zone)) q->zone = peer.announced.zone;
        } else
            q->why = codecs::concat({"store ", to_text(peer.who.store),
                                     " answers there instead of store ", to_text(q->store)});
    }
    /// Who answered under this id; none if nobody was asked, or nobody has answered.
    std::optional<incarnation> store_of(node_id id) const {
        auto const q = std::ranges::find(all_, id, &question::id);
        return q == all_.end() ? std::nullopt : q->answer;
    }
    /// The highest level that it knows; none likewise.
    std::optional<std::uint32_t> level_of(node_id id) const {
        auto const q = std::ranges::find(all_, id, &question::id);
        return q == all_.end() || !q->answer ? std::nullopt : std::optional{q->level_most};
    }
    /// The zone that it announced; empty likewise.
    std::string zone_of(node_id id) const {
        auto const q = std::ranges::find(all_, id, &question::id);
        return q == all_.end() ? "" : q->zone;
    }
    /// Says of the first node without an answer what is wrong; empty if all have answered.
    std::string missing() const {
        auto const q = std::ranges::find_if(all_, [](auto const& each) { return !each.answer; });
        if (q == all_.end()) return "";
        if (q->refusal == errc::host_full) return "membership change: " + q->why;
        return codecs::concat({"membership change: cannot reach node ", q->id.value, " at ",
                               q->address, q->why.empty() ? "" : ": " + q->why});
    }
    /// Why the answer for that same node was refused; `ok` if it was not.
    errc refusal() const {
        auto const q = std::ranges::find_if(all_, [](auto const& each) { return !each.answer; });
        return q == all_.end() ? errc::ok : q->refusal;
    }
    instant next() const {
        auto at = instant::max();
        for (question const& q : all_)
            if (!q.answer) at = std::min(at, q.again);
        return at;
    }

private:
    static constexpr duration pause = std::chrono::milliseconds{300};

    struct question {
        node_id id;
        std::string address;
        incarnation store;
        std::optional<incarnation> answer;
        std::uint32_t level_most = 0;
        std::string why;  ///< the last answer did not do, because of that
        instant again{};  ///< asked again then
        errc refusal = errc::ok;
        std::string zone{};
    };
    std::vector<question> all_;
};

}  // namespace quorate::inline v1::driver

#endif
