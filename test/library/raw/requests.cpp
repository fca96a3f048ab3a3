// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_requests)

using namespace quorate;
using namespace raw_rig;

// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(requests_are_bounded_and_give_their_room_back) {
    cluster c{{.command_bytes_max = 600, .requests_max = 3, .pending_bytes_max = 1000}};
    BOOST_CHECK(c[1].propose("a", 1) == errc::no_leader);
    c.bootstrap();
    BOOST_CHECK(c[2].propose("a", 1) == errc::not_leader);
    BOOST_CHECK(c[1].propose(std::string(601, 'x'), 1) == errc::command_too_large);
    for (std::size_t const size : {600U, 0U, 600U}) {
        int accepted = 0;
        while (accepted < 9 && c[1].propose(std::string(size, 'x'), ++c.last_tag) == errc::ok) {
            ++accepted;
            c[1].flush();
        }
        BOOST_TEST(accepted == (size == 0 ? 3 : 2));
        c.run();
    }
    c[3].syncs = false;
    auto const before = c[3].raft->status().last_index;
    c.write(std::string(100, 'x'));
    BOOST_TEST((c[3].raft->status().last_index - before) == 1000U / 33 + 1);
}

BOOST_AUTO_TEST_CASE(a_pause_in_apply_holds_back_commands_reads_and_snapshots) {
    cluster c;
    c.bootstrap();
    c[1].on_apply = [&] { c[1].raft->pause_applying(); };
    c[1].propose("a", 1);
    c[1].propose("b", 2);
    c.run();
    BOOST_REQUIRE(!c[1].raft->read(3, c.now));
    c.compact(1);
    c.run();
    BOOST_CHECK(c[1].state == "a" && !c[1].ended.contains(1) && c[1].snapshot.header.empty());
    c[1].raft->resume_applying();
    c.run();
    BOOST_CHECK(c[1].has_ended(1) && !c[1].ended.contains(2) && !c[1].ended.contains(3));
    BOOST_TEST(c[1].snapshot.state == "a");
    BOOST_REQUIRE(!c[1].raft->transfer_leadership({2}, 4, c.now));
    c.run();
    c[1].raft->resume_applying();
    c.run();
    BOOST_CHECK(c[1].has_ended(2) && c[1].has_ended(3) && c[1].has_ended(4));
}

BOOST_AUTO_TEST_CASE(the_status_shows_how_far_each_member_has_applied) {
    cluster c;
    c.bootstrap();
    c[3].raft->pause_applying();
    c.write("abc");
    c.run();
    auto const status = c[1].raft->status();
    BOOST_REQUIRE(status.members.size() == 3U);
    for (auto const& m : status.members) {
        BOOST_CHECK(m.match == status.last_index);
        BOOST_TEST((m.match - *m.applied) == (m.id == node_id{3} ? 3U : 0U));
    }
    BOOST_CHECK(*status.last_term == status.term);
}

// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(buffers_are_freed_after_a_burst_and_not_under_a_steady_load) {
    instant now;
    raw::load_meter meter{now};
    auto const frees_after = [&](std::uint64_t bytes) {
        meter.add(bytes);
        now += std::chrono::seconds{10};
        bool const frees = meter.take_quiet_period(now, std::chrono::seconds{1});
        BOOST_CHECK(!meter.take_quiet_period(now, std::chrono::seconds{1}));
        return frees;
    };
    for (std::uint64_t const bytes : {1000U, 600U, 9000U}) BOOST_CHECK(!frees_after(bytes));
    for (std::uint64_t const bytes : {1000U, 0U}) BOOST_CHECK(frees_after(bytes));
    // The lower load has become the steady one.
    for (int i = 0; i < 10; ++i) BOOST_CHECK(!frees_after(1000));
    BOOST_CHECK(frees_after(0));
}

// (rule: read-round-comes-after)
BOOST_AUTO_TEST_CASE(a_read_does_not_use_the_answer_to_an_earlier_read) {
    cluster c;
    c.bootstrap();
    BOOST_REQUIRE(!c[3].raft->read(1, c.now));
    c.run(2);
    auto const answer = c.wire;
    c[3].is_cut_off = true;
    c.write("a");
    BOOST_REQUIRE(!c[3].raft->read(2, c.now));
    for (auto const& m : answer) c[3].raft->receive(view(m.bytes), c.now);
    c.run(120);
    BOOST_CHECK(c[3].has_ended(1) && c[3].has_ended(2, errc::leadership_lost));
}

BOOST_AUTO_TEST_CASE(flush_returns_although_each_callback_gives_more_work) {
    cluster c{{.nobody_else = true}};
    BOOST_REQUIRE(!c[1].raft->bootstrap({majority::of(1)}, 1, c.now));
    c.run();
    BOOST_CHECK(c.now < c[1].raft->deadline());
    c[1].on_apply = [&] {
        if (c[1].state.size() < 100) c[1].propose("a", ++c.last_tag);
        c[1].flush();
    };
    c[1].propose("a", 2);
    c[1].flush();
    BOOST_CHECK(!c[1].state.empty() && c[1].state.size() < 100);
    BOOST_CHECK(c[1].raft->deadline() == c.now);
}

// (rule: three-outcomes)
BOOST_AUTO_TEST_CASE(a_stop_or_an_exception_ends_all_requests_and_all_output) {
    for (bool const throws : {false, true}) {
        cluster c;
        c.bootstrap();
        c[1].propose("a", 1);
        c[1].propose("b", 2);
        c.run(2);
        c[1].on_apply = [&] {
            c[1].propose("c", 3);
            BOOST_CHECK(!c[1].raft->read(4, c.now));
            if (throws) throw std::runtime_error{"apply"};
            c[1].raft->stop({errc::store_full, "full"});
        };
        auto const records = c[1].disk.size();
        if (throws) BOOST_CHECK_THROW(c.run(1), std::runtime_error);
        c.run(1);
        BOOST_CHECK(c[1].flush() == (throws ? errc::machine_failed : errc::store_full));
        for (std::uint64_t tag = 1; tag <= 3; ++tag)
            BOOST_CHECK(c[1].has_ended(tag, errc::outcome_unknown));
        BOOST_CHECK(c[1].has_ended(4, errc::not_running));
        BOOST_CHECK(c[1].state == "a" && c[1].disk.size() == records && c.wire.empty());
        BOOST_CHECK(c[1].propose("d", 5) == errc::not_running);
        BOOST_CHECK(c[1].raft->deadline() == instant::max());
    }
}

BOOST_AUTO_TEST_CASE(a_snapshot_without_the_callbacks_stops_the_node) {
    struct without_snapshots {
        static void send(node_id, bytes_view) {}
        static void store(std::uint64_t, bytes_view) {}
        static void load(std::uint64_t, std::uint64_t) {}
        static void apply(log_index, bytes_view) {}
        static void completed(std::uint64_t, failure const&) {}
    } io;
    cluster c;
    c.bootstrap();
    c[1].raft->request_snapshot();
    BOOST_CHECK(c[1].raft->flush(io).code == errc::option_invalid);
}

BOOST_AUTO_TEST_CASE(the_read_of_a_single_node_needs_only_a_flush) {
    cluster c{{.nobody_else = true}};
    c.begin_bootstrap(1, {majority::of(1)});
    c.run();
    BOOST_REQUIRE(!c[1].raft->read(1, c.now));
    c[1].flush();
    BOOST_CHECK(c[1].has_ended(1));
}

BOOST_AUTO_TEST_CASE(a_commit_index_waits_for_only_one_flush) {
    cluster c;
    c.bootstrap();
    c[1].propose("a", 1);
    c.run(3);
    BOOST_REQUIRE(c[1].has_ended(1) && c.wire.empty() && c[1].raft->deadline() == c.now);
    c[1].flush();
    BOOST_CHECK(c.wire.size() == 2 && c.now < c[1].raft->deadline());
}

BOOST_AUTO_TEST_SUITE_END()
