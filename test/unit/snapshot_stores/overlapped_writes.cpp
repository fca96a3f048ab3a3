// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(snapshot_stores_overlapped_writes)

using namespace quorate;
using namespace quorate::testing;

namespace {

/// Notes each call that waits for the device, or starts a write there.
struct noting_files : crash_files {
    failure sync(file& f) {
        *calls += "sync ";
        return crash_files::sync(f);
    }
    std::string* calls = nullptr;
};

struct overlapping_files : noting_files {
    bool can_write_back(file const&) const { return is_supported; }
    failure sync_range(file& f, std::uint64_t, std::size_t) { return sync(f); }
    void start_write_back(file&, std::uint64_t offset, std::uint64_t size) const {
        note("start", offset, size);
    }
    failure write_back(file&, std::uint64_t offset, std::uint64_t size) const {
        note("wait", offset, size);
        return offset == bad_offset ? failure{errc::store_io, "the device has failed"} : failure{};
    }
    void note(char const* call, std::uint64_t offset, std::uint64_t size) const {
        BOOST_TEST(size == 1U << 20U);
        *calls += call + std::to_string(offset >> 20U) + " ";
    }
    std::optional<std::uint64_t> bad_offset{};
    bool is_supported = true;
};

struct with_sample {
    /// Returns the result of `seal`, and ignores that of each write.
    template <class Files>
    failure save(Files const& files, char const* path, bool overlaps) const {
        snapshot_stores::file_draft<Files> draft{files, path, sample.head, std::nullopt};
        if (overlaps) draft.overlap_writes();
        BOOST_REQUIRE(!draft.create());
        static_cast<void>(write_chunks(draft, sample, sample.chunks()));
        return draft.seal();
    }
    std::vector<std::byte> bytes_of(char const* path) {
        crash_files::file f;
        std::vector<std::byte> bytes;
        BOOST_REQUIRE(!plain.open(path, log_stores::file_mode::read, f));
        BOOST_REQUIRE(!snapshot_stores::read_part(plain, f, 0, 4U << 20U, bytes));
        return bytes;
    }

    snapshot_sample sample = make_sample(10, 7U << 19U, 1U << 18U);
    crash_disk disk;
    std::string calls;
    noting_files plain{crash_files{disk}, &calls};
    failure made = plain.make_directory("d");
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(two_pieces_are_in_flight_and_one_sync_follows, with_sample) {
    BOOST_TEST(!save(overlapping_files{plain}, "d/overlapped", true));
    BOOST_TEST(calls == "start0 start1 wait0 start2 wait1 sync ");
    BOOST_TEST(!save(plain, "d/plain", false));
    BOOST_TEST((bytes_of("d/overlapped") == bytes_of("d/plain")));
}

BOOST_FIXTURE_TEST_CASE(a_failed_piece_fails_the_draft_although_a_sync_would_succeed, with_sample) {
    BOOST_TEST((save(overlapping_files{plain, 0}, "d/failed", true).code == errc::store_io));
    BOOST_TEST(calls == "start0 start1 wait0 ");
}

BOOST_FIXTURE_TEST_CASE(files_that_cannot_overlap_sync_each_piece, with_sample) {
    BOOST_TEST(!save(plain, "d/plain", true));
    BOOST_TEST(calls == "sync sync sync sync ");
    calls.clear();
    BOOST_TEST(!save(overlapping_files{plain, {}, false}, "d/refused", true));
    BOOST_TEST(calls == "sync sync sync sync ");
}

BOOST_AUTO_TEST_SUITE_END()
