// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The default path to the disk: a sync is submitted on the strand, and a signal reports its end.

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/wal.hpp>
#include <quorate/sim/cluster.hpp>
#include <support/seeds.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_direct_writes)

using namespace quorate;
using quorate_test::state;
using sim::write_fault;
using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

static_assert(log_stores::log_submitter<sim::cluster::store_type>);

sim::cluster_options direct_options(std::size_t nodes) {
    auto o = quorate_test::options(nodes);
    o.direct_writes = true;
    o.segment_bytes = 128U << 10U;
    return o;
}

/// By default one node, so that every acknowledgement depends on its disk.
struct direct_scene : quorate_test::scene {
    explicit direct_scene(std::uint64_t seed, sim::cluster_options const& o = direct_options(1))
        : scene{seed, o} {}

    sim::direct_writes const& counts(std::size_t n = 1) { return c.disk(n).direct; }
    bool is_writing(std::size_t n = 1) { return c.run_of(n).writes_in_flight != 0; }

    /// Writes at node n until a sync is a direct write, which gets this fault. Returns the
    /// operation, which is still open. `before()` is called ahead of each try.
    std::uint64_t submit(std::size_t n, write_fault fault, auto before) {
        auto& faults = c.disk(n).faults;
        for (int i = 0; i < 100; ++i) {
            faults.next_write = fault;
            before();
            auto const operation = c.write(n, 1500);
            BOOST_REQUIRE(c.run_while(seconds{10}, [&] {
                return !faults.next_write || c.clients().end_of(operation) != state::open;
            }));
            if (!faults.next_write) return operation;
        }
        BOOST_FAIL("no sync was a direct write");
        return 0;
    }
    std::uint64_t submit(write_fault fault) {
        return submit(1, fault, [] {});
    }
    /// The same with a write that stays in flight for three seconds. Only direct writes hang.
    std::uint64_t submit_hanging(std::size_t n, write_fault fault) {
        auto const operation = submit(n, fault, [&] {
            hanging.hangs_until = c.world().now() + seconds{3};
            c.disk(n).speed = &hanging;
        });
        hanging = c.options().disk;
        BOOST_REQUIRE(is_writing(n));
        return operation;
    }
    /// The oracles compare what recovery finds with what was promised.
    void lose_power_and_settle() {
        c.crash_now(1, sim::crash::power);
        settle();
    }

    sim::latency hanging;
};

}  // namespace

// (rule: confirmed-or-synced)
BOOST_AUTO_TEST_CASE(a_write_that_the_device_does_not_confirm_goes_through_the_cache) {
    struct row {
        write_fault fault;
        std::uint64_t sim::direct_writes::*count;
    };
    for (auto const r : {row{write_fault::refused, &sim::direct_writes::refused},
                         row{write_fault::cut_short, &sim::direct_writes::cut_short},
                         row{write_fault::rejected, &sim::direct_writes::rejected}})
        for (std::uint64_t seed = 1; seed <= 5; ++seed) {  // where the write ends is drawn
            BOOST_TEST_INFO_SCOPE("seed " << seed);
            direct_scene s{seed};
            auto const before = s.counts();
            BOOST_TEST((s.c.outcome(s.submit(r.fault), seconds{1}) == state::applied));
            BOOST_TEST((s.counts().*r.count) == (before.*r.count) + 1);
            BOOST_TEST(s.counts().confirmed == before.confirmed);
            s.lose_power_and_settle();
        }
}

// (rule: failed-sync-is-final)
BOOST_AUTO_TEST_CASE(an_io_error_stops_the_node_and_acknowledges_nothing) {
    direct_scene s{1};
    BOOST_TEST((s.c.outcome(s.submit(write_fault::io_error), seconds{1}) == state::unknown));
    BOOST_REQUIRE(s.c.run_while(seconds{1}, [&] { return s.c.gave_up(1); }));
    BOOST_TEST((s.c.stop_reason(1) == errc::store_io));
    BOOST_TEST(s.counts().failed == 1U);
    s.lose_power_and_settle();
}

BOOST_AUTO_TEST_CASE(an_early_signal_is_not_taken_for_the_end_of_the_write) {
    direct_scene s{1};
    auto const operation = s.submit_hanging(1, write_fault::early_signal);
    auto const before = s.counts().early_signals;
    BOOST_TEST((s.c.outcome(operation, seconds{2}) == state::open));
    BOOST_TEST(s.counts().early_signals > before);
    BOOST_TEST((s.c.outcome(operation, seconds{2}) == state::applied));
    s.lose_power_and_settle();
}

BOOST_AUTO_TEST_CASE(a_write_that_has_completed_is_acknowledged_after_its_late_signal) {
    direct_scene s{1};
    auto const operation = s.submit(write_fault::late_signal);
    BOOST_REQUIRE(s.c.run_while(seconds{1}, [&] { return !s.is_writing(); }));
    BOOST_TEST(s.c.run_of(1).signal.reader != nullptr);
    BOOST_TEST((s.c.outcome(operation, milliseconds{21}) == state::applied));
    s.lose_power_and_settle();
}

BOOST_AUTO_TEST_CASE(after_a_failed_wait_a_job_ends_the_write_and_no_other_is_submitted) {
    direct_scene s{1};
    s.c.disk(1).faults.next_wait_fails = true;
    BOOST_TEST((s.c.outcome(s.submit(write_fault::none), seconds{1}) == state::applied));
    BOOST_TEST(s.counts().failed_waits == 1U);
    auto const submitted = s.c.run_of(1).writes_submitted;
    for (int i = 0; i < 20; ++i) BOOST_TEST((s.written_at(1) == state::applied));
    BOOST_TEST(s.c.run_of(1).writes_submitted == submitted);
    s.lose_power_and_settle();
}

BOOST_AUTO_TEST_CASE(without_an_executor_for_the_disk_a_job_waits_for_the_write) {
    auto o = direct_options(1);
    o.has_disk_executor = false;
    direct_scene s{1, o};
    auto const before = s.counts();
    BOOST_TEST((s.c.outcome(s.submit(write_fault::none), seconds{1}) == state::applied));
    BOOST_TEST(s.counts().without_signal == before.without_signal + 1);
    BOOST_TEST(s.counts().confirmed == before.confirmed + 1);
    BOOST_TEST(s.c.run_of(1).signal.opened == 0);
    s.lose_power_and_settle();
}

BOOST_AUTO_TEST_CASE(a_node_restarts_after_a_crash_with_a_write_in_flight) {
    for (std::uint64_t seed = 1; seed <= test::stories(10); ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        direct_scene s{seed};
        s.submit(write_fault::none);
        s.c.crash_now(1, seed % 2 == 0 ? sim::crash::power : sim::crash::process);
        BOOST_TEST(s.counts().crashes == 1U);
        s.settle();
    }
}

// The device also refuses, shortens and delays writes, and signals them early or late
// (rule: overlapping-writes-share-no-block).
BOOST_AUTO_TEST_CASE(large_writes_overlap_on_a_slow_disk_and_survive_a_crash) {
    std::uint64_t overlapped = 0;
    int crashes_with_two = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        auto o = direct_options(1);
        o.segment_bytes = 2U << 20U;
        direct_scene s{seed, o};
        sim::latency const slow{milliseconds{1}, milliseconds{4}};
        s.c.disk(1).speed = &slow;
        auto const has_two = [&] { return s.c.run_of(1).writes_in_flight == 2; };
        for (std::uint64_t i = 0; i < 200 && !(50 + seed < i && has_two()); ++i) {
            s.c.write(1, 2500);
            s.c.run_for(milliseconds{1});
        }
        overlapped += s.c.run_of(1).syncs_overlapped;
        crashes_with_two += has_two() ? 1 : 0;
        s.c.crash_now(1, seed % 4 == 0 ? sim::crash::process : sim::crash::power);
        s.settle();
    }
    BOOST_TEST(overlapped > 100U);
    BOOST_TEST(crashes_with_two > 10);
}

// (rule: stalled-leader-offers-office)
// (rule: lock-outlasts-writes)
BOOST_AUTO_TEST_CASE(a_leader_whose_write_hangs_hands_over_and_its_stop_waits_for_the_write) {
    direct_scene s{1, direct_options(3)};
    auto const old = s.leader();
    s.submit_hanging(old, write_fault::none);
    BOOST_TEST((s.written_at(old) == state::applied));  // by the disks of the other two
    BOOST_REQUIRE(s.c.run_while(seconds{2}, [&] { return s.c.leader() != old; }));
    BOOST_REQUIRE(s.is_writing(old));
    s.c.stop(old);
    BOOST_TEST(!s.c.run_while(seconds{1}, [&] { return s.c.gave_up(old); }));
    BOOST_TEST(s.is_writing(old));
    BOOST_TEST(s.c.run_while(seconds{3}, [&] { return s.c.gave_up(old); }));
    BOOST_TEST(!s.c.stop_reason(old));
    s.settle();
}

namespace {

/// A submitter that does not use the direct writer of the simulated files.
struct own_submitter : log_stores::wal<sim::files> {
    using wal::wal;
    using submitter = own_submitter;
    static bool submit_sync(int) { return true; }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_store_that_submits_by_its_own_means_is_signalled_at_once) {
    sim::world world{1};
    sim::witness oracle{1};
    auto& process = world.spawn(1);
    process.signal.descriptor = sim::event_counter::first_descriptor;
    sim::observed_store<own_submitter, sim::entries_of<majority, sequential_terms>> store{
        {.inner = {}, .oracle = &oracle, .owner = &process, .submits = true}};
    BOOST_TEST(store.submit_sync(process.signal.descriptor));
    BOOST_TEST(process.signal.is_raised);
}

BOOST_AUTO_TEST_SUITE_END()
