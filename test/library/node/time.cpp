// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The replicated clock of whole nodes, over a clock that the test moves.
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node.hpp>
#include <support/lease_table.hpp>
#include <vector>
#include "node_cluster.hpp"
#include "timed_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time)

using namespace quorate_test;
using quorate::cluster_time;
using grant = lease_table::grant;
using renew = lease_table::renew;

// (rule: time-begins-at-0)
BOOST_AUTO_TEST_CASE(the_first_stamp_is_0_and_time_then_follows_the_steady_clock) {
    for (std::uint64_t const size : {1U, 3U}) {
        timed_cluster c{size};
        c.run_for(5s);
        BOOST_CHECK(c.time() == cluster_time{});
        auto const idle_at = c.last_index();
        c.run_for(90s);
        BOOST_TEST(c.last_index() == idle_at);
        BOOST_CHECK(c.time() == cluster_time{90s});
    }
}

// (rule: stamps-are-fresh)
BOOST_AUTO_TEST_CASE(each_batch_of_commands_gets_one_fresh_stamp) {
    timed_cluster c;
    auto expected = c.time();
    for (auto const at : {c.leader(), c.follower()}) {
        c.run_for(1234567us);
        expected += 1234567us;
        auto const before = c.last_index();
        std::vector<outcome_of_call<cluster_time>> calls(5);
        for (auto& call : calls) c[at].async_propose(lease_table::read_time{}, call.handler());
        c.settle();
        for (auto const& call : calls) BOOST_CHECK(call.value == expected);
        BOOST_TEST(c.last_index() == before + 6);
    }
}

// The other nodes have counted 30 s since the stamp that this command sees.
// (rule: stamps-are-fresh)
BOOST_AUTO_TEST_CASE(a_lease_from_a_leader_that_does_not_know_the_time_lasts_in_full) {
    boost::asio::io_context slow_machine;
    bool is_slow = false;
    timed_cluster c{3, [&](test_options& o, lease_table&) {
                        if (is_slow) o.machine = slow_machine.get_executor();
                    }};
    auto const first = c.leader();
    auto const restarted = c.follower();
    c.time();
    c.run_for(30s);
    is_slow = true;
    c.restart(restarted);
    c.await_leader();
    c.make_leader(restarted);
    c.run_for(500ms);
    auto const before = c.last_index();
    c[restarted].async_propose(grant{7, 10s}, [](auto...) {});
    c.settle();
    BOOST_TEST(c.last_index() == before + 1);
    c.make_leader(first);
    c.destroy(restarted);
    do {
        c.settle();
        slow_machine.restart();
    } while (slow_machine.poll() != 0);

    c.run_for(9900ms);
    BOOST_TEST(c.state().ended.empty());
    c.run_for(300ms);
    BOOST_TEST(c.state().ended.size() == 1U);
}

// (rule: snapshots-have-the-time)
BOOST_AUTO_TEST_CASE(a_node_that_starts_between_a_stamp_and_its_command_applies_it_at_that_time) {
    timed_cluster c{1, [](test_options& o, lease_table&) { o.snapshot_log_bytes = 256; }};
    auto const has_snapshot_of_last_stamp = [&] {
        auto const all = c.disk(1).snapshots.list();
        return !all.empty() && all.back().at.index.value + 1 == c.last_index();
    };
    cluster_time granted = c.time();
    for (int i = 0; i != 100 && !has_snapshot_of_last_stamp(); ++i) {
        c.run_for(1s);
        granted = c.propose(grant{7, 1h});
    }
    BOOST_REQUIRE(has_snapshot_of_last_stamp() && granted != cluster_time{});
    c.restart(1);
    c.await_leader();
    BOOST_CHECK(c.state().expiry.find(7) == granted + 1h);
}

// (rule: snapshots-have-the-time)
BOOST_AUTO_TEST_CASE(a_node_that_installs_a_snapshot_leads_with_its_time) {
    timed_cluster c;
    auto const away = c.follower();
    c.time();
    c.isolate(away);
    c.run_for(20s);
    for (int i = 0; i != 2; ++i) {
        c.time();  // with a deadline, the leader would send a new stamp after the snapshot
        c.take_snapshot(c.leader());
    }
    c.reconnect(away);
    BOOST_REQUIRE(c.until([&] { return c.count_lines("got a snapshot") == 1; }));
    c.make_leader(away);
    auto const then = c.time();
    BOOST_CHECK(cluster_time{20s} <= then && then < cluster_time{21s});
    c.run_for(1s);
    BOOST_CHECK(c.time() == then + 1s);
}

// (rule: time-never-outruns-real-time)
BOOST_AUTO_TEST_CASE(a_stamp_that_is_cut_off_is_forgotten) {
    timed_cluster c;
    auto const deposed = c.leader();
    c.time();
    c.run_for(30s);
    c.isolate(deposed);
    BOOST_TEST(c.try_propose(deposed, grant{7, 1h}).ec == error_code{errc::outcome_unknown});
    c.run_for(5s);
    auto const reconnected_at = c.clock.now();
    c.reconnect(deposed);
    c.await_leader();
    c.make_leader(deposed);
    auto const time = c.time();
    BOOST_CHECK(time.time_since_epoch() <= c.clock.now() - reconnected_at);
}

BOOST_AUTO_TEST_CASE(new_leaders_do_not_restart_a_lease) {
    timed_cluster c;
    auto const began = c.clock.now();
    c.propose(grant{7, 10s});
    quorate::duration without_leader{};
    while (c.state().ended.empty()) {
        BOOST_REQUIRE(c.clock.now() - began - without_leader < 12s);
        c.pass(1s);
        auto const killed = c.leader();
        auto const killed_at = c.clock.now();
        c.destroy(killed);
        c.await_leader();
        without_leader += c.clock.now() - killed_at;
        c.pass(500ms);
        c.restart(killed);
    }
    BOOST_CHECK(10s <= c.clock.now() - began);
}

BOOST_AUTO_TEST_CASE(a_transfer_of_leadership_loses_less_than_a_heartbeat_interval) {
    timed_cluster c;
    for (int i = 0; i != 4; ++i) {
        auto const before = c.time();
        c.run_for(1950ms);
        c.make_leader(c.leader() % 3 + 1);
        auto const counted = c.time() - before;
        BOOST_CHECK(1850ms < counted && counted <= 1950ms);
    }
}

// (rule: outages-stop-the-time)
BOOST_AUTO_TEST_CASE(an_outage_does_not_expire_a_lease) {
    timed_cluster c;
    c.propose(grant{7, 10s});
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.run_for(30s);
    for (std::uint64_t id = 1; id <= 3; ++id) c.restart(id);
    c.await_leader();
    c.run_for(1s);
    BOOST_TEST(c.propose(renew{7, 10s}));
    c.run_for(10s);
    BOOST_TEST(c.state().ended.size() == 1U);
}

// (rule: restarts-keep-the-time)
BOOST_AUTO_TEST_CASE(a_deployment_loses_no_time_of_a_distant_deadline) {
    for (std::uint64_t const size : {1U, 3U}) {
        timed_cluster c{size};
        c.propose(grant{7, 24h});
        c.run_for(100s);
        for (std::uint64_t id = 1; id <= size; ++id) {
            outcome_of_call<void> stopped;
            c[id].async_stop(stopped.handler());
            BOOST_REQUIRE(c.until([&] { return stopped.calls != 0; }));
            c.restart(id);
            c.await_leader();
            c.run_for(1s);
        }
        BOOST_CHECK(cluster_time{100s} <= c.time());
    }
}

// (rule: restarts-keep-the-time)
BOOST_AUTO_TEST_CASE(killing_one_node_after_another_loses_no_time_of_a_distant_deadline) {
    timed_cluster c;
    c.propose(grant{7, 24h});
    c.run_for(100s);
    auto const leader = c.leader();
    for (std::uint64_t const step : {0U, 1U, 2U}) {
        c.restart((leader + step) % 3 + 1);
        c.await_leader();
        c.run_for(1s);
    }
    BOOST_CHECK(cluster_time{100s} <= c.time());
}

BOOST_AUTO_TEST_CASE(a_pause_of_all_processes_counts_as_one_election_timeout) {
    for (std::uint64_t const size : {1U, 3U}) {
        timed_cluster c{size};
        c.propose(grant{7, 10s});
        c.clock.advance(1h);
        c.run_for(3s);
        BOOST_CHECK(c.time() <= cluster_time{4s});
        BOOST_TEST(c.propose(renew{7, 10s}));
    }
}

BOOST_AUTO_TEST_CASE(the_time_without_a_quorum_counts_as_one_election_timeout) {
    timed_cluster c;
    auto const leader = c.leader();
    c.propose(grant{7, 10s});
    c.isolate(leader);
    c.isolate(c.follower());
    c.run_for(30s);
    for (std::uint64_t id = 1; id <= 3; ++id) c.reconnect(id);
    c.await_leader();
    BOOST_CHECK(c.time() <= cluster_time{1s});
}

BOOST_AUTO_TEST_CASE(a_renewal_that_waits_for_stalled_disks_does_not_expire_other_leases) {
    timed_cluster c;
    c.propose(grant{7, 10s});
    c.propose(grant{8, 10s});
    for (std::uint64_t id = 1; id <= 3; ++id)
        c.disk(id).sync_fails = {errc::store_shortage, "busy"};
    c[c.leader()].async_propose(renew{7, 10s}, [](auto...) {});
    c.run_for(30s);
    for (std::uint64_t id = 1; id <= 3; ++id) c.disk(id).sync_fails = {};
    c.run_for(3s);
    c.await_leader();
    BOOST_TEST(c.propose(renew{8, 10s}));
}

// (rule: leaders-stamp-for-deadlines)
BOOST_AUTO_TEST_CASE(an_idle_leader_stamps_after_a_tenth_then_each_minute_and_at_the_deadline) {
    timed_cluster c{1, [](test_options& o, lease_table&) {
                        o.core.heartbeat_interval = 7s;
                        o.core.election_timeout = 21s;
                    }};
    c.propose(grant{7, 800s});
    std::vector<quorate::duration> pauses{80s, 72s, 64'800ms};
    pauses.insert(pauses.end(), 9, 1min);
    pauses.emplace_back(43'200ms);
    for (auto const pause : pauses) {
        auto const before = c.last_index();
        c.run_for(pause - 1ns);
        BOOST_REQUIRE(c.last_index() == before);
        c.run_for(1ns);
        BOOST_REQUIRE(c.last_index() == before + 1);
    }
    BOOST_CHECK(c.state().ended.at(7) == cluster_time{800s});
    auto const at_end = c.last_index();
    c.run_for(1h);
    BOOST_TEST(c.last_index() == at_end);
}

BOOST_AUTO_TEST_CASE(a_new_leader_stamps_at_once_only_if_a_deadline_is_pending) {
    timed_cluster c;
    auto const entries_of_new_leader = [&] {
        c.run_for(1s);
        auto const before = c.last_index();
        c.make_leader(c.follower());
        c.run_for(1s);
        return c.last_index() - before;
    };
    c.time();
    BOOST_TEST(entries_of_new_leader() == 1U);
    c.propose(grant{7, 1h});
    BOOST_TEST(entries_of_new_leader() == 2U);
}

BOOST_AUTO_TEST_CASE(a_restarted_member_gets_a_stamp_and_leads_without_losing_time) {
    timed_cluster c;
    auto const restarted = c.follower();
    c.propose(grant{7, 50s});
    c.run_for(20s);
    c.restart(restarted);
    c.run_for(1s);
    c.make_leader(restarted);
    BOOST_CHECK(cluster_time{20'500ms} < c.time());
}

BOOST_AUTO_TEST_SUITE_END()
