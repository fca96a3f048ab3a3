// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The replicated clock of whole nodes, over a clock that the test moves.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <support/lease_table.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time)

using namespace quorate_test;
using quorate::cluster_time;

namespace {

class timed_cluster : public basic_cluster<test_policies, lease_table> {
public:
    timed_cluster() { BOOST_REQUIRE(start()); }

    template <class Command>
    auto propose(std::uint64_t id, Command command) {
        outcome_of_call<quorate::proposal_result<lease_table, Command>> call;
        (*this)[id].async_propose(command, call.handler());
        BOOST_REQUIRE(until([&] { return call.calls != 0; }));
        BOOST_REQUIRE_MESSAGE(!call.ec, call.ec.message());
        return call.value;
    }
    cluster_time time() { return propose(leader(), lease_table::read_time{}); }
    lease_table state() {
        outcome_of_call<lease_table> call;
        (*this)[leader()].async_read([](lease_table const& m) { return m; }, call.handler());
        BOOST_REQUIRE(until([&] { return call.calls != 0; }));
        BOOST_REQUIRE(!call.ec);
        return call.value;
    }
    quorate::log_index last_index() { return (*this)[leader()].status().last_index; }
    void restart(std::uint64_t id) {
        make(id);
        (*this)[id].async_open([](error_code, quorate::start_report) {});
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_first_stamp_is_0_and_time_then_follows_the_steady_clock) {
    timed_cluster c;
    c.pass(5s);
    BOOST_CHECK(c.time() == cluster_time{});
    auto const idle_at = c.last_index();
    c.pass(90s);
    BOOST_CHECK(c.last_index() == idle_at);
    BOOST_CHECK(c.propose(c.follower(), lease_table::read_time{}) == cluster_time{90s});
}

BOOST_AUTO_TEST_CASE(a_deadline_fires_exactly_once_at_its_time) {
    timed_cluster c;
    auto const granted = c.propose(c.leader(), lease_table::grant{7, 10s});
    auto const before = c.last_index();
    c.pass(9990ms);
    BOOST_TEST(c.state().ended.empty());
    c.pass(20s);
    BOOST_CHECK(c.state().ended.at(7) == granted + 10s);
    BOOST_TEST(c.state().deadline_calls == 1U);
    BOOST_CHECK(c.last_index() == next(before));
}

BOOST_AUTO_TEST_CASE(new_leaders_do_not_restart_a_lease) {
    timed_cluster c;
    auto const began = c.clock.now();
    c.propose(c.leader(), lease_table::grant{7, 10s});
    quorate::duration without_leader{};
    while (c.state().ended.empty()) {
        BOOST_REQUIRE(c.clock.now() - began - without_leader < 12s);
        c.pass(1s);
        auto const killed = c.leader();
        auto const killed_at = c.clock.now();
        c.destroy(killed);
        BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
        without_leader += c.clock.now() - killed_at;
        c.pass(500ms);
        c.restart(killed);
    }
    BOOST_CHECK(10s <= c.clock.now() - began);
}

BOOST_AUTO_TEST_CASE(an_outage_does_not_expire_a_lease) {
    timed_cluster c;
    c.propose(c.leader(), lease_table::grant{7, 10s});
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.pass(30s);
    for (std::uint64_t id = 1; id <= 3; ++id) c.restart(id);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    c.pass(1s);
    BOOST_TEST(c.propose(c.leader(), lease_table::renew{7, 10s}));
    c.pass(10s);
    BOOST_TEST(c.state().ended.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_machine_in_sessions_has_the_time) {
    basic_cluster<test_policies, quorate::sessions<lease_table>> c;
    BOOST_REQUIRE(c.start());
    c[c.leader()].async_propose(lease_table::grant{7, 1s}, [](auto...) {});
    c.settle();
    c.pass(2s);
    outcome_of_call<cluster_time> read;
    c[c.follower()].async_read(
        [](quorate::sessions<lease_table> const& m, cluster_time now) {
            return m.machine().ended.contains(7) ? now : cluster_time{};
        },
        read.handler());
    BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
    BOOST_CHECK(read.value == cluster_time{2s});
}

BOOST_AUTO_TEST_SUITE_END()
