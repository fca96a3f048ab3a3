// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The replicated clock of groups on simulated hosts. The oracles of the fleet judge each scenario
// too, so the time cannot run ahead unnoticed.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <support/seeds.hpp>
#include <tools/simulate/fleet.hpp>
#include <tools/simulate/fleet_operator.hpp>
#include <utility>
#include <vector>
#include "locks_subject.hpp"

BOOST_AUTO_TEST_SUITE(sim_timed_groups)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr duration timeout = 1s;
constexpr duration heartbeat = 200ms;
/// For a stamp to be written and committed.
constexpr duration commit_time = 15ms;

sim::fleet_options hosts(std::size_t count) {
    sim::fleet_options o;
    o.cluster.nodes = count;
    o.cluster.core.election_timeout = timeout;
    o.cluster.core.heartbeat_interval = heartbeat;
    o.cluster.drift_ppm_most = 0;
    o.leader_wait = 5 * timeout;
    o.wakes_per_second = 100;
    return o;
}
/// Urgent turns come at the rate of wakes, in bursts of two heartbeat intervals, or one for stamps.
constexpr duration turn = 10ms;
constexpr auto stamp_burst = static_cast<std::size_t>(1 + heartbeat / turn);
constexpr auto urgent_burst = static_cast<std::size_t>(1 + 2 * heartbeat / turn);

struct outcomes {
    std::size_t applied = 0;
    std::size_t refused = 0;  ///< with queue_full
};

/// Open hosts, whose groups have a replica on each of them and prefer host 1 as their leader.
struct lock_fleet : sim::basic_fleet<quorate_test::locks_subject> {
    explicit lock_fleet(sim::fleet_options const& o, std::uint64_t seed = 1)
        : basic_fleet{seed, o} {
        BOOST_REQUIRE(start_all());
    }
    ~lock_fleet() { BOOST_TEST(oracle().violation() == ""); }

    instant now() { return world().now(); }
    void run_until(instant when) { run_for(when - now()); }
    template <class Done>
    void await(Done done, duration limit = 20s) {
        BOOST_REQUIRE_MESSAGE(run_while(limit, done), "not reached; " + oracle().violation());
    }
    bool rests(group_type& g) {
        return std::ranges::all_of(refresh(g).replicas(),
                                   [&](std::size_t n) { return g.status(n).resting; });
    }
    void await_rest(group_type& g) {
        BOOST_REQUIRE(poll(20s, [&] { return rests(g) && g.leader() == 1; }));
    }
    group_type& group() {
        auto& g = add_group();
        auto const ids = sim::first_ids(size());
        std::vector<first_member> members;
        members.reserve(ids.size());
        for (auto const id : ids) members.push_back({id, sim::network::address_of(id.value)});
        members[0].priority = 1;
        at(1).node->async_create(g.id(), members, sim::majority_among(ids),
                                 [](error_code ec) { BOOST_TEST(!ec); });
        await_rest(g);
        return g;
    }

    template <class Told>
    void propose(group_type& g, std::size_t n, locks::command command, Told const& told) {
        g.clients().write(g.node(n), g.run_of(n), std::move(command),
                          [told](error_code ec, auto const&) { told(ec); });
    }
    void propose(group_type& g, locks::command command, outcomes& to) {
        propose(g, 1, std::move(command), [&to](error_code ec) {
            if (!ec) ++to.applied;
            if (ec == errc::queue_full) ++to.refused;
        });
    }
    error_code write(group_type& g, locks::command command, std::size_t n = 1) {
        auto const told = std::make_shared<std::optional<error_code>>();
        propose(g, n, std::move(command), [told](error_code ec) { *told = ec; });
        await([&] { return told->has_value(); });
        return **told;
    }
    /// Claims the lock of this name, and returns when the lease should end.
    instant acquire(group_type& g, duration lease, std::string const& lock = "door") {
        auto const end = now() + lease;
        auto const lease_ms = static_cast<std::uint32_t>((lease + 999us) / 1ms);
        BOOST_REQUIRE(!write(g, locks::acquire{lock, "a", lease_ms, {}}));
        return end;
    }
    /// These two look at the committed log, so they wake no group.
    static bool is_held(group_type& g, std::string const& lock = "door") {
        return g.clients().final_machine().answer(locks::holder{lock}).has_value();
    }
    static std::size_t stamps(group_type& g) {
        return static_cast<std::size_t>(std::ranges::count_if(
            g.oracle().committed_commands(), [](auto c) { return sim::time_in(c).has_value(); }));
    }
    void expect_expiry(group_type& g, instant earliest, instant latest) {
        await([&] { return !is_held(g); }, latest - now() + 60s);
        BOOST_TEST((earliest <= now()), "early by " << (earliest - now()) / 1ms << " ms");
        BOOST_TEST((now() <= latest), "late by " << (now() - latest) / 1ms << " ms");
    }
    /// Claims a lock in one of the groups, or begins or ends a fault of a host.
    void act_at_random(sim::random& dice) {
        auto const n = 1 + dice.below(size());
        auto& g = refresh(groups()[dice.below(groups().size())]);
        if (!at(n).process) return start(n);
        switch (dice.below(8)) {
            case 0: return crash_now(n, sim::pick(dice, sim::crash::process, sim::crash::power));
            case 1: at(n).process->paused_until = now() + dice.between(0s, 4s); return;
            case 2: return net().cut(n, 1 + dice.below(size()));
            case 3: return calm();
            case 4:
                if (g.leader() != 0)
                    g.node(g.leader()).async_transfer_leadership(node_id{n}, [](error_code) {});
                return;
            default:
                if (g.started(n)) g.write(n, 0, [](error_code) {});
        }
    }
    /// Keeps a group awake from now on.
    void keep_writing(group_type& g) {
        propose(g, 1, locks::release{"none", "none"}, [](error_code) {});
        world().after(heartbeat / 4, at(1).process, [this, &g] { keep_writing(g); });
    }
};

locks::command const ordinary = locks::acquire{"other", "b", 1'000'000, {}};
locks::command const urgent = locks::renew{"door", "a"};

}  // namespace

// (rule: leaders-stamp-for-deadlines)
// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(a_group_rests_until_its_next_stamp_and_its_deadline_fires_on_time) {
    for (std::size_t const size : {1U, 3U}) {
        BOOST_TEST_INFO_SCOPE(size << " hosts");
        lock_fleet f{hosts(size)};
        auto& g = f.group();
        auto const end = f.acquire(g, 150s);
        for (std::size_t stamps = 1; stamps <= 3; ++stamps) {  // one a minute
            auto const next = std::min(end, end - 150s + static_cast<int>(stamps) * 60s);
            f.run_for(2 * timeout);
            BOOST_TEST(!f.poll(next - f.now() - 2 * heartbeat, [&] { return !f.rests(g); }));
            BOOST_TEST(f.stamps(g) == stamps);
        }
        f.expect_expiry(g, end, end + commit_time);
        f.run_for(70s);
        BOOST_TEST(f.rests(g));
        BOOST_TEST(f.stamps(g) == 4U);
    }
}

// No stamp is written in the 20 seconds of rest. Only the election is lost.
// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(a_resting_follower_that_takes_over_keeps_the_time) {
    for (auto const kind : {sim::crash::process, sim::crash::power}) {
        lock_fleet f{hosts(3)};
        auto& g = f.group();
        auto const end = f.acquire(g, 40s);
        f.run_for(20s);
        BOOST_REQUIRE(f.rests(g) && f.stamps(g) == 1);
        auto const crashed = f.now();
        f.crash_now(1, kind);
        f.await([&] { return f.stamps(g) == 2; });
        auto const election = f.now() - crashed;
        BOOST_TEST((election < 3 * timeout));
        f.expect_expiry(g, end + election - commit_time, end + election + heartbeat + commit_time);
    }
}

// (rule: outages-stop-the-time)
// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(a_pause_of_resting_hosts_counts_as_an_election_timeout) {
    for (std::size_t const size : {1U, 3U}) {
        BOOST_TEST_INFO_SCOPE(size << " hosts");
        lock_fleet f{hosts(size)};
        auto& g = f.group();
        auto const end = f.acquire(g, 20s);
        f.run_for(10s);
        for (std::size_t n = 1; n <= size; ++n) f.at(n).process->paused_until = f.now() + 30s;
        f.expect_expiry(g, end + 30s - timeout, end + 30s);
    }
}

// (rule: outages-stop-the-time)
// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(a_partition_of_resting_hosts_counts_as_an_election_timeout) {
    lock_fleet f{hosts(3)};
    auto& g = f.group();
    auto const end = f.acquire(g, 20s);
    f.run_for(10s);
    for (std::size_t a = 1; a <= 3; ++a)
        for (std::size_t b = 1; b <= 3; ++b) f.net().cut(a, b);
    auto const began = f.now();
    f.run_for(30s);
    f.calm();
    f.await([&] { return f.stamps(g) != 1; });
    auto const outage = f.now() - began;
    BOOST_TEST((outage < 30s + 3 * timeout));
    f.expect_expiry(g, end + outage - timeout - heartbeat, end + outage + heartbeat);
}

// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(a_resting_group_keeps_the_time_without_a_minority) {
    lock_fleet f{hosts(3)};
    auto& g = f.group();
    auto const end = f.acquire(g, 30s);
    f.run_for(5s);
    f.crash_now(3, sim::crash::power);
    f.expect_expiry(g, end, end + commit_time);
}

// The groups rest most of the time. QUORATE_FIRST_SEED and QUORATE_SEEDS select the seeds, of which
// this runs a hundredth.
// (rule: time-never-outruns-real-time)
// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(under_random_faults_the_time_never_runs_ahead_and_all_leases_end) {
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = 1 + test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 100;
    for (auto seed = first; seed < first + seeds; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        sim::random dice{seed};
        auto o = hosts(sim::pick(dice, 1U, 3U, 3U, 5U));
        o.cluster.drift_ppm_most = sim::pick(dice, 0, 0, 50'000);
        lock_fleet f{o, seed};
        for (int i = 0; i < 3; ++i) f.acquire(f.group(), 25s);
        for (int i = 0; i < 50; ++i, f.run_for(dice.between(0s, 2s))) f.act_at_random(dice);
        f.calm();
        BOOST_REQUIRE_MESSAGE(f.start_all(), f.oracle().violation());
        // No lease is longer than 26 seconds, and nobody calls the groups any more.
        BOOST_REQUIRE(f.poll(26s + 15 * timeout, [&] {
            return std::ranges::all_of(
                f.groups(), [](auto& g) { return g.clients().final_machine().expiry.empty(); });
        }));
    }
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(stamps_and_renewals_wake_a_group_beyond_awake_groups_max) {
    auto o = hosts(3);
    o.awake_groups_max = 1;
    lock_fleet f{o};
    auto& busy = f.group();
    auto& g = f.group();
    f.acquire(g, 10s);
    f.await_rest(g);
    f.keep_writing(busy);
    instant end;
    for (std::size_t n = 1; n <= 2; ++n) {
        f.await_rest(g);
        f.run_for(heartbeat);
        BOOST_TEST((f.write(g, ordinary, n) == errc::queue_full));
        end = f.now() + 10s;
        BOOST_TEST(!f.write(g, urgent, n));
    }
    f.expect_expiry(g, end, end + 2 * commit_time);
}

namespace {

/// Makes 50 resting groups due together. At first `burst` of them fire, and the others follow after
/// `interval` at most.
void expire_together(lock_fleet& f, std::size_t burst, duration interval) {
    constexpr std::size_t count = 50;
    for (std::size_t i = 0; i < count; ++i) f.group();
    auto const end = f.now() + 50s;
    for (auto& g : f.groups()) {
        f.acquire(g, end - f.now());
        f.await_rest(g);
    }
    auto const expired = [&] {
        return static_cast<std::size_t>(
            std::ranges::count_if(f.groups(), [&](auto& g) { return !f.is_held(g); }));
    };
    f.run_until(end + commit_time);
    BOOST_TEST(expired() >= burst);
    BOOST_TEST(expired() <= burst + 2);
    f.await([&] { return expired() == count; }, count * interval);
}

}  // namespace

// (rule: stamps-are-paced)
BOOST_AUTO_TEST_CASE(stamps_wake_groups_at_the_rate_of_wakes) {
    lock_fleet f{hosts(1)};
    expire_together(f, stamp_burst, turn);
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(groups_wake_beyond_awake_groups_max_at_a_bounded_rate) {
    auto o = hosts(1);
    o.awake_groups_max = 1;
    lock_fleet f{o};
    expire_together(f, 1 + stamp_burst / 20, 20 * turn);  // one awake group strains this host

    auto& all = f.groups();
    f.run_for(2 * timeout);
    outcomes renewals;
    for (auto& g : all) f.propose(g, urgent, renewals);
    f.await([&] { return renewals.applied + renewals.refused == all.size(); });
    BOOST_TEST(renewals.applied == 1 + urgent_burst);
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(stamps_and_renewals_pass_the_bound_on_pending_writes_at_a_bounded_rate) {
    constexpr std::size_t count = 60;
    auto o = hosts(3);
    o.pending_writes_max = 1;
    o.awake_groups_max = 16;  // a host with a backlog admits a sixteenth
    outcomes renewals;
    lock_fleet f{o};
    auto& busy = f.group();
    auto& g = f.group();
    auto const end = f.acquire(g, 5s);
    f.run_until(end - 100ms);
    for (std::size_t n = 1; n <= 3; ++n) f.at(n).disk_latency.hangs_until = end + 200ms;
    f.propose(busy, 1, ordinary, [](error_code ec) { BOOST_TEST(!ec); });
    f.run_for(1ms);
    BOOST_TEST((f.write(busy, ordinary) == errc::queue_full));
    BOOST_TEST((f.write(g, ordinary) == errc::queue_full));
    auto const last = g.status(1).last_index;
    f.run_until(end + 5ms);
    BOOST_TEST((g.status(1).last_index == next(last)));

    f.run_for(turn);
    for (std::size_t i = 0; i < count; ++i) {
        f.propose(busy, urgent, renewals);
        f.run_for(100us);
    }
    f.await([&] { return renewals.applied + renewals.refused == count; });
    BOOST_TEST(renewals.applied == urgent_burst);
    BOOST_TEST(!f.is_held(g));
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(a_full_host_takes_renewals_and_a_stamp_each_heartbeat_interval) {
    auto o = hosts(3);
    o.live_bytes_max = 32U << 10U;
    lock_fleet f{o};
    auto& large = f.group();
    auto& g = f.group();
    f.acquire(g, 10s);
    auto const first = f.now() + 5s;
    for (int i = 0; i < 20; ++i) f.acquire(g, first + i * 20ms - f.now(), std::to_string(i));
    BOOST_REQUIRE(!f.write(large, locks::acquire{"door", "a", 60'000, std::string(40'000, 'x')}));
    f.run_for(2 * timeout);
    BOOST_TEST((f.write(g, ordinary) == errc::host_full));
    auto const end = f.now() + 10s;
    BOOST_TEST(!f.write(g, urgent));

    auto const stamps = f.stamps(g);
    f.await([&] { return !f.is_held(g, "0"); });
    f.run_for(2 * heartbeat + commit_time);
    BOOST_TEST(!f.is_held(g, "19"));
    BOOST_TEST(f.stamps(g) == stamps + 3);
    f.expect_expiry(g, end, end + commit_time);
    BOOST_TEST((f.write(g, ordinary) == errc::host_full));
}

// (rule: readers-get-commits-at-once)
BOOST_AUTO_TEST_CASE(a_deadline_fires_on_time_at_followers_without_readers) {
    lock_fleet f{hosts(3)};
    auto& g = f.group();
    auto const end = f.acquire(g, 5s);
    f.expect_expiry(g, end, end + commit_time);
    f.run_for(commit_time);
    for (std::size_t const n : {2U, 3U})
        BOOST_TEST(g.status(n).applied.value == g.status(1).last_index.value);
}

BOOST_AUTO_TEST_SUITE_END()
