// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Scripted faults for clusters with witnesses, with the default timeouts. All times are simulated.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/sim/cluster.hpp>
#include <support/seeds.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_witnesses)

namespace {

namespace sim = quorate::sim;
using quorate::duration;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// The last node is a witness.
sim::cluster_options with_witness(std::size_t nodes) {
    sim::cluster_options o{.nodes = nodes};
    o.witnesses.insert(nodes - 1);
    return o;
}

/// A protected cluster in which node 1 leads.
struct protected_scene : quorate_test::scene {
    protected_scene(std::uint64_t seed, sim::cluster_options const& o) : scene{seed, o} {
        await_protection();
        BOOST_REQUIRE(leader() == 1U);
    }

    bool is_exposed() { return c.status(leader()).exposed; }
    void await_protection() {
        c.run_for(seconds{3});
        BOOST_REQUIRE(!is_exposed());
    }
    /// Crashes these nodes while writes are in flight. Returns the time until a new write succeeds.
    duration outage(std::initializer_list<std::size_t> nodes, sim::crash kind) {
        for (int i = 0; i < 20; ++i) {
            c.write(leader(), 100);
            c.run_for(c.world().dice().between(duration{0}, milliseconds{1}));
        }
        auto const begin = c.world().now();
        for (auto const n : nodes) c.crash_now(n, kind);
        BOOST_REQUIRE(written_at(leader()) == sim::ending::applied);
        return c.world().now() - begin;
    }
    /// Whether a file of node n has the filler of a command.
    bool has_filler(std::size_t n) {
        std::vector const filler(32, std::byte{'x'});
        return std::ranges::any_of(c.disk(n).names(), [&](auto const& file) {
            return !std::ranges::search(file.second->seen(), filler).empty();
        });
    }
};

}  // namespace

// (rule: witness-trails)
// (rule: lean-after-proof-or-timeout)
BOOST_AUTO_TEST_CASE(writes_resume_at_once_after_any_of_three_is_killed) {
    for (std::size_t victim = 1; victim <= 3; ++victim) {
        duration longest{};
        for (std::uint64_t seed = 1; seed <= test::stories(10); ++seed) {
            protected_scene s{seed, with_witness(3)};
            longest = std::max(longest, s.outage({victim}, sim::crash::process));
            BOOST_TEST(s.is_exposed() == (victim != 3));
            s.settle();
        }
        BOOST_TEST_MESSAGE("node " << victim << ": " << longest / milliseconds{1} << " ms");
        BOOST_TEST(longest / milliseconds{1} < 100, "after node " << victim << " was killed");
    }
}

// (rule: deaf-leader-never-leans)
BOOST_AUTO_TEST_CASE(the_other_server_takes_over_from_a_deaf_leader_under_load) {
    auto o = with_witness(3);
    o.core.inflight_messages_max = 8;
    for (std::uint64_t seed = 1; seed <= test::stories(10); ++seed) {
        protected_scene s{seed, o};
        s.c.run_for(s.c.world().dice().between(duration{0}, seconds{1}));
        s.c.net().cut(2, 1);
        s.c.net().cut(3, 1);
        for (int i = 0; i < 100; ++i) {
            s.c.write(1);
            s.c.run_for(milliseconds{25});
        }
        BOOST_REQUIRE(s.c.run_while(seconds{10}, [&] { return s.c.leader() == 2; }));
        BOOST_CHECK(s.written_at(2) == sim::ending::applied);
        s.settle();
    }
}

// Nodes 1 and 2 are in one data center, and nodes 3 and 4 in the other.
BOOST_AUTO_TEST_CASE(two_data_centers_and_a_witness_survive_the_loss_of_either) {
    for (auto const kind : {sim::crash::process, sim::crash::power})
        for (std::size_t const first : {1U, 3U}) {
            duration longest{};
            for (std::uint64_t seed = 1; seed <= test::stories(5); ++seed) {
                protected_scene s{seed, with_witness(5)};
                longest = std::max(longest, s.outage({first, first + 1}, kind));
                BOOST_TEST(s.is_exposed());
                s.c.start_all();
                s.await_protection();
                s.settle();
            }
            BOOST_TEST_MESSAGE("from node " << first << ": " << longest / milliseconds{1} << " ms");
            // A power loss resets no connection, so only timeouts reveal it.
            BOOST_TEST(longest / milliseconds{1} < (kind == sim::crash::process ? 200 : 3000));
        }
}

// (rule: witness-keeps-positions)
// (rule: protected-is-proven)
BOOST_AUTO_TEST_CASE(an_exposed_cluster_waits_for_the_server_with_the_newest_writes) {
    protected_scene s{1, with_witness(3)};
    s.outage({2}, sim::crash::process);
    BOOST_TEST(s.is_exposed());
    BOOST_TEST(!s.c.membership().may_lose(1));
    s.c.crash_now(1, sim::crash::power);
    s.c.start(2);
    BOOST_TEST(!s.c.run_while(seconds{30}, [&] { return s.c.leader() != 0; }));
    BOOST_TEST(!s.c.membership().may_lose(1));

    s.c.start(1);
    BOOST_TEST(s.leader() == 1U);
    BOOST_TEST(s.is_exposed());
    s.await_protection();
    BOOST_TEST(s.c.membership().may_lose(1));
    s.outage({1}, sim::crash::process);
    BOOST_TEST(s.read_succeeds(2));
    s.settle();
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(a_witness_behind_the_base_of_the_log_gets_no_state) {
    auto o = with_witness(3);
    o.snapshot_log_bytes = 4U << 10U;
    protected_scene s{1, o};
    s.c.crash_now(3, sim::crash::power);
    for (int i = 0; i < 50; ++i) BOOST_REQUIRE(s.written_at(1, 1000) == sim::ending::applied);
    BOOST_REQUIRE(s.c.oracle().at(3).durable().last().index < s.c.status(1).base);
    s.c.start(3);
    s.await_protection();
    BOOST_TEST(s.c.oracle().witness_members.heads == 1U);
    s.outage({1}, sim::crash::process);
    BOOST_TEST(s.has_filler(2));
    BOOST_TEST(!s.has_filler(3));
    s.settle();
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_server_is_wiped_and_replaced_by_a_witness_under_load) {
    auto o = with_witness(4);
    o.members = 3;
    protected_scene s{1, o};
    s.c.wipe_and_change_role(3);
    s.c.start(3);
    auto const write_for_a_while = [&] {
        for (int i = 0; i < 50; ++i) {
            BOOST_REQUIRE(s.written_at(1, 100) == sim::ending::applied);
            s.c.run_for(milliseconds{20});
        }
    };
    write_for_a_while();
    BOOST_REQUIRE(s.c.membership().change(1, quorate::majority::of(1, 2, 3), {}));
    write_for_a_while();
    BOOST_TEST(s.c.membership().counts().done == 1U);
    BOOST_TEST(s.c.stopped(3) == "");
    s.await_protection();
    s.outage({1}, sim::crash::process);
    BOOST_TEST(!s.has_filler(3));
    s.settle();
}

BOOST_AUTO_TEST_SUITE_END()
