// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/snapshots/regular_compaction.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_regular_compaction)

using namespace quorate;
using namespace std::chrono_literals;
using driver::compaction_need;

namespace {

snapshot_id snapshot_at(std::uint64_t index, std::uint64_t bytes) {
    snapshot_id id{{{1}, {index}}, {}};
    id.digest.bytes = bytes;
    return id;
}

/// The node has snapshots at the entries 10 and 20, and has applied 30 entries.
struct two_snapshots {
    two_snapshots() { schedule.begin(snapshot_at(20, 200), snapshot_at(10, 150)); }

    driver::snapshot_schedule schedule{1000};
    driver::regular_compaction regular;
    driver::log_progress at{
        .now = instant{1s}, .base = {10}, .stable = {30}, .applied = {30}, .applied_bytes = 100};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(the_log_stays_until_the_machine_has_reached_the_older_snapshot,
                        two_snapshots) {
    BOOST_TEST(driver::regular_compaction::compaction_index(schedule, {10}).value == 10U);
    BOOST_TEST(driver::regular_compaction::compaction_index(schedule, {9}).value == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_full_log_does_not_wait_for_a_receiver, two_snapshots) {
    BOOST_TEST(!regular.on_log_nearly_full(schedule, {100, 100}, at));
    at.base = {5};
    BOOST_TEST(!regular.on_log_nearly_full(schedule, {99, 100}, at));
    BOOST_TEST(regular.on_log_nearly_full(schedule, {100, 100}, at));
}

BOOST_FIXTURE_TEST_CASE(early_compaction_verifies_before_it_saves, two_snapshots) {
    BOOST_TEST(regular.idle_bytes(schedule, at, false) == 900U);
    regular.ask(compaction_need::forced);
    BOOST_TEST(regular.idle_bytes(schedule, at, false) == 0U);
    BOOST_TEST(regular.take_early_step(schedule, at));
    BOOST_TEST(!schedule.is_due(100, at.now));
    schedule.keep_only(schedule.newest());
    at.base = {20};
    BOOST_TEST(!regular.take_early_step(schedule, at));
    BOOST_TEST(schedule.is_due(100, at.now));
}

BOOST_FIXTURE_TEST_CASE(the_needed_space_shrinks_as_a_save_proceeds, two_snapshots) {
    BOOST_TEST(regular.bytes_needed(schedule, {}, 100) == 300U);
    BOOST_TEST(regular.bytes_needed(schedule, {.is_saving = true, .saved_bytes = 40}, 100) == 260U);
    BOOST_TEST(regular.bytes_needed(schedule, {.is_tidy = false}, 100) == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_replaced_snapshot_is_a_copy_until_it_is_removed, two_snapshots) {
    regular.on_save_begun(true);
    BOOST_TEST(regular.count_copies(schedule, {.is_saving = true, .saved_bytes = 40}, {}) == 40U);
    regular.on_saved(at.now, 1ms);
    BOOST_TEST(regular.count_copies(schedule, {}, {}) == 200U);
    schedule.keep_only(schedule.newest());
    BOOST_TEST(regular.count_copies(schedule, {}, {.is_sent = true}) == 200U);
    BOOST_TEST(regular.count_copies(schedule, {}, {}) == 0U);
    BOOST_TEST(!regular.has_copies());
}

BOOST_AUTO_TEST_SUITE_END()
