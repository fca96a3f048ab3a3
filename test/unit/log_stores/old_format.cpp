// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/log_stores/detail/log_repair.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <support/old_log.hpp>
#include <support/store_calls.hpp>

// A log in format 1 opens whole, and is one in the present format from then on.
BOOST_AUTO_TEST_SUITE(log_stores_old_format)

using namespace quorate;
using namespace quorate::testing;
using namespace wal_test;

namespace {

using store = log_stores::wal<crash_files>;

store log_on(crash_disk& disk) {
    return store{{.directory = "d",
                  .segment_bytes = 8192,
                  .memory_bytes_max = 0,
                  .files = crash_files{disk}}};
}
log_facts open(store& s, std::uint64_t start) {
    auto const [r, f] = s.open(open_it);
    BOOST_TEST(f.text == "");
    BOOST_TEST((r.identity == store_identity{{1}, {3, 4}, {7, 8}}));
    BOOST_TEST(r.start.value == start);
    failure error;
    auto found = facts_of(s, r, error);
    BOOST_TEST(error.text == "");
    return found;
}
std::vector<std::uint32_t> versions(crash_disk const& disk) {
    std::vector<std::uint32_t> all;
    for (auto const& path : disk.paths()) {
        if (!path.ends_with(".wal")) continue;
        log_stores::segment_header h;
        auto const head = bytes_view{disk.bytes(path)}.first(log_stores::segment_header_size);
        all.emplace_back();
        BOOST_TEST(
            (log_stores::decode_segment(head, h, all.back()) == log_stores::segment_verdict::ok));
    }
    return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_log_in_the_old_format_opens_whole_and_goes_on_in_the_present_one) {
    crash_disk disk;
    old_log::put_on(disk);
    BOOST_TEST((versions(disk) == std::vector<std::uint32_t>(5, 1)));
    auto expected = old_log::facts();
    {
        auto s = log_on(disk);
        BOOST_TEST((open(s, 3) == expected));
        BOOST_TEST((versions(disk) == std::vector<std::uint32_t>{2}));
        s.truncate_after({15});
        expected.truncate_after({15});
        for (std::uint64_t i = 16; i < 26; ++i) {
            auto const run = make_run(5, i, 1, 2000);
            s.append(run);
            expected.append(run);
            BOOST_REQUIRE(!sync(s));
        }
        s.close();
    }
    auto s = log_on(disk);
    BOOST_TEST((open(s, 4) == expected));
    auto const migrated = "d/0000000000000007-0000000000000000.wal";
    BOOST_TEST(disk.find(migrated));
    auto const base = make_base(expected.id_at({20}));
    s.compact_to(base);
    expected.compact_to(base);
    BOOST_REQUIRE(!sync(s));
    BOOST_REQUIRE(!sync(s));
    while (s.is_maintenance_due()) BOOST_REQUIRE(!s.maintain());
    s.close();
    BOOST_TEST(!disk.find(migrated));
    auto last = log_on(disk);
    BOOST_TEST((open(last, 5) == expected));
}

BOOST_AUTO_TEST_CASE(a_disk_without_space_for_both_leaves_the_old_log_and_says_why) {
    int told = 0;
    for (std::uint64_t change = 1; change < 8; ++change) {
        crash_disk disk;
        old_log::put_on(disk);
        auto const before = disk.paths();
        disk.fail_at = change;
        disk.fail_halfway = true;
        disk.fail_with = errc::store_full;
        {
            auto s = log_on(disk);
            auto const f = s.open(open_it).second;
            BOOST_TEST((f.code == errc::store_full));
            told += f.text.find("needs as much free space") != std::string::npos;
        }
        auto after = disk.paths();
        std::erase(after, "d/lock");
        BOOST_TEST(after == before);
        disk.kill();
        auto s = log_on(disk);
        BOOST_TEST((open(s, 3) == old_log::facts()));
    }
    BOOST_TEST(told == 1);
}

BOOST_AUTO_TEST_CASE(a_torn_tail_of_an_old_log_is_cut) {
    // The last batch has 728 bytes, in the newest file.
    for (std::size_t at = 4096 + 168; at < 4096 + 168 + 728; at += 50) {
        crash_disk disk;
        old_log::put_on(disk);
        disk.find(disk.paths().back())->damage(at);
        auto s = log_on(disk);
        BOOST_TEST((open(s, 3) == old_log::facts(false)), at);
    }
}

BOOST_AUTO_TEST_CASE(damage_of_an_old_log_is_refused_by_name_and_changes_nothing) {
    for (std::size_t segment = 0; segment < 4; ++segment) {
        crash_disk disk;
        old_log::put_on(disk);
        auto const path = disk.paths()[segment];
        disk.find(path)->damage(4096 + 600);
        auto const before = disk.paths();
        auto s = log_on(disk);
        auto const [r, f] = s.open(open_it);
        BOOST_TEST(says(f, errc::store_corrupt, path + ": offset "));
        auto after = disk.paths();
        std::erase(after, "d/lock");
        BOOST_TEST(after == before);
    }
}

BOOST_AUTO_TEST_CASE(a_damaged_old_log_is_repaired_like_any_other) {
    auto const whole = old_log::facts();
    for (std::size_t segment = 0; segment < 4; ++segment) {
        for (std::size_t at : {100U, 4096U + 600U}) {
            crash_disk disk;
            old_log::put_on(disk);
            disk.find(disk.paths()[segment])->damage(at);
            open_request request = open_it;
            request.refuse_repair = [](auto const&, auto const&) { return failure{}; };
            auto s = log_on(disk);
            auto const [r, f] = s.open(request);
            BOOST_TEST(f.text == "");
            BOOST_TEST((r.identity == store_identity{{1}, {3, 4}, {7, 8}}));
            BOOST_TEST((r.joined == in_repair));
            BOOST_TEST((r.ballot == whole.ballot));
            BOOST_TEST(r.start.value == 3U);
            failure error;
            auto const found = facts_of(s, r, error);
            BOOST_TEST(error.text == "");
            // Entries that were truncated later may be among them, as in any log in repair.
            BOOST_TEST(found.entries.size() <= 16U);
            BOOST_TEST((versions(disk) == std::vector<std::uint32_t>{2}));
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
