// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/own_store/database_compaction.hpp>
#include <stdexcept>

BOOST_AUTO_TEST_SUITE(driver_snapshots_database_compaction)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct fake_database {
    std::uint64_t sync_commits() const {
        if (throws) throw std::runtime_error{"EIO"};
        return 500;
    }
    bool throws = false;
};

/// A single node that has applied 20 entries.
struct database_node {
    failure sync() {
        database.begin_sync({{1}, at.applied}, at.applied_bytes);
        database.run_sync(machine, [this] {
            ++directory_syncs;
            return failure{};
        });
        return database.end_sync();
    }
    void save() {
        snapshot_id id{{{1}, at.applied}, {}};
        id.digest.bytes = 700;
        schedule.taken(id);
    }
    bool keeps_snapshot(driver::database_compaction::readers reading = {}) {
        database.compact(schedule, at, {}, reading);
        return schedule.newest().at.index == at.applied;
    }

    driver::database_compaction database{{.log_bytes = 100, .election_timeout = 1s}};
    driver::snapshot_schedule schedule{1'000'000};
    driver::log_progress at{
        .now = instant{10s}, .stable = {20}, .applied = {20}, .applied_bytes = 200};
    fake_database machine;
    int directory_syncs = 0;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_sync_waits_for_a_deferred_apply_and_then_pauses_it, database_node) {
    struct fake_log {
        static std::optional<term> term_at(log_index) { return term{1}; }
    };
    struct fake_lane {
        fake_lane const& traits() const { return *this; }
        bool is_busy() const { return applies; }
        void rest(bool must) { is_paused = must; }
        bool defers = true;
        bool applies = true;
        bool is_paused = false;
    } lane;
    BOOST_TEST(!database.begin_sync_if_due(schedule, at, fake_log{}, lane));
    lane.applies = false;
    BOOST_TEST(database.begin_sync_if_due(schedule, at, fake_log{}, lane));
    BOOST_TEST((database.is_syncing() && lane.is_paused));
}

BOOST_FIXTURE_TEST_CASE(a_sync_waits_for_the_log_and_for_an_import, database_node) {
    BOOST_TEST(database.is_sync_due(schedule, at));
    at.stable = {19};
    BOOST_TEST(!database.is_sync_due(schedule, at));
    at.applied = {1};
    BOOST_TEST(!database.is_sync_due(schedule, at));
}

BOOST_FIXTURE_TEST_CASE(only_a_successful_sync_lets_the_log_be_compacted, database_node) {
    machine.throws = true;
    BOOST_TEST((sync().code == errc::machine_failed));
    database.ask(driver::compaction_need::soon);
    BOOST_TEST(database.compact(schedule, at, {}, {}).compact_to.value == 0U);
    machine.throws = false;
    BOOST_TEST(!sync());
    BOOST_TEST(!sync());
    BOOST_TEST(database.compact(schedule, at, {}, {}).compact_to.value == 20U);
    BOOST_TEST(directory_syncs == 1);
}

BOOST_FIXTURE_TEST_CASE(a_snapshot_stays_until_it_is_synced_and_unused, database_node) {
    save();
    BOOST_TEST(keeps_snapshot());
    BOOST_TEST(!sync());
    BOOST_TEST(keeps_snapshot({.has_member = true}));
    BOOST_TEST(keeps_snapshot({.has_caller = true}));
    database.hold_snapshot(at.now);
    BOOST_TEST(keeps_snapshot());
    at.now = database.deadline(at.now, instant::max());
    BOOST_TEST((at.now == instant{11s}));
    BOOST_TEST(!keeps_snapshot());
    BOOST_TEST(database.state_bytes(schedule) == 700U);
}

BOOST_FIXTURE_TEST_CASE(a_full_log_does_not_keep_a_snapshot_for_a_member, database_node) {
    save();
    BOOST_TEST(!sync());
    database.set_log_limit(schedule, {100, 100});
    BOOST_TEST(database.compact(schedule, at, {.receivers = {20}, .wants_snapshot = true}, {})
                   .leaves_slowest);
    BOOST_TEST(!schedule.newest().at.index);
}

BOOST_FIXTURE_TEST_CASE(a_member_gets_a_snapshot_and_sees_its_progress, database_node) {
    core::member_needs const members{.wants_snapshot = true};
    BOOST_TEST(!database.save_for(members, schedule, {}, false));
    BOOST_TEST(schedule.is_due(0, at.now));
    driver::snapshot_activity const saving{.is_saving = true, .saved_bytes = 10};
    BOOST_TEST(database.save_for(members, schedule, saving, false));
    BOOST_TEST(!schedule.is_due(0, at.now));
    BOOST_TEST(!database.save_for(members, schedule, saving, false));
    database.set_queued(true);
    BOOST_TEST(database.save_for(members, schedule, saving, false));
}

BOOST_FIXTURE_TEST_CASE(a_removal_is_repeated_after_three_timeouts, database_node) {
    BOOST_TEST(!database.take_removal(true, instant{10s}));
    BOOST_TEST(!database.take_removal(true, instant{12s}));
    BOOST_TEST(database.take_removal(true, instant{13s}));
    BOOST_TEST(!database.take_removal(false, instant{20s}));
}

BOOST_AUTO_TEST_SUITE_END()
