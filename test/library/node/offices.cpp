// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node/office.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_offices)

using namespace quorate_test;
using quorate::node_status;
using quorate::office;
namespace until = quorate::until;

// (rule: office-begins-with-all-applied)
BOOST_AUTO_TEST_CASE(it_begins_when_all_before_it_is_applied) {
    cluster c;
    outcome_of_call<office> first[3];
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    quorate::log_index applied;
    for (std::uint64_t id = 1; id <= 3; ++id)
        c[id].async_lead([&, id](error_code ec, office o) {
            applied = c[id].status().applied;
            first[id - 1] = {first[id - 1].calls + 1, ec, o};
        });
    BOOST_REQUIRE(c.bootstrap());
    auto const at = c.leader();
    BOOST_REQUIRE(c.until([&] { return first[at - 1].calls != 0; }));
    auto const& held = first[at - 1].value;
    BOOST_TEST(!first[at - 1].ec);
    BOOST_TEST((held.term == c[at].status().term));
    BOOST_TEST((held.fence.cluster == c[at].status().cluster));
    BOOST_TEST((held.fence.at <= applied));
    BOOST_TEST(held.fence.at.value != 0U);
    BOOST_TEST(c[at].holds(held));
    for (std::uint64_t id = 1; id <= 3; ++id)
        if (id != at) BOOST_TEST(first[id - 1].calls == 0);
}

// A leader that is cut off must end its work, although nobody tells it who leads next.
BOOST_AUTO_TEST_CASE(its_end_is_told_when_it_is_lost_and_the_next_one_has_a_higher_fence) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const at = c.leader();
    outcome_of_call<office> held, next;
    c[at].async_lead(held.handler());
    BOOST_REQUIRE(c.until([&] { return held.calls != 0; }));
    outcome_of_call<node_status> over;
    c[at].async_wait(until::over(held.value), over.handler());
    c.settle();
    BOOST_TEST(over.calls == 0);
    c.isolate(at);
    BOOST_REQUIRE(c.until([&] { return over.calls != 0; }));
    BOOST_TEST(!over.value.leader);
    BOOST_TEST(!c[at].holds(held.value));

    std::uint64_t other = 0;
    BOOST_REQUIRE(c.until([&] {
        for (std::uint64_t id = 1; id <= 3; ++id)
            if (id != at && c[id].status().is_leader()) other = id;
        return other != 0;
    }));
    c[other].async_lead(next.handler());
    BOOST_REQUIRE(c.until([&] { return next.calls != 0; }));
    BOOST_TEST((held.value.fence.at < next.value.fence.at));
    BOOST_TEST((held.value.term < next.value.term));
}

// (rule: office-begins-with-all-applied)
BOOST_AUTO_TEST_CASE(a_reelected_leader_waits_for_its_state_machine_and_has_a_new_office) {
    boost::asio::io_context machine;
    cluster c{1};
    BOOST_REQUIRE(c.start());
    outcome_of_call<office> first, second;
    outcome_of_call<std::int64_t> written;
    c[1].async_lead(first.handler());
    c[1].async_propose(5, written.handler());
    BOOST_REQUIRE(c.until([&] { return first.calls + written.calls == 2; }));
    c.destroy(1);
    c.settle();

    auto options = cluster::options(1, c);
    options.machine = machine.get_executor();
    c.make(1, options);
    c[1].async_open([](error_code, quorate::start_report const&) {});
    c[1].async_lead(second.handler());
    BOOST_REQUIRE(c.until([&] { return c[1].status().commit.value == 4; }));
    c.settle();
    BOOST_TEST(c[1].status().is_leader());
    BOOST_TEST(second.calls == 0);  // the write is committed, but not applied again yet
    BOOST_TEST(!c[1].holds(first.value));
    auto const run_machine = [&] {
        machine.restart();
        return machine.poll();
    };
    BOOST_TEST(c.until([&] { return run_machine() == 0 && second.calls != 0; }));
    BOOST_TEST(second.value.fence.at.value == 4U);
    c.destroy(1);
    do c.settle();
    while (run_machine() != 0);
}

BOOST_AUTO_TEST_SUITE_END()
