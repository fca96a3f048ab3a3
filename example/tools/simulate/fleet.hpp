// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/hosting/detail/lazy_files.hpp>
#include <quorate/hosting/detail/replica_directories.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/sim/detail/host.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>
#include "fleet_group.hpp"
#include "fleet_options.hpp"
#include "fleet_policies.hpp"

namespace quorate::inline v1::sim {

/// Production hosts 1, 2, 3, ... in a world of their own, with oracles for each of their groups.
/// Everything happens in `run_*`, in the calling thread. The first violated oracle ends it.
/// Of `Subject`, only the machine and the workload are used.
template <class Subject>
class basic_fleet {
public:
    using host_type = basic_fleet_host<Subject>;
    using group_type = basic_fleet_group<Subject>;

    basic_fleet(std::uint64_t seed, fleet_options const& o)
        : options_{o}, world_{seed}, network_{world_, oracle_}, hosts_(o.cluster.nodes + 1) {
        assert(0 < size() && size() <= nodes_max);
        calm();
    }
    ~basic_fleet() {
        for (std::size_t n = 1; n <= size(); ++n) end_process(n);
    }

    sim::world& world() { return world_; }
    sim::network& net() { return network_; }
    /// It has the first violation, of any group.
    witness& oracle() { return oracle_; }
    bool failed() const { return !oracle_.violation().empty(); }
    fleet_options const& options() const { return options_; }
    duration timeouts(int count) const { return count * options_.cluster.core.election_timeout; }
    std::size_t size() const { return options_.cluster.nodes; }
    /// The disk, the speeds and the process of host n. Its `node` is the production host.
    sim::host<host_type>& at(std::size_t n) { return hosts_[n]; }
    bool is_witness_host(std::size_t n) const { return options_.cluster.witnesses.contains(n - 1); }
    /// Whether host n is open, and was not asked to stop.
    bool is_serving(std::size_t n) const {
        auto const& h = hosts_[n];
        return h.alive() && h.started && !h.was_asked_to_stop && h.stopped.empty();
    }
    /// What the run has reached. Whoever causes something counts it here.
    report& counts() { return counts_; }

    /// If set, it may change the options of each host that starts.
    std::function<void(host_options<fleet_policies>&)> adjust_options;
    /// If set, it is called with each host that is about to be opened, to give it a catalog.
    std::function<void(std::size_t, host_type&)> before_open;

    /// Makes the oracles of a group without clients, in place of earlier ones. Precondition: no
    /// host has a replica.
    group_witness& watch(group_id id) {
        auto& oracle = oracles_.insert_or_assign(id, group_witness{size()}).first->second;
        oracle.report_to(oracle_, id);
        oracle.measure_time(world_, clock_errors_of(options_.cluster));
        network_.watch(id, oracle);
        return oracle;
    }
    /// Makes the oracles and clients of a group with the next number. No host knows it yet.
    group_type& add_group() {
        group_id const id{groups_.size() + 1};
        return groups_.emplace_back(id, world_, watch(id), options_.cluster);
    }
    std::deque<group_type>& groups() { return groups_; }
    /// Lets the group's clients find the nodes that the hosts have now, and checks O29.
    group_type& refresh(group_type& g) {
        for (std::size_t n = 1; n <= size(); ++n)
            if (hosts_[n].alive()) g.see(n, hosts_[n].node->find(g.id()), *hosts_[n].clock);
        for (std::size_t n = 1; !options_.cluster.witnesses.empty() && n <= size(); ++n)
            if (hosts_[n].alive() && g.started(n)) check_protection(g, n);
        return g;
    }

    /// Starts a process on host n, which must have none.
    void start(std::size_t n) {
        auto& h = hosts_[n];
        assert(!h.process);
        auto& p = world_.spawn(static_cast<std::uint32_t>(n));
        p.disk = &h.disk;
        p.cost_per_look = options_.cost_per_look;
        p.disk_threads.resize(options_.disk_threads);
        h.process = &p;
        h.disk.speed = &h.disk_latency;
        h.told_before = h.disk.told;
        h.clock = draw_clock(world_, p, options_.cluster);
        h.node = std::make_unique<host_type>(
            executor{world_, p, executor::kind::cpu, h.cpu_latency}, options_of_host(n),
            [this, &p](replica_info const& r) {
                return machine_type{oracles_.at(r.group), p, nullptr, r.directory};
            });
        if (before_open) before_open(n, *h.node);
        h.node->async_open([this, &h, n](error_code ec) {
            h.started = !ec;
            if (!ec) inspect(n);
        });
        h.node->async_wait_stopped([this, &h, n](error_code ec) {
            h.stopped = ec ? h.node->status().failure.text : "stopped";
            h.reason = ec;
            if (!h.may_stop()) oracle_.fail_at(n, "stopped by itself: " + h.stopped);
        });
    }
    /// Starts the hosts that are down, and runs until all are open. False if that takes too long.
    bool start_all() {
        for (std::size_t n = 1; n <= size(); ++n)
            if (!hosts_[n].process) start(n);
        return run_while(timeouts(60), [this] {
            for (std::size_t n = 1; n <= size(); ++n)
                if (!is_serving(n)) return false;
            return true;
        });
    }
    /// Asks host n, which must be alive, to stop. `at(n).stopped` is set once it has.
    void stop(std::size_t n) {
        hosts_[n].was_asked_to_stop = true;
        hosts_[n].node->async_stop([](error_code) {});
    }
    void crash_now(std::size_t n, crash kind) {
        if (!hosts_[n].process && kind == crash::process) return;
        ++(kind == crash::power ? counts_.power_losses : counts_.kills);
        if (kind == crash::power) network_.power_lost(n);
        end_process(n);
        if (kind == crash::power) hosts_[n].disk.lose_power(world_.dice());
        inspect(n);
    }
    /// Ends the process of host n. Its disk stays as it is.
    void end_process(std::size_t n) {
        auto& h = hosts_[n];
        if (!h.process) return;
        if (h.node->status().log.moved_bytes != 0) ++counts_.fleet.cleanings;
        network_.process_ended(n);
        h.process->dead = true;
        // Programs destroy a host before or after its execution context.
        if (world_.dice().chance(1, 2)) world_.kill(*h.process);
        for (auto& g : groups_) g.on_process_ended(n);
        h.companion.reset();
        h.node.reset();
        world_.kill(*h.process);
        h.forget_process();
    }
    /// A disk that is not mounted, and what the oracles know of its replicas.
    struct unmounted_disk {
        testing::memory_disk files;
        std::map<group_id, shadow> replicas;
    };
    /// Cuts the power of host n, and exchanges its disk for another one, which may be empty.
    void swap_disk(std::size_t n, unmounted_disk& other) {
        crash_now(n, crash::power);
        std::swap(static_cast<testing::memory_disk&>(hosts_[n].disk), other.files);
        for (auto& [id, oracle] : oracles_)
            oracle.on_other_disk(n, std::exchange(other.replicas[id], oracle.at(n)));
    }
    /// Ends all faults of links, disks and speeds.
    void calm() {
        network_.calm();
        for (auto& h : hosts_) {
            h.disk.faults = {};
            h.cpu_latency = options_.cluster.cpu;
            h.disk_latency = options_.cluster.disk;
            h.machine_latency = options_.cluster.machine.value_or(latency{});
        }
    }

    /// Recovers a copy of host n's disk, as if the power failed now. It must have all that each
    /// replica has promised.
    void inspect(std::size_t n) {
        if (failed()) return;
        sim::disk copy = hosts_[n].disk.copy();
        copy.lose_power(world_.dice(), disk::loss::all);
        auto& p = world_.spawn(static_cast<std::uint32_t>(n));
        if (auto const bad = compare_log(n, {world_, copy, p}))
            oracle_.fail_at(n, "recovery: its log would not open after a power loss: " + bad.text);
        world_.kill(p);
    }

    void run_for(duration d) {
        auto const end = world_.now() + clocks::capped(d);
        run_while(d, [] { return false; });
        if (!failed()) world_.skip_to(end);
    }
    /// Runs the world until `done()` is true, at most for `limit`. Returns `done()`.
    template <class Done>
    bool run_while(duration limit, Done&& done) {
        auto const end = world_.now() + clocks::capped(limit);
        while (!failed() && !done() && world_.next() <= end) step();
        return !failed() && done();
    }
    /// The same for a costly `done`, which is called once in each heartbeat interval.
    template <class Done>
    bool poll(duration limit, Done&& done) {
        for (auto const end = world_.now() + clocks::capped(limit); !failed();) {
            if (done()) return !failed();
            if (end <= world_.now()) break;
            run_for(options_.cluster.core.heartbeat_interval);
        }
        return false;
    }

private:
    using machine_type = ledger<typename Subject::machine>;

    static constexpr char const* name = "fleet";

    log_stores::wal_options<files> log_on(files const& on) const {
        return {.directory = "data",
                .segment_bytes = options_.cluster.segment_bytes,
                .files = on,
                .direct_writes = options_.cluster.direct_writes};
    }
    host_options<fleet_policies> options_of_host(std::size_t n) {
        auto& h = hosts_[n];
        auto& p = *h.process;
        auto const& c = options_.cluster;
        host_options<fleet_policies> o{.id = {n},
                                       .name = name,
                                       .directory = "data",
                                       .transport = {.net = &network_, .owner = &p},
                                       .node = {.core = c.core,
                                                .proposals_max = c.proposals_max,
                                                .snapshot_log_bytes = c.snapshot_log_bytes,
                                                .forward_timeout = c.forward_timeout,
                                                .leader_wait = options_.leader_wait,
                                                .drain_before_transfer = c.drain_before_transfer},
                                       .store = log_on({world_, h.disk, p}),
                                       .clock = *h.clock,
                                       .entropy = {world_.dice().split()},
                                       .observer = {{&oracle_.snapshots}, &oracles_, &p},
                                       .live_bytes_max = options_.live_bytes_max,
                                       .awake_groups_max = options_.awake_groups_max,
                                       .pending_writes_max = options_.pending_writes_max,
                                       .wakes_per_second = options_.wakes_per_second,
                                       .snapshot_transfers_max = options_.snapshot_transfers_max,
                                       .log_slack_bytes = options_.log_slack_bytes,
                                       .small_state_bytes_max = options_.small_state_bytes_max};
        o.disk_reserve_bytes = c.disk_reserve_bytes;
        o.transport.queue_bytes_max = options_.queue_bytes_max;
        o.witness = is_witness_host(n);
        if (c.has_disk_executor) o.disk = executor{world_, p, executor::kind::disk, h.disk_latency};
        if (c.machine) o.machine = executor{world_, p, executor::kind::cpu, h.machine_latency};
        if (adjust_options) adjust_options(o);
        return o;
    }

    failure compare_log(std::size_t n, files const& on) {
        fleet_policies::log_store store{log_on(on)};
        auto [log, bad] =
            store.open({open_mode::create_if_missing, log_stores::owner_host, {1, 1}});
        if (bad) return std::move(bad);
        hosting::journal journal{{}};
        work_progress unseen;
        if (auto f = journal.open(store, log, {n}, hosting::cluster_of_name(name), unseen))
            return f;
        for (auto& [group, oracle] : oracles_) {
            auto const image = journal.images().find(group);
            // The drop of a replica is known only once it is durable, as it is on this copy.
            if (image) oracle.on_image(n, *image);
            else oracle.on_store(n, {});
            if (image && oracle.at(n).store()) oracle.on_inspect(n, image->log.contents());
            oracle.check_durable();
            if (image && !syncing_machine<machine_type> && !has_snapshot(*image, on))
                oracle.fail_at(n,
                               "recovery: its log was compacted, but no durable snapshot covers "
                               "the removed entries");
        }
        return {};
    }
    /// Whether the log of a replica is uncut, or continues a small state or a snapshot file.
    bool has_snapshot(hosting::group_image const& image, files const& on) {
        auto const log = image.log.contents();
        if (!log.base.index) return true;
        core::term_view const held{log.base, log.last, log.terms};
        ++(image.state ? counts_.fleet.small_states : counts_.fleet.state_files);
        if (image.state) return held.holds(image.state->id().at);
        auto const directory = hosting::replica_directories{on, "data"}.snapshots_of(image);
        auto const found = snapshot_stores::lazy_files<files>{{directory, on}}.open().first;
        return std::ranges::any_of(found.whole, [&](auto const& id) { return held.holds(id.at); });
    }

    void step() {
        world_.step();
        for (std::size_t n = 1; n <= size(); ++n) {
            auto const& h = hosts_[n];
            if (!h.process || !h.process->dead) continue;
            auto const what = h.armed == crash::power ? fault::fail_at_disk : fault::die_at_disk;
            ++counts_.struck[static_cast<std::size_t>(what)];
            crash_now(n, h.armed);
        }
    }

    fleet_options options_;
    sim::world world_;
    witness oracle_{0};
    std::map<group_id, group_witness> oracles_;
    sim::network network_;
    std::deque<group_type> groups_;
    std::deque<sim::host<host_type>> hosts_;  ///< by id; 0 is no host
    report counts_;
};

using fleet = basic_fleet<default_subject>;

}  // namespace quorate::inline v1::sim

#endif
