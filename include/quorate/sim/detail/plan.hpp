// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_PLAN_HPP
#define QUORATE_SIM_DETAIL_PLAN_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/strike.hpp>
#include <quorate/sim/random.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// What one run does, drawn from its seed. The settings are drawn, too (swarm testing): a fault
/// that is always on would hide others.
struct plan {
    cluster_options cluster;
    network_faults network;
    std::size_t clients = 1;
    bool has_services = false;     ///< services.hpp
    std::size_t filler_most = 64;  ///< bytes that a command carries in addition
    duration chaos = std::chrono::seconds{6};
    fault_weights weights{};
    std::vector<strike> strikes;

    /// `nodes`: the number of first members; 0 if the seed decides.
    static plan draw(std::uint64_t seed, std::size_t nodes = 0);

private:
    /// The weight of changes where nearly nothing else happens.
    static constexpr std::uint32_t changes_only = 18;

    void draw_settings(random& dice);
    void draw_faults(random& dice, std::size_t first_members);
    void draw_apart(fault what, random dice);
    void draw_direct_writes(random dice);
    void draw_failover(random dice);
};

inline plan plan::draw(std::uint64_t seed, std::size_t nodes) {
    random dice{seed ^ 0x5EEDU};
    plan p;
    p.cluster.nodes = pick(dice, 1U, 2U, 3U, 3U, 3U, 3U, 3U, 3U, 4U, 4U, 5U, 5U, 5U, 7U);
    if (nodes != 0) p.cluster.nodes = nodes;
    p.draw_settings(dice);
    p.draw_faults(dice, nodes);
    random own{seed ^ 0x5AF5U};
    p.cluster.snapshot_log_bytes = pick(own, 1U, 16U, 64U, 65536U) << 10U;
    p.draw_apart(fault::intrude, random{seed ^ 0x57A6U});
    p.draw_apart(fault::run_short, random{seed ^ 0xF11E5U});
    p.draw_apart(fault::rot_snapshot, random{seed ^ 0x5A0F5U});
    p.draw_apart(fault::rot, random{seed ^ 0x407U});
    // A leader whose certificate expires hands over, and few changes would reach their end.
    if (p.weights[static_cast<std::size_t>(fault::change)] != changes_only)
        p.draw_apart(fault::expire, random{seed ^ 0xCE47U});
    p.has_services = random{seed ^ 0x0FF1CEU}.chance(1, 3);
    p.draw_direct_writes(random{seed ^ 0xD1EC7U});
    p.draw_failover(random{seed ^ 0xFA110U});
    return p;
}

inline void plan::draw_settings(random& dice) {
    using std::chrono::microseconds;
    using std::chrono::milliseconds;
    cluster.core.election_timeout = milliseconds{300};
    cluster.core.heartbeat_interval = milliseconds{60};
    cluster.core.inflight_messages_max = pick(dice, 2U, 8U, 256U);
    cluster.core.message_entries_max = pick(dice, 1U, 3U, 64U, 8192U);
    cluster.segment_bytes = pick(dice, 8U, 32U, 128U) << 10U;
    cluster.memory_bytes_max = pick(dice, 2U, 32U, 65536U) << 10U;
    cluster.drift_ppm_most = pick(dice, 0, 100, 20'000);
    cluster.cpu.most = pick(dice, microseconds{0}, microseconds{50}, microseconds{1000});
    cluster.disk.most = pick(dice, milliseconds{1}, milliseconds{5}, milliseconds{40});
    // With one entry in each message, and a slow disk for each, it would take minutes to bring a
    // follower up to date.
    if (cluster.core.message_entries_max < 64) cluster.disk.most = milliseconds{1};
    if (dice.chance(1, 2))
        cluster.machine =
            latency{.least = {}, .most = pick(dice, milliseconds{0}, milliseconds{5})};
    network.delay_most = pick(dice, milliseconds{1}, milliseconds{5}, milliseconds{30});
    network.loss = pick(dice, 0U, 10U, 100U);
    network.duplicate = pick(dice, 0U, 20U, 200U);
    network.straggle = pick(dice, 0U, 20U, 200U);
    network.bytes_per_ms = pick(dice, 0U, 0U, 200U, 2000U);
    clients = pick(dice, 1U, 2U, 4U);
    filler_most = pick(dice, 16U, 600U, 6000U);
    if (dice.chance(1, 4)) {
        cluster.proposals_max = pick(dice, 2U, 8U);
        cluster.proposal_bytes_max = pick(dice, 8U, 16U) << 10U;
        cluster.core.inflight_bytes_max = pick(dice, 1U, 8U) << 10U;
        cluster.core.message_bytes_max = pick(dice, 1U, 8U) << 10U;
        cluster.core.pending_reads_max = pick(dice, 2U, 8U);
    }
}

inline void plan::draw_faults(random& dice, std::size_t first_members) {
    using std::chrono::milliseconds;
    // Slow look-ups came later, and have dice of their own, so that the runs without them kept
    // their course. Strangers are drawn apart, too.
    constexpr auto slow_name = static_cast<std::size_t>(fault::slow_name);
    for (std::size_t kind = 0; kind < static_cast<std::size_t>(fault::intrude); ++kind)
        if (kind != slow_name) weights[kind] = pick(dice, 0U, 0U, 1U, 3U);
    auto own = random{dice}.split();
    weights[slow_name] = pick(own, 0U, 0U, 0U, 3U);
    // In these runs the membership changes all the time, and disks come back as other nodes; all
    // else is kinder.
    if (dice.chance(1, 3)) {
        for (auto& w : weights) w = w == 3 ? 1 : 0;
        weights[static_cast<std::size_t>(fault::change)] = changes_only;
        weights[static_cast<std::size_t>(fault::transfer)] = 2;
        weights[static_cast<std::size_t>(fault::wipe)] = pick(dice, 0U, 1U, 3U);
    }
    // Where the membership changes, some nodes are not first members.
    bool const changes = weights[static_cast<std::size_t>(fault::change)] != 0;
    cluster.members =
        first_members != 0 || !changes ? cluster.nodes : 1 + dice.below(cluster.nodes);
    if (first_members != 0 && first_members < 7 && changes) cluster.nodes += dice.below(3);
    duration const quiet = pick(dice, milliseconds{0}, milliseconds{1000}, milliseconds{1000});
    duration const every = pick(dice, milliseconds{400}, milliseconds{800}, milliseconds{1600});
    strikes = draw_strikes(dice, weights, cluster.nodes, quiet + milliseconds{1}, chaos, every);
}

/// A fault that came later strikes in a third of the runs. It has a stream of its own, so the other
/// runs keep the courses that they took before.
inline void plan::draw_apart(fault what, random dice) {
    using std::chrono::milliseconds;
    if (!dice.chance(1, 3)) return;
    fault_weights only{};
    only[static_cast<std::size_t>(what)] = 1;
    weights[static_cast<std::size_t>(what)] = 1;
    auto const drawn =
        draw_strikes(dice, only, cluster.nodes, milliseconds{500}, chaos, milliseconds{2000});
    strikes.insert(strikes.end(), drawn.begin(), drawn.end());
    std::ranges::sort(strikes, {}, [](strike const& s) { return std::pair{s.at, s.what}; });
}

/// Half of the runs write directly, as a node does by default. The others use the cache only.
inline void plan::draw_direct_writes(random dice) {
    cluster.direct_writes = dice.chance(1, 2);
    if (!cluster.direct_writes) return;
    cluster.has_disk_executor = dice.chance(7, 8);
    // Few changes would reach their end with these faults on top.
    if (weights[static_cast<std::size_t>(fault::change)] == changes_only) return;
    for (auto const what :
         {fault::stop_in_write, fault::crash_in_write, fault::break_write, fault::break_signal})
        draw_apart(what, dice.split());
}

/// Most runs use fast failover, as a node does by default. Some of them get false alarms.
inline void plan::draw_failover(random dice) {
    cluster.core.fast_failover = dice.chance(3, 4);
    // Few changes would reach their end with these faults on top.
    if (weights[static_cast<std::size_t>(fault::change)] == changes_only) return;
    if (dice.chance(1, 2)) return;
    for (auto const what : {fault::reject_link, fault::reject_node, fault::flap})
        draw_apart(what, dice.split());
}

/// The plan that `draws` gives for this seed, with witnesses. They have dice of their own, so plans
/// without them stay as they are. At least one is a first member, unless node 1 is the only one.
template <class Planner>
plan draw_with_witnesses(Planner draws, std::uint64_t seed, std::size_t nodes) {
    random dice{seed ^ 0x717E55U};
    std::size_t const members = pick(dice, 3U, 3U, 3U, 3U, 4U, 5U, 5U, 5U, 7U);
    plan p = draws(seed, nodes != 0 ? nodes : members);
    if (1 < p.cluster.members) p.cluster.witnesses.insert(1 + dice.below(p.cluster.members - 1));
    for (std::size_t slot = 1; slot < p.cluster.nodes; ++slot)
        if (dice.chance(1, 3)) p.cluster.witnesses.insert(slot);
    return p;
}

/// Clocks that run up to a tenth too fast or too slow, and in steps, and processes that stop
/// between two looks at them. Where the clocks are right, they stay so.
inline void strain_clocks(plan& p) {
    p.has_services = true;
    if (p.cluster.drift_ppm_most == 0) return;
    p.cluster.drift_ppm_most = 100'000;
    p.cluster.clock_step = std::chrono::milliseconds{4};
    p.cluster.looks_per_stop = 2000;
}

/// Calmer settings, for a failing run that fails with them, too (shrink.hpp).
enum class comfort : std::uint8_t {
    no_loss,
    no_duplicates,
    no_stragglers,
    fast_cpu,
    fast_disk,
    true_clocks,
    one_client,
    small_commands,
    wide_bounds,
};
inline constexpr std::array<std::string_view, 9> comfort_names{
    "no_loss",     "no_duplicates", "no_stragglers",  "fast_cpu",   "fast_disk",
    "true_clocks", "one_client",    "small_commands", "wide_bounds"};
inline constexpr std::size_t comforts = comfort_names.size();

inline void apply(comfort c, plan& p) {
    switch (c) {
        case comfort::no_loss: p.network.loss = 0; return;
        case comfort::no_duplicates: p.network.duplicate = 0; return;
        case comfort::no_stragglers: p.network.straggle = 0; return;
        case comfort::fast_cpu:
            p.cluster.cpu.most = {};
            p.cluster.machine.reset();
            return;
        case comfort::fast_disk: p.cluster.disk.most = std::chrono::milliseconds{1}; return;
        case comfort::true_clocks: p.cluster.drift_ppm_most = 0; return;
        case comfort::one_client: p.clients = 1; return;
        case comfort::small_commands: p.filler_most = 16; return;
        case comfort::wide_bounds: {
            cluster_options const wide;
            p.cluster.proposals_max = wide.proposals_max;
            p.cluster.proposal_bytes_max = wide.proposal_bytes_max;
            p.cluster.core.inflight_bytes_max = wide.core.inflight_bytes_max;
            p.cluster.core.message_bytes_max = wide.core.message_bytes_max;
            p.cluster.core.pending_reads_max = wide.core.pending_reads_max;
            return;
        }
    }
}

/// The settings and the mix of faults, in two lines. A failing run prints them.
inline std::string describe(plan const& p) {
    auto const us = [](duration d) {
        return std::to_string(std::chrono::duration_cast<std::chrono::microseconds>(d).count()) +
               " us";
    };
    auto const& c = p.cluster;
    std::string out =
        std::to_string(c.nodes) + " nodes, " + std::to_string(c.members) +
        " of them initial members, clients " + std::to_string(p.clients) + ", per 1000 messages " +
        std::to_string(p.network.loss) + " lost, " + std::to_string(p.network.duplicate) +
        " duplicated, " + std::to_string(p.network.straggle) + " late; " +
        (p.network.bytes_per_ms == 0 ? std::string{}
                                     : std::to_string(p.network.bytes_per_ms) + " bytes per ms; ") +
        "delay up to " + us(p.network.delay_most) + ", CPU up to " + us(c.cpu.most) +
        ", disk up to " + us(c.disk.most) +
        (c.machine ? ", state machine thread up to " + us(c.machine->most) : std::string{}) +
        ", drift up to " + std::to_string(c.drift_ppm_most) + " ppm; segments " +
        std::to_string(c.segment_bytes >> 10U) + " KiB, log in memory " +
        std::to_string(c.memory_bytes_max >> 10U) + " KiB, snapshots after " +
        std::to_string(c.snapshot_log_bytes >> 10U) + " KiB, commands up to " +
        std::to_string(p.filler_most) + " bytes, " + std::to_string(c.core.message_entries_max) +
        " entries per message, " + std::to_string(c.core.inflight_messages_max) +
        " messages in flight";
    if (c.proposals_max != cluster_options{}.proposals_max)
        out += "; at most " + std::to_string(c.proposals_max) + " proposals of " +
               std::to_string(c.proposal_bytes_max >> 10U) + " KiB, " +
               std::to_string(c.core.pending_reads_max) + " reads, " +
               std::to_string(c.core.inflight_bytes_max >> 10U) + " KiB in flight, " +
               std::to_string(c.core.message_bytes_max >> 10U) + " KiB per message";
    if (c.direct_writes) out += "; direct writes";
    if (!c.core.fast_failover) out += "; no fast failover";
    if (c.drain_before_transfer) out += "; drain_before_transfer";
    if (!c.has_disk_executor) out += "; no executor for the disk";
    if (!c.witnesses.empty()) out += "; candidates for the role of witness:";
    for (std::size_t n = 1; n <= c.nodes; ++n)
        if (c.witnesses.contains(n - 1)) out += " " + std::to_string(n);
    out += "\nfaults to inject (xN: N times as often):";
    for (std::size_t i = 0; i < fault_kinds; ++i)
        if (p.weights[i] != 0) {
            out += " " + std::string{fault_names[i].name};
            if (p.weights[i] != 1) out += " x" + std::to_string(p.weights[i]);
        }
    return out;
}

}  // namespace quorate::inline v1::sim

#endif
