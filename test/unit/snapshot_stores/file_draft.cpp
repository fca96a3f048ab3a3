// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <support/temporary_directory.hpp>

#ifdef __linux__

BOOST_AUTO_TEST_SUITE(snapshot_stores_file_draft)

namespace {

using quorate::errc;
using quorate::failure;

constexpr std::uint32_t mib = 1U << 20U;

struct calls {
    int syncs = 0;
    std::uint64_t written_back = 0;  ///< bytes from the start of the file
    std::uint64_t fails_at = ~std::uint64_t{0};
};

struct watched_files : quorate::log_stores::system_files {
    failure sync(file& f) {
        ++seen->syncs;
        return posix_files::sync(f);
    }
    static bool can_write_back(file const& /*f*/) { return true; }
    failure sync_range(file& f, std::uint64_t offset, std::size_t size) {
        BOOST_TEST(offset == seen->written_back);
        BOOST_TEST(size <= mib);
        if (offset == seen->fails_at) return {errc::store_io, "the device has failed"};
        seen->written_back += size;
        return posix_files::sync_range(f, offset, size);
    }

    calls* seen = nullptr;
};

struct fixture {
    using store_type = quorate::snapshot_stores::files<watched_files>;

    fixture() {
        BOOST_REQUIRE(!store.open().second);
        BOOST_REQUIRE(!store.begin(sample.head, draft));
    }
    void write_all() { BOOST_REQUIRE(!write_chunks(draft, sample, sample.chunks())); }

    wal_test::temporary_directory directory;
    calls seen;
    quorate::work_progress progress;
    store_type store{{directory.path() + "/snapshots", {{}, &seen}}};
    store_type::draft draft;
    quorate::testing::snapshot_sample sample = quorate::testing::make_sample(10, 4ULL * mib, mib);
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_draft_syncs_each_mebibyte, fixture) {
    write_all();
    BOOST_TEST(seen.syncs == 4);
}

BOOST_FIXTURE_TEST_CASE(postponed_syncs_write_back_in_pieces_and_then_sync, fixture) {
    draft.postpone_syncs();
    write_all();
    BOOST_TEST(seen.syncs == 0);
    BOOST_TEST(seen.written_back == 0U);

    BOOST_TEST(!draft.write_back(progress));
    BOOST_TEST(seen.written_back == 3 * mib);
    BOOST_TEST(progress.bytes == 3U);
    BOOST_TEST(!store.finish(draft).second);
    BOOST_TEST(seen.syncs == 1);
    BOOST_TEST(compare(store, sample) == "");
}

BOOST_FIXTURE_TEST_CASE(only_so_many_bytes_are_postponed, fixture) {
    draft.postpone_syncs(3ULL * mib);
    write_all();
    BOOST_TEST(seen.written_back == 2 * mib);  // of 4 MiB and the chunks' heads
    BOOST_TEST(!draft.write_back(progress));
    BOOST_TEST(!store.finish(draft).second);
    BOOST_TEST(compare(store, sample) == "");
}

// The kernel reports the error only once, so the sync would succeed.
BOOST_FIXTURE_TEST_CASE(a_failed_write_back_leaves_no_snapshot, fixture) {
    seen.fails_at = mib;
    draft.postpone_syncs();
    write_all();
    BOOST_TEST((draft.write_back(progress).code == errc::store_io));
    BOOST_TEST((store.finish(draft).second.code == errc::store_io));
    BOOST_TEST(store.list().empty());
}

BOOST_FIXTURE_TEST_CASE(a_stop_does_not_wait_for_the_write_back, fixture) {
    draft.postpone_syncs();
    write_all();
    progress.must_end = true;
    BOOST_TEST((draft.write_back(progress).code == errc::not_running));
    BOOST_TEST(seen.written_back == 0U);
}

BOOST_AUTO_TEST_SUITE_END()

#endif
