// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/direct_batch.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <support/store_calls.hpp>

BOOST_AUTO_TEST_SUITE(log_stores_direct_batch)

using namespace quorate;
using namespace quorate::testing;

namespace {

/// A log whose syncs are submitted, as a node does it.
template <class Files = crash_files>
struct submitting_log {
    explicit submitting_log(bool direct_writes = true, std::uint64_t segment_bytes = 64U << 10U)
        : log{{.directory = "d",
               .segment_bytes = segment_bytes,
               .files = Files{disk},
               .direct_writes = direct_writes}} {
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
    }

    /// Takes one more entry. True if its sync was submitted.
    bool submit(std::size_t payload = 100) {
        log.append(make_run(1, ++last, 1, payload));
        log.begin_sync();
        return log.submit_sync(-1);
    }
    /// Makes one more entry durable. True if a direct write did that.
    bool write(std::size_t payload = 100) {
        bool const is_direct = submit(payload) && log.confirm_sync();
        if (!is_direct) BOOST_REQUIRE(!log.sync());
        log.end_sync();
        return is_direct;
    }
    /// Where the log would end if the power took all that is not durable.
    std::uint64_t durable_last() const {
        auto after = disk.clone();
        after.lose_power([](std::size_t) { return false; });
        log_stores::wal<crash_files> again{{.directory = "d", .files = crash_files{after}}};
        auto const [found, bad] = again.open(wal_test::open_it);
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
        return found.last.value;
    }

    crash_disk disk;
    log_stores::wal<Files> log;
    std::uint64_t last = 0;
};

/// A file system that takes no direct write, and counts how often it was made ready for one.
struct refusing_files : crash_files {
    using crash_files::crash_files;
    static inline int prepared = 0;
    struct direct_writer : crash_files::direct_writer {
        using files = refusing_files;
        using crash_files::direct_writer::direct_writer;
        static bool prepare(file&) { return ++prepared != 0; }
        static bool submit(file&, std::uint64_t, bytes_view, int) { return false; }
    };
};

// Whoever derives a class to change `write` or `sync` is not passed by.
struct derived_files : crash_files {};
struct derived_log : log_stores::wal<crash_files> {};
static_assert(log_stores::log_submitter<log_stores::wal<crash_files>>);
static_assert(!log_stores::log_submitter<log_stores::wal<derived_files>>);
static_assert(!log_stores::log_submitter<derived_log>);

}  // namespace

BOOST_AUTO_TEST_CASE(direct_writes_leave_the_bytes_that_writes_through_the_cache_leave) {
    submitting_log direct;
    submitting_log cached{false};
    int directly = 0;
    for (std::size_t i = 0; i < 400; ++i) {
        auto const payload = i % 50 == 49 ? 9000 : i * 37 % 700;
        directly += direct.write(payload) ? 1 : 0;
        BOOST_TEST(!cached.write(payload));
        BOOST_REQUIRE(direct.disk.unsynced() == 0U);
    }
    BOOST_TEST(directly > 300);
    BOOST_REQUIRE(direct.disk.paths() == cached.disk.paths());
    BOOST_TEST(direct.disk.paths().size() > 3U);
    for (auto const& path : direct.disk.paths()) {
        auto one = direct.disk.bytes(path);
        auto other = cached.disk.bytes(path);
        one.resize(64U << 10U), other.resize(64U << 10U);  // zeros ahead may differ
        BOOST_TEST((one == other), path);
    }
    BOOST_TEST(direct.durable_last() == 400U);
}

// (rule: confirmed-or-synced)
BOOST_AUTO_TEST_CASE(a_submitted_entry_is_durable_when_it_is_confirmed_and_not_before) {
    submitting_log l;
    l.write();
    BOOST_REQUIRE(l.submit());
    BOOST_TEST(l.durable_last() == 1U);
    BOOST_TEST(l.log.confirm_sync());
    BOOST_TEST(l.durable_last() == 2U);
}

// (rule: confirmed-or-synced)
BOOST_AUTO_TEST_CASE(a_write_that_is_refused_or_short_is_left_to_a_sync) {
    for (bool const is_short : {false, true}) {
        submitting_log l;
        l.write();
        l.disk.fail_at = l.disk.changes;
        l.disk.fail_halfway = is_short;
        BOOST_TEST(l.submit(1500) == is_short);
        BOOST_TEST(!l.log.confirm_sync());
        BOOST_TEST(!l.log.sync());
        l.log.end_sync();
        BOOST_TEST(l.durable_last() == 2U);
        BOOST_TEST(l.write());  // one refusal costs no further write
        BOOST_TEST(l.durable_last() == 3U);
    }
}

// (rule: failed-sync-is-final)
BOOST_AUTO_TEST_CASE(an_error_of_the_device_is_final) {
    submitting_log l;
    l.write();
    BOOST_REQUIRE(l.submit());
    l.disk.fail_at = l.disk.changes;
    BOOST_TEST(!l.log.confirm_sync());
    auto const changes = l.disk.changes;
    for (int i = 0; i < 2; ++i) BOOST_TEST((l.log.sync().code == errc::store_io));
    l.log.close();
    BOOST_TEST(l.disk.changes == changes);
}

// A node over this disk would wait for the signal for ever.
BOOST_AUTO_TEST_CASE(a_disk_in_memory_takes_no_write_that_wants_a_signal) {
    submitting_log l;
    l.write();
    l.log.append(make_run(1, ++l.last, 1, 100));
    l.log.begin_sync();
    BOOST_TEST(!l.log.submit_sync(0));
    BOOST_TEST(!l.log.sync());
    BOOST_TEST(l.durable_last() == 2U);
}

BOOST_AUTO_TEST_CASE(records_beyond_one_batch_are_left_to_a_sync) {
    submitting_log l;
    l.write();
    for (int i = 0; i < 3; ++i) l.log.append(make_run(1, ++l.last, 1, 600U << 10U));
    BOOST_TEST(!l.write());
    BOOST_TEST(l.durable_last() == 5U);
}

BOOST_AUTO_TEST_CASE(members_start_their_second_segment_at_different_entries) {
    auto const first_segment_of = [](node_id node) {
        crash_disk disk;
        log_stores::wal<crash_files> log{
            {.directory = "d", .segment_bytes = 1U << 20U, .files = crash_files{disk}}};
        BOOST_REQUIRE(!log.open({open_mode::create_if_missing, node, {3, 4}}).second);
        std::uint64_t entries = 0;
        for (auto const files = disk.paths().size(); disk.paths().size() == files;) {
            log.append(make_run(1, ++entries, 1, 60U << 10U));
            log.begin_sync();
            BOOST_REQUIRE(!log.sync());
            log.end_sync();
        }
        return entries;
    };
    BOOST_TEST(first_segment_of({2}) < first_segment_of({1}));
    BOOST_TEST(first_segment_of({3}) < first_segment_of({2}));
}

BOOST_AUTO_TEST_CASE(a_file_system_that_always_refuses_is_asked_more_and_more_rarely) {
    submitting_log<refusing_files> l;
    for (int i = 0; i < 200; ++i) BOOST_TEST(!l.write());
    BOOST_TEST(refusing_files::prepared > 5);
    BOOST_TEST(refusing_files::prepared < 15);
    BOOST_TEST(l.durable_last() == 200U);
}

// Preparing a direct write evicts the file from the cache, which the next large batch needs.
BOOST_AUTO_TEST_CASE(large_batches_in_a_reused_segment_prepare_no_direct_write) {
    submitting_log<refusing_files> l{true, 4U << 20U};
    refusing_files::prepared = 0;
    for (int i = 0; i < 16; ++i) {
        if (i == 7) l.log.compact_to(make_base({{1}, {l.last - 1}}));
        BOOST_TEST(!l.write(1U << 20U));
    }
    BOOST_TEST(refusing_files::prepared == 0);
    for (int i = 0; i < 3; ++i) l.write();
    BOOST_TEST(refusing_files::prepared > 0);
}

BOOST_AUTO_TEST_SUITE_END()
