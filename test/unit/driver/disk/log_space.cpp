// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/announcer.hpp>
#include <quorate/driver/detail/disk/log_space.hpp>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <utility>
#include <variant>

BOOST_AUTO_TEST_SUITE(driver_log_space)

using namespace quorate;
using namespace std::chrono_literals;
using driver::compaction_need;

namespace {

constexpr std::uint64_t mib = 1U << 20U;

struct measuring_store {
    std::uint64_t available = 0;
    std::optional<disk_space> free_space() const {
        return disk_space{.available = available, .capacity = 1000 * mib};
    }
};
struct sharing_store {
    using sharer = sharing_store;
    static bool when_durable(void (*)()) { return false; }

    driver::space_monitor* monitor = nullptr;
    std::uint64_t expected = 0;
    driver::space_monitor& shared_space() const { return *monitor; }
    void expect_snapshot(std::uint64_t bytes) { expected = bytes; }
};
struct bounded_store {
    std::uint64_t used = 0;
    log_quota quota() const { return {.used = used, .limit = 1000}; }
};

struct fake_log {
    log_index compacted{3};
    log_index committed{5};
    log_index last{5};

    log_id base() const { return {{1}, compacted}; }
    log_index commit() const { return committed; }
    log_index last_index() const { return last; }
};

/// Plays the snapshots, with a patience of 10 s.
struct bounded_node {
    bounded_store store;
    driver::log_space<bounded_store> space{0};
    fake_log log;
    log_index applied{};
    log_quota passed{};
    std::uint64_t saved = 0;
    std::uint64_t needed = 0;
    instant now{};

    void bound_log(log_quota quota) { passed = quota; }
    std::uint64_t bytes_saved() const { return saved; }
    std::uint64_t bytes_needed() const { return needed; }

    bool changes_after(duration time) {
        return space.apply_limit(store, *this, log, applied, now += time, 10s);
    }
};

struct no_events {};

/// Plays the snapshots and the network, with a reserve of 40 MiB.
struct measured_node {
    measuring_store store;
    driver::log_space<measuring_store> space{40 * mib};
    no_events observer;
    driver::announcer<no_events> announcer{observer, {1}};
    driver::space_monitor* source = nullptr;
    disk_level level = disk_level::ample;
    compaction_need need = compaction_need::none;
    instant now{};

    static std::uint64_t bytes_needed() { return 5 * mib; }
    void reserve_from(driver::space_monitor& monitor) { source = &monitor; }
    void compact_early(compaction_need n) { need = n; }
    void set_disk_level(disk_level l) { level = l; }

    void measure(std::uint64_t available) {
        store.available = available;
        now += 1s;
        BOOST_REQUIRE(space.begin_measuring(now, 0, *this));
        std::monostate no_records;
        space.measure(store, no_records);
        space.end_measuring(announcer, *this, *this);
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_full_disk_is_reported_and_compacted, measured_node) {
    measure(500 * mib);
    BOOST_TEST((need == compaction_need::none && space.deadline(now) == instant::max()));
    BOOST_TEST(!space.begin_measuring(now, 0, *this));
    measure(30 * mib);
    BOOST_TEST((level == disk_level::full && need == compaction_need::urgent));
    BOOST_TEST(announcer.board().now().disk.available_bytes == 30 * mib);
    BOOST_TEST(announcer.board().now().text.starts_with("the disk has 30 MiB free"));
    BOOST_TEST((space.deadline(now) == now + 1s));
}

BOOST_FIXTURE_TEST_CASE(a_store_that_cannot_measure_uses_the_disk_of_the_records, measured_node) {
    bounded_store plain;
    measuring_store records{30 * mib};
    driver::log_space<bounded_store, measuring_store> by_records{40 * mib};
    BOOST_REQUIRE(by_records.begin_measuring(now, 0, *this));
    by_records.measure(plain, records);
    by_records.end_measuring(announcer, *this, *this);
    BOOST_TEST((level == disk_level::full));
}

BOOST_FIXTURE_TEST_CASE(the_log_is_only_trimmed_if_no_snapshot_fits, measured_node) {
    auto snapshots = announcer.board().now().snapshots;
    snapshots.bytes = 20 * mib;
    announcer.board().set(&node_status::snapshots, snapshots);
    measure(30 * mib);
    BOOST_TEST((need == compaction_need::trim));
}

BOOST_FIXTURE_TEST_CASE(a_full_member_asks_for_a_smaller_snapshot_that_fits, measured_node) {
    measure(30 * mib);  // 10 MiB of it stay free for the log
    BOOST_TEST(space.snapshot_bytes_max(store, fake_log{}, 80 * mib, false) == 10 * mib);
    BOOST_TEST(space.snapshot_bytes_max(store, fake_log{}, 8 * mib, false) == 7 * mib);
    BOOST_TEST(space.snapshot_bytes_max(store, fake_log{.last = {6}}, 8 * mib, true) == 7 * mib);
}

BOOST_FIXTURE_TEST_CASE(a_shared_log_uses_a_small_part_of_its_hosts_room, measured_node) {
    measure(26 * mib);
    space.reserve(store, *this);
    sharing_store shared{std::exchange(source, nullptr)};
    BOOST_REQUIRE(shared.monitor);

    driver::log_space<sharing_store> of_group{0};
    of_group.reserve(shared, *this);
    BOOST_TEST((source == shared.monitor && shared.expected == 5 * mib));
    BOOST_TEST(of_group.snapshot_bytes_max(shared, fake_log{}, 80 * mib, false) == 2 * mib);
    // Only a database with uncommitted entries takes a snapshot that is larger than its own.
    BOOST_TEST(of_group.snapshot_bytes_max(shared, fake_log{.last = {6}}, 8, true) == 2 * mib);
    BOOST_TEST(of_group.snapshot_bytes_max(shared, fake_log{.last = {6}}, 8, false) == 7U);
    BOOST_TEST(of_group.snapshot_bytes_max(shared, fake_log{}, 8, true) == 7U);
    BOOST_TEST(!of_group.begin_measuring(now, 0, *this));
}

BOOST_FIXTURE_TEST_CASE(a_full_disk_is_reported_only_before_a_probe, measured_node) {
    member_id const self{{1}, {}};
    message m{{{2}, {}}, self, {}, {}, messages::append{}};
    BOOST_TEST(!space.must_report_before(m, self));
    measure(30 * mib);
    BOOST_TEST(space.must_report_before(m, self));
    BOOST_TEST(!space.must_report_before(m, m.from));
    std::get<messages::append>(m.body).count = 1;
    BOOST_TEST(!space.must_report_before(m, self));
}

BOOST_FIXTURE_TEST_CASE(a_log_at_its_limit_is_stuck_without_progress_until_it_has_room,
                        bounded_node) {
    store.used = 1000;
    BOOST_TEST(!changes_after(1min));
    BOOST_TEST(passed.used == 1000U);
    for (auto* const progress : {&saved, &applied.value, &log.compacted.value}) {
        ++*progress;
        BOOST_TEST(!changes_after(10s));
    }
    BOOST_TEST((changes_after(10s) && space.is_stuck()));
    ++saved;
    BOOST_TEST(!changes_after(1s));
    store.used = 999;
    BOOST_TEST((changes_after(1s) && !space.is_stuck()));
}

BOOST_FIXTURE_TEST_CASE(entries_are_dropped_only_while_compaction_can_free_space, bounded_node) {
    store.used = 1499;
    BOOST_TEST(!space.must_compact_first(store, log));
    store.used = 1500;
    BOOST_TEST(space.must_compact_first(store, log));
    log.compacted = log.committed;
    BOOST_TEST(!space.must_compact_first(store, log));
}

BOOST_FIXTURE_TEST_CASE(work_is_due_near_the_limit_or_at_a_snapshots_next_mebibyte, bounded_node) {
    store.used = 700;
    BOOST_TEST(space.idle_bytes(store, *this) == 50U);
    needed = 3 * mib - 20;
    BOOST_TEST(space.idle_bytes(store, *this) == 20U);
}

BOOST_AUTO_TEST_SUITE_END()
