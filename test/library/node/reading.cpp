// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Reads that ask no leader, or not each time.
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node/position.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_reading)

using namespace quorate_test;
using quorate::at_least;
using quorate::log_position;
using quorate::within;

namespace {

using read = outcome_of_call<std::int64_t>;
std::int64_t value_of(counter const& c) { return c.value; }

bool add(cluster& c, std::uint64_t at, std::int64_t by) {
    read done;
    c[at].async_propose(by, done.handler());
    return c.until([&] { return done.calls != 0; }) && !done.ec;
}

}  // namespace

// (rule: seen-before-told)
BOOST_AUTO_TEST_CASE(a_write_through_one_node_is_in_the_next_read_at_another) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const one = c.follower();
    auto const other = 6 - one - c.leader();
    c.isolate(other);
    log_position seen;
    read done, early, late;
    c[one].async_propose(7, [&](error_code ec, std::int64_t) {
        seen = c[one].seen();  // already in the handler
        done.ec = ec;
        ++done.calls;
    });
    BOOST_REQUIRE(c.until([&] { return done.calls != 0; }));
    BOOST_REQUIRE(!done.ec);
    BOOST_TEST((seen.cluster == c[one].status().cluster));
    BOOST_TEST((c[other].status().applied < seen.at));

    c[other].async_read(value_of, at_least{seen}, early.handler());
    c.settle();
    BOOST_TEST(early.calls == 0);
    c.reconnect(other);
    BOOST_REQUIRE(c.until([&] { return early.calls != 0; }));
    BOOST_TEST(!early.ec);
    BOOST_TEST(early.value == 7);

    c.isolate(other);  // it asks nobody
    c.pass(5000ms);
    c[other].async_read(value_of, at_least{seen}, late.handler());
    c.settle();
    BOOST_TEST(late.value == 7);
}

// (rule: seen-before-told)
BOOST_AUTO_TEST_CASE(a_forwarded_write_is_seen_before_it_is_applied_here) {
    boost::asio::io_context machine;  // runs only at the end
    cluster c;
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(add(c, c.leader(), 1));
    auto const at = c.follower();
    c.destroy(at);
    c.settle();
    auto options = cluster::options(at, c);
    options.machine = machine.get_executor();
    c.make(at, options);
    c[at].async_open([](error_code, quorate::start_report const&) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(add(c, at, 7));
    BOOST_TEST((c[at].status().applied < c[at].seen().at));
    BOOST_TEST((c[at].seen().at == c[c.leader()].status().applied));
    c.destroy(at);
    do {
        c.settle();
        machine.restart();
    } while (machine.poll() != 0);
}

// A cookie may say anything.
BOOST_AUTO_TEST_CASE(a_position_of_another_cluster_or_of_nobody_is_refused) {
    cluster c;
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(add(c, 1, 1));
    auto p = c[1].seen();
    read foreign, made_up, cut_off;
    c[2].async_read(value_of, at_least{{{1, 2}, {1}}}, foreign.handler());
    c.settle();
    BOOST_TEST(foreign.ec == errc::wrong_cluster);

    p.at = {1'000'000};
    c[c.follower()].async_read(value_of, at_least{p}, made_up.handler());
    c.settle();
    BOOST_TEST(made_up.calls == 0);  // it may be on its way
    BOOST_REQUIRE(c.until([&] { return made_up.calls != 0; }));
    BOOST_TEST(made_up.ec == errc::position_unknown);

    auto const away = c.follower();
    c.isolate(away);
    c[away].async_read(value_of, at_least{p}, cut_off.handler());
    c.pass(5000ms);
    BOOST_TEST(cut_off.calls == 0);  // nobody can be asked
    c.reconnect(away);
    BOOST_REQUIRE(c.until([&] { return cut_off.calls != 0; }));
    BOOST_TEST(cut_off.ec == errc::position_unknown);
}

// (rule: age-counts-from-the-question)
BOOST_AUTO_TEST_CASE(a_young_state_does_without_the_leader_and_an_old_one_does_not) {
    cluster c;
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(add(c, 1, 3));
    auto const at = c.follower();
    read first, again, too_old;
    c[at].async_read(value_of, within{200ms}, first.handler());
    c.settle();
    BOOST_TEST(first.value == 3);
    c.isolate(at);
    c.pass(150ms);
    c[at].async_read(value_of, within{200ms}, again.handler());
    c.settle();
    BOOST_TEST(again.calls == 1);
    BOOST_TEST(again.value == 3);
    c.pass(100ms);
    c[at].async_read(value_of, within{200ms}, too_old.handler());
    c.settle();
    BOOST_TEST((too_old.calls == 0 || too_old.ec));
    c.reconnect(at);
    BOOST_REQUIRE(c.until([&] { return too_old.calls != 0; }));
}

// (rule: age-counts-from-the-question)
BOOST_AUTO_TEST_CASE(a_state_ages_while_its_host_sleeps) {
    cluster c;
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(add(c, 1, 3));
    auto const at = c.follower();
    read before, after;
    c[at].async_read(value_of, within{200ms}, before.handler());
    c.settle();
    BOOST_REQUIRE(before.value == 3);
    c.isolate(at);
    test_clock::slept += 1s;
    c[at].async_read(value_of, within{200ms}, after.handler());
    c.settle();
    BOOST_TEST((after.calls == 0 || after.ec));
}

// A request is never handled by a time from before it was made (rule: clock-behind-the-mail).
BOOST_AUTO_TEST_CASE(a_read_that_comes_while_the_process_is_stopped_gets_its_whole_wait) {
    cluster c;
    BOOST_REQUIRE(c.start());
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();
    auto options = cluster::options(1, c);
    options.leader_wait = 500ms;
    c.make(1, options);
    c[1].async_open([](error_code, quorate::start_report const&) {});
    c.pass(10ms);
    read late;
    test_clock::meanwhile = [&] {
        c.clock.advance(1s);
        c[1].async_read(value_of, late.handler());
    };
    c[1].async_membership([](error_code, auto const&) {});  // makes the node read its clock
    c.pass(400ms);
    BOOST_TEST(!test_clock::meanwhile);
    BOOST_TEST(late.calls == 0);
    c.pass(200ms);
    BOOST_TEST(late.ec == errc::no_leader);
}

BOOST_AUTO_TEST_CASE(a_position_is_a_text_and_back) {
    log_position const p{{0x0123456789ABCDEF, 2}, {42}};
    auto const text = to_text(p);
    BOOST_TEST(text == "0123456789abcdef0000000000000002-42");
    BOOST_TEST((quorate::parse_position(text) == p));
    for (std::string bad :
         {"", "-", "none-1", "0123456789abcdef0000000000000002-",
          "0123456789abcdef0000000000000002-042", "0123456789ABCDEF0000000000000002-42",
          "0123456789abcdef0000000000000002-42 ", "0123456789abcdef0000000000000002+42",
          "0123456789abcdef0000000000000002-99999999999999999999"})
        BOOST_TEST(!quorate::parse_position(bad).has_value(), bad);
}

BOOST_AUTO_TEST_SUITE_END()
