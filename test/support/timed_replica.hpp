// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_TIMED_REPLICA_HPP
#define QUORATE_TEST_SUPPORT_TIMED_REPLICA_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/cluster_time.hpp>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate_test {

/// Runs the batches of a time_estimate or timekeeper. It is node 1 of three, and follows node 2 in
/// term 1 at first. The default timeouts apply: one second, and heartbeats every 100 ms.
template <class Clock>
class timed_replica {
public:
    static constexpr quorate::duration timeout = std::chrono::seconds{1};
    static constexpr quorate::duration heartbeat = std::chrono::milliseconds{100};

    explicit timed_replica(Clock initial) : clock{std::move(initial)} {
        view.now += std::chrono::hours{1};
        view.term = {1};
        view.self = {1};
        view.leader = {2};
        view.members = members_;
        view.context = this;
        view.commits = [](void*, quorate::duration const* values, quorate::duration least) {
            return std::count_if(values, values + 3, [=](auto v) { return least <= v; }) >= 2;
        };
        view.pulses = [](void* self, quorate::node_id id) {
            return static_cast<timed_replica*>(self)->pulses_.at(id.value - 1);
        };
    }
    timed_replica(timed_replica const&) = delete;
    timed_replica& operator=(timed_replica const&) = delete;

    /// Begins a batch after `passed`, and returns what `end_batch` returns.
    template <class Inputs>
    auto batch(quorate::duration passed, Inputs inputs) {
        view.now += passed;
        clock.begin_batch(view);
        inputs();
        return clock.end_batch(view);
    }
    auto batch(quorate::duration passed) {
        return batch(passed, [] {});
    }

    // The inputs of a batch.

    void hear(std::uint64_t id) { clock.on_message({id}, view.term, id == view.leader.value); }
    /// The stamp is committed at once.
    void append_stamp(quorate::duration time) {
        view.commit = view.last = next(view.last);
        clock.on_stamp({view.term, view.last}, quorate::cluster_time{time});
    }
    void begin_term(std::uint64_t leader) {
        ++view.term.value;
        view.leader = {leader};
    }

    /// A message of this node arrives after each heartbeat interval.
    void keep_hearing(std::uint64_t id, quorate::duration time) {
        for (; time > quorate::duration{}; time -= heartbeat) batch(heartbeat, [&] { hear(id); });
    }
    /// Time passes without a batch, and these hosts pulse after each heartbeat interval.
    void keep_pulsing(std::initializer_list<std::size_t> hosts, quorate::duration time) {
        for (; time > quorate::duration{}; time -= heartbeat) {
            view.now += heartbeat;
            for (auto const id : hosts) pulses_.at(id - 1).hear(view.now, timeout);
        }
    }

    Clock clock;
    quorate::timing::replica_view view;

private:
    std::array<quorate::member_id, 3> members_{{{{1}, {}}, {{2}, {}}, {{3}, {}}}};
    std::array<quorate::timing::contact_clock, 3> pulses_{};
};

}  // namespace quorate_test

#endif
