// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How the stamps of whole nodes fire deadlines, also those of a faulty machine.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/deadlines.hpp>
#include <quorate/driver/detail/calls/engine_access.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <stdexcept>
#include <string>
#include <support/lease_table.hpp>
#include <variant>
#include "node_cluster.hpp"
#include "timed_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time_firing)

using namespace quorate_test;
using quorate::cluster_time;
using grant = lease_table::grant;
using renew = lease_table::renew;

namespace {

/// A machine in the older form. Each call of `on_deadline` handles one alarm.
struct alarms {
    enum fault : std::uint8_t { none, handles_nothing, handler_throws, question_throws };
    struct set {
        std::uint32_t count = 0;
        quorate::duration delay{};
    };
    using command = std::variant<set, std::uint8_t, quorate::with_time>;
    using result = cluster_time;

    result apply(command const& c, quorate::context const& at) {
        if (auto const* const s = std::get_if<set>(&c))
            for (std::uint32_t key = 0; key != s->count; ++key) pending.set(key, at.now + s->delay);
        else has = std::get<std::uint8_t>(c);
        return at.now;
    }
    std::optional<cluster_time> next_deadline() const {
        if (has == question_throws) throw std::runtime_error{"no answer"};
        return pending.earliest();
    }
    void on_deadline(quorate::context const& at) {
        if (has == handler_throws) throw std::runtime_error{"no handler"};
        ++calls;
        if (has != handles_nothing) pending.take_due(at.now, 1);
    }
    void save(quorate::writer& out) const { out(pending, has, calls); }
    void load(quorate::reader& in) { in(pending, has, calls); }

    quorate::deadlines<std::uint32_t> pending;
    std::uint8_t has = none;
    std::uint32_t calls = 0;
};

struct alarm_cluster : basic_timed_cluster<alarms> {
    cluster_time set(std::uint32_t count, quorate::duration delay) {
        return propose(follower(), alarms::command{alarms::set{count, delay}});
    }
    static alarms::command cause(std::uint8_t fault) { return fault; }
    bool has_failed(std::uint64_t id, char const* text) {
        auto const why = (*this)[id].status().failure;
        return why.code == errc::machine_failed && why.text.find(text) != std::string::npos;
    }
};

/// Forwards a command as a follower would that does not check it.
template <class Cluster, class Command>
error_code forward_unchecked(Cluster& c, Command const& command) {
    error_code outcome;
    auto handler = [&](error_code const& ec, quorate::driver::write_result) { outcome = ec; };
    quorate::writer bytes;
    quorate::encode_value(bytes, command);
    quorate::driver::engine_access::of(c[c.follower()])
        ->submit(bytes,
                 quorate::driver::make_operation<error_code, quorate::driver::write_result>(
                     handler, c.context.get_executor()),
                 0);
    c.settle();
    return outcome;
}

}  // namespace

// (rule: deadlines-fire-through-the-log)
BOOST_AUTO_TEST_CASE(a_deadline_fires_exactly_once_at_its_time) {
    timed_cluster c;
    auto const granted = c.propose(grant{7, 10'042ms});
    auto const before = c.last_index();
    c.run_for(10'042ms - 1ns);
    BOOST_TEST(c.state().ended.empty());
    c.run_for(20s);
    for (std::uint64_t id = 1; id <= 3; ++id) {
        BOOST_CHECK(c.state(id).ended.at(7) == granted + 10'042ms);
        BOOST_TEST(c.state(id).deadline_calls == 1U);
    }
    BOOST_TEST(c.last_index() == before + 1);
}

BOOST_AUTO_TEST_CASE(a_deadline_fires_before_the_commands_of_its_stamp) {
    timed_cluster c;
    c.propose(grant{7, 1s});
    c.run_for(999ms);
    auto const before = c.last_index();
    c[c.leader()].async_propose(grant{7, 1s}, [](auto...) {});
    c.clock.advance(1ms);
    c.settle();
    BOOST_TEST(c.last_index() == before + 2);
    BOOST_CHECK(c.state().ended.at(7) == cluster_time{1s});
    BOOST_CHECK(c.state().expiry.find(7) == cluster_time{2s});
}

BOOST_AUTO_TEST_CASE(a_deposed_leader_cannot_expire_a_lease_that_was_renewed) {
    timed_cluster c;
    auto const deposed = c.leader();
    c.propose(grant{7, 10s});
    c.run_for(9700ms);
    auto const before = c.last_index();
    c.isolate(deposed);
    c.run_for(400ms);
    BOOST_TEST(c[deposed].status().last_index.value == before + 1);
    auto const other = deposed % 3 + 1;
    auto const has_new_leader = [&] {
        auto const known = c[other].status().leader.value;
        return known != 0 && known != deposed;
    };
    BOOST_REQUIRE(c.until(has_new_leader));
    BOOST_TEST(c.propose(other, renew{7, 10s}));
    c.reconnect(deposed);
    c.await_leader();
    BOOST_TEST(c.state(deposed).deadline_calls == 0U);
}

BOOST_AUTO_TEST_CASE(a_proposed_or_forwarded_stamp_is_refused) {
    timed_cluster c;
    c.propose(grant{7, 10s});
    auto const before = c.last_index();
    lease_table::command const stamp = quorate::with_time{cluster_time{1h}};
    for (auto const at : {c.leader(), c.follower()})
        BOOST_TEST(c.try_propose(at, stamp).ec == error_code{errc::command_refused});
    BOOST_TEST(forward_unchecked(c, stamp) == error_code{errc::command_refused});
    BOOST_TEST(c.last_index() == before);
}

BOOST_AUTO_TEST_CASE(a_machine_in_sessions_has_the_time_and_a_session_cannot_stamp) {
    using machine = quorate::sessions<lease_table>;
    basic_timed_cluster<machine> c;
    auto const session = c.propose(machine::command{quorate::open_session{}}).session;
    auto const once = [&](lease_table::command const& what) {
        return machine::command{quorate::once<lease_table::command>{session, 1, what}};
    };
    auto const stamp = once(quorate::with_time{cluster_time{1h}});
    BOOST_TEST(c.try_propose(c.leader(), stamp).ec == error_code{errc::command_refused});
    BOOST_TEST(forward_unchecked(c, stamp) == error_code{errc::command_refused});

    c.run_for(500ms);
    c.propose(once(grant{7, 1s}));
    c.run_for(1500ms);
    outcome_of_call<cluster_time> estimate;
    c[c.follower()].async_read([](machine const&, cluster_time now) { return now; },
                               estimate.handler());
    c.settle();
    BOOST_CHECK(estimate.value == cluster_time{2s});
    BOOST_CHECK(c.state().machine().ended.at(7) == cluster_time{1500ms});
}

// (rule: stamps-do-not-spin)
BOOST_FIXTURE_TEST_CASE(the_leader_stamps_each_millisecond_while_something_is_due, alarm_cluster) {
    set(0, 0s);
    run_for(2s);
    BOOST_CHECK(set(50, 1s) == cluster_time{2s});
    auto const before = last_index();
    run_for(1s + 9ms);
    BOOST_TEST(state().calls == 10U);
    run_for(20s);
    BOOST_TEST(state().calls == 50U);
    BOOST_TEST(last_index() == before + 50);
    BOOST_TEST(count_lines("next_deadline") == 0);
}

BOOST_AUTO_TEST_CASE(a_stuck_deadline_is_reported_once_and_fires_once_per_timeout) {
    basic_timed_cluster<alarms> c{3, [](test_options& o, alarms&) {
                                      o.core.heartbeat_interval = 10ms;
                                      o.core.election_timeout = 30ms;
                                  }};
    c.propose(alarm_cluster::cause(alarms::handles_nothing));
    c.propose(alarms::command{alarms::set{1, 100ms}});
    c.run_for(399ms);
    BOOST_TEST(c.count_lines("next_deadline() has been due") == 0);
    c.run_for(10ms);
    auto const before = c.last_index();
    c.run_for(600ms);
    BOOST_TEST(c.last_index() == before + 20);
    BOOST_TEST(c.count_lines("next_deadline() has been due") == 1);

    c.propose(alarm_cluster::cause(alarms::none));
    c.run_for(30ms);
    BOOST_TEST(c.state().pending.empty());
}

BOOST_FIXTURE_TEST_CASE(an_exception_from_on_deadline_stops_the_node_at_the_stamp, alarm_cluster) {
    auto const first = leader();
    propose(cause(alarms::handler_throws));
    set(1, 1s);
    auto const before = last_index();
    run_for(1s);
    BOOST_TEST(has_failed(first, ("at index " + std::to_string(before + 1) + ",").c_str()));
    BOOST_TEST(has_failed(first, "no handler"));
}

BOOST_FIXTURE_TEST_CASE(an_exception_from_next_deadline_stops_the_node, alarm_cluster) {
    auto const first = leader();
    try_propose(first, cause(alarms::question_throws));
    run_for(1s);
    BOOST_TEST(has_failed(first, "was asked for its next deadline: no answer"));
}

BOOST_AUTO_TEST_SUITE_END()
