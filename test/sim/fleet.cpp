// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Scripted faults for simulated hosts. The oracles of sim::fleet judge each scenario too.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <tools/simulate/fleet_checks.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_fleet)

namespace {

using namespace quorate;
using std::chrono::microseconds;
using std::chrono::milliseconds;
using std::chrono::seconds;
using outcome_slot = std::shared_ptr<std::optional<error_code>>;

sim::fleet_options hosts(std::size_t count) { return {.cluster = quorate_test::options(count)}; }
sim::fleet_quorum first_three() { return sim::majority_among({{1}, {2}, {3}}); }

/// A fleet whose hosts are open.
struct open_fleet : sim::fleet {
    explicit open_fleet(sim::fleet_options const& o = hosts(3), std::uint64_t seed = 1)
        : sim::fleet{seed, o} {
        BOOST_REQUIRE(start_all());
    }

    template <class Done>
    void await(Done done) {
        bool const is_done = poll(timeouts(100), [&] { return program.resume(), done(); });
        BOOST_REQUIRE_MESSAGE(is_done, "not reached; " + oracle().violation());
    }
    /// A group on the first three hosts, at rest after a write.
    sim::fleet_group& group() {
        auto& g = program.create(first_three(), {{1}});
        await([&] { return program.is_done(g); });
        checks.commits();
        checks.settles();
        BOOST_REQUIRE_EQUAL(oracle().violation(), "");
        return refresh(g);
    }
    /// Calls `async_create` at host n, apart from the operator.
    outcome_slot create_at(std::size_t n, sim::fleet_group const& g,
                           sim::fleet_quorum const& quorum = first_three()) {
        auto const told = std::make_shared<std::optional<error_code>>();
        at(n).node->async_create(g.id(), sim::members_of<first_member>(g.id(), quorum), quorum,
                                 [told](error_code ec) { *told = ec; });
        return told;
    }
    void move(sim::fleet_group& g, std::vector<node_id> const& to) {
        auto const before = counts().fleet.moved;
        BOOST_REQUIRE(program.move(g, sim::majority_among(to)));
        await([&] { return counts().fleet.moved != before; });
    }
    bool has(std::size_t n, sim::fleet_group const& g) {
        auto const all = at(n).node->groups();
        return std::ranges::count(all, g.id()) != 0;
    }
    /// How many different groups have the number of `g`.
    std::size_t copies_of(sim::fleet_group& g) {
        std::set<cluster_id> all;
        for (auto const n : refresh(g).replicas()) all.insert(g.status(n).cluster);
        return all.size() - all.count({});
    }
    std::uint64_t terms() {
        std::uint64_t sum = 0;
        for (auto& g : groups()) sum += refresh(g).status(1).term.value;
        return sum;
    }
    void isolate(std::size_t n) {
        for (std::size_t other = 1; other <= size(); ++other) {
            net().cut(n, other);
            net().cut(other, n);
        }
    }
    /// The next job of that disk takes this long. Later ones are as fast as ever.
    void hang_next_job(std::size_t n, duration d) {
        at(n).disk_latency.hangs_until = world().now() + d;
        run_for(milliseconds{20});
        at(n).disk_latency.hangs_until = {};
    }
    /// Ends all faults, and requires that every group recovers.
    void recover() {
        calm();
        BOOST_REQUIRE_MESSAGE(start_all(), oracle().violation());
        checks.settles();
        checks.commits();
        checks.ends();
        BOOST_REQUIRE_EQUAL(oracle().violation(), "");
    }

    sim::fleet_operator program{*this};
    sim::fleet_checks checks{*this, program};
};

/// Many groups on hosts whose work takes time.
struct crowded_fleet : open_fleet {
    static constexpr std::size_t count = 150;

    explicit crowded_fleet(sim::fleet_options o)
        : open_fleet{(o.cost_per_look = microseconds{100}, o)} {
        for (std::size_t i = 0; i < count; ++i) {
            program.create(first_three(), {{1 + i % 3}});
            run_for(milliseconds{30});
        }
        await_rest();
    }
    void await_rest() {
        await([&] {
            return at(1).node->status().resting + at(2).node->status().resting +
                       at(3).node->status().resting ==
                   3 * count;
        });
    }
};

/// Groups on the same hosts, at rest.
struct busy_fleet : open_fleet {
    static constexpr std::size_t count = 24;

    explicit busy_fleet(sim::fleet_options o, sim::fleet_quorum const& quorum = first_three())
        : open_fleet{o} {
        for (std::size_t i = 0; i < count; ++i) program.create(quorum, {{1}});
        checks.settles();
        BOOST_REQUIRE_EQUAL(oracle().violation(), "");
    }
    /// Writes to one group after another at host 1. Returns how many were applied by the end.
    std::size_t write_to_all(duration pause, std::size_t bytes = 0) {
        auto const applied = std::make_shared<std::size_t>(0);
        for (auto& g : groups()) {
            refresh(g).write(1, bytes, [applied](error_code ec) { *applied += ec ? 0U : 1U; });
            run_for(pause);
        }
        return *applied;
    }
    std::size_t awake(std::size_t n) { return count - at(n).node->status().resting; }
    /// Moves all groups from host 1 to host 2 at once. Returns how many moves succeeded.
    std::uint64_t drain() {
        for (auto& g : groups()) BOOST_REQUIRE(program.move(g, sim::majority_among({{2}})));
        BOOST_REQUIRE(poll(timeouts(400), [&] {
            return std::ranges::none_of(groups(), [&](auto& g) { return program.is_busy(g); });
        }));
        return counts().fleet.moved;
    }
};

sim::fleet_options with_small_budget() {
    auto o = hosts(3);
    o.awake_groups_max = 8;
    return o;
}
/// Each write of 1,000 bytes causes a snapshot file of three chunks.
sim::fleet_options with_snapshot_files(std::size_t count) {
    auto o = hosts(count);
    o.cluster.snapshot_log_bytes = 256;
    o.small_state_bytes_max = 0;
    return o;
}

}  // namespace

// (rule: restart-waits-for-the-log)
BOOST_AUTO_TEST_CASE(a_replica_answers_only_when_its_store_is_durable) {
    open_fleet f;
    f.program.create(sim::majority_among({{2}}), {{2}});
    f.hang_next_job(2, seconds{10});
    auto& g = f.program.create(first_three(), {{1}});
    f.run_for(seconds{2});
    BOOST_TEST(f.has(2, g));
    BOOST_TEST(!f.refresh(g).started(2));
    f.crash_now(2, sim::crash::power);
    f.recover();
}

// (rule: new-replica-is-a-new-store)
BOOST_AUTO_TEST_CASE(a_replica_that_moves_away_and_back_is_another_store) {
    open_fleet f{hosts(4)};
    auto& g = f.group();
    auto const before = g.status(3).store;
    f.move(g, {{1}, {2}, {4}});
    f.await([&] { return !f.has(3, g); });
    f.checks.settles();
    f.move(g, {{1}, {2}, {3}});
    BOOST_TEST((f.refresh(g).status(3).store != before));
    f.recover();
    BOOST_TEST(g.oracle().dropped() == 2U);
}

// The replica hears of its removal just before its admission.
// (rule: only-removed-replicas-are-dropped)
BOOST_AUTO_TEST_CASE(a_replica_that_is_admitted_again_while_it_stops_is_kept) {
    auto o = hosts(3);
    int restarts = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        open_fleet f{o, seed};
        auto& g = f.group();
        auto const leader = g.leader();
        auto const n = leader % 3 + 1;
        auto const node = f.at(n).node->find(g.id());
        auto const store = node->status().store;
        f.move(g, {{leader}, {n % 3 + 1}});
        auto const asks = [&] { return node->status().role == role::pre_candidate; };
        BOOST_REQUIRE(f.run_while(f.timeouts(5), asks));
        f.at(n).cpu_latency.most = milliseconds{2};
        f.run_for(microseconds{100} * seed);
        wanted_membership<sim::fleet_quorum> again{
            sim::members_of<wanted_member>(g.id(), first_three()), first_three(), {}, true};
        again.members[n - 1].store = store;
        g.node(f.refresh(g).leader()).async_change_membership(again, [](error_code, auto const&) {
        });
        f.run_for(seconds{1});
        auto const now = f.at(n).node->find(g.id());
        if (now && now != node && now->status().store == store) ++restarts;
        BOOST_REQUIRE_EQUAL(f.oracle().violation(), "");
    }
    BOOST_TEST_MESSAGE(restarts << " restarts");
    BOOST_TEST(restarts != 0);
}

// (rule: only-removed-replicas-are-dropped)
BOOST_AUTO_TEST_CASE(the_last_copy_stays_although_all_peers_lack_the_group) {
    open_fleet f;
    auto& g = f.group();
    g.oracle().may_lose_voters = true;
    f.program.drop(g, 2);
    f.program.drop(g, 3);
    f.run_for(f.timeouts(2 * core::rest_election_timeouts));
    BOOST_TEST((!f.has(2, g) && !f.has(3, g)));
    BOOST_TEST(f.at(1).node->status().orphans == 1U);
    f.crash_now(1, sim::crash::power);
    BOOST_TEST(!g.oracle().at(1).durable().log.empty());
    BOOST_TEST(f.oracle().violation() == "");
}

// (rule: only-invitations-create)
BOOST_AUTO_TEST_CASE(a_member_that_misses_the_destruction_is_an_orphan_and_revives_nothing) {
    open_fleet f;
    auto& g = f.group();
    auto const n = g.leader() % 3 + 1;
    f.crash_now(n, sim::crash::power);
    f.program.destroy(g);
    f.await([&] { return f.program.is_done(g); });
    BOOST_REQUIRE(f.start_all());
    f.refresh(g).write(n, 0, [](error_code ec) { BOOST_TEST(ec.failed()); });
    f.run_for(f.timeouts(20));
    for (std::size_t other = 1; other <= 3; ++other) BOOST_TEST(f.has(other, g) == (other == n));
    BOOST_TEST(f.at(n).node->status().orphans == 1U);
    f.recover();
    BOOST_TEST(f.counts().fleet.orphans == 1U);
}

// (rule: overload-is-refused)
BOOST_AUTO_TEST_CASE(writes_to_all_groups_at_once_are_refused_in_part_and_start_no_election) {
    auto o = hosts(3);
    o.awake_groups_max = 16;
    crowded_fleet f{o};
    auto const terms = f.terms();
    std::size_t applied = 0;
    std::size_t refused = 0;
    constexpr std::size_t rounds = 10;
    for (std::size_t round = 0; round < rounds; ++round) {
        for (auto& g : f.groups())
            g.write(1 + round % 3, 0, [&](error_code ec) {
                if (!ec) ++applied;
                if (ec == errc::queue_full) ++refused;
            });
        f.run_for(milliseconds{200});
    }
    f.await([&] { return applied + refused == rounds * f.count; });
    f.await_rest();
    BOOST_TEST(applied >= o.awake_groups_max);
    BOOST_TEST(refused >= f.count);
    BOOST_TEST(f.terms() == terms);
}

// (rule: wakes-are-paced)
BOOST_AUTO_TEST_CASE(the_groups_of_a_dead_host_elect_leaders_at_the_pace_of_the_sweep) {
    auto o = hosts(3);
    o.wakes_per_second = 100;
    crowded_fleet f{o};
    auto const terms = f.terms();
    auto const orphaned = f.at(3).node->status().leading;
    auto const leading = [&] {
        return f.at(1).node->status().leading + f.at(2).node->status().leading;
    };
    f.crash_now(3, sim::crash::process);
    f.run_for(milliseconds{800});
    BOOST_TEST(leading() < f.count - orphaned / 4);
    f.await([&] { return leading() == f.count; });
    BOOST_TEST(f.terms() - terms <= 2 * orphaned);
    BOOST_REQUIRE(f.start_all());
    f.await_rest();
}

// Host 3 leads some of the groups.
// (rule: rest-skips-slow-disks)
BOOST_AUTO_TEST_CASE(a_slow_disk_keeps_no_group_awake) {
    busy_fleet f{with_small_budget()};
    BOOST_REQUIRE(f.at(3).node->status().leading != 0U);
    f.at(3).disk_latency = {f.timeouts(2), f.timeouts(2)};
    f.write_to_all(milliseconds{40});
    for (int round = 0; round < 3; ++round) BOOST_TEST(f.write_to_all(milliseconds{40}) == f.count);
    // A new leader wakes when host 3 answers its probe, so the last writes must cause no handover.
    for (std::uint64_t before = 0, round = 0; before != f.terms() && round < f.count; ++round) {
        before = f.terms();
        BOOST_TEST(f.write_to_all(milliseconds{40}) == f.count);
        f.run_for(milliseconds{150});
    }
    for (int look = 0; look < 20; ++look, f.run_for(milliseconds{60})) BOOST_TEST(f.awake(1) == 0U);
    f.recover();
}

// (rule: hung-host-withdraws)
BOOST_AUTO_TEST_CASE(a_host_withdraws_while_its_disk_hangs_and_then_leads_again) {
    busy_fleet f{with_small_budget()};
    auto const leading = f.at(3).node->status().leading;
    auto const end = f.world().now() + f.timeouts(80);
    f.at(3).disk_latency.hangs_until = end;
    f.write_to_all(milliseconds{100});
    f.run_for(f.timeouts(15));
    BOOST_TEST(f.at(3).node->status().is_disk_hung);
    BOOST_TEST(f.at(3).node->status().leading == 0U);
    BOOST_TEST(f.write_to_all(milliseconds{40}) == f.count);
    f.run_for(end - f.world().now() - milliseconds{1});
    BOOST_TEST(f.awake(1) + f.awake(2) == 0U);
    f.run_for(f.timeouts(15));
    BOOST_TEST(!f.at(3).node->status().is_disk_hung);
    BOOST_TEST(f.at(3).node->status().leading == leading);
    BOOST_TEST(f.awake(3) == 0U);
    f.recover();
}

// (rule: hung-host-withdraws)
BOOST_AUTO_TEST_CASE(groups_that_need_a_hung_disk_do_not_starve_the_others) {
    busy_fleet f{with_small_budget(), sim::majority_among({{1}, {3}})};
    auto& other = f.group();
    f.at(3).disk_latency.hangs_until = f.world().now() + f.timeouts(60);
    BOOST_TEST(f.write_to_all(milliseconds{40}) == 0U);
    f.run_for(f.timeouts(40));
    std::optional<error_code> outcome;
    other.write(1, 0, [&](error_code ec) { outcome = ec; });
    f.await([&] { return outcome.has_value(); });
    BOOST_TEST(!*outcome);
    f.run_for(f.timeouts(20));
    f.recover();
}

// Host 3 has the only copy of an entry, so the other member cannot win.
BOOST_AUTO_TEST_CASE(a_replica_campaigns_soon_after_its_disk_has_hung_for_long) {
    open_fleet f;
    auto& g = f.program.create(sim::majority_among({{1}, {3}}), {{1}});
    f.checks.settles();
    auto const n = f.refresh(g).leader();
    auto const end = f.world().now() + f.timeouts(60);
    f.at(n).disk_latency.hangs_until = end;
    f.isolate(n);
    g.write(n, 0, [](error_code) {});
    f.run_for(f.timeouts(15));
    f.net().calm();
    for (; f.world().now() < end; f.run_for(milliseconds{60})) g.read(n);
    f.checks.commits();
    f.recover();
}

BOOST_AUTO_TEST_CASE(hosts_commit_although_each_sync_exceeds_the_limit_for_a_hung_disk) {
    open_fleet f;
    auto& g = f.group();
    for (std::size_t n = 1; n <= 3; ++n) f.at(n).disk_latency = {f.timeouts(12), f.timeouts(12)};
    bool is_applied = false;
    for (int tries = 0; tries < 20 && !is_applied; ++tries) {
        g.write(std::max<std::size_t>(f.refresh(g).leader(), 1), 0,
                [&](error_code ec) { is_applied = is_applied || !ec; });
        f.run_for(f.timeouts(10));
    }
    BOOST_TEST(is_applied);
    f.recover();
}

// (rule: snapshots-yield-to-the-log)
BOOST_AUTO_TEST_CASE(the_snapshots_of_many_groups_do_not_delay_a_write_to_another) {
    auto o = with_snapshot_files(1);
    o.disk_threads = 1;
    o.cluster.disk = {milliseconds{5}, milliseconds{5}};
    busy_fleet f{o, sim::majority_among({{1}})};
    auto& other = f.program.create(sim::majority_among({{1}}), {{1}});
    f.checks.settles();
    for (auto& g : f.groups())
        if (&g != &other) f.refresh(g).write(1, 1000, [](error_code) {});
    f.run_for(milliseconds{30});
    bool is_applied = false;
    f.refresh(other).write(1, 0, [&](error_code ec) { is_applied = !ec; });
    f.run_for(milliseconds{50});
    BOOST_TEST(is_applied);
    f.run_for(seconds{2});
    BOOST_TEST(f.groups().front().status(1).snapshots.bytes > 1000U);
    f.recover();
}

// All snapshots together need 70 election timeouts on the link.
// (rule: waiting-is-not-a-timeout)
BOOST_AUTO_TEST_CASE(moves_outlast_the_wait_for_a_slow_link) {
    for (std::uint32_t const transfers : {1U, 8U}) {
        auto o = with_snapshot_files(2);
        o.snapshot_transfers_max = transfers;
        busy_fleet f{o, sim::majority_among({{1}})};
        for (int round = 0; round < 4; ++round) f.write_to_all(milliseconds{10}, 1000);
        f.net().faults.chunk_bytes_per_ms = 2;
        BOOST_TEST(f.drain() == f.count);
        f.recover();
    }
}

// (rule: waiting-is-not-a-timeout)
BOOST_AUTO_TEST_CASE(moves_outlast_the_wait_for_the_receivers_disk) {
    auto o = with_snapshot_files(2);
    o.snapshot_transfers_max = busy_fleet::count;
    busy_fleet f{o, sim::majority_among({{1}})};
    for (int round = 0; round < 4; ++round) f.write_to_all(milliseconds{10}, 300);
    // The new replicas exist by then. One job of each group then takes 24 election timeouts in all.
    f.world().after(milliseconds{60}, nullptr, [&] {
        f.at(2).disk_latency = {f.timeouts(1), f.timeouts(1)};
    });
    BOOST_TEST(f.drain() == f.count);
    f.recover();
}

BOOST_AUTO_TEST_CASE(a_move_fails_if_the_receiver_can_load_no_snapshot) {
    busy_fleet f{with_snapshot_files(2), sim::majority_among({{1}})};
    for (int round = 0; round < 4; ++round) f.write_to_all(milliseconds{10}, 1000);
    f.at(2).disk.faults.reads_fail = true;
    BOOST_TEST(f.drain() == 0U);
}

BOOST_AUTO_TEST_CASE(a_host_stops_while_its_log_waits_for_a_descriptor) {
    auto o = hosts(1);
    o.cluster.segment_bytes = 8U << 10U;
    busy_fleet f{o, sim::majority_among({{1}})};
    f.at(1).disk.faults.short_of_files = true;
    BOOST_REQUIRE(f.write_to_all(milliseconds{10}, 1000) < f.count);
    f.stop(1);
    f.run_for(f.timeouts(1));
    BOOST_REQUIRE(f.at(1).stopped == "stopped");
    f.end_process(1);
    f.recover();
}

BOOST_AUTO_TEST_CASE(a_creation_is_resumed_after_a_crash_at_any_step) {
    bool was_done = false;
    for (std::uint64_t steps = 0; !was_done; steps += 3) {
        open_fleet f;
        auto& g = f.program.create(first_three(), {{1}});
        auto const end = f.world().events() + steps;
        f.run_while(seconds{10}, [&] { return end <= f.world().events(); });
        was_done = !f.program.is_busy(g);
        f.crash_now(1, steps % 2 == 0 ? sim::crash::power : sim::crash::process);
        f.recover();
    }
}

BOOST_AUTO_TEST_CASE(all_members_may_create_a_group_at_once) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        open_fleet f{hosts(3), seed};
        auto& g = f.program.create(first_three(), {{1}});
        std::vector<outcome_slot> told;
        for (std::size_t n = 2; n <= 3; ++n) {
            f.run_for(microseconds{500} * seed);
            told.push_back(f.create_at(n, g));
        }
        f.await([&] { return *told[0] && *told[1]; });
        BOOST_TEST((!**told[0] && !**told[1]));
        f.recover();
    }
}

// Host 1 has met the others as joiners, and its disk hangs before the first configuration.
// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_second_creator_gives_way_to_one_that_waits_for_its_disk) {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        open_fleet f{hosts(3), seed};
        auto& g = f.program.create(first_three(), {{1}});
        BOOST_REQUIRE(f.run_while(seconds{1}, [&] { return !!g.oracle().at(1).staged().cluster; }));
        f.hang_next_job(1, seconds{3});
        auto const told = f.create_at(3, g);
        f.await([&] { return told->has_value(); });
        BOOST_TEST(!**told);
        f.recover();
    }
}

// Host 3 is named in the first configuration, but has not heard of it.
// (rule: only-removed-replicas-are-dropped)
BOOST_AUTO_TEST_CASE(a_member_that_creates_its_group_too_late_keeps_its_replica) {
    open_fleet f;
    auto& g = f.program.create(first_three(), {{1}});
    BOOST_REQUIRE(f.run_while(seconds{1}, [&] { return !!g.oracle().at(1).staged().cluster; }));
    f.isolate(3);
    auto const told = f.create_at(3, g);
    f.await([&] { return f.program.is_done(g); });
    f.crash_now(1, sim::crash::process);
    f.run_for(f.timeouts(5));
    f.calm();
    f.await([&] { return told->has_value(); });
    BOOST_TEST(!**told);
    f.recover();
}

BOOST_AUTO_TEST_CASE(a_creation_fails_if_the_group_exists_without_this_host) {
    open_fleet f;
    auto& g = f.program.create(sim::majority_among({{1}, {2}}), {{1}});
    f.checks.settles();
    f.crash_now(1, sim::crash::process);
    auto const told = f.create_at(3, g);
    f.await([&] { return told->has_value(); });
    BOOST_TEST((**told == errc::wrong_cluster));
    f.recover();
}

// (rule: created-means-committed)
BOOST_AUTO_TEST_CASE(a_created_group_outlives_its_creator) {
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        open_fleet f{hosts(3), seed};
        auto& g = f.add_group();
        auto const told = f.create_at(1, g);
        BOOST_REQUIRE(f.run_while(seconds{10}, [&] { return told->has_value(); }));
        BOOST_TEST(!**told);
        f.isolate(1);
        f.crash_now(1, sim::crash::power);
        f.await([&] { return f.refresh(g).leader() != 0; });
    }
}

// (rule: one-creation-at-a-time)
BOOST_AUTO_TEST_CASE(two_creations_that_share_a_host_make_one_group) {
    using ids = std::vector<node_id>;
    std::uint64_t seed = 0;
    for (auto const& second : {ids{{2}, {3}, {4}}, ids{{3}, {4}}, ids{{1}, {4}}})
        for (int delay = 0; delay < 4; ++delay) {
            open_fleet f{hosts(4), ++seed};
            auto& g = f.add_group();
            auto const one = f.create_at(1, g);
            f.run_for(microseconds{300} * delay);
            auto const other = f.create_at(4, g, sim::majority_among(second));
            f.await([&] { return *one && *other; });
            BOOST_TEST((!**one || !**other));
            BOOST_TEST(f.copies_of(g) == 1U);
        }
}

// (rule: one-creation-at-a-time)
BOOST_AUTO_TEST_CASE(a_claim_outlives_a_crash_and_the_silence_of_its_creator) {
    open_fleet f{hosts(4)};
    auto& g = f.add_group();
    auto const one = f.create_at(1, g);
    BOOST_REQUIRE(f.run_while(seconds{1}, [&] { return !!g.oracle().at(1).staged().cluster; }));
    f.isolate(1);
    f.crash_now(2, sim::crash::power);
    BOOST_REQUIRE(f.start_all());
    auto const other = f.create_at(4, g, sim::majority_among({{2}, {4}}));
    f.run_for(f.timeouts(10));
    BOOST_TEST(!other->has_value());
    f.calm();
    f.await([&] { return *one && *other; });
    BOOST_TEST((!**one && **other));
    BOOST_TEST(f.copies_of(g) == 1U);
}

// Host 1 has written the first configuration, of which host 2 has not heard.
BOOST_AUTO_TEST_CASE(a_claim_outlives_the_stop_of_its_creator) {
    open_fleet f{hosts(4)};
    auto& g = f.add_group();
    f.create_at(1, g);
    BOOST_REQUIRE(f.run_while(seconds{1}, [&] { return !!g.oracle().at(1).staged().cluster; }));
    f.isolate(1);
    f.run_for(f.timeouts(5));
    f.at(1).node->find(g.id())->async_stop([](error_code) {});
    f.run_for(f.timeouts(1));
    f.calm();
    auto const other = f.create_at(4, g, sim::majority_among({{2}, {4}}));
    f.run_for(f.timeouts(20));
    BOOST_TEST(!other->has_value());
    BOOST_TEST(!f.refresh(g).status(4).cluster);
}

BOOST_AUTO_TEST_CASE(a_dropped_creator_frees_its_replicas) {
    open_fleet f{hosts(4)};
    auto& g = f.add_group();
    f.crash_now(3, sim::crash::process);
    f.create_at(1, g);
    f.run_for(f.timeouts(2));
    BOOST_REQUIRE(f.has(2, g));
    f.at(1).node->async_drop(g.id(), [](error_code) {});
    auto const told = f.create_at(4, g, sim::majority_among({{2}, {4}}));
    f.await([&] { return told->has_value(); });
    BOOST_TEST(!**told);
    BOOST_TEST(!f.has(1, g));
}

BOOST_AUTO_TEST_CASE(an_abandoned_creation_frees_its_replicas) {
    for (std::size_t const creator : {2U, 4U}) {
        open_fleet f{hosts(4)};
        auto& g = f.add_group();
        f.crash_now(3, sim::crash::process);
        f.create_at(1, g);
        f.run_for(f.timeouts(2));
        BOOST_REQUIRE(f.has(2, g));
        for (std::size_t const n : {1U, 2U}) f.crash_now(n, sim::crash::power);
        BOOST_REQUIRE(f.start_all());
        auto const told = f.create_at(creator, g, sim::majority_among({{2}, {4}}));
        f.await([&] { return told->has_value(); });
        BOOST_TEST(!**told);
    }
}

// Nobody repeats the call (rule: destruction-is-logged).
BOOST_AUTO_TEST_CASE(a_crash_leaves_a_group_whole_or_destroyed) {
    std::set<std::size_t> replicas_left;
    bool was_alone = false;
    for (std::uint64_t steps = 0; !was_alone; steps += 11) {
        open_fleet f;
        auto& g = f.program.create(first_three(), {{1}});
        f.run_for(f.timeouts(5));
        g.oracle().may_lose_voters = true;
        auto const n = f.refresh(g).leader();
        BOOST_REQUIRE(n != 0);
        f.at(n).node->async_destroy(g.id(), sim::majority_among({{n}}), [](error_code) {});
        auto const end = f.world().events() + steps;
        f.run_while(seconds{10}, [&] { return end <= f.world().events(); });
        auto const last = g.status(n);
        was_alone = last.members.size() == 1 && last.configured_at <= last.commit;
        f.crash_now(n, steps % 2 == 0 ? sim::crash::power : sim::crash::process);
        BOOST_REQUIRE(f.start_all());
        if (was_alone) BOOST_TEST(!f.at(n).node->find(g.id()));  // so it takes no writes
        f.run_for(f.timeouts(10) + f.options().cluster.forward_timeout);
        std::size_t left = 0;
        for (std::size_t each = 1; each <= 3; ++each) left += f.has(each, g) ? 1U : 0U;
        replicas_left.insert(left);
        if (left == 3) {  // and shrinking the group is no destruction
            f.move(g, {{n}});
            f.crash_now(n, sim::crash::power);
            BOOST_REQUIRE(f.start_all());
            f.run_for(f.timeouts(5) + f.options().cluster.forward_timeout);
            BOOST_TEST(f.has(n, g));
        }
        BOOST_REQUIRE_EQUAL(f.oracle().violation(), "");
    }
    BOOST_TEST((replicas_left == std::set<std::size_t>{0, 3}));
}

// The old replica answers the leader, and hears of its removal while the leader waits for host 4.
// (rule: invited-replicas-stay)
BOOST_AUTO_TEST_CASE(a_replica_that_was_asked_to_return_is_not_dropped) {
    auto o = hosts(4);
    o.cluster.forward_timeout = 10 * o.cluster.core.election_timeout;
    open_fleet f{o};
    auto& g = f.group();
    auto const leader = g.leader();
    auto const n = leader % 3 + 1;
    f.move(g, {{leader}, {n % 3 + 1}});
    f.isolate(4);
    auto const moved = f.counts().fleet.moved;
    BOOST_REQUIRE(f.has(n, g) && f.program.move(g, sim::majority_among({{1}, {2}, {3}, {4}})));
    f.run_for(f.timeouts(4));
    f.calm();
    f.await([&] { return !f.program.is_busy(g); });
    BOOST_TEST(f.counts().fleet.moved == moved + 1);
    f.recover();
}

BOOST_AUTO_TEST_SUITE_END()
