// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_STEADY_LOAD_HPP
#define QUORATE_SIM_STEADY_LOAD_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/sim/cluster.hpp>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/sim/subject.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::sim {

/// A simulated run that checks that continuous writes starve nothing (rule: disk-is-shared). A
/// client writes several times in each sync and does not wait for replies, so the disks of three
/// nodes are never idle. Meanwhile a follower restarts with a long log, and watchers read the log
/// from its beginning.
///
///     std::string violation = quorate::sim::steady_load<my_subject>{seed}.run();
///
/// The seed draws the speed of the disks, and whether there are snapshots and direct writes. The
/// subject's quorum system must be `majority`.
template <class Subject = default_subject>
class steady_load {
public:
    explicit steady_load(std::uint64_t seed) : cluster_{seed, draw(random{seed ^ 0x10ADU})} {}

    /// Call it once. Returns the first violation of any oracle; empty if there is none.
    std::string run() {
        cluster_.start_all();
        auto const has_leader = [&] { return cluster_.leader() != 0; };
        if (!cluster_.run_while(std::chrono::seconds{60}, has_leader)) fail("there is no leader");
        else load();
        return cluster_.oracle().violation();
    }

private:
    /// More than the state machine gets from one read of the log.
    static constexpr std::uint64_t long_log = 2500;
    /// The times, in syncs, in which the readers must finish and in which a write must succeed.
    static constexpr int catch_up_syncs = 400;
    static constexpr int write_syncs = 25;

    struct watcher {
        log_position at;
        bool is_cut = false;  ///< a snapshot has replaced what it wants
        bool has_reached(log_index goal) const { return is_cut || goal <= at.at; }
    };

    static cluster_options draw(random dice) {
        using std::chrono::milliseconds;
        cluster_options o;
        o.disk.least = dice.between(milliseconds{4}, milliseconds{20});
        o.disk.most = o.disk.least + milliseconds{1};
        o.segment_bytes = 128U << 10U;
        o.memory_bytes_max = dice.chance(1, 2) ? 2U << 10U : 16U << 10U;
        if (dice.chance(1, 3)) o.snapshot_log_bytes = 64U << 10U;
        if (dice.chance(1, 2)) o.machine = latency{.least = {}, .most = milliseconds{1}};
        o.direct_writes = dice.chance(1, 2);
        return o;
    }

    void load() {
        auto const follower = cluster_.leader() % cluster_.size() + 1;
        if (!write_until([&] { return long_log <= cluster_.status(follower).applied.value; }, 20))
            return fail("a follower does not get the log");
        cluster_.crash_now(follower, crash::process);
        auto const missed = cluster_.oracle().committed() + 300;
        if (!write_until([&] { return missed <= cluster_.oracle().committed(); }))
            return fail("two of three nodes commit too little");
        cluster_.start(follower);
        if (!write_until(
                [&] { return cluster_.status(follower).leader && cluster_.leader() != 0; }))
            return fail("a restarted node finds no leader");
        catch_up(follower, cluster_.leader());
    }
    void catch_up(std::size_t follower, std::size_t leader) {
        auto const goal = cluster_.oracle().committed();
        watch(leader, at_leader_);
        watch(follower, at_follower_);
        if (!write_until([&] { return goal <= cluster_.status(follower).applied; }))
            return fail("a restarted node does not apply its log");
        if (!write_until([&] { return !cluster_.status(follower).behind; }))
            return fail("a restarted node never catches up");
        if (!write_until(
                [&] { return at_leader_.has_reached(goal) && at_follower_.has_reached(goal); }))
            return fail("a watcher does not get the log");
        if (cluster_.options().snapshot_log_bytes == cluster_options{}.snapshot_log_bytes) return;
        auto const newest = cluster_.status(follower).snapshots.newest;
        if (!write_until([&] { return newest < cluster_.status(follower).snapshots.newest; }, 20))
            fail("a restarted node makes no snapshot");
    }

    /// Writes at the leader, `per_sync` times in each sync, until `done()`. False if that takes too
    /// long, or an oracle objects.
    template <class Done>
    bool write_until(Done done, int per_sync = 4) {
        auto const sync = cluster_.options().disk.least;
        auto const end = cluster_.world().now() + catch_up_syncs * sync;
        while (!cluster_.failed() && !done()) {
            auto const now = cluster_.world().now();
            if (end <= now) return false;
            if (auto const count = cluster_.clients().counts().acknowledged;
                acknowledged_ < count) {
                acknowledged_ = count;
                next_success_due_ = now + write_syncs * sync;
            }
            if (next_success_due_ < now) fail("no write succeeds");
            if (auto const leader = cluster_.leader(); leader != 0) cluster_.write(leader);
            cluster_.run_for(sync / per_sync);
        }
        return !cluster_.failed();
    }
    void watch(std::size_t n, watcher& w) {
        cluster_.node(n).async_changes(w.at, [this, n, &w](error_code ec, auto const& got) {
            w.is_cut = ec == errc::log_cut;
            if (ec) return;
            w.at = got.upto;
            watch(n, w);
        });
    }
    void fail(char const* what) {
        if (cluster_.failed()) return;
        auto text = std::string{"O20: "} + what + " under steady writes";
        for (std::size_t n = 1; n <= cluster_.size(); ++n)
            text += "\n  node " + std::to_string(n) + ": " + describe(cluster_.status(n));
        cluster_.oracle().fail(std::move(text));
    }

    watcher at_leader_;
    watcher at_follower_;
    std::uint64_t acknowledged_ = 0;
    instant next_success_due_ = instant::max();
    basic_cluster<Subject> cluster_;
};

}  // namespace quorate::inline v1::sim

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
