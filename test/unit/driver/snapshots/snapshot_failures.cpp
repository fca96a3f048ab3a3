// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/snapshots/snapshot_failures.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_failures)

using namespace quorate;
using namespace std::chrono_literals;
using driver::snapshot_failures;

BOOST_AUTO_TEST_CASE(the_status_shows_the_last_failure_until_it_is_cleared) {
    snapshot_failures failures;
    BOOST_TEST(failures.on_failed("not saved: ", {errc::store_io, "EIO"}, instant{10s}, 1500ms) ==
               "not saved: EIO; retrying in 2 s");
    snapshot_status status;
    failures.describe(status);
    BOOST_TEST((status.failure == failure{errc::store_io, "not saved: EIO"}));
    BOOST_TEST((status.next_try == instant{11500ms}));

    BOOST_TEST(failures.on_unreadable({errc::store_corrupt, "chunk 3"}, instant{20s}) ==
               "a snapshot cannot be read: chunk 3; a new snapshot will replace it");
    BOOST_TEST((failures.overdue_at(1s) == instant{21s}));

    failures.clear();
    status = {};
    failures.describe(status);
    BOOST_TEST((status == snapshot_status{}));
    BOOST_TEST((failures.overdue_at(1s) == instant::max()));
}

BOOST_AUTO_TEST_CASE(three_failed_saves_count_unless_the_disk_is_full) {
    snapshot_failures failures;
    for (auto const cause : {errc::store_io, errc::store_full, errc::machine_failed})
        failures.count_failed_save(cause);
    BOOST_TEST(!failures.cannot_save());
    for (int i = 0; i < 2; ++i) {
        failures.count_failed_save(errc::store_io);
        BOOST_TEST(failures.cannot_save());
    }
    failures.clear();
    BOOST_TEST(!failures.cannot_save());
}

BOOST_AUTO_TEST_CASE(the_notice_of_a_slow_receiver_has_both_rates) {
    core::slow_receiver slow{.who = {}, .done = 100, .of = 900, .took = 1200ms, .pause = 10s};
    slow.who.id = {3};
    BOOST_TEST(snapshot_failures::notice_of(slow) ==
               "node 3 is receiving a snapshot too slowly, so the log is compacted without waiting "
               "for it: it gets 50 bytes/s and needs 450; retrying in 10 s; if this recurs, check "
               "that node's network and disk");
}

BOOST_AUTO_TEST_SUITE_END()
