// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: copies-reserve-their-bytes)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_space.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_space)

using namespace quorate;
using namespace std::chrono_literals;
using driver::copy_kind;

namespace {

/// Two replicas on a disk that keeps 100 bytes as its reserve, and 200 for snapshots.
struct two_replicas {
    two_replicas() {
        a.attach(disk);
        b.attach(disk);
    }
    void measure(std::uint64_t available) {
        disk.begin(now, 0, 200);
        disk.measure([&] { return disk_space{available, 10'000}; });
        disk.end(200);
    }
    /// Asks again as told, for at most a minute.
    auto save(driver::snapshot_space& who, std::uint64_t bytes, bool compacts) {
        for (auto const end = now + 60s;; now = who.deadline(now))
            if (auto const v = who.reserve_save(bytes, compacts, now); !v.must_wait || end < now)
                return v;
    }
    std::uint64_t add(driver::snapshot_space& who, std::uint64_t bytes) const {
        return who.reserve_transfer({bytes, copy_kind::added}, false, now);
    }

    driver::space_monitor disk{100};
    driver::snapshot_space a{1s};
    driver::snapshot_space b{1s};
    instant now{};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(everything_fits_on_an_unmeasured_disk, two_replicas) {
    BOOST_TEST(add(a, 1U << 30U) == 0U);
    BOOST_TEST(b.reserve_save(1U << 30U, false, now).bytes_max == UINT64_MAX);
}

BOOST_FIXTURE_TEST_CASE(no_byte_is_promised_twice, two_replicas) {
    measure(1000);
    BOOST_TEST(add(a, 400) == 0U);
    BOOST_TEST(add(b, 400) == 100U);
    disk.begin(now, 0, 200);
    disk.measure([] { return disk_space{1000, 10'000}; });
    BOOST_TEST(add(a, 100) == 0U);  // the measurement has missed these 300 bytes
    disk.end(200);
    BOOST_TEST(add(b, 400) == 100U);
    measure(700);
    BOOST_TEST(add(b, 400) == 100U);
    BOOST_TEST(add(b, 300) == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_stopped_replica_holds_nothing, two_replicas) {
    measure(1000);
    add(a, 400);
    save(a, 100, false);
    a.set_copies(50);
    BOOST_TEST(disk.reserved() == 500U);
    a.release();
    measure(1000);
    BOOST_TEST(add(b, 701) == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_stalled_transfer_loses_its_reservation, two_replicas) {
    measure(1000);
    for (; now < instant{11s}; now = a.deadline(now)) add(a, 600);
    now = instant{11s};
    measure(1000);
    BOOST_TEST(add(b, 600) == 0U);
    BOOST_TEST(add(a, 590) == 490U);
}

BOOST_FIXTURE_TEST_CASE(a_transfer_ends_if_others_take_its_space, two_replicas) {
    measure(1000);
    BOOST_TEST(add(a, 600) == 0U);
    measure(625);
    BOOST_TEST(add(a, 600) == 0U);
    measure(525);
    BOOST_TEST(add(a, 600) == 100U);
}

BOOST_FIXTURE_TEST_CASE(an_import_waits_for_the_first_measurement, two_replicas) {
    BOOST_TEST(a.reserve_import().must_wait);
    measure(1000);
    BOOST_TEST(a.reserve_import().bytes_max == 975U);
    driver::space_monitor disabled{0};
    b.attach(disabled);
    BOOST_TEST(!b.reserve_import().must_wait);
}

BOOST_FIXTURE_TEST_CASE(the_limit_of_a_save_shrinks_as_the_log_grows, two_replicas) {
    for (std::uint64_t const estimate : {0U, 400U}) {
        measure(1000);
        BOOST_TEST((estimate == 0 ? a.reserve_import() : save(a, estimate, true)).bytes_max ==
                   975U);
        a.on_saved(500);
        BOOST_TEST(a.save_bytes_max() == 975U);
        BOOST_TEST(disk.usable() == 475U);
        measure(200);  // the log has taken 300 bytes
        BOOST_TEST(a.save_bytes_max() == 675U);
        a.on_saved(600);
        BOOST_TEST(a.save_bytes_max() == 675U);
        a.on_save_ended();
        BOOST_TEST(a.save_bytes_max() == UINT64_MAX);
    }
}

BOOST_FIXTURE_TEST_CASE(only_a_load_shows_that_it_uses_this_disk, two_replicas) {
    for (std::uint64_t const unreceived : {100U, 0U}) {
        driver::snapshot_space::transfer const whole{1200, copy_kind::temporary, 600};
        measure(1000);
        BOOST_TEST(a.reserve_transfer(whole, true, now) == 0U);
        measure(10);
        BOOST_TEST(a.reserve_transfer({600 + unreceived, whole.kind, 600}, true, now) != 0U);
        a.on_transfer_ended();
        measure(1000);
        BOOST_TEST(a.reserve_transfer(whole, true, now) == (unreceived == 0 ? 225U : 0U));
        a.on_transfer_ended();
    }
}

BOOST_FIXTURE_TEST_CASE(only_a_few_copies_may_use_the_reserve, two_replicas) {
    measure(310);
    BOOST_TEST(save(a, 150, false).missing == 0U);
    a.on_save_ended();
    a.set_copies(150);
    measure(160);
    BOOST_TEST((disk.status().level == disk_level::low));  // as without the copy
    BOOST_TEST(save(b, 60, false).missing == 100U);
    BOOST_TEST((now == instant{5s}));
    BOOST_TEST(disk.missing(135, copy_kind::shrinking) == 0U);
    BOOST_TEST(save(b, 50, false).missing == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_compaction_waits_for_other_copies_but_is_not_refused, two_replicas) {
    measure(1000);
    add(a, 600);
    BOOST_TEST(save(b, 500, true).must_wait);
    BOOST_TEST(save(b, 300, true).bytes_max == 375U);
    b.on_save_ended();
    a.on_transfer_ended();
    BOOST_TEST(save(b, 500, true).must_wait);  // for a measurement
    measure(16);
    BOOST_TEST(save(b, 500, true).bytes_max == 14U);
}

BOOST_FIXTURE_TEST_CASE(a_compaction_that_would_fill_the_disk_awaits_replacements, two_replicas) {
    a.set_copies(200);
    measure(150);
    BOOST_TEST(save(b, 100, true).must_wait);
    a.set_copies(0);
    measure(350);
    BOOST_TEST(!b.reserve_save(100, true, now).must_wait);
}

BOOST_AUTO_TEST_CASE(a_transfer_is_classified_by_the_state_that_it_replaces) {
    auto const kind = [](std::uint64_t bytes, driver::copy_target const& to) {
        return driver::snapshot_space::remaining_transfer(bytes, 0, to, false).kind;
    };
    BOOST_TEST((kind(1'048'576, {.is_new_replica = true}) == copy_kind::added));
    BOOST_TEST((kind(1'048'575, {.is_new_replica = true}) == copy_kind::temporary));
    BOOST_TEST((kind(99, {.state_bytes = 100}) == copy_kind::shrinking));
}

BOOST_AUTO_TEST_CASE(only_a_host_knows_where_the_second_copy_goes) {
    using driver::snapshot_space;
    driver::copy_target const to{.is_durable = true};
    BOOST_TEST(snapshot_space::remaining_transfer(100, 30, to, false).bytes == 170U);
    BOOST_TEST(snapshot_space::remaining_transfer(100, 30, to, false).uncertain == 100U);
    BOOST_TEST(snapshot_space::remaining_transfer(100, 160, to, false).uncertain == 40U);
    BOOST_TEST(snapshot_space::remaining_transfer(100, 30, to, true).uncertain == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_save_that_makes_hard_links_reserves_nothing, two_replicas) {
    measure(1000);
    driver::snapshot_space linking{1s, {.shares_files = true}};
    linking.attach(disk);
    BOOST_TEST(!linking.reserve_save(400, false, now).must_wait);
    BOOST_TEST(disk.reserved() == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_transfer_that_does_not_fit_is_ended, two_replicas) {
    struct fake_receiver {
        static bool is_finishing() { return false; }
        static bool is_busy() { return false; }
        bool has_machine() const { return is_loading; }
        static std::uint64_t done() { return 0; }
        std::uint64_t open_bytes() const { return bytes; }
        void stop() { is_stopped = true; }
        void settled() { bytes = 0; }
        std::uint64_t bytes;
        bool is_loading = false;
        bool is_stopped = false;
    };
    measure(1000);
    fake_receiver fitting{400};
    BOOST_TEST(a.update_transfer(fitting, {}, now) == 0U);
    fake_receiver too_large{2000};
    BOOST_TEST(b.update_transfer(too_large, {}, now) != 0U);
    BOOST_TEST((too_large.bytes == 0U && !too_large.is_stopped));
    // Only a load that may write to another file system begins without having reserved its bytes.
    driver::snapshot_space durable{1s, {.is_durable = true}};
    durable.attach(disk);
    fake_receiver loading{2000, true};
    BOOST_TEST(durable.update_transfer(loading, {}, now) != 0U);
    BOOST_TEST(loading.is_stopped);
    BOOST_TEST(disk.reserved() == 400U);
    fitting.settled();
    a.update_transfer(fitting, {}, now);
    BOOST_TEST(disk.reserved() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
