// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_CATALOGING_SIZED_HOSTS_HPP
#define QUORATE_TEST_UNIT_CATALOGING_SIZED_HOSTS_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/host_timers.hpp>
#include <quorate/cataloging/detail/summary.hpp>
#include <string_view>
#include <utility>
#include <vector>
#include "scene.hpp"

namespace catalog_test {

/// A scheduler, and a model of hosts that obey it blindly. Sizes are in MiB. A move writes nothing
/// until its last second, and a host reports a measurement that is two seconds old.
struct sized_hosts : scene {
    static constexpr std::int64_t reserve = 20;
    struct model_group {
        std::int64_t size;
        std::vector<seat> seats;
        std::vector<seat> target{};
        std::uint64_t number = 0;  ///< of the order for `target`
        duration done_at{};
        std::uint64_t version = 1;
        bool is_reported = false;
    };

    explicit sized_hosts(std::string_view zones) : scene{zones} {
        all.known.groups = {};
        all.options.stable_after = 2s;
        all.options.dead_after = 10s;
        all.options.move_bytes_per_second = bytes(1'000'000);
        for (auto const& each : all.hosts) capacity[each.first.value] = 100'000;
    }
    static std::uint64_t bytes(std::int64_t size) {
        return static_cast<std::uint64_t>(std::max<std::int64_t>(size, 0)) << 20U;
    }
    static bool has(std::vector<seat> const& seats, std::uint64_t id) {
        return std::ranges::any_of(seats, [&](seat const& s) { return s.who.id.value == id; });
    }
    void add_groups(int count, std::int64_t size, ids const& members) {
        std::vector<seat> seats;
        for (auto const id : members)
            seats.push_back({{{id}, host(id).record.store}, 0, true, host(id).witness()});
        for (; count != 0; --count) groups.emplace(groups.size() + 1, model_group{size, seats});
        all.known.groups.assign({{1, groups.size()}, {group_state::live, base}});
    }
    /// The free space above the level `low`.
    std::int64_t room(std::uint64_t id) { return measure(id).first; }
    void leave_room(std::uint64_t id, std::int64_t size) { capacity[id] += size - room(id); }
    std::ptrdiff_t count_on(std::uint64_t id) const {
        return std::ranges::count_if(groups,
                                     [&](auto const& g) { return has(g.second.seats, id); });
    }
    catalog_status status() const {
        return cataloging::summary{all, seen, *work, now}.status({1}, {});
    }
    catalog_space space(std::uint64_t id) const { return *status().hosts.at(id - 1).space; }

    /// Like a new leader, it orders nothing until the hosts have reported for `stable_after`.
    void replace_scheduler() {
        for (auto& [id, h] : all.hosts) h.replicas = h.preferred = h.incoming = h.outgoing = 0;
        work.emplace(all, seen, times, static_cast<std::uint64_t>(now.count()));
        starts_at = now + all.options.stable_after;
    }
    void tick() {
        if (!work) replace_scheduler();
        seen.advance(now += 1s);
        for (auto& [number, g] : groups) {
            if (g.target.empty() || now <= g.done_at) continue;
            g.seats = std::exchange(g.target, {});
            g.is_reported = false;
            ++g.version;
            for (auto const& each : all.hosts) work->on_outcome(each.first, g.number, {}, out);
        }
        for (auto& [id, h] : all.hosts) send_report(id.value, h);
        for (auto& each : groups) each.second.is_reported = true;
        work->advance(now);
        if (starts_at < now) work->start_orders(out);
        for (auto const& each : all.hosts)
            for (auto const& [number, o] : work->orders_of(each.first)) obey(number, o);
    }
    void settle() {
        if (work) work->examine_all();
        for (int idle = 0; idle < 6; idle = work->is_exhausted() ? idle + 1 : 0) {
            BOOST_REQUIRE_MESSAGE(now < 1000s, "placement does not settle");
            tick();
        }
    }

    std::map<std::uint64_t, std::int64_t> capacity;
    std::map<std::uint64_t, model_group> groups;
    int moves = 0;
    bool keeps_snapshots = false;

private:
    std::pair<std::int64_t, disk_facts> measure(std::uint64_t id) {
        std::vector<std::int64_t> sizes(4);
        auto unused = capacity[id];
        std::int64_t temporary = 0;  // these snapshots use the room that is kept for the largest
        for (auto const& [number, g] : groups) {
            bool const is_member = has(g.seats, id);
            if (host(id).witness() || !(is_member || is_loading(g, id))) continue;
            unused -= is_member && !keeps_snapshots ? g.size : 2 * g.size;
            if (!is_member && !keeps_snapshots) temporary += g.size;
            sizes.push_back(g.size);
        }
        std::ranges::sort(sizes, std::greater{});
        auto const low =
            2 * reserve +
            std::max<std::int64_t>(sizes[0] + sizes[1] + sizes[2] + sizes[3] - temporary, 0);
        return {unused - low,
                {bytes(capacity[id]), bytes(unused), bytes(low), bytes(sizes[3]), keeps_snapshots}};
    }
    bool is_loading(model_group const& g, std::uint64_t id) const {
        return g.done_at == now && has(g.target, id) && !has(g.seats, id);
    }
    replica_report describe(std::uint64_t number, model_group const& g, std::uint64_t id) {
        if (!has(g.seats, id) && !has(g.target, id)) return {{number}};
        replica_report r{{number},
                         replica_state::current,
                         host(id).record.store,
                         {base.high, base.low + number},
                         {{2}, {g.version}},
                         g.seats,
                         {},
                         !g.target.empty(),
                         true};
        for (auto& s : r.seats) s.leaves = r.has_target && !has(g.target, s.who.id.value);
        for (auto const& s : g.target)
            if (!has(g.seats, s.who.id.value)) r.seats.emplace_back(s).votes = false;
        // The last server that responds is taken for the leader.
        if (has(g.seats, id) && !host(id).witness()) r.leads = {2 + id};
        if (r.leads) r.bytes = bytes(g.size);
        return r;
    }
    void send_report(std::uint64_t id, host_view& h) {
        auto const present = measure(id);
        auto& history = measured.try_emplace(id, 2U, present).first->second;
        auto const old = std::exchange(history[0], std::exchange(history[1], present));
        cataloging::report r{.host = {.is_full = old.first < -reserve, .disk = old.second}};
        for (auto const& [number, g] : groups) {
            if (!g.is_reported) r.replicas.push_back(describe(number, g, id));
            if (is_loading(g, id))
                BOOST_REQUIRE_MESSAGE(0 <= present.first, "a move has made host " << id << " low");
        }
        answer_poll(seen, id, r);
        auto const before = static_cast<host_condition const&>(h);
        timers[id].observe(seen.hosts().at({id}), all.options, times.silence());
        timers[id].judge(seen.hosts().at({id}), all.options, times.silence(), now, h);
        h.health = before.health;
        h.is_full = r.host.is_full;
        work->on_disk({id}, old.second);
        if (before != h) work->examine_all();
    }
    void obey(std::uint64_t number, cataloging::order const& o) {
        auto& g = groups.at(o.group.value);
        if (std::exchange(g.number, number) == number) return;
        BOOST_REQUIRE(o.what == order_kind::change && g.target.empty());
        g.target = o.seats;
        for (auto& s : g.target) s.who.store = host(s.who.id.value).record.store;
        g.done_at = now + 1s * (1 + ++moves * 5 % 7);
        g.is_reported = false;
        ++g.version;
    }

    duration now{};
    duration starts_at{};
    survey seen{times, {}};
    std::optional<scheduler> work;
    cataloging::effects out;
    std::map<std::uint64_t, host_timers> timers;
    std::map<std::uint64_t, std::vector<std::pair<std::int64_t, disk_facts>>> measured;
};

}  // namespace catalog_test

#endif
