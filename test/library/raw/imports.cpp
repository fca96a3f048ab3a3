// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <string>
#include <utility>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_imports)

using namespace quorate;
using namespace raw_rig;

namespace {

void load_data(test_node& s, std::string data, log_index applied = {}) {
    s.state = s.data = std::move(data);
    s.start(applied);
}

/// Writes "z" at whichever node leads, and checks the states of nodes 1 to 3.
void check_states(cluster& c, std::string const& expected) {
    c.run_and_fetch(400);
    BOOST_REQUIRE(c[1].raft->leader());
    c.write("z", c[1].raft->leader().value);
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(c[id].state == expected + "z");
}

/// Node 1 survives with a snapshot of "ab", the committed "cd", and the uncommitted "e".
void lose_quorum(cluster& c) {
    c.retain_entries();
    c.bootstrap();
    c.write("ab");
    c.compact(1);
    c.write("cd");
    c[1].propose("e", 1);
    c[1].flush();
    c.wire.clear();
    c[2].wipe();
    c[3].wipe();
    c[1].lost = c[1].raft->status().cluster;
}

}  // namespace

// (rule: imports-precede-the-log)
BOOST_AUTO_TEST_CASE(first_and_later_members_get_imported_data) {
    cluster c;
    c.retain_entries();
    load_data(c[3], "old");
    for (std::uint64_t const id : {1U, 2U, 3U})
        BOOST_REQUIRE(!c[id].raft->bootstrap(three, 1, c.now));
    c.run(400);
    BOOST_CHECK(c[3].raft->status().cluster && c[3].ended.empty());  // no quorum has the data yet
    check_states(c, "old");
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_CHECK(c[id].has_ended(1));
    BOOST_REQUIRE(!c[3].raft->change_membership({three.quorum, {{4}}}, 2, c.now));
    c.run_and_fetch(100);
    BOOST_TEST(c[4].state == "oldz");

    // The same start again imports nothing.
    c[3].start();
    BOOST_REQUIRE(!c[3].raft->bootstrap(three, 1, c.now));
    check_states(c, "oldz");
    BOOST_CHECK(c[3].has_ended(1));
}

BOOST_AUTO_TEST_CASE(the_index_of_an_imported_database_keeps_rising) {
    cluster c;
    load_data(c[1], "old", {500});
    c.begin_bootstrap(1);
    check_states(c, "old");
    BOOST_CHECK(c[2].raft->status().snapshot == log_index{501});
}

BOOST_AUTO_TEST_CASE(an_import_or_recovery_survives_a_crash_at_any_step) {
    for (bool const recovers : {false, true})
        for (bool const is_database : {false, true})
            for (int steps = 0; steps < 4; ++steps) {
                cluster c;
                auto& s = c[1];
                if (recovers) lose_quorum(c);
                else s.data = "abcde";
                s.saves = false;
                s.start();
                c.begin_bootstrap(1);
                c.run();
                BOOST_REQUIRE(s.unreported.state == "abcde");
                BOOST_CHECK(s.raft->wants_snapshot(view(s.unreported.header)));
                s.syncs = false;
                if (steps > 0) s.snapshot = s.unreported;
                if (steps > 1) BOOST_CHECK(s.keep(s.unreported) == errc::ok);
                c.run();
                BOOST_CHECK(s.ended.empty() && !c[2].raft->status().cluster);
                if (steps > 2) s.sync();
                s.syncs = s.saves = true;
                s.start(is_database ? s.raft->status().applied : log_index{});
                c.begin_bootstrap(1);
                check_states(c, "abcde");
            }
}

BOOST_AUTO_TEST_CASE(a_failed_save_of_an_import_can_be_repeated) {
    cluster c;
    c[1].saves = false;
    load_data(c[1], "old");
    c.begin_bootstrap(1);
    c.run();
    c[1].saves = true;
    c[1].raft->request_snapshot();
    check_states(c, "old");
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_node_with_data_joins_no_cluster) {
    for (bool const both_have_data : {false, true}) {
        cluster c;
        load_data(c[2], "two");
        if (both_have_data) load_data(c[1], "one");
        if (both_have_data) BOOST_REQUIRE(!c[2].raft->bootstrap(three, 1, c.now));
        c.begin_bootstrap(1);
        c.run();
        BOOST_CHECK(c[1].has_ended(c.last_tag, errc::configuration_invalid));
        for (auto const& s : c.servers) BOOST_CHECK(!s.raft->status().cluster);
    }
    cluster c;
    c.bootstrap();
    load_data(c[4], "four");
    BOOST_REQUIRE(!c[1].raft->change_membership({three.quorum, {{4}}}, 1, c.now));
    c.run();
    BOOST_CHECK(c[1].has_ended(1, errc::configuration_invalid));

    // A leader of an earlier release would add the node all the same.
    auto const& leader = raw::access::protocol_of(*c[1].raft);
    message beat{};
    beat.from = leader.raft().self();
    beat.to = c[4].raft->status().self;
    beat.term = leader.raft().current_term();
    beat.body = messages::heartbeat{};
    writer bytes;
    raw::write_packet(bytes, leader.envelope(), beat, {}, {});
    BOOST_CHECK(c[4].raft->receive(bytes.view(), c.now).code == errc::wrong_cluster);
}

BOOST_AUTO_TEST_CASE(a_declaration_that_does_not_fit_the_storage_stops_the_start) {
    auto const start = [](test_node& s) {
        s.start();
        return s.flush();
    };
    cluster c;
    c.bootstrap();
    c[1].data = "the log would be applied to this";
    BOOST_CHECK(start(c[1]) == errc::store_foreign);
    c[2].lost = {1, 2};
    BOOST_CHECK(start(c[2]) == errc::store_foreign);
    c[4].lost = c[3].raft->status().cluster;
    BOOST_CHECK(start(c[4]) == errc::store_foreign);

    cluster interrupted;
    interrupted[1].data = "old";
    BOOST_CHECK(start(interrupted[1]) == errc::ok);
    interrupted[1].data.clear();
    BOOST_CHECK(start(interrupted[1]) == errc::store_foreign);

    raw_recovery unnamed;
    unnamed.recover_from_lost_quorum({});
    BOOST_CHECK((raw_node<>{c[4].options, unnamed, 0, c.now}.error().code == errc::option_invalid));
}

BOOST_AUTO_TEST_CASE(a_survivor_gives_its_whole_log_to_a_new_cluster) {
    cluster c;
    lose_quorum(c);
    for (std::string const expected : {"abcde", "abcdezz"}) {
        c[1].answers_loads = false;
        c[1].start();
        c.begin_bootstrap(1);
        c.run();
        BOOST_CHECK(!c[1].raft->status().cluster);  // the state is not complete
        c[1].answers_loads = true;
        check_states(c, expected);
        auto const created = c[1].raft->status().cluster;
        BOOST_CHECK(created != c[1].lost);

        // An order that is left in place does nothing.
        c[1].start();
        check_states(c, expected + "z");
        BOOST_CHECK(c[1].raft->status().cluster == created);
        c[1].lost = created;
        c[2].wipe();
        c[3].wipe();
        c.wire.clear();
    }
}

BOOST_AUTO_TEST_CASE(only_the_last_recovery_can_be_repeated) {
    cluster c;
    auto const start = [&](cluster_id lost) {
        c[1].lost = lost;
        c[1].start();
        return c[1].flush();
    };
    auto const create = [&] {
        c[2].wipe();
        c[3].wipe();
        c.wire.clear();
        c.begin_bootstrap(1);
        c.run_and_fetch(400);
        BOOST_REQUIRE(c[1].has_ended(c.last_tag));
        return c[1].raft->status().cluster;
    };
    load_data(c[1], "old");
    auto const first = create();
    BOOST_CHECK(start({1, 2}) == errc::store_foreign);
    BOOST_CHECK(start(first) == errc::ok);
    auto const second = create();
    BOOST_CHECK(start({first.high + 1, first.low}) == errc::store_foreign);
    BOOST_CHECK(start({first.high, first.low + 1}) == errc::store_foreign);
    BOOST_CHECK(start(second) == errc::ok);
    auto const third = create();
    BOOST_CHECK(start(first) == errc::store_foreign);
    BOOST_CHECK(start(second) == errc::ok && c[1].raft->status().cluster == third);
}

BOOST_AUTO_TEST_CASE(a_survivor_leaves_its_cluster_before_it_applies_anything) {
    cluster c;
    c.bootstrap();
    c.write("a");
    c[3].lost = c[3].raft->status().cluster;
    c[3].syncs = false;
    c[3].start();
    c.run();
    BOOST_TEST(c[3].state == "");
    c[3].syncs = true;
    c[3].sync();

    // The quorum is not lost after all.
    c[3].lost = {};
    c[3].start();
    c.begin_bootstrap(3);
    c.write("b");
    c.run();
    BOOST_CHECK(c[3].has_ended(c.last_tag - 1, errc::wrong_cluster));
    BOOST_TEST(c[3].state == "a");
}

BOOST_AUTO_TEST_CASE(a_member_that_is_added_after_a_snapshot_gets_undeclared_data) {
    cluster c{{.nobody_else = true}};
    c.retain_entries();
    c[1].state = "old";
    c.begin_bootstrap(1, {majority::of(1)});
    c.run();
    c.compact(1);
    BOOST_REQUIRE(!c[1].raft->change_membership(three, 1, c.now));
    check_states(c, "old");
}

BOOST_AUTO_TEST_SUITE_END()
