// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_CLUSTER_HPP
#define QUORATE_SIM_CLUSTER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cassert>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/node.hpp>
#include <quorate/node/options.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/client_calls.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/history.hpp>
#include <quorate/sim/detail/host.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/sim/detail/liveness.hpp>
#include <quorate/sim/detail/membership_operator.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/policies.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/subject.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// The parts from which a production node of the world is put together.
template <class Subject>
struct assembly {
    using policies_type = policies<Subject>;
    using store_options = typename policies_type::log_store::options;
    using snapshot_options = typename policies_type::snapshot_store::options;

    cluster_options const& options;
    sim::world& world;
    sim::network& network;
    witness& oracle;

    /// A store on that disk, for one run of a process.
    store_options store_on(sim::disk& d, process& p) const {
        store_options o{
            .inner = {}, .oracle = &oracle, .owner = &p, .submits = options.direct_writes};
        o.inner.directory = "data";
        if (options.keeps_records) o.directory = "data";
        o.inner.segment_bytes = options.segment_bytes;
        if constexpr (requires { o.inner.memory_bytes_max; })
            o.inner.memory_bytes_max = options.memory_bytes_max;
        o.inner.files = typename policies_type::files{world, d, p};
        return o;
    }
    snapshot_options snapshots_on(sim::disk& d, process& p) const {
        return {.directory = "data/snapshots", .files = typename policies_type::files{world, d, p}};
    }
    /// What the log does not hold any more, a snapshot on the same disk does. Loads it, or says why
    /// that fails.
    failure restore_from(sim::disk& d, process& p, recovered_log& log) const {
        driver::snapshot_shelf<policies_type> shelf{snapshots_on(d, p)};
        p.disk = &d;
        auto machine = driver::hosted_machine::host(ledger<typename Subject::machine>{oracle, p});
        if (is_witness(log.identity.store)) machine.make_witness();
        work_progress unseen;
        return shelf.restore(log, machine, unseen);
    }
    /// What a node runs with on this host, which must outlive it. It gets a clock of its own.
    template <class Host>
    node_options<policies_type> node_of(node_id id, Host& on) const {
        auto& p = *on.process;
        p.disk = &on.disk;
        on.disk.speed = &on.disk_latency;
        auto const clock = draw_clock(world, p, options);
        node_options<policies_type> o{
            .id = id,
            .core = options.core,
            .store = store_on(on.disk, p),
            .snapshots = snapshots_on(on.disk, p),
            .transport = {.net = &network, .owner = &p},
            .clock = clock,
            .entropy = entropy{world.dice().split()},
            .observer = {&oracle.snapshots},
            .disk = sim::executor{world, p, executor::kind::disk, on.disk_latency},
        };
        if (!options.has_disk_executor) o.disk.reset();
        if (options.machine)
            o.machine = sim::executor{world, p, executor::kind::cpu, on.machine_latency};
        on.clock = o.clock;
        o.witness = on.runs_witness;
        o.leader_wait = {};  // the simulated clients repeat their calls
        o.snapshot_log_bytes = options.snapshot_log_bytes;
        o.snapshot_receivers_max = 1;  // so that others wait for their turn
        o.forward_timeout = options.forward_timeout;
        o.drain_before_transfer = options.drain_before_transfer;
        o.import_from = options.import_from;
        o.replace_data = options.replace_data;
        o.snapshots_on_demand = options.snapshots_on_demand;
        o.disk_reserve_bytes = options.disk_reserve_bytes;
        o.proposals_max = options.proposals_max;
        o.proposal_bytes_max = options.proposal_bytes_max;
        o.entry_bytes_max = std::min(o.entry_bytes_max, o.proposal_bytes_max);
        return o;
    }
};

/// A cluster in a world of its own: nodes 1, 2, 3, ... The first of them are the members of its
/// quorum system, the others are there for changes of the membership. Everything happens in
/// `run_*`, in the calling thread; the first violated oracle ends it.
template <class Subject = default_subject>
class basic_cluster {
public:
    static_assert(check_subject<Subject>());
    using machine = typename Subject::machine;
    using policies_type = policies<Subject>;
    using quorum_type = quorum_of<policies_type>;
    using node_type = quorate::node<ledger<machine>, policies_type>;
    using store_type = typename policies_type::log_store;
    using history_type = client_calls<machine, typename Subject::workload>;

    basic_cluster(std::uint64_t seed, cluster_options const& o, quorum_type const& quorum)
        : options_{o},
          quorum_{quorum},
          world_{seed},
          oracle_{o.nodes, Subject::terms::elections_must_meet},
          network_{world_, oracle_},
          history_{world_, oracle_},
          hosts_(o.nodes + 1) {
        if (options_.members == 0) options_.members = o.nodes;
        assert(0 < o.nodes && o.nodes <= nodes_max &&
               std::ranges::equal(quorum.members(), first_ids(options_.members)));
        assert(!o.witnesses.contains(0));
        for (std::size_t n = 1; n <= o.nodes; ++n)
            hosts_[n].runs_witness = o.witnesses.contains(n - 1);
        oracle_.measure_time(world_, clock_errors_of(o));
        calm();
    }
    /// More than half of the nodes decide.
    basic_cluster(std::uint64_t seed, cluster_options const& o)
        requires std::same_as<quorum_type, majority>
        : basic_cluster{seed, o, majority{first_ids(o.members == 0 ? o.nodes : o.members)}} {}
    ~basic_cluster() {
        for (std::size_t n = 1; n < hosts_.size(); ++n) end_process(n);
    }

    sim::world& world() { return world_; }
    sim::network& net() { return network_; }
    witness& oracle() { return oracle_; }
    history_type& clients() { return history_; }
    membership_operator<basic_cluster>& membership() { return changes_; }
    node_type& node(std::size_t n) { return *hosts_[n].node; }
    cluster_options const& options() const { return options_; }
    /// The quorum system with which the cluster was bootstrapped.
    quorum_type const& quorum() const { return quorum_; }
    /// The `node_options::rule` of the nodes that start from now on.
    decltype(node_options<policies_type>::rule)& rule() { return rule_; }
    /// From now on the disks of all nodes, or that of one node, work at this speed.
    void set_disk_latency(latency l) {
        for (auto& h : hosts_) h.disk_latency = l;
    }
    void set_disk_latency(std::size_t n, latency l) { hosts_[n].disk_latency = l; }
    void set_cpu_latency(std::size_t n, latency l) { hosts_[n].cpu_latency = l; }
    void set_machine_latency(std::size_t n, latency l) { hosts_[n].machine_latency = l; }
    sim::disk& disk(std::size_t n) { return hosts_[n].disk; }
    std::size_t size() const { return hosts_.size() - 1; }
    bool alive(std::size_t n) const { return hosts_[n].alive(); }
    bool started(std::size_t n) const { return hosts_[n].started; }
    std::uint64_t crashes(crash kind) const { return crashes_[static_cast<std::size_t>(kind)]; }
    std::uint64_t disk_deaths(crash kind) const {
        return disk_deaths_[static_cast<std::size_t>(kind)];
    }
    node_status status(std::size_t n) const {
        return hosts_[n].node ? hosts_[n].node->status() : node_status{};
    }
    /// Why node n stopped by itself or failed to start; empty if it did not.
    std::string const& stopped(std::size_t n) const { return hosts_[n].stopped; }
    error_code const& stop_reason(std::size_t n) const { return hosts_[n].reason; }

    /// Starts a process as its operator would: node 1 bootstraps, and the others join. A node that
    /// has data goes on with it. A node on a new disk joins, too.
    void start(std::size_t n) {
        auto const founder = options_.import_from ? options_.import_from.value : 1;
        start(n, n == founder && !hosts_[n].wiped ? driver::start_call::bootstrap
                                                  : driver::start_call::join);
    }
    void start(std::size_t n, driver::start_call how);
    /// Starts a process in which `begin(node, on_start)` starts the node. It may return a
    /// `std::unique_ptr` to an object that ends with the process, such as an autopilot.
    template <class Begin>
    void start_with(std::size_t n, Begin begin);
    void start_all() {
        for (std::size_t n = 1; n <= size(); ++n)
            if (!alive(n)) start(n);
    }
    void crash_now(std::size_t n, crash kind) {
        // If the process is dead already, a loss of power can still take what it wrote.
        if (!hosts_[n].process && kind == crash::process) return;
        ++crashes_[static_cast<std::size_t>(kind)];
        if (kind == crash::power) network_.power_lost(n);
        end_process(n);
        if (kind == crash::power) hosts_[n].disk.lose_power(world_.dice());
        inspect(n);
        oracle_.check_durable();
    }
    /// The process dies in the middle of its disk's next work, `changes` file operations from now.
    void crash_in_disk_job(std::size_t n, std::uint64_t changes, crash kind) {
        hosts_[n].disk.faults.crash_after = changes;
        hosts_[n].armed = kind;
    }
    /// Asks node n, which must be alive, to stop. `gave_up` is true once it has stopped.
    void stop(std::size_t n) {
        hosts_[n].was_asked_to_stop = true;
        hosts_[n].node->async_stop([](error_code) {});
    }
    /// The same as soon as the node has a direct write in flight, unless `calm` comes first.
    void stop_in_write(std::size_t n) { hosts_[n].stops_in_write = true; }
    /// Node n crashes as soon as it has a direct write in flight, unless `calm` comes first.
    void crash_in_write(std::size_t n, crash kind) { hosts_[n].crashes_in_write = kind; }
    std::uint64_t stops_in_write() const { return stops_in_write_; }
    /// Ends the process; its disk stays as it is.
    void end_process(std::size_t n);
    /// Is the process of node n stopped in the middle of its work, or has it ended while another
    /// one is (world::stop_within)? Then nobody may end it or start another one.
    bool is_between(std::size_t n) const {
        auto const* const p = hosts_[n].process;
        return p && (p->dead || world_.is_stopped_within(*p));
    }
    /// The process stands still for a while.
    void pause(std::size_t n, duration d) {
        if (hosts_[n].process) hosts_[n].process->paused_until = world_.now() + clocks::capped(d);
    }
    /// The time at which the last paused process goes on.
    instant paused_until() const {
        auto latest = world_.now();
        for (auto const& h : hosts_)
            if (h.process) latest = std::max(latest, h.process->paused_until);
        return latest;
    }
    /// Gives node n a new, empty disk. The node that starts on it is another incarnation, which
    /// nobody has admitted.
    void wipe(std::size_t n) {
        end_process(n);
        hosts_[n].disk.wipe();
        hosts_[n].wiped = true;
        hosts_[n].rotten = {};
        hosts_[n].damaged = hosts_[n].may_be_lost = hosts_[n].lost = false;
        oracle_.on_wipe(n);
    }
    /// As `wipe`, and node n is a server of another cluster from now on, such as a restored one.
    /// The oracles ignore its log, messages and machine. Call it through `node`, not `write`.
    void wipe_for_other_cluster(std::size_t n) {
        wipe(n);
        hosts_[n].is_foreign = true;
    }
    bool is_foreign(std::size_t n) const { return hosts_[n].is_foreign; }
    /// A disk that is not mounted, and what the oracles know of it.
    struct unmounted_disk {
        testing::memory_disk files;
        shadow contents;
    };
    /// Ends the process of node n, and exchanges its disk for another one: an empty one is like a
    /// failed mount. Precondition: the node's disk is not damaged.
    void swap_disk(std::size_t n, unmounted_disk& other) {
        assert(!rotten(n));
        end_process(n);
        std::swap(static_cast<testing::memory_disk&>(hosts_[n].disk), other.files);
        hosts_[n].wiped = true;
        oracle_.on_other_disk(n, std::exchange(other.contents, oracle_.at(n)));
    }
    /// As `wipe`, and the node starts in the other role from now on.
    /// Precondition: `has_witnesses()`.
    void wipe_and_change_role(std::size_t n) {
        assert(has_witnesses());
        wipe(n);
        hosts_[n].runs_witness = !hosts_[n].runs_witness;
    }
    /// Whether the cluster began with a witness among its nodes.
    bool has_witnesses() const { return !options_.witnesses.empty(); }
    /// Flips a bit of an entry on the disk of node n (host.hpp). The next start of the node repairs
    /// the log, or fails.
    bool rot(std::size_t n, std::uint64_t amount) {
        bool const hit =
            hosts_[n].rot(oracle_.at(n), oracle_.committed(), amount, options_.direct_writes);
        if (hit) oracle_.lost.damage(n);
        return hit;
    }
    /// Kills the process of node n and flips a bit of one of its snapshots. False if the disk has
    /// no snapshot.
    bool rot_snapshot(std::size_t n, std::uint64_t amount, bool may_lose) {
        crash_now(n, crash::process);
        // A durable machine starts without reading its snapshot, and would not notice the loss.
        may_lose = may_lose && !durable_machine<ledger<machine>>;
        bool const hit = hosts_[n].rot_snapshot(oracle_.at(n), amount, may_lose);
        if (hosts_[n].damaged) oracle_.lost.damage(n);
        inspect(n);
        return hit;
    }
    /// Whether node n's disk has lost something that the node has not got back.
    bool rotten(std::size_t n) const {
        return hosts_[n].damaged || oracle_.at(n).durable().repairs();
    }
    /// Whether no other node can give back what the disk of node n has lost, so that the node
    /// cannot start again.
    bool lost(std::size_t n) const { return hosts_[n].lost; }
    /// Whether node n has stopped. It must not, unless its disk had a fault or `stop` was called.
    bool gave_up(std::size_t n) {
        if (stopped(n).empty()) return false;
        if (!hosts_[n].may_stop()) oracle_.fail_at(n, "stopped by itself: " + stopped(n));
        return hosts_[n].may_stop();
    }
    /// Does what an operator does with a node that stopped: mends what can be mended, and starts
    /// the node again.
    void restart(std::size_t n) {
        end_process(n);
        hosts_[n].disk.faults = {};
        start(n);
    }

    /// A client writes at node n, which must be alive: this command, or the next one of the
    /// workload.
    std::uint64_t write_command(std::size_t n, typename machine::command command) {
        return write_command(n, std::move(command), [](error_code, auto const&) {});
    }
    /// The same; then `told(ec, result)` is called, unless the process dies first.
    template <class Told>
    std::uint64_t write_command(std::size_t n, typename machine::command command, Told told) {
        return history_.write(node(n), run_of(n), std::move(command), std::move(told));
    }
    std::uint64_t write(std::size_t n, std::size_t size = 0) {
        return write_command(
            n, Subject::workload::command(world_.dice(), history_.next_number(), size));
    }
    /// A client reads at node n; the history checks that it sees all that it must.
    std::uint64_t read(std::size_t n) { return history_.read(node(n), run_of(n)); }
    /// The same `at_least` from a position, or `within` a time: it must see so many commands.
    template <class Condition>
    std::uint64_t read(std::size_t n, Condition const& c, std::uint64_t floor) {
        return history_.read(node(n), run_of(n), c, floor);
    }
    /// How many commands any client had been told of at that time.
    std::uint64_t known_at(instant when) const { return history_.known_at(when); }
    /// That of node n's last process.
    sim::clock const& clock_of(std::size_t n) const { return *hosts_[n].clock; }
    /// The run of node n's process, which must be alive.
    process const& run_of(std::size_t n) const { return *hosts_[n].process; }
    process& run_of(std::size_t n) { return *hosts_[n].process; }
    void transfer(std::size_t from, std::size_t to) {
        auto& h = hosts_[from];
        ++h.open_transfers;
        h.node->async_transfer_leadership(node_id{to}, [&h](error_code) { --h.open_transfers; });
    }

    /// What the machine of node n saves, as a client there reads it.
    template <class Handler>
    void save_state(std::size_t n, Handler&& handler) {
        auto const saved = [](ledger<machine> const& l) {
            writer out;
            l.save_comparable(out);
            return shared_bytes::copy_of(out.view());
        };
        hosts_[n].node->async_read(saved, std::forward<Handler>(handler));
    }

    bool failed() const { return !oracle_.violation().empty(); }
    void run_until(instant when) {
        while (!failed() && world_.next() <= when) step();
        if (!failed()) world_.skip_to(when);
    }
    void run_for(duration d) { run_until(world_.now() + clocks::capped(d)); }
    /// Runs the world until `done()` is true, at most for `limit`. False if the time was over
    /// first.
    template <class Done>
    bool run_while(duration limit, Done&& done) {
        auto const end = world_.now() + clocks::capped(limit);
        while (!failed() && !done() && world_.next() <= end) step();
        return !failed() && done();
    }

    /// How that operation ends, if it ends within `limit`.
    ending outcome(std::uint64_t number, duration limit) {
        run_while(limit, [&] { return history_.end_of(number) != ending::open; });
        return history_.end_of(number);
    }

    /// The node that leads in the newest term and is alive; 0 if there is none.
    std::size_t leader() const { return newest_leader(hosts_); }
    /// Ends all faults: links, disks and speeds are as new. What is lost stays lost.
    void calm() {
        calm(slot_set::first(size()));
        network_.calm();
    }
    void calm(slot_set among) {
        network_.calm(among);
        for (std::size_t n = 1; n <= size(); ++n) {
            hosts_[n].stops_in_write = false;
            hosts_[n].crashes_in_write.reset();
            if (!among.contains(n - 1)) continue;
            hosts_[n].disk.faults = {};
            hosts_[n].cpu_latency = options_.cpu;
            hosts_[n].disk_latency = options_.disk;
            hosts_[n].machine_latency = options_.machine.value_or(latency{});
        }
    }
    /// Peace: all faults end and all nodes are up. Then the cluster must recover (O11), and the
    /// whole history is judged. Afterwards no node is alive.
    void settle(duration limit) {
        liveness<basic_cluster>{*this}.in_peace(clocks::capped(limit));
        check_end();
    }
    /// Runs recovery on a copy of a node's disk: it must give back all that was promised, as if
    /// power were lost now.
    void inspect(std::size_t n);
    /// Checks what must hold without faults: each operation at a living node has ended, nothing is
    /// held back (O12), the history is linearizable (O10), each disk gives back what it should.
    void check_end();

private:
    using host_type = host<node_type>;

    void step() {
        world_.step();
        for (std::size_t n = 1; n < hosts_.size(); ++n) {
            auto& h = hosts_[n];
            if (!h.process) continue;
            if (h.process->dead) {
                ++disk_deaths_[static_cast<std::size_t>(h.armed)];
                crash_now(n, h.armed);
            } else if (h.started && h.process->writes_in_flight != 0) {
                interrupt_write(n);
            }
        }
        for (std::size_t n = 1; has_witnesses() && n <= size(); ++n)
            if (alive(n) && !is_between(n)) check_protection(*this, n);
    }
    void interrupt_write(std::size_t n) {
        if (auto const kind = std::exchange(hosts_[n].crashes_in_write, {}))
            return crash_now(n, *kind);
        if (!std::exchange(hosts_[n].stops_in_write, false)) return;
        ++stops_in_write_;
        stop(n);
    }
    assembly<Subject> parts() { return {options_, world_, network_, oracle_}; }

    cluster_options options_;
    quorum_type quorum_;
    decltype(node_options<policies_type>::rule) rule_;
    sim::world world_;
    witness oracle_;
    sim::network network_;
    history_type history_;
    std::deque<host_type> hosts_;  ///< by node; 0 is no node
    membership_operator<basic_cluster> changes_{*this};
    std::uint64_t crashes_[2] = {0, 0};      ///< by kind
    std::uint64_t disk_deaths_[2] = {0, 0};  ///< those in the middle of a disk's work
    std::uint64_t stops_in_write_ = 0;
};

template <class Subject>
template <class Begin>
void basic_cluster<Subject>::start_with(std::size_t n, Begin begin) {
    auto& h = hosts_[n];
    assert(!h.process);
    h.process = &world_.spawn(static_cast<std::uint32_t>(n));
    h.process->is_foreign = h.is_foreign;
    h.told_before = h.disk.told;
    sim::executor const cpu{world_, *h.process, executor::kind::cpu, h.cpu_latency};
    auto settings = parts().node_of(node_id{n}, h);  // gives the process its disk
    settings.rule = rule_;
    h.node = std::make_unique<node_type>(cpu, std::move(settings),
                                         ledger<machine>{oracle_, *h.process, &world_});
    auto const on_start = [this, &h, n](error_code ec, start_report const& report) {
        auto const wrong = h.on_start(ec, report, oracle_.at(n).durable());
        if (!wrong.empty()) oracle_.fail_at(n, wrong);
        if (!ec) oracle_.lost.start(n);
        if (h.lost) ++oracle_.repairs.refused;
    };
    h.node->async_wait(until::stopped, [&h](error_code, node_status const& s) {
        h.stopped = s.failure ? s.failure.text : "stopped";
        h.reason = s.failure.code;
    });
    using owner = decltype(begin(*h.node, on_start));
    if constexpr (std::is_void_v<owner>) {
        begin(*h.node, on_start);
    } else {
        auto const destroy = [](void* p) {
            owner{static_cast<typename owner::pointer>(p)}.reset();
        };
        h.companion = {begin(*h.node, on_start).release(), +destroy};
    }
}

template <class Subject>
void basic_cluster<Subject>::start(std::size_t n, driver::start_call how) {
    std::vector<first_member> members;
    for (std::size_t i = 1; i <= options_.members; ++i)
        members.push_back(
            {node_id{i}, network::address_of(i), 0, options_.witnesses.contains(i - 1)});
    start_with(n, [&](node_type& fresh, auto const& on_start) {
        if (how == driver::start_call::join) fresh.async_join(on_start);
        else fresh.async_bootstrap(std::move(members), quorum_, on_start);
    });
}

template <class Subject>
void basic_cluster<Subject>::end_process(std::size_t n) {
    auto& h = hosts_[n];
    if (!h.process) return;
    auto const use = h.use(oracle_.at(n));
    if (auto const much = use.excess(); h.started && !h.is_foreign && !much.empty())
        oracle_.fail_at(n, "O14: its disk holds unneeded data: " + much);
    if (h.runs_witness && use.has_state())
        oracle_.fail_at(n, "O30: is a witness, but has a snapshot with a state");
    network_.process_ended(n);
    if (h.process->writes_in_flight != 0) ++h.disk.direct.crashes;
    // Sometimes the node is destroyed before its executor, sometimes after it: programs do both.
    h.process->dead = true;
    h.companion.reset();
    bool const node_first = world_.dice().chance(1, 2);
    if (node_first) h.node.reset();
    world_.kill(*h.process);
    h.node.reset();
    h.forget_process();
    changes_.on_end_of_run(n);
}

template <class Subject>
void basic_cluster<Subject>::inspect(std::size_t n) {
    auto& h = hosts_[n];
    if (failed() || h.damaged || !oracle_.at(n).store()) return;
    sim::disk copy = h.disk.copy();
    copy.lose_power(world_.dice(), sim::disk::loss::all);
    auto& p = world_.spawn(static_cast<std::uint32_t>(n));
    store_type store{parts().store_on(copy, p)};
    if (auto log = store.inspect({open_mode::must_exist, node_id{n}, {}}))
        if (auto const bad = parts().restore_from(copy, p, *log))
            oracle_.fail_at(n, "O13: could not restart after a power loss: " + bad.text);
    world_.kill(p);
}

template <class Subject>
void basic_cluster<Subject>::check_end() {
    if (failed()) return;
    if (auto const& text = oracle_.snapshots.difference; !text.empty())
        oracle_.fail("O17: " + text);
    history_.check_end([this](std::size_t n) { return !status(n).leader; });
    history_.judge();
    // While deadlines keep a log busy, it reuses its old segments instead of removing them.
    bool const is_idle =
        !oracle_.has_time_stamp_after(world_.now() - 10 * options_.core.election_timeout);
    for (std::size_t n = 1; n <= size(); ++n) {
        if (hosts_[n].open_transfers != 0)
            oracle_.fail_at(n, "O12: a leadership transfer never completes");
        if (!alive(n) || gave_up(n) || rotten(n) || is_foreign(n)) continue;
        auto const much = hosts_[n].excess_at_rest(oracle_.at(n), status(n), options_);
        if (is_idle && !much.empty())
            oracle_.fail_at(n, "O14: its disk holds unneeded data: " + much);
        auto now = status(n);
        now.pending_reads -= history_.waiting_at(run_of(n));
        if (auto const held = what_is_held(now); !held.empty())
            oracle_.fail_at(n, "O12: still holds " + held + ", although no request is pending");
    }
    for (std::size_t n = 1; n <= size(); ++n) {
        end_process(n);
        inspect(n);
    }
    oracle_.check_durable();
}

using cluster = basic_cluster<>;

}  // namespace quorate::inline v1::sim

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
