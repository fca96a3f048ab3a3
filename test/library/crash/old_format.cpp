// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <support/old_log.hpp>
#include <support/store_calls.hpp>
#include "make_wal.hpp"

BOOST_AUTO_TEST_SUITE(crash_old_format)

using namespace quorate;
using namespace quorate::testing;

namespace {

/// Opens it; true if it is whole.
bool opens_whole(crash_disk& disk, std::string const& where) {
    static auto const expected = old_log::facts();
    auto s = test::make_wal(crash_files{disk});
    auto const [r, f] = s.open(wal_test::open_it);
    if (f) return false;
    failure error;
    BOOST_TEST((facts_of(s, r, error) == expected), where << ": " << error.text);
    BOOST_TEST((r.identity == store_identity{{1}, {3, 4}, {7, 8}}), where);
    BOOST_TEST(r.start.value >= 3U, where);
    return true;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_crash_in_each_step_of_the_migration_leaves_the_log) {
    std::uint64_t dice = 1;
    std::uint64_t steps = 0;
    for (;; ++steps) {
        crash_disk first;
        old_log::put_on(first);
        first.crash_at = steps;
        auto const where = "crash in change " + std::to_string(steps);
        if (opens_whole(first, where)) break;
        for (int draw = 0; draw < 8; ++draw) {
            auto const keep = [&](std::size_t) {
                return draw == 0 || (draw != 1 && (codecs::splitmix64(dice) & 1U) != 0);
            };
            auto disk = first.clone();
            disk.lose_power(keep);
            // The next start crashes, too, somewhere, and the one after it finds all.
            disk.changes = 0;
            disk.crash_at = codecs::splitmix64(dice) % 30;
            if (!opens_whole(disk, where)) disk.lose_power(keep);
            disk.kill();
            BOOST_TEST(opens_whole(disk, where), where);
        }
    }
    BOOST_TEST(steps > 10U);
}

BOOST_AUTO_TEST_CASE(a_failure_in_each_step_of_the_migration_leaves_the_log) {
    for (std::uint64_t step = 0;; ++step) {
        crash_disk disk;
        old_log::put_on(disk);
        disk.fail_at = step;
        disk.fail_halfway = true;
        disk.fail_with = errc::store_full;
        auto const where = "failure of change " + std::to_string(step);
        static_cast<void>(opens_whole(disk, where));
        if (disk.changes < step) break;
        disk.lose_power([](std::size_t) { return false; });
        BOOST_TEST(opens_whole(disk, where), where);
    }
}

BOOST_AUTO_TEST_SUITE_END()
