// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_CATALOGING_SCENE_HPP
#define QUORATE_TEST_UNIT_CATALOGING_SCENE_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/cataloging/detail/configurations.hpp>
#include <quorate/cataloging/detail/decision.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace catalog_test {

using namespace quorate;
using namespace quorate::cataloging;
using namespace std::chrono_literals;

using ids = std::vector<std::uint64_t>;
using any_system = one_of<majority, weighted>;
using formats = configurations<any_system, sequential_terms>;

inline constexpr intervals times{100ms, 1s, 10s};
inline constexpr cluster_id base{77, 1000};
inline constexpr group_id seven{7};

inline ids ids_of(std::vector<seat> const& seats) {
    ids all;
    for (auto const& s : seats) all.push_back(s.who.id.value);
    std::ranges::sort(all);
    return all;
}

/// Hosts 1, 2, 3, ... and the replicas of group 7.
struct scene {
    /// Each letter is a host's zone. '-' is none, and 'w' makes a witness.
    explicit scene(std::string_view zones, ids const& members = {1, 2, 3}) {
        all.known.set.is_surveyed = all.is_calm = true;
        for (std::uint64_t id = 1; id <= zones.size(); ++id) {
            char const z = zones[id - 1];
            auto& h = host(id);
            h.record = {{z == 'w' ? witness_mark : 5, id},
                        "127.0.0.1:" + std::to_string(id),
                        z == '-' ? "" : std::string(1, z),
                        1};
            h.health = host_health::working;
            h.groups_max = 1000;
            h.is_admitted = true;
        }
        record({members.empty() ? group_state::creating : group_state::live, base});
        std::vector<seat> seats;
        for (auto const id : members)
            seats.push_back(
                {{{id}, host(id).record.store}, seats.empty(), true, host(id).witness()});
        for (auto const& s : seats)
            replicas.push_back({{seven,
                                 replica_state::current,
                                 s.who.store,
                                 uuid(),
                                 {{2}, {9}},
                                 seats,
                                 {},
                                 false,
                                 true},
                                s.who.id});
        if (!members.empty()) replicas.front().leads = {3};
    }

    static cluster_id uuid() { return {base.high, base.low + 7}; }
    host_view& host(std::uint64_t id) { return all.hosts[{id}]; }
    seen_replica& on(std::uint64_t id) {
        return *std::ranges::find(replicas, node_id{id}, &seen_replica::host);
    }
    void record(group_record r) { all.known.groups.assign({{7, 7}, std::move(r)}); }
    void wipe(std::uint64_t id) {
        std::erase_if(replicas, [&](auto const& r) { return r.host.value == id; });
    }
    seen_replica& add(std::uint64_t id, cluster_id cluster = {}) {
        return replicas.emplace_back(seen_replica{
            {seven, replica_state::running, {host(id).record.store.high, 100 + id}, cluster},
            {id}});
    }
    /// Leaves this member's vote unfilled.
    void vacate(std::uint64_t id) {
        wipe(id);
        std::erase_if(on(1).seats, [&](seat const& s) { return s.who.id.value == id; });
        on(1).vacant->push_back({id});
    }
    /// Gives each of these hosts one vote, in a system that is not a majority.
    void use_thresholds(ids const& voters, thresholds needed) {
        std::vector<quorums::weight_of> weights;
        for (auto const id : voters) weights.push_back({{id}, 1});
        on(1).quorum = formats::bytes_of(any_system{weighted::make(weights, needed).value()});
    }
    group_view view() const { return {all, seven, replicas}; }
    step next() const { return decide(view()); }
    /// Empty unless the next step changes or creates the members.
    ids planned() const { return ids_of(next().planned); }
    bool orders(order_kind what, std::uint64_t at) const {
        auto const s = next();
        return s.hosts == std::vector<node_id>{{at}} && s.what.what == what;
    }
    void commit(std::vector<edit> e) { all.known.apply({all.known.version, {}, std::move(e)}); }

    situation all{{}, formats::functions(), {base, {hosting::group_number_max}}};
    std::vector<seen_replica> replicas;
};

inline replica_report const& report_of(seen_replica const& r) { return r; }

/// Polls a host, which answers with this report.
inline bool answer_poll(survey& seen, std::uint64_t id, report r = {}) {
    seen.add({id});
    auto const p = seen.next_poll({id}, {}).value();
    r.id = p.id;
    r.after = {1, p.after.version};
    r.version = p.after.version + r.replicas.size();
    return seen.take({id}, r);
}

}  // namespace catalog_test

#endif
