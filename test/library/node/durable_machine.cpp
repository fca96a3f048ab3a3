// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/machines/sessions.hpp>
#include <string>
#include <support/durable_counter.hpp>
#include <support/snapshot_policies.hpp>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

/// A machine that keeps its state itself, in a node that comes and goes.
BOOST_AUTO_TEST_SUITE(node_durable_machine)

using namespace quorate_test;

namespace {

template <class Machine>
struct basic_databases : basic_cluster<test_policies, Machine> {
    using base = basic_cluster<test_policies, Machine>;
    using base::bootstrap, base::destroy, base::leader, base::make, base::options, base::settle,
        base::size, base::until;

    explicit basic_databases(std::uint64_t count) : base{count}, databases(count) {}

    void open(std::uint64_t id) {
        destroy(id);
        settle();
        databases[id - 1].applied.clear();
        databases[id - 1].loads = 0;
        make(id, options(id, *this), Machine{durable_counter{&databases[id - 1]}});
    }
    bool start() {
        for (std::uint64_t id = 1; id <= size(); ++id) open(id);
        return bootstrap();
    }
    void reopen(std::uint64_t id) {
        open(id);
        (*this)[id].async_open([this](error_code ec, quorate::start_report r) {
            opened = ec;
            why = r.text;
        });
    }
    void write(int count) {
        for (int i = 0; i < count; ++i) {
            outcome_of_call<std::int64_t> one;
            (*this)[leader()].async_propose(1, one.handler());
            BOOST_REQUIRE(until([&] { return one.calls != 0; }));
            BOOST_REQUIRE(!one.ec);
        }
    }
    std::int64_t value_at(std::uint64_t id) {
        outcome_of_call<std::int64_t> read;
        (*this)[id].async_read([](durable_counter const& m) { return m.value(); }, read.handler());
        until([&] { return read.calls != 0; });
        return read.ec ? -1 : read.value;
    }
    void take(std::uint64_t id) {
        outcome_of_call<quorate::snapshot_report> taken;
        (*this)[id].async_take_snapshot(taken.handler());
        BOOST_REQUIRE(until([&] { return taken.calls != 0; }));
        BOOST_REQUIRE(!taken.ec);
    }

    std::vector<machine_disk> databases;
    error_code opened;
    std::string why;
};
using with_databases = basic_databases<durable_counter>;

struct with_sessions : basic_databases<quorate::sessions<durable_counter>> {
    using basic_databases::basic_databases;
    using machine = quorate::sessions<durable_counter>;

    machine::result propose(machine::command const& c) {
        BOOST_REQUIRE_MESSAGE(until([&] { return leader() != 0; }), why);
        outcome_of_call<machine::result> done;
        (*this)[leader()].async_propose(c, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_REQUIRE(!done.ec);
        return done.value;
    }
    /// Adds 1, for a client that has none of its answers.
    std::int64_t add(quorate::session_id session, std::uint64_t number) {
        return propose(quorate::once_in_window<std::int64_t>{session, number, 1, 1}).what;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(what_the_state_has_is_not_applied_again) {
    with_databases c{1};
    BOOST_REQUIRE(c.start());
    c.write(5);
    c.reopen(1);
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    BOOST_TEST(c.value_at(1) == 5);
    BOOST_TEST(c.databases[0].applied.empty());
    BOOST_TEST(c.databases[0].loads == 0);
    c.write(1);
    BOOST_TEST(c.value_at(1) == 6);
}

// The disk has room for the snapshot, but not for a second copy (rule: copies-reserve-their-bytes).
BOOST_AUTO_TEST_CASE(a_load_is_refused_only_if_it_writes_to_the_disk_of_the_log) {
    for (bool const shares_disk : {false, true}) {
        with_databases c{3};
        for (auto& each : c.databases) each.padding = 10'000;
        BOOST_REQUIRE(c.start());
        auto const lagging = c.follower();
        auto const leave_free = [&](std::uint64_t bytes, quorate::duration time) {
            c.disk(lagging).space = {bytes, 16'000};
            c.pass(time);
        };
        leave_free(15'000, 1300ms);
        c.isolate(lagging);
        for (int i = 0; i < 2; ++i) {
            c.write(1);
            c.take(c.leader());
        }
        auto& database = c.databases[lagging - 1];
        database.on_load = [&] {
            if (!shares_disk || database.loads != 1) return;
            leave_free(500, 1300ms);
            leave_free(5000, 1300ms);
        };
        c.reconnect(lagging);
        c.pass(30s);
        BOOST_TEST(database.loads == 1);
        BOOST_TEST((c[lagging].status().snapshots.failure.code == errc::store_full) == shares_disk);
        BOOST_TEST(durable_counter{&database}.value() == (shares_disk ? 0 : 2));
        leave_free(100'000, 30s);
        BOOST_TEST(c.value_at(lagging) == 2);
    }
}

// The database syncs nothing, so a power loss takes its newest states.
BOOST_AUTO_TEST_CASE(what_it_lost_comes_from_the_log_or_else_from_a_snapshot) {
    for (std::size_t lost = 1; lost <= 7; ++lost) {
        with_databases c{1};
        BOOST_REQUIRE(c.start());
        c.write(2);
        c.take(1);
        c.write(2);
        c.take(1);  // the log begins behind the first one now
        c.write(2);
        auto& states = c.databases[0].states;
        for (std::size_t i = 0; i < lost && !states.empty(); ++i) states.erase(--states.end());
        c.reopen(1);
        BOOST_REQUIRE_MESSAGE(c.until([&] { return c.leader() == 1; }), c.why);
        BOOST_TEST(c.value_at(1) == 6);
        c.write(1);
        BOOST_TEST(c.value_at(1) == 7);
    }
}

// The log could be cut to the snapshot before the newest, and the state lies before that.
BOOST_AUTO_TEST_CASE(the_log_stays_as_long_as_the_state_needs_it) {
    with_databases c{1};
    BOOST_REQUIRE(c.start());
    c.disk(1).cuts_nothing = true;
    for (int i = 0; i < 3; ++i) {
        c.write(2);
        c.take(1);
    }
    auto& states = c.databases[0].states;
    while (states.rbegin()->second.value > 1) states.erase(--states.end());
    c.disk(1).cuts_nothing = false;
    c.reopen(1);
    BOOST_REQUIRE_MESSAGE(c.until([&] { return c.leader() == 1; }), c.why);
    BOOST_TEST(c.value_at(1) == 6);
    BOOST_TEST(c.databases[0].loads == 0);
    BOOST_TEST(c.databases[0].applied.size() == 5U);
    BOOST_TEST(!!c[1].status().base);  // it is cut now
}

BOOST_AUTO_TEST_CASE(it_gets_only_what_its_own_disk_holds) {
    with_databases c{3};
    BOOST_REQUIRE(c.start());
    auto const slow = c.follower();
    c.write(1);
    BOOST_REQUIRE(c.until([&] { return c.value_at(slow) == 1; }));
    auto const had = c.databases[slow - 1].applied.size();
    c.disk(slow).sync_fails = {errc::store_shortage, "busy"};
    c.write(3);  // the others commit it
    c.pass(100ms);
    BOOST_TEST(c.databases[slow - 1].applied.size() == had);
    c.disk(slow).sync_fails = {};
    BOOST_REQUIRE(c.until([&] { return c.databases[slow - 1].applied.size() == had + 3; }));
}

BOOST_AUTO_TEST_CASE(a_new_member_gets_the_state_and_keeps_it) {
    with_databases c{3};
    BOOST_REQUIRE(c.start());
    auto const late = c.follower();
    c.destroy(late);
    for (int i = 0; i < 2; ++i) {
        c.write(4);
        for (std::uint64_t id = 1; id <= 3; ++id)
            if (id != late) c.take(id);
    }
    c.reopen(late);
    BOOST_REQUIRE(c.until([&] { return c.value_at(late) == 8; }));
    BOOST_TEST(c.databases[late - 1].loads == 1);
    c.write(1);
    BOOST_REQUIRE(c.until([&] { return c.value_at(late) == 9; }));
    c.reopen(late);
    BOOST_REQUIRE(c.until([&] { return c.value_at(late) == 9; }));
    BOOST_TEST(c.databases[late - 1].loads == 0);
    BOOST_TEST(c.databases[late - 1].applied.empty());
}

// The log has lost its tail, or was never cut to the snapshot that the state comes from.
BOOST_AUTO_TEST_CASE(a_state_ahead_of_the_log_does_not_get_the_log_once_more) {
    with_databases c{1};
    BOOST_REQUIRE(c.start());
    c.write(3);
    c.databases[0].states.rbegin()->second.at.at.index = {1000};
    c.reopen(1);
    BOOST_REQUIRE_MESSAGE(c.until([&] { return c.leader() == 1; }), c.why);
    BOOST_TEST(c.value_at(1) == 3);
    c.write(1);
    c.reopen(1);
    BOOST_REQUIRE_MESSAGE(c.until([&] { return c.leader() == 1; }), c.why);
    BOOST_TEST(c.value_at(1) == 4);
}

BOOST_AUTO_TEST_CASE(a_snapshot_that_is_refused_leaves_no_state) {
    with_databases c{1};
    BOOST_REQUIRE(c.start());
    c.databases[0].is_wide = true;
    for (int i = 0; i < 2; ++i) {
        c.write(2);
        c.take(1);
    }
    c.databases[0].states.clear();
    c.databases[0].is_wide = false;  // another program starts
    for (int starts = 0; starts < 3; ++starts) {
        c.reopen(1);
        c.pass(1s);
        BOOST_TEST((c.opened == errc::store_version), c.why);
        BOOST_TEST(c.databases[0].states.empty());
    }
}

BOOST_AUTO_TEST_CASE(a_state_beside_another_log_is_refused_by_name) {
    with_databases c{1};
    BOOST_REQUIRE(c.start());
    c.write(1);
    c.destroy(1);
    c.wipe(1);
    c.open(1);
    c[1].async_join([&](error_code ec, quorate::start_report r) {
        c.opened = ec;
        c.why = r.text;
    });
    c.pass(1s);
    BOOST_TEST((c.opened == errc::store_foreign), c.why);
    BOOST_TEST((c.why.find("delete the state machine's data too") != std::string::npos), c.why);
}

// The state that is found has the sessions of its own position: the newest one, one that the log
// continues, or one that a snapshot replaces (rule: sessions-commit-with-the-state).
BOOST_AUTO_TEST_CASE(a_write_of_a_session_runs_once_whatever_the_database_lost) {
    for (std::size_t lost = 0; lost <= 8; ++lost) {
        with_sessions c{1};
        BOOST_REQUIRE(c.start());
        auto const session = c.propose(quorate::open_session{}).session;
        for (std::uint64_t number = 1; number <= 6; ++number) {
            c.add(session, number);
            if (number == 2 || number == 4) c.take(1);
        }
        auto& states = c.databases[0].states;
        for (std::size_t i = 0; i < lost && !states.empty(); ++i) states.erase(--states.end());
        // The second start finds what the first one loaded or applied again.
        for (int starts = 0; starts < 2; ++starts) {
            c.reopen(1);
            for (std::int64_t number = 1; number <= 6; ++number)
                BOOST_TEST(c.add(session, static_cast<std::uint64_t>(number)) == number);
        }
        BOOST_TEST(c.databases[0].loads == 0);
        BOOST_TEST(c.databases[0].applied.empty());
        BOOST_TEST(c.add(session, 7) == 7);
    }
}

BOOST_AUTO_TEST_CASE(damaged_session_records_stop_the_start) {
    with_sessions c{1};
    BOOST_REQUIRE(c.start());
    auto const session = c.propose(quorate::open_session{}).session;
    c.add(session, 1);
    c.databases[0].states.rbegin()->second.session_records.erase(1);
    c.reopen(1);
    c.pass(1s);
    BOOST_TEST((c.opened == errc::machine_failed), c.why);
    BOOST_TEST((c.why.find("session records are damaged") != std::string::npos), c.why);
    c.databases[0].states.clear();  // as the message advises
    c.reopen(1);
    BOOST_TEST(c.add(session, 1) == 1);
    BOOST_TEST(c.add(session, 2) == 2);
}

BOOST_AUTO_TEST_CASE(the_loss_of_all_session_records_stops_the_node) {
    with_sessions c{1};
    BOOST_REQUIRE(c.start());
    auto const session = c.propose(quorate::open_session{}).session;
    c.add(session, 1);
    auto& states = c.databases[0].states;
    states.rbegin()->second.session_records.clear();
    auto const commits = states.size();
    c.reopen(1);
    outcome_of_call<with_sessions::machine::result> write;
    c[1].async_propose(1, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    BOOST_TEST(write.ec.failed());
    BOOST_TEST((c[1].status().failure.code == errc::machine_failed));
    BOOST_TEST(c.databases[0].applied.empty());
    BOOST_TEST(states.size() == commits);
    states.clear();
    c.reopen(1);
    BOOST_TEST(c.add(session, 2) == 2);
}

BOOST_AUTO_TEST_SUITE_END()
