// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_HOSTED_HOST_LINK_HPP
#define QUORATE_DRIVER_DETAIL_HOSTED_HOST_LINK_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// What a node asks and tells the host that it runs on, through its transport. A transport may lack
/// these functions, and the node then behaves as if it ran alone. Used on the node's strand.
template <class Transport, class Endpoint>
struct host_link {
    static constexpr bool watches_peers = transports::peer_watcher<Transport>;
    static constexpr bool counts_exposure = requires(Endpoint& e) { e.set_exposed(true); };
    static constexpr bool gives_turns = requires(Endpoint& e) { e.take_urgent_turn(true); };
    static constexpr bool paces_retries = requires(Endpoint& e) { e.take_retry_time(); };
    static constexpr bool counts_pulses = requires(Endpoint& e) { e.pulses_of(node_id{}); };
    static constexpr bool knows_space = requires(Endpoint& e) { e.disk_level_of(node_id{}); };
    static constexpr bool times_disks = requires(Endpoint& e) { e.has_slow_disk(node_id{}); };
    static constexpr bool queues_sends = requires(Endpoint& e) { e.is_snapshot_queued(node_id{}); };
    static constexpr bool ages_writes = requires(Endpoint& e) { e.on_writes_begun(1U); };
    static constexpr bool budgets_links = requires(Endpoint& e) { e.take_room(node_id{}); };
    static constexpr bool hints_timers = requires(Endpoint& e) {
        e.may_linger();
        e.distance_to(node_id{});
    };
    static constexpr bool shares_timer = requires(Endpoint& e) { e.set_timer(instant{}); };
    /// A host asserts this, so that renaming a function cannot disable it.
    static constexpr bool is_complete = watches_peers && counts_exposure && gives_turns &&
                                        paces_retries && counts_pulses && knows_space &&
                                        times_disks && queues_sends && ages_writes &&
                                        budgets_links && hints_timers && shares_timer;

    Endpoint* endpoint;  ///< null unless the node listens

    void set_awake([[maybe_unused]] bool is_awake) const {
        if constexpr (watches_peers) {
            static_assert(transports::check_watching_endpoint<Endpoint&>());
            if (endpoint) endpoint->set_awake(is_awake);
        }
    }
    /// Asks for `mail::on_timer` by this time, while the node stays awake. False if the node must
    /// use its own timer.
    bool set_timer([[maybe_unused]] instant at) const {
        if constexpr (shares_timer) return endpoint && endpoint->set_timer(at);
        else return false;
    }
    void set_pending_writes([[maybe_unused]] std::uint32_t count) const {
        if constexpr (watches_peers)
            if (endpoint) endpoint->set_pending_writes(count);
    }
    void set_exposed([[maybe_unused]] bool is_exposed) const {
        if constexpr (counts_exposure)
            if (endpoint) endpoint->set_exposed(is_exposed);
    }
    void on_writes_begun([[maybe_unused]] std::size_t count) const {
        if constexpr (ages_writes)
            if (endpoint) endpoint->on_writes_begun(count);
    }

    // These four need `budgets_links`; hosting/detail/link_budget.hpp describes them.
    std::uint64_t take_room(node_id to) const { return endpoint ? endpoint->take_room(to) : 0; }
    void on_entries_sent(node_id to, std::uint64_t bytes) const {
        if (endpoint) endpoint->on_entries_sent(to, bytes);
    }
    template <class F>
    void settle_entries(F in_flight) const {
        if (endpoint) endpoint->settle_entries(in_flight);
    }
    void pass_turn() const {
        if (endpoint) endpoint->pass_turn();
    }

    bool may_wake() const { return !endpoint || endpoint->may_wake(); }
    bool may_write() const { return !endpoint || endpoint->may_write(); }
    bool may_linger() const {
        if constexpr (hints_timers) return endpoint && endpoint->may_linger();
        else return false;
    }
    /// The round trip to that host; zero if unknown.
    duration distance_to([[maybe_unused]] node_id id) const {
        if constexpr (hints_timers)
            if (endpoint) return endpoint->distance_to(id);
        return {};
    }
    /// Whether a stamp may wake this node, or an urgent write may pass although `may_wake` or
    /// `may_write` says no.
    bool take_urgent_turn([[maybe_unused]] bool is_stamp) const {
        if constexpr (gives_turns) return !endpoint || endpoint->take_urgent_turn(is_stamp);
        else return true;
    }
    /// When to ask again for a stamp that got no turn.
    instant take_retry_time() const {
        if constexpr (paces_retries)
            if (endpoint) return endpoint->take_retry_time();
        return instant::min();
    }

    /// A transport that counts no pulses still reports a silent peer, which ends the rest.
    timing::contact_clock pulses_of([[maybe_unused]] node_id id, instant now) const {
        if constexpr (counts_pulses)
            if (endpoint) return endpoint->pulses_of(id);
        return {now.time_since_epoch(), now};
    }
    bool has_full_member() const {
        if constexpr (watches_peers) return endpoint && endpoint->has_full_member();
        else return false;
    }
    disk_level disk_level_of([[maybe_unused]] node_id id) const {
        if constexpr (knows_space)
            if (endpoint) return endpoint->disk_level_of(id);
        return disk_level::ample;
    }
    bool has_slow_disk([[maybe_unused]] node_id id) const {
        if constexpr (times_disks) return endpoint && endpoint->has_slow_disk(id);
        else return false;
    }
    bool is_snapshot_queued([[maybe_unused]] node_id to) const {
        if constexpr (queues_sends) return endpoint && endpoint->is_snapshot_queued(to);
        else return false;
    }
};

}  // namespace quorate::inline v1::driver

#endif
