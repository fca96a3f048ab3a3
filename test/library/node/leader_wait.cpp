// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node/until.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_leader_wait)

using namespace quorate_test;
using quorate::errc;

namespace {

constexpr auto value_of = [](counter const& m) { return m.value; };

/// Three nodes whose callers wait two seconds for a leader.
struct patient : cluster {
    patient() {
        for (std::uint64_t id = 1; id <= 3; ++id) {
            auto o = options(id, *this);
            o.leader_wait = 2s;
            make(id, std::move(o));
        }
        BOOST_REQUIRE(bootstrap());
    }
    /// A node that has lost both others, and knows it.
    std::uint64_t orphan() {
        auto const left = follower();
        for (std::uint64_t id = 1; id <= 3; ++id)
            if (id != left) isolate(id);
        BOOST_REQUIRE(until([&] { return !(*this)[left].status().leader; }));
        return left;
    }
    void reunite() {
        for (std::uint64_t id = 1; id <= 3; ++id) reconnect(id);
    }
};

}  // namespace

// A new node hears its leader before it has reached the leader, too.
BOOST_AUTO_TEST_CASE(where_a_leader_is_known_writes_and_reads_can_begin) {
    cluster c;
    bool may_dial = false;
    for (std::uint64_t id = 1; id <= 2; ++id) c.make(id);
    auto o = cluster::options(3, c);
    o.transport.may_dial = &may_dial;
    c.make(3, std::move(o));
    outcome_of_call<quorate::node_status> known;
    outcome_of_call<std::int64_t> write, read;
    c[3].async_wait(quorate::until::leader_known, known.handler());
    c[1].async_bootstrap(c.list(), quorate::majority::of(1, 2),
                         [](error_code, quorate::start_report const&) {});
    for (std::uint64_t id : {2U, 3U})
        c[id].async_join([](error_code, quorate::start_report const&) {});
    BOOST_REQUIRE(c.until([&] { return known.calls != 0; }));
    c[3].async_propose(5, write.handler());
    c[3].async_read(value_of, read.handler());
    c.settle();
    BOOST_TEST(write.calls + read.calls == 0);
    may_dial = true;
    BOOST_REQUIRE(c.until([&] { return write.calls != 0 && read.calls != 0; }));
    BOOST_TEST(!write.ec, write.ec.message());
    BOOST_TEST(write.value == 5);
    BOOST_TEST(!read.ec, read.ec.message());
}

// Otherwise a caller that waits until a leader is known, and then writes, is refused as fast as it
// can ask, until the others have noticed.
BOOST_AUTO_TEST_CASE(while_a_dead_leader_is_named_writes_wait_for_its_successor) {
    cluster c;
    BOOST_REQUIRE(c.start());
    c.pass(3s);  // it is known for long
    auto const left = c.follower();
    auto const dead = c.leader();
    c.isolate(dead);
    c.settle();
    BOOST_REQUIRE(c[left].status().leader.value == dead);
    outcome_of_call<std::int64_t> write;
    c[left].async_propose(5, write.handler());
    c.pass(500ms);
    BOOST_TEST(write.calls == 0);
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(!write.ec, write.ec.message());
    BOOST_TEST(write.value == 5);
}

// 30 ms cover the delay of the second survivor. The pause of a write that could not be forwarded is
// longer, and must end with the election. (rule: dead-leader-is-not-awaited)
BOOST_AUTO_TEST_CASE(after_a_leader_is_gone_writes_and_reads_continue_at_once) {
    cluster c;
    BOOST_REQUIRE(c.start());
    c.pass(3s);
    auto const dead = c.leader();
    auto const left = c.follower();
    auto const other = 6 - dead - left;
    c.hub.cut({dead}, {left});
    outcome_of_call<std::int64_t> early, late, read;
    c.settle();
    c[left].async_propose(5, early.handler());
    c.hub.cut({left}, {other});  // the election waits until this heals
    c.destroy(dead);
    c.settle();
    c.hub.heal({dead}, {left});
    c.pass(30ms);
    BOOST_REQUIRE(!c[other].status().leader);
    c[other].async_propose(6, late.handler());
    c[other].async_read(value_of, read.handler());
    c.settle();
    BOOST_TEST(early.calls + late.calls + read.calls == 0);
    c.hub.heal({left}, {other});
    c.pass(30ms);
    for (auto const* call : {&early, &late, &read})
        BOOST_TEST((call->calls == 1 && !call->ec), call->ec.message());
}

BOOST_AUTO_TEST_CASE(writes_and_reads_wait_through_an_election) {
    patient c;
    auto const left = c.orphan();
    outcome_of_call<std::int64_t> first, second, read;
    c[left].async_propose(5, first.handler());
    c[left].async_propose(6, second.handler());
    c[left].async_read(value_of, read.handler());
    c.pass(500ms);
    BOOST_TEST(first.calls + second.calls + read.calls == 0);
    BOOST_TEST(c[left].status().pending_writes == 2U);
    c.reunite();
    BOOST_REQUIRE(c.until([&] { return first.calls && second.calls && read.calls; }));
    BOOST_TEST(!first.ec, first.ec.message());
    BOOST_TEST(first.value == 5);  // in the order in which they came
    BOOST_TEST(second.value == 11);
    BOOST_TEST(!read.ec, read.ec.message());
    BOOST_TEST(c[left].status().pending_writes == 0U);
}

BOOST_AUTO_TEST_CASE(no_longer_than_asked_for) {
    patient c;
    auto const left = c.orphan();
    outcome_of_call<std::int64_t> write, read;
    c[left].async_propose(5, write.handler());
    c[left].async_read(value_of, read.handler());
    c.pass(1900ms);
    BOOST_TEST(write.calls + read.calls == 0);
    c.pass(200ms);
    BOOST_TEST(write.ec == errc::no_leader);
    BOOST_TEST(read.ec == errc::no_leader);
    c.reunite();
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    outcome_of_call<std::int64_t> later;
    c[left].async_read(value_of, later.handler());
    BOOST_REQUIRE(c.until([&] { return later.calls != 0; }));
    BOOST_TEST(later.value == 0);  // it was certainly not executed
}

BOOST_AUTO_TEST_CASE(what_waits_can_be_cancelled_and_ends_with_the_node) {
    patient c;
    auto const left = c.orphan();
    boost::asio::cancellation_signal stop_write, stop_read;
    outcome_of_call<std::int64_t> write, read, last_write, last_read;
    c[left].async_propose(5,
                          boost::asio::bind_cancellation_slot(stop_write.slot(), write.handler()));
    c[left].async_read(value_of,
                       boost::asio::bind_cancellation_slot(stop_read.slot(), read.handler()));
    c[left].async_propose(5, last_write.handler());
    c[left].async_read(value_of, last_read.handler());
    c.settle();
    stop_write.emit(boost::asio::cancellation_type::total);  // nothing has happened yet
    stop_read.emit(boost::asio::cancellation_type::total);
    c.settle();
    BOOST_TEST(write.ec == errc::cancelled);
    BOOST_TEST(read.ec == errc::cancelled);
    BOOST_TEST(last_write.calls + last_read.calls == 0);
    c[left].async_stop([](error_code) {});
    c.settle();
    BOOST_TEST(last_write.ec == errc::not_running);
    BOOST_TEST(last_read.ec == errc::not_running);
}

// The leader refuses writes while it hands over, also those that a follower sends on.
BOOST_AUTO_TEST_CASE(a_hand_over_refuses_nothing) {
    patient c;
    auto const old = c.leader();
    auto const other = c.follower();
    c[old].async_transfer_leadership({other}, [](error_code) {});
    constexpr int writes = 20;
    int applied = 0, failed = 0;
    for (int i = 0; i < writes; ++i)
        for (std::uint64_t id = 1; id <= 3; ++id)
            c[id].async_propose(1, [&](error_code ec, std::int64_t) {
                ++(ec ? failed : applied);
                BOOST_TEST((!ec || ec == errc::outcome_unknown), ec.message());
            });
    BOOST_REQUIRE(c.until([&] { return applied + failed == 3 * writes; }));
    BOOST_TEST(applied > 0);
}

BOOST_AUTO_TEST_CASE(a_negative_time_is_refused) {
    cluster c{1};
    auto o = cluster::options(1, c);
    o.leader_wait = -1ms;
    BOOST_TEST(validate(o).text == "leader_wait: must not be negative");
}

BOOST_AUTO_TEST_CASE(the_longest_timeouts_do_not_expire_at_once) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        auto o = cluster::options(id, c);
        o.leader_wait = o.forward_timeout = quorate::duration::max();
        if (id == 3) o.core.election_timeout = quorate::duration::max();
        c.make(id, std::move(o));
    }
    BOOST_REQUIRE(c.bootstrap());
    outcome_of_call<std::int64_t> forwarded, waiting;
    c[3].async_propose(5, forwarded.handler());
    BOOST_REQUIRE(c.until([&] { return forwarded.calls != 0; }));
    BOOST_TEST(!forwarded.ec, forwarded.ec.message());

    auto const leader = c.leader();
    auto const other = 3 - leader;
    c.isolate(other);
    c.isolate(3);
    BOOST_REQUIRE(c.until([&] { return !c[other].status().leader; }));
    c[other].async_propose(6, waiting.handler());
    c.pass(30s);
    BOOST_TEST(waiting.calls == 0);
    BOOST_TEST(c[3].status().leader.value == leader);  // its election timeout has not passed
}

BOOST_AUTO_TEST_CASE(a_write_with_the_longest_forward_timeout_waits_for_a_slow_leader) {
    boost::asio::io_context machine;
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        auto o = cluster::options(id, c);
        o.forward_timeout = quorate::duration::max();
        o.machine = machine.get_executor();
        c.make(id, std::move(o));
    }
    auto const run_all = [&] {
        do {
            c.settle();
            machine.restart();
        } while (machine.poll() != 0);
    };
    BOOST_REQUIRE(c.bootstrap());
    c.pass(10ms);  // at time zero, no sum overflows
    outcome_of_call<std::int64_t> forwarded;
    c[c.follower()].async_propose(5, forwarded.handler());
    c.pass(100ms);
    BOOST_TEST(forwarded.calls == 0);
    run_all();
    BOOST_TEST(forwarded.value == 5);
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    run_all();
}

BOOST_AUTO_TEST_CASE(a_node_with_the_longest_election_timeout_is_idle) {
    cluster c;
    BOOST_REQUIRE(c.start());
    c.pass(100ms);
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();
    auto o = cluster::options(1, c);
    o.core.election_timeout = quorate::duration::max();
    c.make(1, std::move(o));
    c[1].async_open([](error_code, quorate::start_report const&) {});
    c.context.restart();
    for (int handlers = 0; c.context.poll_one() != 0; ++handlers) BOOST_REQUIRE(handlers < 1000);
    BOOST_TEST((c[1].status().state == quorate::run_state::running));
    BOOST_TEST((c[1].status().role == quorate::role::follower));
}

BOOST_AUTO_TEST_SUITE_END()
