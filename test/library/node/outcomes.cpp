// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <functional>
#include <string>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_outcomes)

using namespace quorate_test;
using quorate::outcome;
using quorate::outcome_of;

BOOST_AUTO_TEST_CASE(a_write_at_the_leader_is_applied_everywhere) {
    cluster c;
    BOOST_REQUIRE(c.start());
    outcome_of_call<std::int64_t> write;
    c[c.leader()].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(write.ec == error_code{});
    BOOST_TEST(write.value == 5);
    for (std::uint64_t id = 1; id <= 3; ++id) {
        outcome_of_call<std::int64_t> read;
        c[id].async_read([](counter const& m) { return m.value; }, read.handler());
        BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
        BOOST_TEST(!read.ec);
        BOOST_TEST(read.value == 5);
    }
    BOOST_TEST(write.calls == 1);
}

// A leader tells it with the next write, or after one turn of its strand. It must not wait until
// the strand has nothing else to do. No timer helps here, since the clock stands still.
BOOST_AUTO_TEST_CASE(followers_hear_of_the_last_commit_though_the_strand_is_never_idle) {
    cluster c;
    BOOST_REQUIRE(c.start());
    c.pass(1s);
    auto const leader = c.leader();
    c[leader].async_propose(5, [](error_code, std::int64_t) {});
    bool busy = true;
    std::function<void()> const again = [&] {
        if (busy) boost::asio::post(c.context, again);
    };
    again();
    auto const all_know = [&] {
        auto const last = c[leader].status().last_index;
        for (std::uint64_t id = 1; id <= c.size(); ++id)
            if (c[id].status().commit != last) return false;
        return last.value == 3;
    };
    for (int i = 0; i < 10000 && !all_know(); ++i) c.context.run_one();
    BOOST_TEST(all_know());
    busy = false;
    c.settle();
}

BOOST_AUTO_TEST_CASE(the_next_write_takes_the_commit_index_along) {
    cluster c;
    BOOST_REQUIRE(c.start());
    c.pass(1s);
    auto const before = c.hub.delivered();
    int left = 100;
    std::function<void()> const write = [&] {
        c[c.leader()].async_propose(1, [&](error_code ec, std::int64_t) {
            if (!ec && --left != 0) write();
        });
    };
    write();
    c.settle();
    BOOST_TEST(left == 0);
    // Two appends and two answers for each, and once the last commit index.
    BOOST_TEST(c.hub.delivered() - before <= 404U);
}

BOOST_AUTO_TEST_CASE(a_write_at_a_follower_is_forwarded_and_a_read_there_sees_it) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto& follower = c[c.follower()];
    outcome_of_call<std::int64_t> write;
    follower.async_propose(7, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(!write.ec);
    BOOST_TEST(write.value == 7);
    outcome_of_call<std::int64_t> read;
    follower.async_read([](counter const& m) { return m.value; }, read.handler());
    BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
    BOOST_TEST(read.value == 7);
}

BOOST_AUTO_TEST_CASE(many_writes_from_every_node_each_count_once) {
    cluster c;
    BOOST_REQUIRE(c.start());
    std::vector<outcome_of_call<std::int64_t>> writes(300);
    for (std::size_t i = 0; i < writes.size(); ++i)
        c[i % 3 + 1].async_propose(1, writes[i].handler());
    BOOST_REQUIRE(c.until(
        [&] { return std::ranges::all_of(writes, [](auto const& w) { return w.calls == 1; }); }));
    for (auto const& w : writes) BOOST_TEST(!w.ec);
    outcome_of_call<std::int64_t> read;
    c[1].async_read([](counter const& m) { return m.value; }, read.handler());
    BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
    BOOST_TEST(read.value == 300);
}

BOOST_AUTO_TEST_CASE(entries_that_are_not_in_memory_come_from_the_disk) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.disk(id).forgets_memory = true;
    BOOST_REQUIRE(c.start());
    outcome_of_call<std::int64_t> write;
    c[c.leader()].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(!write.ec);
    BOOST_TEST(write.value == 5);
}

BOOST_AUTO_TEST_CASE(without_a_leader_a_write_is_rejected) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const cut = c.follower();
    c.isolate(cut);
    BOOST_REQUIRE(c.until([&] { return !c[cut].status().leader; }));
    outcome_of_call<std::int64_t> write, read;
    c[cut].async_propose(5, write.handler());
    c[cut].async_read([](counter const& m) { return m.value; }, read.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0 && read.calls != 0; }));
    BOOST_TEST(write.ec == errc::no_leader);
    BOOST_TEST((outcome_of(write.ec) == outcome::rejected));
    BOOST_TEST(read.ec == errc::no_leader);
}

// (rule: three-outcomes)
BOOST_AUTO_TEST_CASE(a_leader_that_steps_down_does_not_know_the_outcome) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const old = c.leader();
    c.isolate(old);
    outcome_of_call<std::int64_t> write;
    c[old].async_propose(5, write.handler());
    c.settle();
    BOOST_TEST(write.calls == 0);
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(write.ec == errc::outcome_unknown);
    BOOST_TEST((outcome_of(write.ec) == outcome::unknown));
    BOOST_TEST(!c[old].status().is_leader());
    c.reconnect(old);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(write.calls == 1);
}

// (rule: three-outcomes)
BOOST_AUTO_TEST_CASE(a_forwarded_write_whose_leader_is_cut_off_ends_as_unknown) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const leader = c.leader();
    auto const follower = c.follower();
    outcome_of_call<std::int64_t> write;
    c[follower].async_propose(5, write.handler());
    // One handler at a time, until the command has left this node but no answer has come.
    c.context.restart();
    c.context.poll_one();
    c.context.poll_one();
    c.isolate(leader);
    c.settle();
    // At once: the connection broke; the time for an answer is not over yet.
    BOOST_TEST(write.calls == 1);
    BOOST_TEST(write.ec == errc::outcome_unknown);
    c.pass(10000ms);
    BOOST_TEST(write.calls == 1);
}

// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(a_full_queue_rejects) {
    cluster c{1};
    auto o = cluster::options(1, c);
    o.proposals_max = 2;
    c.make(1, o);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    std::vector<outcome_of_call<std::int64_t>> writes(5);
    for (auto& w : writes) c[1].async_propose(1, w.handler());
    for (auto& w : writes) BOOST_TEST(w.calls == 0);  // never inside the initiating call
    BOOST_REQUIRE(
        c.until([&] { return std::ranges::all_of(writes, [](auto& w) { return w.calls == 1; }); }));
    BOOST_TEST(std::ranges::count_if(writes, [](auto& w) { return w.ec == errc::queue_full; }) ==
               3);
    outcome_of_call<std::int64_t> later;
    c[1].async_propose(1, later.handler());
    BOOST_REQUIRE(c.until([&] { return later.calls != 0; }));
    BOOST_TEST(!later.ec);
    BOOST_TEST(later.value == 3);
}

// What is forwarded is in the budget of the leader, too, as long as it waits there.
BOOST_AUTO_TEST_CASE(forwarded_writes_give_the_leaders_budget_back) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        auto o = cluster::options(id, c);
        o.proposals_max = 2;
        c.make(id, o);
    }
    BOOST_REQUIRE(c.bootstrap());
    auto& follower = c[c.follower()];
    for (std::int64_t i = 1; i <= 10; ++i) {
        outcome_of_call<std::int64_t> write;
        follower.async_propose(1, write.handler());
        BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
        BOOST_TEST(!write.ec);
        BOOST_TEST(write.value == i);
    }
}

BOOST_AUTO_TEST_CASE(too_many_bytes_reject_too) {
    cluster c{1};
    auto o = cluster::options(1, c);
    o.proposal_bytes_max = 20;  // a command of this machine takes 9
    o.entry_bytes_max = 20;
    c.make(1, o);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    std::vector<outcome_of_call<std::int64_t>> writes(3);
    for (auto& w : writes) c[1].async_propose(1, w.handler());
    BOOST_REQUIRE(
        c.until([&] { return std::ranges::all_of(writes, [](auto& w) { return w.calls == 1; }); }));
    BOOST_TEST(std::ranges::count_if(writes, [](auto& w) { return w.ec == errc::queue_full; }) ==
               1);
}

BOOST_AUTO_TEST_CASE(a_command_that_is_too_large_is_rejected) {
    cluster c{1};
    auto o = cluster::options(1, c);
    o.entry_bytes_max = 4;
    c.make(1, o);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(1, write.handler());
    c.settle();
    BOOST_TEST(write.ec == errc::command_too_large);
}

BOOST_AUTO_TEST_CASE(leadership_is_handed_over) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const from = c.leader();
    auto const to = c.follower();
    outcome_of_call<void> transfer, elsewhere;
    c[to].async_transfer_leadership({from}, elsewhere.handler());
    c[from].async_transfer_leadership({to}, transfer.handler());
    BOOST_REQUIRE(c.until([&] { return transfer.calls != 0; }));
    BOOST_TEST(!transfer.ec);
    BOOST_TEST(elsewhere.ec == errc::not_leader);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(c.leader() == to);
    outcome_of_call<void> nobody;
    c[to].async_transfer_leadership({99}, nobody.handler());
    BOOST_REQUIRE(c.until([&] { return nobody.calls != 0; }));
    BOOST_TEST(nobody.ec == errc::unknown_node);
}

BOOST_AUTO_TEST_CASE(a_failing_sync_stops_the_node_and_not_the_cluster) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const broken = c.leader();
    outcome_of_call<quorate::node_status> stopped;
    outcome_of_call<std::int64_t> write;
    c[broken].async_wait(quorate::until::stopped, stopped.handler());
    c.disk(broken).sync_fails = {errc::store_io, "fdatasync of test-1: Input/output error"};
    c[broken].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return stopped.calls != 0; }));
    BOOST_TEST((stopped.value.failure.code == errc::store_io));
    BOOST_TEST(stopped.value.failure.text == "fdatasync of test-1: Input/output error");
    BOOST_TEST((outcome_of(write.ec) == outcome::unknown));
    BOOST_TEST((c[broken].status().state == quorate::run_state::stopped));
    BOOST_TEST((c[broken].status().failure == stopped.value.failure));
    BOOST_REQUIRE(c.until([&] { return c.leader() != 0; }));
    outcome_of_call<std::int64_t> next;
    c[c.leader()].async_propose(5, next.handler());
    BOOST_REQUIRE(c.until([&] { return next.calls != 0; }));
    BOOST_TEST(!next.ec);
}

// Z71. It says what it waits for, tries less and less often, and goes on as if nothing had been.
// (rule: shortage-is-no-damage)
BOOST_AUTO_TEST_CASE(a_node_whose_system_is_short_of_descriptors_waits_and_goes_on) {
    cluster c{1};
    std::vector<std::string> lines;
    auto o = cluster::options(1, c);
    o.observer.lines = &lines;
    c.make(1, o);
    BOOST_REQUIRE(c.bootstrap());
    outcome_of_call<std::int64_t> write;
    c.disk(1).sync_fails = {errc::store_shortage, "test-1: cannot create: Too many open files"};
    c[1].async_propose(5, write.handler());
    c.pass(10s);
    BOOST_TEST(write.calls == 0);
    BOOST_TEST((c[1].status().state == quorate::run_state::running));
    auto const told = "test-1: cannot create: Too many open files; retrying until it succeeds";
    BOOST_TEST(std::ranges::count(lines, told) == 1);
    BOOST_TEST(c.disk(1).syncs_failed > 10);
    BOOST_TEST(c.disk(1).syncs_failed < 20);
    c.disk(1).sync_fails = {};
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(!write.ec);
    BOOST_TEST(c[1].status().is_leader());
    BOOST_TEST(
        std::ranges::count(lines, "the resource shortage is over, and the log works again") == 1);
}

BOOST_AUTO_TEST_CASE(a_node_stops_while_its_system_is_short_of_descriptors) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    c.disk(1).sync_fails = {errc::store_shortage, "test-1: cannot create: Too many open files"};
    outcome_of_call<std::int64_t> write;
    outcome_of_call<void> stop;
    c[1].async_propose(5, write.handler());
    c.pass(100ms);
    c[1].async_stop(stop.handler());
    BOOST_REQUIRE(c.until([&] { return stop.calls != 0; }));
    BOOST_TEST((outcome_of(write.ec) == outcome::unknown));
    BOOST_TEST(!c[1].status().failure);
}

BOOST_AUTO_TEST_CASE(a_store_that_throws_stops_the_node_and_not_the_process) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    outcome_of_call<quorate::node_status> stopped;
    c[1].async_wait(quorate::until::stopped, stopped.handler());
    c.disk(1).sync_throws = true;
    c[1].async_propose(5, [](error_code, std::int64_t) {});
    BOOST_REQUIRE(c.until([&] { return stopped.calls != 0; }));
    BOOST_TEST((stopped.value.failure.code == errc::store_io));
    BOOST_TEST(stopped.value.failure.text.find("the log store threw") != std::string::npos);
}

namespace {

/// Node 1 leads two others, and its disk works only when `run_disk` is called.
struct with_a_slow_disk : cluster {
    boost::asio::io_context slow_disk;
    std::vector<std::string> lines;

    with_a_slow_disk() {
        auto o = options(1, *this);
        o.proposals_max = 4;
        o.disk = slow_disk.get_executor();
        o.observer.lines = &lines;
        make(1, o);
        make(2);
        make(3);
        (*this)[1].async_bootstrap(list(), everyone(), [](error_code, quorate::start_report) {});
        for (std::uint64_t id : {2U, 3U})
            (*this)[id].async_join([](error_code, quorate::start_report) {});
        BOOST_REQUIRE(until([this] {
            run_disk();
            return leader() == 1 && (*this)[1].status().commit.value == 2;
        }));
    }
    ~with_a_slow_disk() {
        for (int i = 0; i < 100; ++i) run_disk(), pass(10ms);
        destroy(1);
        for (int i = 0; i < 100; ++i) run_disk(), settle();
    }
    void run_disk() {
        slow_disk.restart();
        slow_disk.poll();
    }
    bool heard(std::string const& line) const {
        return std::ranges::find(lines, line) != lines.end();
    }
};

}  // namespace

// The followers commit without the leader's disk, so their acks say nothing of how much waits for
// it.
// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(a_leader_whose_disk_stalls_rejects_at_its_bound) {
    outcome_of_call<std::int64_t> later;
    with_a_slow_disk c;
    std::vector<outcome_of_call<std::int64_t>> writes(6);
    for (auto& w : writes) {
        c[1].async_propose(1, w.handler());
        BOOST_REQUIRE(c.until([&] { return w.calls != 0; }));
    }
    BOOST_TEST(std::ranges::count_if(writes, [](auto& w) { return !w.ec; }) == 4);
    BOOST_TEST(writes.back().ec == errc::queue_full);
    BOOST_TEST(std::ranges::count(c.lines, "rejected 1") == 2);
    BOOST_TEST(c.until([&] {
        c.run_disk();
        c.settle();
        c[1].async_propose(1, [&](error_code ec, std::int64_t) { later.calls += !ec; });
        return later.calls != 0;
    }));
}

// Who stops a node that ends by itself wants to know when its store is free, too.
BOOST_AUTO_TEST_CASE(a_node_that_fails_can_be_stopped) {
    with_a_slow_disk c;
    c.disk(1).sync_fails = {errc::store_full, "full"};
    c[1].async_propose(1, [](error_code, std::int64_t) {});
    BOOST_REQUIRE(c.until([&] {
        if (c[1].status().state == quorate::run_state::stopping) return true;
        c.slow_disk.restart();
        c.slow_disk.poll_one();  // the sync, and not yet what closes the store
        return false;
    }));
    BOOST_TEST(c.heard("stopped by an error: full"));
    outcome_of_call<void> stop, again;
    c[1].async_stop(stop.handler());
    c[1].async_stop(again.handler());
    c.settle();
    BOOST_TEST(again.ec == errc::not_running);
    BOOST_TEST(stop.calls == 0);
    BOOST_REQUIRE(c.until([&] { return c.run_disk(), stop.calls != 0; }));
    BOOST_TEST(!stop.ec);
    BOOST_TEST((c[1].status().state == quorate::run_state::stopped));
}

// What fills its queue is written by the others, after it has handed over
// (rule: stalled-leader-offers-office; Z68).
// (rule: stalled-leader-offers-office)
BOOST_AUTO_TEST_CASE(a_leader_whose_disk_hangs_says_so_and_hands_over) {
    with_a_slow_disk c;
    for (int i = 0; i < 2; ++i) {  // the second one is appended while the disk hangs with the first
        outcome_of_call<std::int64_t> write;
        c[1].async_propose(1, write.handler());
        BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    }
    BOOST_REQUIRE(c.until([&] { return c.leader() > 1; }));
    BOOST_TEST(c.heard("the disk has not responded for three election timeouts; check the disk"));
    BOOST_TEST(c[1].status().stalled.disk);
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(1, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(!write.ec);
    BOOST_REQUIRE(c.until([&] { return c.run_disk(), !c[1].status().stalled.disk; }));
    BOOST_TEST(c.heard("the disk and the state machine are making progress again"));
}

BOOST_AUTO_TEST_SUITE_END()
