// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SIMULATION_HPP
#define QUORATE_SIM_DETAIL_SIMULATION_HPP

#include <array>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/sim/cluster.hpp>
#include <quorate/sim/detail/liveness.hpp>
#include <quorate/sim/detail/next_system.hpp>
#include <quorate/sim/detail/plan.hpp>
#include <quorate/sim/detail/replay.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/detail/services.hpp>
#include <quorate/sim/detail/session_clients.hpp>
#include <quorate/sim/detail/strike.hpp>
#include <quorate/sim/detail/strike_effects.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/sim/subject.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// One run from a seed. First a cluster meets faults and changes of its membership, with clients.
/// In a quarter of the runs, the cluster must then make progress while a set of nodes that it
/// tolerates is down; with witnesses, in three quarters. Then the faults stand still around a core
/// of nodes, which must make progress. Then there is peace: all nodes recover, and everything is
/// judged.
template <class Subject = default_subject>
class basic_simulation {
public:
    using cluster_type = basic_cluster<Subject>;
    using quorum_type = typename cluster_type::quorum_type;

    /// Decides by a majority of as many nodes as the seed draws, or by the quorum type's `of` for
    /// them. A type that has neither needs the next constructor.
    explicit basic_simulation(replay const& r)
        : plan_{with_first_system(r.draw())},
          cluster_{r.seed, plan_.cluster, first_system_of(plan_)},
          dice_{cluster_.world().dice().split()} {}
    /// Decides by `quorum`, over the nodes 1, 2, 3, ...
    basic_simulation(replay const& r, quorum_type const& quorum)
        : plan_{strained(fitted(r.draw(quorum.members().size()), quorum))},
          cluster_{r.seed, plan_.cluster, quorum},
          dice_{cluster_.world().dice().split()} {}
    explicit basic_simulation(std::uint64_t seed) : basic_simulation{replay{seed}} {}
    basic_simulation(std::uint64_t seed, quorum_type const& quorum)
        : basic_simulation{replay{seed}, quorum} {}

    cluster_type& world() { return cluster_; }
    sim::plan const& plan() const { return plan_; }
    /// Carries out the run. Call only one of the following three functions, and only once.
    report run();
    /// Runs only until the faults end. Returns each set of nodes (node n has slot n - 1) that the
    /// cluster can then do without; none if an oracle has objected.
    std::vector<slot_set> tolerated_sets() {
        run_faults();
        if (cluster_.failed()) return {};
        return liveness<cluster_type>{cluster_}.tolerated_sets();
    }
    /// Runs until the faults end, and checks that the cluster makes progress while `down` stays
    /// down. Precondition: `tolerated_sets` of an equal simulation returns `down`.
    report run_without(slot_set down) {
        run_faults();
        if (!cluster_.failed()) liveness<cluster_type>{cluster_}.without(down, liveness_limit());
        return summary();
    }

private:
    void run_faults();
    duration liveness_limit() const {
        return liveness_timeouts * plan_.cluster.core.election_timeout;
    }
    /// Leases trust clocks as far as they must.
    static sim::plan strained(sim::plan p) {
        if constexpr (quorums::lease_holder<quorum_type>) strain_clocks(p);
        return p;
    }
    /// Keeps each witness of the plan, in ascending order, if the servers can do without it.
    static sim::plan fitted(sim::plan p, quorum_type const& q) {
        auto const drawn = std::exchange(p.cluster.witnesses, {});
        for (std::size_t slot = 0; slot < p.cluster.nodes; ++slot) {
            auto more = p.cluster.witnesses;
            more.insert(slot);
            if (drawn.contains(slot) && decides_without(more, q)) p.cluster.witnesses = more;
        }
        return p;
    }
    static quorum_type first_system_of(sim::plan const& p) {
        auto const members = p.cluster.members == 0 ? p.cluster.nodes : p.cluster.members;
        return first_system<quorum_type>(first_ids(members));
    }
    static sim::plan with_first_system(sim::plan const& p) {
        return strained(fitted(p, first_system_of(p)));
    }
    static constexpr duration ms(std::uint64_t n) { return std::chrono::milliseconds{n}; }
    /// The time, in election timeouts, after which all must be well.
    static constexpr std::uint64_t liveness_timeouts = 60;

    /// What may end a process.
    template <class F>
    void later(duration delay, F&& f) {
        cluster_.world().after(delay, &cluster_.world().fate(), std::forward<F>(f));
    }
    /// What also happens while a process is stopped in the middle of its work.
    template <class F>
    void meanwhile(duration delay, F&& f) {
        cluster_.world().after(delay, nullptr, std::forward<F>(f));
    }
    std::size_t any_node() { return 1 + dice_.below(cluster_.size()); }

    /// Restarts nodes that are down, and notices those that stopped by themselves.
    void operate() {
        if (over_) return;
        for (std::size_t n = 1; n <= cluster_.size(); ++n) {
            bool const soon = dice_.chance(1, 4);
            if (cluster_.is_between(n)) continue;
            if (!cluster_.alive(n)) {
                if (soon && !cluster_.lost(n)) cluster_.start(n);
            } else if (cluster_.gave_up(n) && soon && !cluster_.lost(n)) {
                cluster_.restart(n);
            } else {
                if (dice_.chance(1, 32)) cluster_.inspect(n);
                if (cluster_.started(n)) cluster_.membership().look(n);
            }
        }
        meanwhile(dice_.between(ms(30), ms(150)), [this] { operate(); });
    }

    /// Carries out the strike, and says whether it hit anything. Faults of a disk are counted by
    /// the disk, once it has had them.
    bool hit(strike const& s);
    bool hit_disk(strike const& s);
    void arm_direct_write(strike const& s);
    bool change(strike const& s);
    bool intrude(strike const& s);
    bool reject(strike const& s);
    bool slow(strike const& s, void (cluster_type::*set)(std::size_t, latency), latency usual,
              duration most) {
        (cluster_.*set)(s.a, {usual.least, most});
        later(s.lasts, [this, set, usual, n = s.a] { (cluster_.*set)(n, usual); });
        return true;
    }

    /// Of one job. It may take many election timeouts.
    static duration slowness(strike const& s) { return s.amount % 4 == 0 ? ms(3000) : ms(200); }

    void serve() {
        if (over_) return;
        services_.look();
        meanwhile(ms(20), [this] { serve(); });
    }
    void write_once() {
        if (over_) return;
        session_clients_.look();
        meanwhile(ms(30), [this] { write_once(); });
    }
    void client() {
        if (over_) return;
        auto const n = any_node();
        if (cluster_.alive(n)) {
            auto const burst = dice_.chance(1, 8) ? 1 + dice_.below(16) : 1;
            for (std::uint64_t i = 0; i < burst; ++i) {
                if (dice_.chance(1, 3)) cluster_.read(n);
                else cluster_.write(n, dice_.below(plan_.filler_most));
            }
        }
        meanwhile(dice_.between(ms(2), ms(80)), [this] { client(); });
    }
    report summary();

    sim::plan plan_;
    cluster_type cluster_;
    random dice_;
    services<cluster_type> services_{cluster_, random{dice_}.split()};
    session_clients<cluster_type, typename Subject::workload> session_clients_{
        cluster_, random{dice_}.split()};
    std::array<std::uint64_t, fault_kinds> struck_{};
    std::uint64_t skipped_changes_ = 0;
    bool over_ = false;
};

template <class Subject>
bool basic_simulation<Subject>::hit_disk(strike const& s) {
    auto& c = cluster_;
    switch (s.what) {
        case fault::slow_disk:
            return slow(s, &cluster_type::set_disk_latency, plan_.cluster.disk, slowness(s));
        case fault::hang_disk:
            c.set_disk_latency(s.a, {.least = plan_.cluster.disk.least,
                                     .most = plan_.cluster.disk.most,
                                     .hangs_until = c.world().now() + s.lasts});
            return true;
        case fault::fill_disk:
        case fault::break_sync:
        case fault::run_short:
        case fault::break_reads: break_disk(s, c.world(), c.disk(s.a)); return false;
        case fault::rot:
            if (c.rotten(s.a) || !c.membership().may_lose(s.a) || !c.rot(s.a, s.amount))
                return false;
            // The damage is found at once. Otherwise a server could go on to store the only copy of
            // a write after it, with the help of a witness.
            if (s.amount >> 63U || (c.has_witnesses() && !c.oracle().is_witness_node(s.a)))
                c.crash_now(s.a, crash::process);
            return true;
        case fault::rot_snapshot:
            return !c.rotten(s.a) && c.rot_snapshot(s.a, s.amount, c.membership().may_lose(s.a));
        default:  // wipe
            if (!c.membership().may_lose(s.a)) return false;
            if (c.has_witnesses() && s.amount % 3 == 0) c.wipe_and_change_role(s.a);
            else c.wipe(s.a);
            return true;
    }
}

template <class Subject>
void basic_simulation<Subject>::arm_direct_write(strike const& s) {
    auto& faults = cluster_.disk(s.a).faults;
    switch (s.what) {
        case fault::stop_in_write: return cluster_.stop_in_write(s.a);
        case fault::crash_in_write:
            return cluster_.crash_in_write(s.a, s.amount % 2 == 0 ? crash::power : crash::process);
        case fault::break_write:
            faults.next_write = write_fault::io_error;
            return end_later(s, cluster_.world(), faults,
                             [](disk_faults& f) { f.next_write.reset(); });
        default:  // break_signal
            faults.next_wait_fails = true;
            return end_later(s, cluster_.world(), faults,
                             [](disk_faults& f) { f.next_wait_fails = false; });
    }
}

/// Changes the membership to any lawful system over any nodes whose disks are sound, with learners.
/// Some of the drawn systems need a witness to decide, and must be refused.
template <class Subject>
bool basic_simulation<Subject>::change(strike const& s) {
    random dice{s.amount};
    std::vector<node_id> usable;
    std::vector<node_id> voters;
    slot_set learners;
    auto const many = dice.chance(1, 2) || cluster_.has_witnesses();
    for (std::size_t n = 1; n <= cluster_.size(); ++n) {
        bool const votes = dice.chance(many ? 3 : 1, 4);
        bool const learns = dice.chance(1, 4);
        if (cluster_.rotten(n)) continue;
        usable.push_back({n});
        if (votes) voters.push_back({n});
        if (learns) learners.insert(n - 1);
    }
    if (voters.empty()) return false;
    auto const change_to = [&](auto const& q) {
        auto const leader = cluster_.leader();
        return q && cluster_.membership().change(leader != 0 ? leader : s.a, quorum_type{*q},
                                                 learners, &dice);
    };
    if constexpr (draws_own_systems<Subject, quorum_type>) {
        return change_to(Subject::draw_system(dice, voters));
    } else {
        auto const q = draw_next_system(dice, cluster_.quorum(), usable, voters);
        if (!q) ++skipped_changes_;
        return change_to(q);
    }
}

/// A dozen messages, as they were sent to that node just before.
template <class Subject>
bool basic_simulation<Subject>::intrude(strike const& s) {
    static constexpr int messages = 12;
    random dice{s.amount};
    for (int i = 1; i < messages; ++i)
        later(s.lasts * i / messages, [this, &s, bits = dice()] {
            if (!over_) cluster_.net().intrude(s.a, s.b, random{bits});
        });
    return cluster_.net().intrude(s.a, s.b, dice);
}

template <class Subject>
bool basic_simulation<Subject>::reject(strike const& s) {
    auto const reject_leader = [this, &s](duration lasts) {
        auto const n = cluster_.leader() != 0 ? cluster_.leader() : s.a;
        for (std::size_t other = 1; !over_ && other <= cluster_.size(); ++other)
            if (other != n) cluster_.net().reject(n, other, cluster_.world().now() + lasts);
    };
    if (s.what == fault::reject_node) reject_leader(s.lasts);
    else
        for (duration at{}; at < s.lasts; at += ms(250))
            later(at, [reject_leader] { reject_leader(ms(80)); });
    return cluster_.size() != 1;
}

template <class Subject>
bool basic_simulation<Subject>::hit(strike const& s) {
    auto& c = cluster_;
    if (is_network_fault(s.what)) return hit_network(s, c.world(), c.net(), c.size(), over_);
    if (fault::reject_node <= s.what) return reject(s);
    if (s.what == fault::intrude) return intrude(s);
    if (fault::stop_in_write <= s.what) {
        arm_direct_write(s);
        return false;
    }
    if (fault::slow_disk <= s.what) return hit_disk(s);
    bool const alive = c.alive(s.a);
    switch (s.what) {
        case fault::black_out:
            for (std::size_t i = 1; i <= c.size(); ++i) c.crash_now(i, crash::power);
            return true;
        case fault::lose_power: c.crash_now(s.a, crash::power); return true;
        case fault::slow_cpu:
            return slow(s, &cluster_type::set_cpu_latency, plan_.cluster.cpu, ms(20));
        case fault::slow_machine:
            if (!plan_.cluster.machine) return false;
            return slow(s, &cluster_type::set_machine_latency, *plan_.cluster.machine, slowness(s));
        default: break;
    }
    if (!alive) return false;
    switch (s.what) {
        case fault::change: return change(s);
        case fault::transfer: c.transfer(s.a, s.b); return c.leader() == s.a && s.a != s.b;
        case fault::kill: c.crash_now(s.a, crash::process); return true;
        case fault::pause: c.pause(s.a, s.lasts); return true;
        case fault::die_at_disk:
            c.crash_in_disk_job(s.a, s.amount % 12, crash::process);
            return false;
        default: c.crash_in_disk_job(s.a, s.amount % 12, crash::power); return false;
    }
}

template <class Subject>
report basic_simulation<Subject>::summary() {
    report r;
    r.violation = cluster_.oracle().violation();
    r.trace = cluster_.world().trace();
    r.events = cluster_.world().events();
    r.elections = cluster_.oracle().elections();
    r.kills = cluster_.crashes(crash::process);
    r.power_losses = cluster_.crashes(crash::power);
    r.struck = struck_;
    auto const count = [&](fault f) -> std::uint64_t& {
        return r.struck[static_cast<std::size_t>(f)];
    };
    count(fault::die_at_disk) = cluster_.disk_deaths(crash::process);
    count(fault::fail_at_disk) = cluster_.disk_deaths(crash::power);
    count(fault::stop_in_write) = cluster_.stops_in_write();
    for (std::size_t n = 1; n <= cluster_.size(); ++n) {
        auto const& told = cluster_.disk(n).told;
        count(fault::fill_disk) += told.full;
        count(fault::break_sync) += told.syncs;
        count(fault::break_reads) += told.reads;
        count(fault::run_short) += told.shortages;
        r.direct += cluster_.disk(n).direct;
    }
    count(fault::crash_in_write) = r.direct.crashes;
    count(fault::break_write) = r.direct.failed;
    count(fault::break_signal) = r.direct.failed_waits;
    r.aged_reads = services_.aged_reads();
    r.network = cluster_.net().counts();
    r.clients = cluster_.clients().counts();
    r.sessions = session_clients_.counts();
    r.changes = cluster_.membership().counts();
    r.changes.skipped = skipped_changes_;
    r.snapshots = cluster_.oracle().snapshots;
    r.repairs = cluster_.oracle().repairs;
    r.witnesses = cluster_.oracle().witness_members;
    r.virtual_time = cluster_.world().now().time_since_epoch();
    r.counted = r.too_little().empty() ? 1 : 0;
    return r;
}

template <class Subject>
void basic_simulation<Subject>::run_faults() {
    cluster_.net().faults = plan_.network;
    for (std::size_t n = 1; n <= cluster_.size(); ++n)
        later(dice_.between(ms(0), ms(200)), [this, n] {
            if (!cluster_.alive(n)) cluster_.start(n);
        });
    meanwhile(ms(250), [this] { operate(); });
    for (std::size_t c = 0; c < plan_.clients; ++c) meanwhile(ms(300), [this] { client(); });
    if constexpr (counted_workload<typename Subject::workload, typename Subject::machine>)
        meanwhile(ms(300), [this] { write_once(); });
    if (plan_.has_services) meanwhile(ms(300), [this] { serve(); });
    for (auto const& s : plan_.strikes)
        later(s.at, [this, &s] {
            if (hit(s)) ++struck_[static_cast<std::size_t>(s.what)];
        });
    cluster_.world().looks_per_stop = plan_.cluster.looks_per_stop;
    cluster_.run_for(plan_.chaos);
    cluster_.world().looks_per_stop = 0;
    over_ = true;
}

template <class Subject>
report basic_simulation<Subject>::run() {
    run_faults();
    auto const limit = liveness_limit();
    auto const core_dice = dice_.split();
    if (!cluster_.failed() && dice_.chance(cluster_.has_witnesses() ? 3 : 1, 4)) {
        liveness<cluster_type> check{cluster_};
        auto const sets = check.tolerated_sets();
        if (!sets.empty()) check.without(sets[dice_.below(sets.size())], limit);
    }
    if (!cluster_.failed()) liveness<cluster_type>{cluster_}.with_core(core_dice, limit);
    if (!cluster_.failed()) cluster_.settle(limit);
    if (!cluster_.failed()) session_clients_.check_end();
    return summary();
}

using simulation = basic_simulation<>;

}  // namespace quorate::inline v1::sim

#endif
