// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_NEARBY_ROUTER_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_NEARBY_ROUTER_HPP

#include <algorithm>
#include <chrono>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/router.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::service {

/// Decides which connection carries the calls that need no leader, under the option `read_nearby`:
/// that of the nearest ready member. A witness is never ready. Pure; not thread-safe.
class nearby_router {
public:
    /// Whether the difference is worth a move. The margin keeps jitter from moving the calls.
    static bool is_clearly_nearer(server_link const& link, server_link const& other) {
        auto const own = link.round_trip();
        return own && *own + *own / 4 + margin < round_trip_of(other);
    }

    /// Returns the router's current connection if no other is suitable. Call it after the router
    /// has chosen.
    link_id choose(link_pool& pool, client_router const& router, wake_time& time) {
        server_link const* best = nullptr;
        server_link const* previous = nullptr;
        for (auto const& o : router.offers()) {
            auto const* const link = pool.find(o.link);
            if (!link || router.rank_of(o.link, time) < server_rank::ready) continue;
            if (o.link != router.current() && (!link->round_trip() || is_suspended(o.node, time)))
                continue;
            if (o.link == chosen_) previous = link;
            if (!best || round_trip_of(*link) < round_trip_of(*best)) best = link;
        }
        if (previous && !is_clearly_nearer(*best, *previous)) return chosen_;
        chosen_ = best ? best->id() : router.current();
        node_ = chosen_ == 0 ? node_id{} : router.find(chosen_)->node;
        return chosen_;
    }
    /// The chosen member has rejected a call, or is late. It is passed over for a time that doubles
    /// while it keeps failing.
    void suspend(instant now) {
        std::erase_if(suspensions_,
                      [now](suspension const& s) { return s.until + pause_max <= now; });
        for (auto& s : suspensions_) {
            if (s.node != node_) continue;
            if (s.until <= now) s.pause = std::min(2 * s.pause, pause_max);
            s.until = now + s.pause;
            return;
        }
        suspensions_.push_back({node_, pause_min, now + pause_min});
    }
    /// When a read that is sent to the chosen member now counts as late. `distance` is the round
    /// trip to the current server; the member may have to ask the leader, and wait for entries.
    static instant late_at(instant now, instant deadline, duration distance) {
        auto const usual = now + client_router::head_start + 3 * distance;
        // A missed deadline counts only if the current server would have met it.
        return now + 2 * distance < deadline ? std::min(usual, deadline) : usual;
    }

private:
    struct suspension {
        node_id node{};
        duration pause{};
        instant until{};
    };

    static constexpr duration margin = std::chrono::microseconds{250};
    static constexpr duration pause_min = std::chrono::seconds{2};
    static constexpr duration pause_max = std::chrono::seconds{60};

    static duration round_trip_of(server_link const& link) {
        return link.round_trip().value_or(duration::max());
    }
    bool is_suspended(node_id node, wake_time& time) const {
        for (auto const& s : suspensions_)
            if (s.node == node) return !time.has_come(s.until);
        return false;
    }

    link_id chosen_ = 0;
    node_id node_{};  ///< at `chosen_`
    std::vector<suspension> suspensions_;
};

}  // namespace quorate::inline v1::service

#endif
