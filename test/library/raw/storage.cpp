// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_storage)

using namespace quorate;
using namespace raw_rig;

BOOST_AUTO_TEST_CASE(any_missing_or_damaged_record_stops_the_start) {
    cluster c;
    c.bootstrap();
    c.write("abc");
    auto const whole = c[1].disk;
    for (auto key = std::max<std::uint64_t>(1, c[1].obsolete_before); key < c[1].synced; ++key)
        for (bool const is_missing : {false, true}) {
            c[1].disk = whole;
            if (is_missing) c[1].disk.erase(key);
            else c[1].disk[key][20] ^= 1;
            c[1].start();
            BOOST_CHECK(c[1].flush() == errc::store_corrupt);
            BOOST_TEST(c[1].disk.rbegin()->first == whole.rbegin()->first);
        }
    c[1].disk = whole;
    c[1].options.id = {2};
    c[1].start();
    BOOST_CHECK(c[1].flush() == errc::store_foreign);
}

// (rule: cut-tail-stays-cut)
BOOST_AUTO_TEST_CASE(a_lost_tail_does_not_fit_after_the_same_start_again) {
    cluster c;
    c.bootstrap();
    c[3].syncs = false;
    c[3].start();
    c[3].flush();
    c.write("a");
    auto const lost = c[3].disk.at(c[3].synced + 2);
    c[3].start();
    c[3].flush();
    c[3].disk[c[3].synced += 2] = lost;
    c[3].start();
    BOOST_CHECK(c[3].flush() == errc::store_corrupt);
}

// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(records_are_obsolete_only_after_a_sync_and_may_go_in_any_order) {
    cluster c;
    c.bootstrap();
    c.write("abcde");
    auto const before = c[2].obsolete_before;
    c[2].syncs = false;
    c.compact(2);
    BOOST_TEST(c[2].obsolete_before == before);
    c[2].syncs = true;
    c.write("f");
    BOOST_REQUIRE(c[2].obsolete_before > 6);
    for (std::uint64_t const key : {5U, 2U, 6U, 1U}) {
        c[2].disk.erase(key);
        c[2].start();
        c.run();
        BOOST_TEST(c[2].state == "abcdef");
    }
    c[2].snapshot = {};
    c[2].start();
    BOOST_CHECK(c[2].flush() == errc::store_corrupt);
}

BOOST_AUTO_TEST_CASE(old_entries_are_loaded_in_parts_and_a_lost_load_is_repeated) {
    cluster c{{.cache_bytes_max = 100}};
    c.bootstrap();
    c[3].is_cut_off = true;
    c.write(std::string(200, 'x'));
    c[1].answers_loads = c[3].is_cut_off = false;
    c[1].loads.clear();
    c.run(50);
    BOOST_TEST(c[1].loads.size() == 1U);
    c.write("y");
    c[1].answers_loads = true;
    c.run(100);
    BOOST_TEST(c[3].state == c[1].state);
    for (auto const& [first, last] : c[1].loads) BOOST_TEST(last - first < 64U);
}

// (rule: apply-what-the-log-holds)
BOOST_AUTO_TEST_CASE(loaded_entries_that_were_replaced_are_not_applied) {
    cluster c;
    c.bootstrap();
    c.write("a");
    c[1].is_cut_off = true;
    c[1].propose("X", 1);
    c[1].propose("Y", 2);
    c.run(400);
    BOOST_CHECK(c[1].has_ended(1, errc::outcome_unknown));
    c.write("b", c[2].raft->leader().value);
    c[1].is_cut_off = false;
    c.run();
    c[1].start();
    c.run();
    BOOST_TEST(c[1].state == "ab");
}

BOOST_AUTO_TEST_CASE(a_wrong_answer_of_the_storage_stops_the_node) {
    cluster c;
    c.bootstrap();
    c.write("abc");
    c[2].start();
    c[2].disk = c[3].disk;
    c.run();
    BOOST_CHECK(c[2].flush() == errc::store_corrupt);
    c[1].raft->durable(c[1].synced + 1, c.now);
    BOOST_CHECK(c[1].flush() == errc::request_invalid);
}

// (rule: snapshot-within-the-log)
BOOST_AUTO_TEST_CASE(a_durable_state_is_never_ahead_of_the_log) {
    cluster c;
    c.bootstrap();
    c.write("a");
    c[3].syncs = false;
    c.write("bcdef");
    BOOST_TEST(c[3].state == "a");
    c[3].syncs = true;
    c[3].start(c[3].raft->status().applied);
    c.run(50);
    BOOST_TEST(c[3].state == "abcdef");
    c[3].start({100});
    BOOST_CHECK(c[3].flush() == errc::store_corrupt);
}

// (rule: committed-entries-stay)
BOOST_AUTO_TEST_CASE(a_member_on_an_old_copy_does_not_erase_the_last_committed_entry) {
    cluster c;
    c.bootstrap();
    c[3].is_cut_off = true;
    auto const old = c[2].synced;
    c.write("a");
    c.run(120);
    c[1].is_cut_off = true;
    c[1].start();
    c.wire.clear();
    c[2].synced = old;
    c[2].start();
    c[3].is_cut_off = false;
    c.run(400);
    c[1].is_cut_off = false;
    c.run();
    BOOST_CHECK(c[1].flush() == errc::log_conflict);
}

// (rule: installation-is-resumed)
BOOST_AUTO_TEST_CASE(a_fetched_snapshot_is_installed_after_a_crash_at_any_step) {
    for (int steps = 0; steps < 4; ++steps) {
        cluster c;
        c.bootstrap();
        c[3].is_cut_off = true;
        c.write("abc");
        c.compact(1);
        c[3].is_cut_off = false;
        c.run(50);
        BOOST_REQUIRE(c[3].fetch_from == node_id{1});
        BOOST_CHECK(c[3].raft->wants_snapshot(view(c[1].snapshot.header)));
        c[3].syncs = false;
        BOOST_CHECK(c[3].keep(c[1].snapshot) == errc::ok);
        if (steps > 0) c[3].flush();
        BOOST_TEST(c[3].state == "");
        if (steps > 1) c[3].sync();
        if (steps > 2) c[3].flush();
        c[3].syncs = true;
        c[3].start();
        c.write("d");
        c.run(50);
        BOOST_TEST(c[3].state == "abcd");
    }
}

// (rule: snapshots-bring-their-term)
BOOST_AUTO_TEST_CASE(a_snapshot_of_a_later_term_deposes_a_leader) {
    cluster c;
    c.bootstrap();
    c[1].is_cut_off = true;
    c.run(2);
    c[1].propose("X", 1);
    for (std::uint64_t const id : {2U, 3U}) c[id].raft->peer_down({1}, c.now);
    c.run(15);  // far less than an election timeout
    c.write("a", 2);
    c.compact(2);
    BOOST_REQUIRE(c[1].raft->status().role == role::leader);
    c[1].keep(c[2].snapshot);
    c.run(2);
    BOOST_CHECK(c[1].raft->status().term == c[2].raft->status().term);
    BOOST_CHECK(c[1].has_ended(1, errc::outcome_unknown));
    BOOST_TEST(c[1].state == "a");
}

BOOST_AUTO_TEST_CASE(old_foreign_and_swapped_snapshots_are_refused) {
    cluster c;
    cluster other;
    for (auto* const each : {&c, &other}) {
        each->bootstrap();
        each->compact(1);
    }
    auto const old = c[1].snapshot;
    c.write("a");
    c.compact(1);
    BOOST_CHECK(!c[1].raft->wants_snapshot(view(old.header)));
    BOOST_CHECK(!other[1].raft->wants_snapshot(view(c[1].snapshot.header)));
    BOOST_CHECK(other[1].keep(c[1].snapshot) == errc::store_foreign);
    c[1].start();
    BOOST_CHECK(c[1].keep(old) == errc::log_cut);
    BOOST_CHECK(c[1].flush() == errc::store_corrupt);
}

BOOST_AUTO_TEST_CASE(no_save_is_older_than_a_fetched_snapshot) {
    cluster c;
    c.bootstrap();
    c[3].raft->pause_applying();
    c.write("abc");
    c.compact(1);
    c[3].keep(c[1].snapshot);
    c[3].raft->resume_applying();
    c.compact(3);
    BOOST_TEST(c[3].snapshot.state == "abc");
}

// (rule: receiving-is-progress)
BOOST_AUTO_TEST_CASE(a_slow_fetch_holds_the_log_back_only_within_its_bound) {
    cluster c{{.held_bytes_max = 5000}};
    c.bootstrap();
    c[3].is_cut_off = true;
    c.write("a");
    c.compact(1);
    c[3].is_cut_off = false;
    c.run(50);
    auto const held = c[1].synced + 1;
    for (std::uint64_t round = 1; round <= 3; ++round) {
        c[3].raft->snapshot_progress(round, c.now);
        c.write(std::string(70, 'x'));
        c.compact(1);
        c.run();
        BOOST_TEST((held + 5 < c[1].obsolete_before) == (round == 3));
    }
}

BOOST_AUTO_TEST_CASE(retained_entries_are_bounded_in_bytes) {
    std::string const command(300'000, 'x');
    cluster c{{.snapshot_bytes = 2 * command.size(), .nobody_else = true}};
    c.retain_entries();
    c.begin_bootstrap(1, {majority::of(1)});
    c.run();
    for (std::uint64_t tag = 1; tag <= 8; ++tag) {
        c[1].propose(command, tag);
        c.run(3);
    }
    std::size_t commands = 0;
    for (auto const& [key, record] : c[1].disk)
        if (c[1].obsolete_before <= key) commands += record.size() / command.size();
    BOOST_TEST(commands == 2U);
}

BOOST_AUTO_TEST_CASE(restarts_of_a_durable_state_do_not_postpone_its_snapshot) {
    cluster c{{.snapshot_bytes = 1000}};
    c.bootstrap();
    for (int i = 0; i < 4; ++i) {
        c.write("0123456789");
        c[3].start(c[3].raft->status().applied);
    }
    BOOST_CHECK(c[3].raft->status().snapshot);
}

// (rule: damage-is-no-torn-tail)
BOOST_AUTO_TEST_CASE(a_record_proves_only_what_was_synced_before_it) {
    cluster c;
    c.bootstrap();
    c[3].syncs = false;
    c.write("abc");
    auto const last = view(c[3].disk.rbegin()->second);
    BOOST_CHECK(raw_recovery::is_intact(last) && !raw_recovery::is_intact(last.first(60)));
    BOOST_CHECK(raw_recovery::proves_durable(last, c[3].synced));
    BOOST_CHECK(!raw_recovery::proves_durable(last, c[3].synced + 1));
    BOOST_CHECK(!raw_recovery::proves_durable(last.first(60), 1));
}

// (rule: promise-after-durable)
BOOST_AUTO_TEST_CASE(a_sync_does_not_cover_later_records) {
    cluster c;
    c.bootstrap();
    c[3].is_cut_off = true;
    c[2].syncs = false;
    for (std::uint64_t const tag : {1U, 2U}) {
        c[1].propose("a", tag);
        c.run(3);
    }
    c[2].raft->durable(c[2].synced + 1, c.now);
    c.run();
    BOOST_CHECK(c[1].has_ended(1) && !c[1].ended.contains(2));
}

BOOST_AUTO_TEST_CASE(a_missing_record_is_noticed_even_if_it_has_no_entries) {
    cluster c;
    c.bootstrap();
    c.compact(2);
    c[2].start();
    c[2].flush();
    auto const key = c[2].synced;
    c.write("a");
    c[2].disk.erase(key);
    c[2].start();
    BOOST_CHECK(c[2].flush() == errc::store_corrupt);
}

BOOST_AUTO_TEST_CASE(a_second_attempt_to_fetch_is_repeated_only_when_it_stalls) {
    cluster c;
    c.bootstrap();
    c[3].is_cut_off = true;
    c.write("a");
    c.compact(1);
    c[3].is_cut_off = false;
    c.run(50);
    c[3].fetch_from = {};
    // The leader is told of no more than five attempts.
    for (int attempt = 1; attempt < 5; ++attempt)
        for (std::uint64_t const total : {1000U, 1U}) c[3].raft->snapshot_progress(total, c.now);
    for (std::uint64_t const total : {1000U, 1U, 2U, 3U, 4U}) {
        c[3].raft->snapshot_progress(total, c.now);
        c.run(100);
    }
    BOOST_CHECK(!c[3].fetch_from);
    c.run(650);
    BOOST_CHECK(c[3].fetch_from);
}

// (rule: committed-entries-stay)
BOOST_AUTO_TEST_CASE(an_entry_is_not_applied_before_the_term_that_committed_it_is_durable) {
    cluster c;
    c.begin_bootstrap(1, {three.quorum, {{4}}});
    c.run();
    c[1].propose("a", 1);
    c.run(2);
    c[1].is_cut_off = true;
    c[4].syncs = false;
    c.run(400);
    BOOST_CHECK(c[4].raft->status().commit >= log_index{3} && c[4].state.empty());
    c[4].sync();
    c.run(1);
    BOOST_TEST(c[4].state == "a");
}

BOOST_AUTO_TEST_SUITE_END()
