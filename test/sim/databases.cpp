// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Hosts whose databases forget unsynced commits when the power fails.

#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/backups/take.hpp>
#include <quorate/host.hpp>
#include <string>
#include <support/seeds.hpp>
#include <tools/simulate/fleet_operator.hpp>
#include <vector>
#include "simulated_database.hpp"

BOOST_AUTO_TEST_SUITE(sim_databases)

using namespace database_test;
using namespace std::chrono_literals;

namespace {

using database_host = host<database, sim::fleet_policies>;
using node_pointer = std::shared_ptr<database_host::node_type>;

constexpr std::size_t servers = 4;
constexpr std::size_t witness_host = 5;
constexpr std::array<std::size_t, 5> all_hosts{1, 2, 3, 4, 5};
constexpr std::array all_groups{group_id{1}, group_id{2}};

/// The processes, disks and databases of five hosts, and the oracles of their groups.
struct database_hosts {
    explicit database_hosts(std::uint64_t seed) : world{seed} {
        for (auto const group : all_groups) {
            auto& own = oracles.try_emplace(group, all_hosts.size()).first->second;
            own.report_to(oracle, group);
            net.watch(group, own);
        }
        for (auto const n : all_hosts) start(n);
    }
    ~database_hosts() {
        for (auto const n : all_hosts) crash(n, false);
    }

    void start(std::size_t n) {
        using enum sim::executor::kind;
        auto& h = hosts[n];
        if (h.process) return;
        auto& p = world.spawn(static_cast<std::uint32_t>(n));
        p.disk = &h.disk;
        h.process = &p;
        h.told_before = h.disk.told;
        h.disk_latency = {100us, 3ms};
        h.machine_latency = {0ms, 5ms};
        host_options<sim::fleet_policies> o{
            .id = {n},
            .name = "databases",
            .directory = "data",
            .transport = {.net = &net, .owner = &p},
            .disk = sim::executor{world, p, disk, h.disk_latency},
            .node = {.core = {.election_timeout = 300ms, .heartbeat_interval = 60ms},
                     .snapshot_log_bytes = sim::pick(dice, 200U, 1000U)},
            .store = {.directory = "data",
                      .segment_bytes = 32U << 10U,
                      .files = {world, h.disk, p},
                      .direct_writes = false},
            .clock = sim::draw_clock(world, p, {}),
            .entropy = {dice.split()},
            .observer = {{&oracle.snapshots}, &oracles, &p},
            .live_bytes_max = sim::pick(dice, 16U << 10U, 32U << 10U),
            .log_slack_bytes = 16U << 10U,
            .disk_reserve_bytes = 0};
        o.group_log_bytes_max = o.node.entry_bytes_max = sim::pick(dice, 4U << 10U, 64U << 10U);
        o.snapshot_jobs_max = sim::pick(dice, 1U, 4U);
        o.witness = n == witness_host;
        if (dice.chance(1, 2)) o.machine = sim::executor{world, p, cpu, h.machine_latency};
        h.node = std::make_unique<database_host>(
            sim::executor{world, p, cpu, h.cpu_latency}, std::move(o),
            [this, &p](replica_info const& r) {
                return database{storages[p.node], r.directory, oracles.at(r.group), p};
            });
        h.node->async_open([](error_code) {});
    }
    void crash(std::size_t n, bool loses_power) {
        auto& h = hosts[n];
        if (loses_power) net.power_lost(n);
        if (h.process) {
            net.process_ended(n);
            world.doom(*h.process);
            h.node.reset();
            world.kill(*h.process);
            h.forget_process();
        }
        h.disk.faults = {};
        if (!loses_power) return;
        h.disk.lose_power(dice);
        storages[n].lose_power(dice);
    }
    /// Ends the process if the host or a replica has failed, which only a fault may cause.
    void end_if_failed(std::size_t n) {
        auto const& h = hosts[n];
        if (!h.alive()) return;
        auto why = h.node->status().failure;
        for (auto const group : all_groups)
            if (auto const node = find(n, group); node && !why) {
                auto const status = node->status();
                why = status.failure;
                if (status.snapshots.failure.code == errc::store_not_found)
                    oracle.fail_at(n, "has deleted a snapshot: " + status.snapshots.failure.text);
            }
        if (!why) return;
        if (!h.may_stop_with(why.code) && !why.text.ends_with(database::sync_error))
            oracle.fail_at(n, "stopped by itself: " + why.text);
        crash(n, dice.chance(1, 2));
    }
    void run_for(duration time) {
        auto const end = world.now() + time;
        while (world.next() <= end) {
            world.step();
            for (auto const n : all_hosts)
                if (hosts[n].process && !hosts[n].alive()) crash(n, dice.chance(1, 2));
        }
        world.skip_to(end);
    }

    bool failed() const { return !oracle.violation().empty(); }
    node_pointer find(std::size_t n, group_id group) const {
        return hosts[n].alive() ? hosts[n].node->find(group) : nullptr;
    }
    std::string describe() const {
        std::string out;
        for (auto const n : all_hosts)
            if (hosts[n].alive())
                out += codecs::concat(
                    {"\n  host ", n, ": ", hosts[n].node->status().log.live_bytes, " live bytes"});
        for (auto const group : all_groups)
            for (auto const n : all_hosts)
                if (auto const node = find(n, group))
                    out +=
                        codecs::concat({"\n  group ", group.value, " on host ", n, ": ",
                                        sim::describe(node->status()), "; ",
                                        node->status().configuration, "; ", node->status().text});
        return out;
    }

    sim::world world;
    sim::random dice = world.dice().split();
    sim::witness oracle{0};
    std::map<group_id, sim::group_witness> oracles;
    sim::network net{world, oracle};
    std::array<storage, 6> storages;  ///< by ID, like `hosts`
    std::array<sim::host<database_host>, 6> hosts;
};

/// Writes, moves and backups under faults. Afterwards each of them must succeed, each server must
/// have all committed commands, and no needless file may remain.
class database_run : public database_hosts {
public:
    using database_hosts::database_hosts;

    void run() {
        for (auto const group : all_groups) create(group);
        net.faults.chunk_bytes_per_ms = sim::pick(dice, 0U, 4U, 40U);
        for (int round = 0; round < 600 && !failed(); ++round) {
            use(all_groups.at(dice.below(all_groups.size())));
            if (dice.chance(1, 16)) strike(any_host());
            if (dice.chance(1, 6)) restart(any_host());
            run_for(dice.between(0ms, 60ms));
        }
        end_faults();
        for (auto const group : all_groups) check(group);
        await("the deletion of snapshots and old databases", [this] {
            return std::ranges::all_of(all_hosts, [this](auto n) { return is_tidy(n); });
        });
    }

private:
    /// The handler of a call whose result may be examined later.
    struct outcome {
        std::shared_ptr<std::optional<error_code>> code =
            std::make_shared<std::optional<error_code>>();
        void operator()(error_code ec, auto const&...) const { *code = ec; }
    };

    std::size_t any_host() { return 1 + dice.below(all_hosts.size()); }
    /// One to three servers, or two and the witness.
    sim::fleet_quorum draw_quorum() {
        auto ids = sim::first_ids(servers);
        for (auto const wanted = sim::pick(dice, 1U, 2U, 2U, 3U, 3U, 3U); wanted < ids.size();)
            ids.erase(ids.begin() + static_cast<std::ptrdiff_t>(dice.below(ids.size())));
        if (ids.size() == 2 && dice.chance(2, 3)) ids.push_back({witness_host});
        return sim::majority_among(ids);
    }
    static wanted_membership<sim::fleet_quorum> wanted(group_id group, sim::fleet_quorum const& q) {
        return {sim::members_of<wanted_member>(group, q, slot_set{1U << (witness_host - 1)}), q};
    }
    void create(group_id group) {
        auto const quorum = sim::majority_among(sim::first_ids(3));
        repeat("the creation", [&](outcome const& done) {
            hosts[1].node->async_create(group, sim::members_of<first_member>(group, quorum), quorum,
                                        done);
        });
    }
    void write(database_host::node_type& node, outcome const& done) {
        node.async_propose(database::command{++writes_, std::string(dice.below(400), 'x')}, done);
    }
    void use(group_id group) {
        for (std::size_t n = 1; n <= servers; ++n) {
            auto const node = find(n, group);
            if (!node) continue;
            if (dice.chance(1, 2)) write(*node, {});
            if (dice.chance(1, 150)) backups::async_take(*node, outcome{});
            if (dice.chance(1, 60))
                node->async_change_membership(wanted(group, draw_quorum()), outcome{});
        }
    }

    void strike(std::size_t n) {
        auto& h = hosts[n];
        switch (dice.below(12)) {
            case 0:
                for (auto const each : all_hosts) crash(each, true);
                for (auto const each : all_hosts) start(each);
                break;
            case 1: h.disk.faults.crash_after = dice.below(24); break;
            case 2: h.disk.faults.bytes_max = h.disk.bytes() + dice.below(4000); break;
            case 3: h.disk_latency.most = 200ms; break;
            case 4: storages[n].fails_next_sync = true; break;
            case 5:
            case 6: storages[n].crashes_at = static_cast<storage::step>(1 + dice.below(5)); break;
            case 7:
            case 8:
                for (auto const other : all_hosts)
                    if (dice.chance(2, 3)) net.reject(n, other, world.now() + 2s);
                storages[n].crashes_at = storage::step::load;
                break;
            default: crash(n, dice.chance(2, 3));
        }
    }
    void restart(std::size_t n) {
        end_if_failed(n);
        start(n);
        hosts[n].disk_latency.most = 3ms;
    }
    void end_faults() {
        net.calm();
        for (auto const n : all_hosts) {
            hosts[n].disk.faults = {};
            storages[n].crashes_at = storage::step::none;
            storages[n].fails_next_sync = false;
        }
    }

    void await(std::string const& what, std::function<bool()> const& is_done) {
        for (auto const end = world.now() + 120s; !failed() && !is_done(); run_for(50ms)) {
            for (auto const n : all_hosts) restart(n);
            if (end < world.now()) oracle.fail(what + " does not succeed" + describe());
        }
    }
    /// Repeats the call whenever it has failed, or its handler was destroyed.
    void repeat(std::string const& what, std::function<void(outcome const&)> const& call) {
        outcome const last;
        await(what, [&] {
            if (*last.code == error_code{}) return true;
            if (last.code.use_count() == 1) call(last);
            return false;
        });
    }
    void check(group_id group) {
        auto const quorum = draw_quorum();
        repeat("a write", [&](outcome const& done) {
            if (auto const node = find(any_host(), group)) write(*node, done);
        });
        repeat("a move", [&](outcome const& done) {
            if (auto const node = find(any_host(), group))
                node->async_change_membership(wanted(group, quorum), done);
        });
        for (node_id const id : quorum.members())
            if (id.value != witness_host) check_replica(id.value, group);
    }
    void check_replica(std::size_t n, group_id group) {
        repeat("a backup", [&](outcome const& done) {
            if (auto const node = find(n, group)) backups::async_take(*node, done);
        });
        auto const& commands = oracles.at(group).committed_commands();
        auto const compare = [this, n, &commands, least = commands.size()](database const& d) {
            sim::place expected;
            while (expected.count < d.place().count)
                expected = expected.after(commands.at(expected.count));
            if (expected.count < least || expected != d.place())
                oracle.fail_at(n, "its database lacks committed commands");
        };
        repeat("a read", [&](outcome const& done) {
            if (auto const node = find(n, group)) node->async_read(compare, done);
        });
    }
    /// A witness has regular snapshots, and a former member may keep one that it was receiving.
    bool is_tidy(std::size_t n) const {
        return std::ranges::all_of(all_groups, [&](group_id group) {
            auto const files_in = [&](char const* folder) {
                auto const prefix = codecs::concat({"data/", folder, "/", group.value, "-"});
                return std::ranges::count_if(hosts[n].disk.names(), [&](auto const& file) {
                    return file.first.starts_with(prefix);
                });
            };
            auto const node = find(n, group);
            bool const may_keep = node && (n == witness_host || !node->status().leader);
            return files_in("machines") == (node ? 1 : 0) &&
                   (may_keep || files_in("snapshots") == 0);
        });
    }

    std::uint64_t writes_ = 0;
};

}  // namespace

// (rule: sync-precedes-compaction) (rule: databases-follow-replicas)
// (rule: installation-is-resumed)
BOOST_AUTO_TEST_CASE(no_crash_costs_a_replica_its_state_or_its_vote) {
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = 1 + test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 25;
    std::uint64_t interrupted_loads = 0;
    for (auto seed = first; seed < first + seeds; ++seed) {
        database_run r{seed};
        r.run();
        BOOST_TEST(!r.failed(),
                   "QUORATE_FIRST_SEED=" << seed << " QUORATE_SEEDS=1: " << r.oracle.violation());
        for (auto const& s : r.storages) interrupted_loads += s.interrupted_loads;
    }
    BOOST_TEST(seeds / 4 <= interrupted_loads);
}

// A host is full of entries whose outcome it does not know.
// (rule: full-members-take-smaller-snapshots)
BOOST_AUTO_TEST_CASE(uncommitted_entries_do_not_keep_a_host_full) {
    for (std::uint64_t const seed : {564U, 572U, 618U, 817U, 2237U}) {
        database_run r{seed};
        r.run();
        BOOST_TEST(r.oracle.violation() == "");
    }
}

BOOST_AUTO_TEST_SUITE_END()
