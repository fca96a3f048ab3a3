// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/log_stores/detail/direct_queue.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <support/store_calls.hpp>

BOOST_AUTO_TEST_SUITE(log_stores_direct_queue)

using namespace quorate;
using namespace quorate::testing;
using log_type = log_stores::wal<crash_files>;

namespace {

// A class that changes how writes are submitted must ask for overlap itself.
struct derived_log : log_type {
    using submitter = derived_log;
};
struct derived_files : crash_files {
    struct direct_writer : crash_files::direct_writer {
        using files = derived_files;
        using crash_files::direct_writer::direct_writer;
    };
};
static_assert(log_stores::log_overlapper<log_type> && !log_stores::log_overlapper<derived_log>);
static_assert(log_stores::log_submitter<log_stores::wal<derived_files>> &&
              !log_stores::log_overlapper<log_stores::wal<derived_files>>);

constexpr std::size_t large = 2100;  // more than four sectors

/// A log that is used as by a node on a slow disk. It starts with both of its writers ready.
struct overlapping_log {
    overlapping_log() {
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
        while (overlaps < 2) {
            BOOST_REQUIRE(last < 200U);
            BOOST_REQUIRE(step(large));
        }
        BOOST_REQUIRE(end_sync());
        overlaps = 0;
    }

    void append(std::size_t payload = large) {
        auto const run = make_run(1, ++last, 1, payload);
        log.append(run);
        written.append(run);
    }
    void begin_sync() {
        taken = has_next ? early : last;
        has_next = false;
        log.begin_sync();
        is_submitted = log.submit_sync(-1);
        is_syncing = true;
    }
    bool submit_next() {
        has_next = is_submitted && log.submit_next_sync(-1);
        early = last;
        overlaps += has_next ? 1 : 0;
        return has_next;
    }
    /// Ends the sync in progress, and begins the one that was submitted early, if any.
    bool end_one() {
        if (!(is_submitted && log.confirm_sync()) && log.sync()) return false;
        log.end_sync();
        promised = taken;
        is_syncing = false;
        if (has_next) begin_sync();
        return true;
    }
    bool end_sync() {
        while (is_syncing)
            if (!end_one()) return false;
        return true;
    }
    /// Stages an entry while a sync is in flight, and ends that sync.
    bool step(std::size_t payload) {
        if (!is_syncing) append(), begin_sync();
        append(payload);
        submit_next();
        return end_one();
    }
    /// Has two writes in flight, of one entry each.
    void overlap() {
        append();
        begin_sync();
        append();
        BOOST_REQUIRE(submit_next());
    }

    /// Checks the log after a power loss, and returns its last index.
    std::uint64_t recover(auto const& keep) const {
        auto after = disk.clone();
        after.lose_power(keep);
        log_type again{{.directory = "d", .files = crash_files{after}}};
        auto [found, bad] = again.open(wal_test::open_it);
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
        BOOST_REQUIRE(promised <= found.last.value);
        auto expected = written;
        expected.truncate_after(found.last);
        BOOST_REQUIRE((facts_of(again, found, bad).entries == expected.entries));
        return found.last.value;
    }
    std::uint64_t durable_last() const {
        return recover([](std::size_t) { return false; });
    }

    crash_disk disk;
    log_type log{{.directory = "d", .segment_bytes = 2U << 20U, .files = crash_files{disk}}};
    log_facts written;
    std::uint64_t last = 0;
    std::uint64_t early = 0;  ///< the last entry of the next sync
    std::uint64_t taken = 0;  ///< of the sync in progress
    std::uint64_t promised = 0;
    int overlaps = 0;
    bool is_syncing = false;
    bool is_submitted = false;
    bool has_next = false;
};

}  // namespace

// (rule: overlapping-writes-share-no-block)
BOOST_FIXTURE_TEST_CASE(each_sync_confirms_only_its_own_write, overlapping_log) {
    auto const before = last;
    overlap();
    append();
    BOOST_TEST(!log.submit_next_sync(-1));  // no third one
    BOOST_TEST(durable_last() == before);
    BOOST_REQUIRE(end_one());
    BOOST_TEST(is_submitted);
    BOOST_TEST(durable_last() == before + 1);
    BOOST_REQUIRE(end_one());
    BOOST_TEST(durable_last() == before + 2);
    BOOST_TEST(log.staged());
}

// A restart copies only the end of a large segment, and the next one reads that copy. A chain ends
// after 1 MiB (rule: damage-is-no-torn-tail).
BOOST_FIXTURE_TEST_CASE(chains_of_overlapping_writes_are_bounded_and_open_twice, overlapping_log) {
    // Only a file that is used again has room for such a chain.
    for (int i = 0; i < 60; ++i) append(60'000);
    BOOST_REQUIRE(!wal_test::sync(log));
    log.compact_to(make_base({{1}, {last}}));
    BOOST_REQUIRE(!wal_test::sync(log));
    BOOST_REQUIRE(!wal_test::sync(log));  // the mark frees the first segment
    int chain = 1;
    int longest = 1;
    for (auto const end = last + 100; last < end || chain < 3;) {
        auto const before = overlaps;
        BOOST_REQUIRE(last < 400U && step(30'000));
        chain = overlaps == before ? 1 : chain + 1;
        longest = std::max(longest, chain);
    }
    BOOST_TEST(longest == 34);
    auto after = disk.clone();
    for (int start = 0; start < 2; ++start) {
        after.lose_power([](std::size_t) { return true; });
        log_type again{{.directory = "d", .files = crash_files{after}}};
        auto const [found, bad] = again.open(wal_test::open_it);
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
        BOOST_TEST(found.last.value == last);
    }
}

// The second batch must not say that the first one is durable (rule: damage-is-no-torn-tail).
BOOST_FIXTURE_TEST_CASE(a_second_write_without_the_first_is_a_torn_tail, overlapping_log) {
    auto const before = last;
    overlap();
    auto const sectors = disk.unsynced();
    BOOST_TEST(recover([](std::size_t) { return true; }) == before + 2);
    for (std::size_t lost = 0; lost < sectors; ++lost)
        BOOST_TEST(recover([&](std::size_t i) { return i != lost; }) < before + 2);
}

// (rule: damage-is-no-torn-tail)
BOOST_FIXTURE_TEST_CASE(damage_in_a_chain_is_a_torn_tail_only_in_its_last_two_writes,
                        overlapping_log) {
    auto const first = last + 1;
    for (int i = 0; i < 6; ++i) BOOST_REQUIRE(step(large));
    BOOST_REQUIRE(overlaps == 6 && end_sync());
    for (auto damaged = first; damaged <= last; ++damaged) {
        auto after = disk.clone();
        after.kill();
        auto const run = make_run(1, damaged, 1, large);
        for (auto const& path : after.paths())
            if (auto const found = std::ranges::search(after.bytes(path), run.bytes.view()))
                after.find(path)->damage(
                    static_cast<std::size_t>(found.begin() - after.bytes(path).begin()) + 100);
        log_type again{{.directory = "d", .files = crash_files{after}}};
        auto const [found, bad] = again.open(wal_test::open_it);
        BOOST_TEST_INFO_SCOPE("entry " << damaged << " of " << last << ": " << bad.text);
        if (damaged + 2 <= last) BOOST_TEST((bad.code == errc::store_corrupt));
        else BOOST_TEST(found.last.value == damaged - 1);
    }
}

// (rule: overlapping-writes-share-no-block)
BOOST_FIXTURE_TEST_CASE(nothing_overlaps_a_write_that_ends_inside_a_block, overlapping_log) {
    append(100);
    begin_sync();
    BOOST_REQUIRE(is_submitted);
    append();
    BOOST_TEST(!submit_next());
}

BOOST_FIXTURE_TEST_CASE(small_batches_and_other_records_wait_for_their_sync, overlapping_log) {
    append();
    begin_sync();
    append(100);
    BOOST_TEST(!submit_next());
    append();
    log.save_ballot({{2}, {}});
    BOOST_TEST(!submit_next());
}

// Entries that replace those of an early write exist only in memory until their own sync.
BOOST_FIXTURE_TEST_CASE(later_entries_are_kept_in_memory, overlapping_log) {
    overlap();
    log.truncate_after({last - 1});
    log.append(make_run(2, last, 1, 100));
    BOOST_REQUIRE(end_sync());
    log.release({last});
    entry_runs runs;
    BOOST_TEST(log.load({last}, 1, 1, runs) == 1U);
}

// (rule: confirmed-or-synced)
BOOST_AUTO_TEST_CASE(a_crash_or_a_failure_in_any_operation_loses_no_promised_entry) {
    enum class fault : std::uint8_t { crash, refusal, half };
    int overlaps = 0;
    int survived = 0;
    for (std::uint64_t at = 0; at < 24; ++at)
        for (auto const what : {fault::crash, fault::refusal, fault::half}) {
            BOOST_TEST_INFO_SCOPE("operation " << at << ", fault " << static_cast<int>(what));
            overlapping_log l;
            (what == fault::crash ? l.disk.crash_at : l.disk.fail_at) = l.disk.changes + at;
            l.disk.fail_halfway = what == fault::half;
            bool works = true;
            for (std::size_t i = 0; works && i < 12; ++i)
                works = l.step(i % 5 == 4 ? 30 : large + 101 * i);
            survived += works && l.end_sync() ? 1 : 0;
            overlaps += l.overlaps;
            for (std::uint64_t quarters = 0, dice = at; quarters < 4; ++quarters)
                l.recover([&](std::size_t) { return codecs::splitmix64(dice) % 4 < quarters; });
        }
    BOOST_TEST(overlaps > 200);
    BOOST_TEST(survived > 10);  // a write that was refused or short goes through the cache
}

BOOST_FIXTURE_TEST_CASE(a_log_that_closes_during_both_writes_writes_no_mark, overlapping_log) {
    overlap();
    BOOST_REQUIRE(end_one());
    auto const changes = disk.changes;
    log.close();
    BOOST_TEST(disk.changes == changes);
    BOOST_TEST(durable_last() == last - 1);
}

BOOST_AUTO_TEST_SUITE_END()
