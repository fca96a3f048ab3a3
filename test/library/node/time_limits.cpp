// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Stamps and urgent commands at each limit of a node (rule: renewals-pass-limits).
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <support/lease_table.hpp>
#include <utility>
#include "node_cluster.hpp"
#include "timed_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time_limits)

using namespace quorate_test;
using quorate::cluster_time;
using grant = lease_table::grant;
using renew = lease_table::renew;

namespace {

constexpr std::uint64_t full_disk = 200U << 20U;
constexpr std::uint64_t exhausted_disk = 10U << 20U;
constexpr std::uint64_t empty_disk = 5000ULL << 20U;

/// Returns when the nodes have measured their disks, and have told their leader.
template <class Cluster>
void leave_free(Cluster& c, std::uint64_t bytes) {
    for (std::uint64_t id = 1; id <= c.size(); ++id) c.disk(id).space = {bytes, 2 * empty_disk};
    c.run_for(1500ms);
}

/// Submits ten ordinary and then ten urgent commands at once. Returns how many of each succeed.
std::pair<int, int> burst(timed_cluster& c, std::uint64_t at) {
    std::pair<int, int> accepted;
    auto const count_in = [](int& count) {
        return [&count](error_code ec, auto) {
            if (!ec) ++count;
            else BOOST_TEST(ec == error_code{errc::queue_full});
        };
    };
    for (int i = 0; i != 10; ++i) c[at].async_propose(grant{1, 1h}, count_in(accepted.first));
    for (int i = 0; i != 10; ++i) c[at].async_propose(renew{1, 1h}, count_in(accepted.second));
    c.settle();
    return accepted;
}

/// Proposes the command until the leader rejects it. Returns how often it has succeeded.
template <class Command>
int fill(timed_cluster& c, Command command) {
    int accepted = 0;
    error_code ec;
    while (accepted < 100 && !(ec = c.try_propose(c.leader(), command).ec)) ++accepted;
    BOOST_TEST(ec == error_code{errc::queue_full});
    return accepted;
}

}  // namespace

BOOST_AUTO_TEST_CASE(urgent_commands_get_twice_the_budget_of_a_leader_or_follower) {
    for (bool const limits_bytes : {false, true}) {
        timed_cluster c{3, [&](test_options& o, lease_table&) {
                            if (o.id.value != 1) return;
                            if (limits_bytes) o.entry_bytes_max = o.proposal_bytes_max = 4UL * 14;
                            else o.proposals_max = 4;
                        }};
        c.make_leader(1);
        BOOST_CHECK(burst(c, 1) == std::pair(4, 4));
        BOOST_CHECK(burst(c, 2) == std::pair(4, 4));
        c.make_leader(2);
        BOOST_CHECK(burst(c, 1) == std::pair(4, 4));
    }
}

BOOST_AUTO_TEST_CASE(stamps_and_urgent_commands_get_twice_the_backlog_of_the_disk) {
    timed_cluster c{3, [](test_options& o, lease_table&) { o.proposals_max = 8; }};
    c.propose(grant{7, 200ms});
    c.propose(grant{8, 600ms});
    c.disk(c.leader()).sync_fails = {errc::store_shortage, "busy"};
    BOOST_TEST(fill(c, grant{1, 1h}) == 4);  // each has a stamp
    c.run_for(300ms);
    BOOST_TEST(c.state().ended.contains(7));
    BOOST_TEST(fill(c, renew{1, 1h}) == 4);
    auto const before = c.last_index();
    c.run_for(600ms);
    BOOST_TEST(c.last_index() == before);
}

BOOST_AUTO_TEST_CASE(stamps_and_urgent_commands_exceed_the_limit_of_the_log_by_half) {
    timed_cluster c{1};
    auto& disk = c.disk(1);
    disk.log_limit = 2000;
    disk.snapshots.refuses = {errc::store_io, "no disk"};
    c.propose(grant{7, 200ms});
    c.propose(grant{8, 5s});
    fill(c, grant{1, 1h});
    BOOST_TEST(disk.kept.bytes() < 2100U);
    c.run_for(300ms);
    BOOST_TEST(c.state().ended.contains(7));
    fill(c, renew{1, 1h});
    auto const used = disk.kept.bytes();
    BOOST_TEST((3000 <= used && used < 3100), used);
    c.run_for(20s);
    BOOST_TEST(disk.kept.bytes() == used);

    disk.log_limit = 100'000;
    BOOST_TEST(c.propose(renew{8, 5s}));
}

BOOST_AUTO_TEST_CASE(full_disks_take_urgent_commands_and_one_stamp_per_heartbeat) {
    timed_cluster c;
    for (std::uint32_t key = 0; key != 20; ++key) c.propose(grant{key, 5s + key * 10ms});
    c.propose(grant{99, 4s});
    leave_free(c, full_disk);
    for (auto const at : {c.leader(), c.follower()}) {
        BOOST_TEST(c.try_propose(at, grant{1, 1h}).ec == error_code{errc::store_full});
        BOOST_TEST(c.propose(at, renew{99, 1h}));
    }
    c.run_for(5s);
    BOOST_TEST(c.state().ended.size() == 20U);
    BOOST_TEST(c.state().deadline_calls == 3U);
}

BOOST_AUTO_TEST_CASE(full_disks_take_a_thousand_urgent_commands_a_second) {
    timed_cluster c;
    leave_free(c, full_disk);
    auto const flood = [&] {
        int accepted = 0;
        for (int i = 0; i != 1100; ++i) {
            c[c.leader()].async_propose(renew{1, 1h}, [&](error_code ec, bool) {
                if (!ec) ++accepted;
                else BOOST_TEST(ec == error_code{errc::store_full});
            });
            if (i % 100 == 99) c.settle();
        }
        return accepted;
    };
    BOOST_TEST(flood() == 1000);
    c.pass(200ms);
    BOOST_TEST(flood() == 200);
}

// (rule: outages-stop-the-time)
BOOST_AUTO_TEST_CASE(exhausted_disks_take_nothing_and_stop_the_time_for_the_next_leader_too) {
    for (bool const changes_leader : {false, true}) {
        timed_cluster c;
        c.propose(grant{7, 10s});
        // The followers come first, so that the leader does not hand over.
        for (std::uint64_t id = 1; id <= 3; ++id)
            if (id != c.leader()) c.disk(id).space = {exhausted_disk, 2 * empty_disk};
        c.run_for(1500ms);
        leave_free(c, exhausted_disk);
        auto const before = c.last_index();
        BOOST_TEST(c.try_propose(c.leader(), renew{7, 10s}).ec == error_code{errc::store_full});
        c.run_for(30s);
        BOOST_TEST(c.last_index() == before);
        leave_free(c, empty_disk);
        if (changes_leader) c.make_leader(c.follower());
        BOOST_TEST(c.propose(renew{7, 10s}));
    }
}

BOOST_AUTO_TEST_CASE(a_client_can_open_a_session_and_renew_in_it_while_disks_are_full) {
    using machine = quorate::sessions<lease_table>;
    basic_timed_cluster<machine> c;
    leave_free(c, full_disk);
    auto const session = c.propose(machine::command{quorate::open_session{}}).session;
    auto const once = [&](lease_table::command const& what) {
        machine::command const numbered = quorate::once<lease_table::command>{session, 1, what};
        return c.try_propose(c.follower(), numbered).ec;
    };
    BOOST_TEST(once(grant{7, 1s}) == error_code{errc::store_full});
    BOOST_TEST(!once(renew{7, 1s}));
}

BOOST_AUTO_TEST_SUITE_END()
