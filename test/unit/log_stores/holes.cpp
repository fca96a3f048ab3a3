// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <quorate/log_stores/log_repair.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/log_facts.hpp>
#include <span>
#include <string>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <vector>

// What an opening costs follows from what the files have, and not from what is missing in them.
BOOST_AUTO_TEST_SUITE(log_stores_holes)

using namespace quorate;
using namespace wal_test;
namespace fs = std::filesystem;

namespace {

struct counting_files : log_stores::posix_files {
    static inline std::uint64_t reads = 0;
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got) {
        ++reads;
        return posix_files::read(f, offset, into, got);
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

}  // namespace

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
