// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <quorate/log_stores/detail/log_repair.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <span>
#include <string>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <vector>

// What opening and reading a log cost: each byte is read once, and what is missing is not read.
BOOST_AUTO_TEST_SUITE(log_stores_holes)

using namespace quorate;
using namespace wal_test;
namespace fs = std::filesystem;

namespace {

struct counting_files : log_stores::posix_files {
    static inline std::uint64_t reads = 0;
    static inline std::uint64_t bytes = 0;
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got) {
        ++reads;
        auto bad = posix_files::read(f, offset, into, got);
        bytes += got;
        return bad;
    }
};
using store = log_stores::wal<counting_files>;

/// Three segments of 4 MiB.
struct long_log {
    temporary_directory dir;
    std::vector<fs::path> segments;

    long_log() {
        store s{options()};
        BOOST_REQUIRE(!s.open(make_it).second);
        for (std::uint64_t i = 1; i <= 40; ++i) {
            s.append(testing::make_run(1, i, 1, 250'000,
                                       i == 1 ? entry_kind::configuration : entry_kind::command));
            BOOST_REQUIRE(!sync(s));
        }
        s.close();
        for (auto const& one : fs::directory_iterator{dir.path()})
            if (one.path().extension() == ".wal") segments.push_back(one.path());
        std::ranges::sort(segments);
        BOOST_REQUIRE(segments.size() == 3U);
        counting_files::reads = 0;
    }
    store::options options() const {
        return {.directory = dir.path(), .segment_bytes = 4U << 20U, .files = {}};
    }
    void open(open_request const& request, log_index joined) const {
        store s{options()};
        auto const [log, bad] = s.open(request);
        BOOST_TEST(bad.text == "");
        BOOST_TEST((log.joined == joined));
        BOOST_TEST(counting_files::reads < 256U);
    }
};

/// Entries of 1,000 bytes, in batches that are several times as large as the reader's window.
struct busy_log {
    static constexpr std::uint32_t batch = 300;
    static constexpr std::uint64_t entries = std::uint64_t{10} * batch;
    static constexpr std::size_t payload = 1000 - entry_header_size;
    temporary_directory dir;
    store s{{.directory = dir.path(), .segment_bytes = 1U << 20U, .files = {}}};
    std::vector<std::uint64_t> previewed;

    busy_log() {
        BOOST_REQUIRE(!s.open(make_it).second);
        for (std::uint64_t i = 1; i <= entries; i += batch) append(1, i, batch, payload);
    }
    void append(std::uint64_t term, std::uint64_t first, std::uint32_t count, std::size_t size) {
        s.append(testing::make_run(term, first, count, size));
        BOOST_REQUIRE(!sync(s));
    }
    void reopen() {
        s.close();
        auto request = open_it;
        request.preview_context = this;
        request.preview = [](void* context, entry_view const& e) {
            auto& self = *static_cast<busy_log*>(context);
            auto const made =
                testing::make_run(e.header.term.value, e.header.index.value, 1, e.header.length);
            BOOST_REQUIRE(
                std::ranges::equal(e.payload, made.bytes.view().subspan(entry_header_size)));
            self.previewed.push_back(e.header.index.value);
        };
        counting_files::bytes = 0;
        BOOST_REQUIRE(!s.open(request).second);
    }
    /// How many bytes of the files it takes to read these entries, a hundred at a time.
    std::uint64_t cost_of(log_index first, std::uint64_t count) {
        counting_files::bytes = 0;
        for (auto i = first; i < first + count; i = i + 100) {
            entry_runs runs;
            BOOST_REQUIRE(!s.read(i, 100, 1U << 20U, runs));
            BOOST_REQUIRE(runs.at(0).count == 100U);
        }
        return counting_files::bytes;
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(opening_reads_the_log_once_and_so_does_reading_it, busy_log) {
    reopen();
    BOOST_TEST(counting_files::bytes < entries * 1200);  // the first batch and the tail twice
    BOOST_TEST(cost_of({1}, entries) < entries * 1010);
    // The index has places inside the batches.
    BOOST_TEST(cost_of({2 * batch - 100}, 100) < 300'000U);
}

BOOST_FIXTURE_TEST_CASE(the_preview_gets_every_entry_whatever_its_size, busy_log) {
    append(1, entries + 1, 2, 40'000);
    append(1, entries + 3, 1, 200'000);
    append(1, entries + 4, 1, 0);
    s.truncate_after({entries + 3});
    append(2, entries + 4, 1, 200'000);
    reopen();
    std::vector<std::uint64_t> all;
    for (std::uint64_t i = 1; i <= entries + 4; ++i) all.push_back(i);
    all.push_back(entries + 4);
    BOOST_TEST(previewed == all);
}

BOOST_FIXTURE_TEST_CASE(the_preview_begins_at_the_last_compaction, busy_log) {
    s.compact_to({{{1}, {1}}, {{{{1}, {1}}, shared_bytes::allocate(0)}}});
    for (std::uint64_t i = 0; i < 5; ++i) append(1, entries + 1 + i * batch, batch, payload);
    reopen();
    BOOST_TEST_REQUIRE(previewed.size() == 5 * batch);
    BOOST_TEST(previewed.front() == entries + 1);
}

BOOST_AUTO_TEST_CASE(a_segment_that_was_cut_short_is_not_searched_for_what_is_missing) {
    long_log const log;
    fs::resize_file(log.segments[1], 4096);
    auto request = open_it;
    request.refuse_repair = [](auto const&, auto const&) { return failure{}; };
    log.open(request, in_repair);
}

BOOST_AUTO_TEST_CASE(a_hole_is_not_read) {
    long_log const log;
    fs::resize_file(log.segments[2], 1U << 30U);
    log.open(open_it, {});
}

BOOST_AUTO_TEST_SUITE_END()
