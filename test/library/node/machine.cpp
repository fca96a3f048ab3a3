// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A state machine on an executor of its own (node_options::machine), which a test runs by hand.

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/admission.hpp>
#include <span>
#include <string>
#include <variant>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_machine)

using namespace quorate_test;
using namespace quorate;

namespace {

/// The machine of node 1, the leader, does nothing unless `run_machine` is called.
struct with_a_slow_machine : basic_cluster<test_policies> {
    boost::asio::io_context slow;
    std::vector<std::string> lines;

    explicit with_a_slow_machine(std::uint64_t size) : basic_cluster{size} {
        auto o = options(1, *this);
        o.machine = slow.get_executor();
        o.observer.lines = &lines;
        make(1, o);
        for (std::uint64_t id = 2; id <= size; ++id) make(id);
        (*this)[1].async_bootstrap(list(), everyone(), [](error_code, start_report) {});
        for (std::uint64_t id = 2; id <= size; ++id)
            (*this)[id].async_join([](error_code, start_report) {});
        BOOST_REQUIRE(until([this] {
            run_machine();
            return leader() == 1 && (*this)[1].status().applied.value == 2;
        }));
    }
    ~with_a_slow_machine() {
        destroy(1);
        for (int i = 0; i < 10; ++i) run_machine(), settle();
    }
    void run_machine() {
        slow.restart();
        slow.poll();
    }
    static auto value() {
        return [](counter const& c) { return c.value; };
    }
};

/// Counts the commands that all its instances have applied.
struct text_counter {
    using command = std::string;
    using result = std::uint64_t;
    static inline std::uint64_t applied = 0;
    result apply(command const&) { return ++applied; }
    void save(writer&) const {}
    void load(reader&) {}
};
struct batch_counter : text_counter {
    using text_counter::apply;
    void apply(std::span<command> commands, std::span<result>) { applied += commands.size(); }
};

/// Proposes 600 writes at once, and returns how many were applied when the first one completed.
template <class Cluster>
std::uint64_t write_many(Cluster& c) {
    text_counter::applied = 0;
    std::vector<std::uint64_t> seen;
    for (int i = 0; i < 600; ++i)
        c[c.leader()].async_propose(std::string(1500, 'x'), [&](error_code, std::uint64_t) {
            seen.push_back(text_counter::applied);
        });
    BOOST_REQUIRE(c.until([&] { return seen.size() == 600; }));
    return seen.front();
}

}  // namespace

// The syncs of these nodes take no time.
BOOST_AUTO_TEST_CASE(on_a_fast_disk_writes_complete_in_groups_unless_the_machine_takes_batches) {
    basic_cluster<test_policies, text_counter> plain{1};
    BOOST_REQUIRE(plain.start());
    write_many(plain);  // the node learns how fast its disk is
    BOOST_TEST(write_many(plain) < 300U);

    basic_cluster<test_policies, batch_counter> batching{1};
    BOOST_REQUIRE(batching.start());
    write_many(batching);
    BOOST_TEST(write_many(batching) == 600U);
}

BOOST_AUTO_TEST_CASE(applied_entries_stay_in_memory_for_an_absent_follower_or_a_watcher) {
    enum class late : std::uint8_t { nobody, follower, watcher };
    for (auto const who : {late::nobody, late::follower, late::watcher}) {
        basic_cluster<test_policies, text_counter> c;
        BOOST_REQUIRE(c.start());
        if (who == late::follower) c.destroy(c.follower());
        if (who == late::watcher) c[c.leader()].async_changes({}, [](auto&&...) {});
        for (int i = 0; i < 3; ++i) write_many(c);
        BOOST_TEST((c.disk(c.leader()).released.value > 600) == (who == late::nobody));
    }
}

BOOST_AUTO_TEST_CASE(writes_and_reads_wait_for_the_machine_and_nothing_else_does) {
    with_a_slow_machine c{1};
    outcome_of_call<std::int64_t> write, read;
    c[1].async_propose(5, write.handler());
    c.pass(100ms);
    BOOST_TEST(c[1].status().commit.value == 3u);
    c[1].async_read(c.value(), read.handler());
    c.pass(100ms);
    BOOST_TEST(write.calls + read.calls == 0);
    BOOST_REQUIRE(c.until([&] { return c.run_machine(), write.calls + read.calls == 2; }));
    BOOST_TEST(write.value == 5);
    BOOST_TEST(read.value == 5);
}

// A query of somebody else may take long, and a machine takes all the reads of a turn at once.
BOOST_AUTO_TEST_CASE(a_read_can_be_cancelled_while_the_machine_is_at_work) {
    with_a_slow_machine c{1};
    outcome_of_call<std::int64_t> first, second;
    boost::asio::cancellation_signal stop;
    c[1].async_read(c.value(), first.handler());
    c[1].async_read(c.value(), boost::asio::bind_cancellation_slot(stop.slot(), second.handler()));
    c.settle();  // the machine has both of them now
    BOOST_TEST(second.calls == 0);
    stop.emit(boost::asio::cancellation_type::terminal);
    c.settle();
    BOOST_TEST(second.ec == errc::cancelled);
    BOOST_REQUIRE(c.until([&] { return c.run_machine(), first.calls != 0; }));
    BOOST_TEST(!first.ec);
    BOOST_TEST(second.calls == 1);
    BOOST_TEST(c[1].status().pending_reads == 0U);
}

// Rule: stalled-leader-offers-office; Z72.
BOOST_AUTO_TEST_CASE(a_leader_whose_machine_hangs_says_so_and_hands_over) {
    with_a_slow_machine c{3};
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return c.leader() > 1; }));
    BOOST_TEST(std::ranges::count(c.lines,
                                  "the state machine has applied nothing for three election "
                                  "timeouts; look for a slow or blocked command or query") == 1);
    BOOST_TEST(std::ranges::count(c.lines, "stalled: machine") == 1);
    BOOST_TEST(write.calls == 1);
    BOOST_TEST(write.ec == errc::outcome_unknown);
    outcome_of_call<std::int64_t> next;
    c[2].async_propose(1, next.handler());
    BOOST_REQUIRE(c.until([&] { return next.calls != 0; }));
    BOOST_TEST(next.value == 6);
}

// Otherwise a command that makes `apply` throw stops every node, each time that it starts.
BOOST_AUTO_TEST_CASE(a_command_that_the_machine_does_not_admit_never_gets_into_the_log) {
    struct picky : counter {
        static bool admissible(command c) { return c >= 0; }
    };
    basic_cluster<test_policies> c{1};
    quorate::node<picky, test_policies> node{c.context.get_executor(), c.options(1, c)};
    node.async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return node.status().commit.value == 2; }));
    outcome_of_call<std::int64_t> good, bad;
    node.async_propose(-1, bad.handler());
    node.async_propose(1, good.handler());
    BOOST_REQUIRE(c.until([&] { return good.calls + bad.calls == 2; }));
    BOOST_TEST(bad.ec == errc::command_refused);
    BOOST_TEST((outcome_of(bad.ec) == outcome::rejected));
    BOOST_TEST(good.value == 1);
    BOOST_TEST(node.status().commit.value == 3u);
}

namespace {

enum class color : std::uint8_t { red = 1 };
bool is_known(color c) { return c == color::red; }

struct lamp : counter {
    using command = std::variant<color, std::int64_t>;
    static bool admissible(color /*any*/) { return true; }
    static admission admissible(std::int64_t delta) {
        return delta >= 0 ? true : admission::refuse("negative");
    }
    result apply(command const& /*any*/) { return counter::apply(1); }
};

}  // namespace

// (rule: only-decodable-commands)
BOOST_AUTO_TEST_CASE(the_leader_rejects_what_does_not_decode_or_an_overload_does_not_admit) {
    basic_cluster<test_policies> c{1};
    quorate::node<lamp, test_policies> node{c.context.get_executor(), c.options(1, c)};
    node.async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return node.status().commit.value == 2; }));
    outcome_of_call<std::int64_t> refused, unknown, good;
    node.async_propose(std::int64_t{-1}, refused.handler());
    node.async_propose(color{}, unknown.handler());
    node.async_propose(color::red, good.handler());
    BOOST_REQUIRE(c.until([&] { return refused.calls + unknown.calls + good.calls == 3; }));
    BOOST_TEST(refused.ec == errc::command_refused);
    BOOST_TEST(message_of(refused.ec) == "negative");
    BOOST_TEST(unknown.ec == errc::command_not_decodable);
    BOOST_TEST((!good.ec && good.value == 1));
    BOOST_TEST(node.status().commit.value == 3u);
}

// A program may destroy what its machine uses when the node has stopped.
BOOST_AUTO_TEST_CASE(a_node_has_stopped_when_its_machine_has) {
    with_a_slow_machine c{1};
    outcome_of_call<std::int64_t> write, read;
    c[1].async_propose(5, write.handler());
    c.pass(100ms);
    c[1].async_read(c.value(), read.handler());
    outcome_of_call<void> stop;
    c[1].async_stop(stop.handler());
    c.pass(1s);
    BOOST_TEST(write.ec == errc::outcome_unknown);
    BOOST_TEST(read.ec == errc::not_running);
    BOOST_TEST(stop.calls == 0);
    BOOST_REQUIRE(c.until([&] { return c.run_machine(), stop.calls != 0; }));
}

// The node is destroyed while its machine has a command to apply. The callers get their answers at
// once, and the rest of the node stays until the machine is done.
BOOST_AUTO_TEST_CASE(a_machine_may_outlive_the_node_that_it_works_for) {
    with_a_slow_machine c{1};
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(5, write.handler());
    c.pass(100ms);
    c.destroy(1);
    c.pass(1s);
    BOOST_TEST(write.calls == 1);
    BOOST_TEST(write.ec == errc::outcome_unknown);
    BOOST_TEST(c.lines.back() == "stopping");
    BOOST_TEST(!c.context.stopped());

    c.run_machine();
    c.settle();
    BOOST_TEST(c.lines.back() == "stopped");
    BOOST_TEST(c.context.stopped());  // it has no work left
    BOOST_TEST(write.calls == 1);
}

BOOST_AUTO_TEST_SUITE_END()
