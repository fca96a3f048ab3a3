// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_SIMULATION_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_SIMULATION_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <quorate/sim/detail/replay.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/detail/services.hpp>
#include <quorate/sim/detail/strike_effects.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <utility>
#include <vector>
#include "fleet.hpp"
#include "fleet_checks.hpp"
#include "fleet_operator.hpp"
#include "fleet_plan.hpp"

namespace quorate::inline v1::sim {

/// One run of a fleet from a seed. Its groups are created, moved, destroyed and used under faults.
/// Then the faults end, and all groups must recover. Last, some hosts or one disk fail while the
/// groups rest, and each group that still has a quorum must commit.
class fleet_simulation {
public:
    /// Uses `draw_fleet`, unless `r` names a planner other than that of single clusters.
    explicit fleet_simulation(replay const& r)
        : extra_{fleet_plan::draw(r.seed)},
          plan_{plan_of(r)},
          fleet_{r.seed, with_cluster(extra_.options, plan_.cluster)},
          dice_{fleet_.world().dice().split()} {}

    fleet& world() { return fleet_; }

    report run() {
        fleet_.net().faults = plan_.network;
        fleet_.net().faults.chunk_bytes_per_ms = extra_.chunk_bytes_per_ms;
        for (std::size_t n = 1; n <= fleet_.size(); ++n) fleet_.start(n);
        for (std::size_t g = 0; g < extra_.groups; ++g) create();
        later(ms(50), [this] { operate(); });
        for (std::size_t c = 0; c < plan_.clients; ++c) later(ms(200), [this] { client(); });
        for (auto const& s : plan_.strikes)
            later(s.at, [this, &s] {
                if (hit(s)) ++fleet_.counts().struck[static_cast<std::size_t>(s.what)];
            });
        fleet_.run_for(fleet_plan::busy + extra_.idle);
        count_rests();
        fleet_.run_for(fleet_plan::busy);
        is_over_ = true;

        end_faults();
        fleet_checks checks{fleet_, operator_};
        checks.commits(end_of_sync_waits());
        checks.settles();
        auto const victim = any_host();
        if (auto const lot = dice_.below(6); lot == 0) {
            checks.tolerates_hung_disk(victim);
        } else if (lot == 1) {
            checks.tolerates_slow_disk(victim);
        } else {
            for (std::size_t n = 1; n <= fleet_.size(); ++n)
                if (n == victim || dice_.chance(1, 6))
                    fleet_.crash_now(n, dice_.chance(1, 2) ? crash::power : crash::process);
            checks.commits(end_of_sync_waits());
        }
        end_faults();
        checks.commits(end_of_sync_waits());
        checks.settles();
        checks.ends();
        return summary();
    }

private:
    static constexpr duration ms(std::uint64_t n) { return std::chrono::milliseconds{n}; }
    static plan plan_of(replay r) {
        if (r.draws == plan::draw) r.draws = draw_fleet;
        auto p = r.draw();
        // Only the first candidate is a witness, so that three hosts can hold a group.
        auto const drawn = p.cluster.witnesses.bits();
        p.cluster.witnesses = slot_set{drawn & ~(drawn - 1)};
        return p;
    }
    static fleet_options with_cluster(fleet_options o, cluster_options const& c) {
        o.cluster = c;
        return o;
    }
    template <class F>
    void later(duration delay, F f) {
        fleet_.world().after(delay, nullptr, [this, f] {
            if (!is_over_) f();
        });
    }
    std::size_t any_host() { return 1 + dice_.below(fleet_.size()); }
    /// How long the idle period still lasts; zero outside of it.
    duration idle_for() {
        auto const since = fleet_.world().now().time_since_epoch() - fleet_plan::busy;
        return since < duration{} ? duration{} : std::max(extra_.idle - since, duration{});
    }

    /// One, three or five hosts. Some groups have a lease, and some commit with fewer or more than
    /// a majority. A system that needs the witness to decide is drawn again.
    fleet_quorum draw_quorum() {
        auto ids = first_ids(fleet_.size());
        auto const wanted = pick(dice_, 1U, 3U, 3U, 3U, 5U, 5U);
        while (wanted < ids.size())
            ids.erase(ids.begin() + static_cast<std::ptrdiff_t>(dice_.below(ids.size())));
        auto const all = static_cast<std::uint32_t>(ids.size());
        auto t = thresholds::majority_of(all);
        if (3 < all && dice_.chance(1, 3)) t = {2, all - 1};
        else if (dice_.chance(1, 8)) t.commit = all;
        fleet_quorum const drawn{flexible{ids, t}, dice_.chance(1, 3) ? ms(150) : duration{}};
        return decides_without(plan_.cluster.witnesses, drawn) ? drawn : draw_quorum();
    }
    void create() {
        auto const quorum = draw_quorum();
        std::vector<node_id> creators{quorum.members().begin(), quorum.members().end()};
        std::erase_if(creators, [this](node_id id) { return fleet_.is_witness_host(id.value); });
        if (dice_.chance(3, 4)) creators = {creators[dice_.below(creators.size())]};
        services_.emplace_back(operator_.create(quorum, std::move(creators)), dice_.split());
    }
    /// Mostly one of the first few, so that the others rest.
    fleet_group& any_group() {
        auto& all = fleet_.groups();
        auto const among = dice_.chance(1, 4) ? all.size() : std::min<std::size_t>(all.size(), 3);
        return all[dice_.below(among)];
    }

    void operate() {
        for (std::size_t n = 1; n <= fleet_.size(); ++n)
            if (dice_.chance(1, 4) && operator_.needs_restart(n)) operator_.restart(n);
        operator_.resume();
        if (auto const n = any_host(); dice_.chance(1, 50) && fleet_.is_serving(n)) {
            fleet_.stop(n);
            ++fleet_.counts().fleet.stops;
        }
        if (dice_.chance(1, 16)) fleet_.inspect(any_host());
        if (dice_.chance(extra_.changes, 100)) change();
        later(idle_for() + dice_.between(ms(30), ms(150)), [this] { operate(); });
    }
    void change() {
        auto const lot = dice_.below(8);
        if (lot == 0) return create();
        auto& g = lot == 1 ? fleet_.groups()[dice_.below(fleet_.groups().size())] : any_group();
        if (operator_.phase_of(g) != fleet_operator::phase::living) return;
        if (lot == 1) operator_.destroy(g);
        else operator_.move(g, draw_quorum());
    }

    void client() {
        if (dice_.chance(1, 100))
            for (auto& g : fleet_.groups()) use(g);
        else use(any_group());
        later(idle_for() + dice_.between(ms(2), ms(80)), [this] { client(); });
    }
    void use(fleet_group& g) {
        auto const all = fleet_.refresh(g).replicas();
        if (all.empty()) return;
        if (plan_.has_services) services_[g.id().value - 1].look();
        auto const n = all[dice_.below(all.size())];
        for (auto burst = dice_.chance(1, 8) ? 1 + dice_.below(8) : 1; burst != 0; --burst) {
            if (dice_.chance(1, 3)) g.read(n);
            else
                g.write(n, dice_.below(plan_.filler_most), [this](error_code ec) {
                    if (ec == errc::queue_full) ++fleet_.counts().fleet.refusals;
                });
        }
    }

    bool hit(strike const& s) {
        auto& w = fleet_.world();
        auto& h = fleet_.at(s.a);
        auto const slow = [&](latency& speed, latency usual, latency now) {
            speed = now;
            later(s.lasts, [&speed, usual] { speed = usual; });
            return true;
        };
        auto const& c = plan_.cluster;
        if (is_network_fault(s.what))
            return hit_network(s, w, fleet_.net(), fleet_.size(), is_over_);
        switch (s.what) {
            case fault::black_out:
                for (std::size_t n = 1; n <= fleet_.size(); ++n) fleet_.crash_now(n, crash::power);
                return true;
            case fault::lose_power: fleet_.crash_now(s.a, crash::power); return true;
            case fault::kill: fleet_.crash_now(s.a, crash::process); return true;
            case fault::pause:
                if (h.process) h.process->paused_until = w.now() + s.lasts;
                return h.process != nullptr;
            case fault::die_at_disk:
            case fault::fail_at_disk:
                h.disk.faults.crash_after = s.amount % 24;
                h.armed = s.what == fault::die_at_disk ? crash::process : crash::power;
                return false;  // the fleet counts it when it happens
            case fault::slow_cpu: return slow(h.cpu_latency, c.cpu, {c.cpu.least, ms(20)});
            case fault::slow_disk: return slow(h.disk_latency, c.disk, {c.disk.least, ms(400)});
            case fault::hang_disk:
                return slow(h.disk_latency, c.disk, {c.disk.least, c.disk.most, w.now() + s.lasts});
            default: break_disk(s, w, h.disk); return true;
        }
    }

    /// Returns when the last fault is over: no job or message is held back, and all hosts are open.
    void end_faults() {
        auto end = fleet_.world().now();
        for (auto const& s : plan_.strikes)
            if (fault::stall == s.what || (fault::pause <= s.what && s.what <= fault::hang_disk))
                end = std::max(end, instant{s.at + s.lasts + ms(400)});
        fleet_.calm();
        fleet_.run_for(end - fleet_.world().now());
        auto const is_up = [this] {
            bool all = true;
            for (std::size_t n = 1; n <= fleet_.size(); ++n) {
                auto& h = fleet_.at(n);
                if (operator_.needs_restart(n) || h.has_had_disk_errors()) operator_.restart(n);
                all = all && fleet_.is_serving(n);
            }
            return all;
        };
        if (!fleet_.poll(fleet_.timeouts(60), is_up))
            fleet_.oracle().fail(
                "O23: a host has not opened within 60 election timeouts after the last fault");
    }

    /// After a sync, a node delays its campaign by twice the time that the sync took, and it may be
    /// the only node that can win (rule: no-campaign-during-a-sync).
    instant end_of_sync_waits() const {
        instant end{};
        for (auto const& s : plan_.strikes)
            if (s.what == fault::hang_disk || s.what == fault::pause)
                end = std::max(end, instant{s.at + 3 * s.lasts});
        return end;
    }

    void count_rests() {
        auto& counts = fleet_.counts().fleet;
        for (std::size_t n = 1; n <= fleet_.size(); ++n)
            if (fleet_.at(n).alive()) counts.rests += fleet_.at(n).node->status().resting;
        if (fleet_.timeouts(core::rest_election_timeouts) < extra_.idle) ++counts.long_rests;
    }
    report summary() {
        auto r = fleet_.counts();
        for (auto& g : fleet_.groups()) {
            auto part = report::none();
            part.elections = g.oracle().elections();
            part.snapshots = g.oracle().snapshots;
            part.clients = g.clients().counts();
            part.aged_reads = services_[g.id().value - 1].aged_reads();
            part.witnesses = g.oracle().witness_members;
            part.fleet.dropped = g.oracle().dropped();
            r += part;
        }
        for (std::size_t n = 1; n <= fleet_.size(); ++n) r.direct += fleet_.at(n).disk.direct;
        r.violation = fleet_.oracle().violation();
        r.trace = fleet_.world().trace();
        r.events = fleet_.world().events();
        r.network = fleet_.net().counts();
        r.virtual_time = fleet_.world().now().time_since_epoch();
        r.counted = r.too_little().empty() ? 1 : 0;
        return r;
    }

    fleet_plan extra_;
    plan plan_;
    bool is_over_ = false;
    fleet fleet_;
    random dice_;
    fleet_operator operator_{fleet_};
    std::deque<services<fleet_group>> services_;  ///< by group
};

/// A template, so that a program can compile it in one file.
template <class Simulation = fleet_simulation>
report run_fleet(replay const& r) {
    return Simulation{r}.run();
}

}  // namespace quorate::inline v1::sim

#endif
