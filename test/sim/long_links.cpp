// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <tools/simulate/fleet_checks.hpp>
#include <tools/simulate/fleet_operator.hpp>

BOOST_AUTO_TEST_SUITE(sim_long_links)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// Three hosts with the default protocol options, and a round trip of 100 ms.
struct distant_hosts : sim::fleet {
    static constexpr duration round_trip = 100ms;

    explicit distant_hosts(std::size_t count, std::uint64_t queue_bytes = 64U << 20U)
        : sim::fleet{1,
                     {.cluster = {.core = group_options{}.core,
                                  .segment_bytes = 4U << 20U,
                                  .forward_timeout = 5s},
                      .queue_bytes_max = queue_bytes}} {
        BOOST_REQUIRE(start_all());
        for (std::size_t i = 0; i < count; ++i) {
            auto& g = program.create(sim::majority_among({{1}, {2}, {3}}), {{1}});
            await([&] { return program.is_done(g); });
        }
        checks.commits();
        checks.settles();
        net().faults.delay_least = net().faults.delay_most = round_trip / 2;
        run_for(2s);
        for (auto& g : groups()) refresh(g);
    }

    template <class Done>
    void await(Done done) {
        bool const is_done = poll(timeouts(30), [&] {
            program.resume();
            return done();
        });
        BOOST_REQUIRE_MESSAGE(is_done, "not reached; " + oracle().violation());
    }
    /// To each group, at this host or else at the group's leader.
    void write(std::size_t count, std::size_t bytes, std::size_t host = 0) {
        for (auto& g : groups())
            for (std::size_t i = 0; i < count; ++i)
                g.write(host == 0 ? g.leader() : host, bytes, [this](error_code ec) {
                    if (!ec) ++applied;
                    if (ec == errc::queue_full) ++rejected;
                });
    }
    /// In the logs of all groups at that host.
    std::uint64_t entries_at(std::size_t host) {
        std::uint64_t sum = 0;
        for (auto& g : groups()) sum += g.status(host).last_index.value;
        return sum;
    }
    std::uint64_t terms() {
        std::uint64_t sum = 0;
        for (auto& g : groups()) sum += g.status(1).term.value;
        return sum;
    }

    sim::fleet_operator program{*this};
    sim::fleet_checks checks{*this, program};
    std::size_t applied = 0;
    std::size_t rejected = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(one_group_sends_twelve_mebibytes_in_five_round_trips) {
    distant_hosts f{1};
    f.write(192, 64U << 10U);
    f.run_for(5 * f.round_trip);
    BOOST_TEST(f.applied == 192U);
}

// (rule: snapshot-window-follows-the-link)
BOOST_AUTO_TEST_CASE(a_snapshot_of_a_thousand_chunks_takes_few_round_trips) {
    distant_hosts f{1};
    auto& g = f.groups().front();
    auto const leader = g.leader();
    auto const behind = leader % 3 + 1;
    f.crash_now(behind, sim::crash::process);
    for (int i = 0; i < 2; ++i) {
        f.write(1, 512'000);
        f.run_for(1s);
        g.node(leader).async_take_snapshot([](error_code, snapshot_report const&) {});
        f.run_for(1s);
    }
    BOOST_REQUIRE(f.start_all());
    f.await([&] { return f.refresh(g).started(behind) && g.status(behind).snapshots.done != 0; });
    auto const began = f.world().now();
    f.await([&] { return g.status(behind).applied == g.status(leader).applied; });
    BOOST_TEST((f.world().now() - began) / f.round_trip <= 40);  // 250 with four chunks
}

// (rule: host-bounds-pending-writes)
BOOST_AUTO_TEST_CASE(writes_are_rejected_when_they_wait_for_disks_but_not_for_the_network) {
    distant_hosts f{40};
    auto const terms = f.terms();
    auto const load = [&] {
        for (int i = 0; i < 20; ++i) {
            f.write(8, 0, 1);
            f.run_for(20ms);
        }
    };
    load();
    f.run_for(1s);
    BOOST_TEST(f.applied == 6400U);
    for (std::size_t n = 1; n <= 3; ++n) f.at(n).disk_latency.hangs_until = f.world().now() + 2s;
    load();
    f.run_for(300ms);
    f.rejected = 0;
    load();
    BOOST_TEST(f.rejected == 6400U);
    f.run_for(3s);
    BOOST_TEST(f.terms() == terms);
}

// (rule: links-budget-their-bytes)
BOOST_AUTO_TEST_CASE(a_host_that_acknowledges_nothing_gets_one_budget_and_then_catches_up) {
    distant_hosts f{60, 100'000};
    auto const terms = f.terms();
    auto const before = f.entries_at(3);
    f.at(3).disk_latency.hangs_until = f.world().now() + 2500ms;
    std::uint64_t written = 0;
    for (auto& g : f.groups())
        for (int i = 0; i < 5 && g.leader() != 3; ++i, ++written)
            g.write(g.leader(), 2000, [](error_code) {});
    f.run_for(2400ms);
    BOOST_TEST(written >= 150U);
    BOOST_TEST(f.entries_at(3) - before <= 2 * 25U);
    f.await([&] { return f.entries_at(3) == before + written; });
    f.checks.settles();
    BOOST_TEST(f.terms() == terms);
    BOOST_TEST(f.oracle().violation() == "");
}

BOOST_AUTO_TEST_SUITE_END()
