// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/detail/spare_segment.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(log_stores_spare_segment)

using namespace quorate;
using namespace quorate::testing;
using log_stores::file_mode;

namespace {

using spare = log_stores::spare_segment<crash_files>;

constexpr std::size_t segment_bytes = 800U << 10U;

/// A disk with one segment that is durable and full of batches.
void write_old_segment(crash_disk& d, std::size_t size) {
    crash_files files{d};
    BOOST_REQUIRE(!files.make_directory("d"));
    crash_files::file file;
    BOOST_REQUIRE(!files.open("d/old.wal", file_mode::create, file));
    std::vector<std::byte> const batches(size, std::byte{7});
    std::array<bytes_view, 1> const parts{batches};
    BOOST_REQUIRE(!files.write(file, 0, parts));
    BOOST_REQUIRE(!files.sync(file));
    BOOST_REQUIRE(!files.sync_directory("d"));
}

/// The segment that was freed becomes a new one.
failure use_again(crash_disk& d) {
    spare s{crash_files{d}, "d", segment_bytes};
    if (auto f = s.take("d/old.wal")) return f;
    log_stores::segment_writer<crash_files> next{crash_files{d}, segment_bytes};
    if (auto f = s.begin(next, "d/new.wal.tmp", {2, {}})) return f;
    return next.sync();
}

bool is_old(crash_disk const& d, char const* path) {
    auto const body = d.find(path);
    return !body ||
           std::ranges::all_of(body->seen(), [](std::byte b) { return b == std::byte{7}; });
}

}  // namespace

// If the old name came back, a new segment would stand where the log has an old one.
// (rule: spares-are-older)
BOOST_AUTO_TEST_CASE(no_power_loss_leaves_a_new_byte_in_an_old_segment) {
    std::uint64_t old = 0;
    crash_disk before;
    write_old_segment(before, 9000);
    for (std::uint64_t n = 0;; ++n) {
        auto struck = before.clone();
        struck.crash_at = before.changes + n;
        auto const f = use_again(struck);
        for (std::size_t kept = 0; kept < std::size_t{1} << struck.unsynced(); ++kept) {
            auto d = struck.clone();
            d.lose_power([kept](std::size_t i) { return ((kept >> i) & 1U) != 0; });
            BOOST_TEST(is_old(d, "d/old.wal"));
            BOOST_TEST(d.paths().size() == 1U);
            old += d.find("d/old.wal") ? 1 : 0;
        }
        if (!f) break;
    }
    BOOST_TEST(old != 0U);
}

BOOST_AUTO_TEST_CASE(there_is_one_spare_and_no_large_one) {
    crash_disk d;
    write_old_segment(d, segment_bytes + 1);
    crash_files files{d};
    spare s{files, "d", segment_bytes};
    BOOST_REQUIRE(!s.take("d/old.wal"));
    BOOST_TEST(d.paths().empty());
    BOOST_TEST(!s.is_unsettled());
    for (char const* path : {"d/a.wal", "d/b.wal"}) {
        write_old_segment(d, 1000);
        BOOST_REQUIRE(!files.rename("d/old.wal", path));
        BOOST_REQUIRE(!s.take(path));
        BOOST_TEST(d.paths() == std::vector<std::string>{"d/next.spare"});
    }
    BOOST_TEST(s.is_unsettled());
    BOOST_REQUIRE(!s.settle());
    BOOST_TEST(!s.is_unsettled());
}

BOOST_AUTO_TEST_CASE(without_a_descriptor_there_is_no_spare_and_nothing_fails) {
    crash_disk d;
    write_old_segment(d, 9000);
    spare s{crash_files{d}, "d", segment_bytes};
    BOOST_REQUIRE(!s.take("d/old.wal"));
    d.fail_at = d.changes;  // the directory cannot be opened
    d.fail_with = errc::store_shortage;
    BOOST_TEST(!s.settle());
    BOOST_TEST(!s.is_unsettled());
    BOOST_TEST(d.paths().empty());
}

BOOST_AUTO_TEST_SUITE_END()
