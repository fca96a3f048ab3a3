// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/backups/stream.hpp>
#include <quorate/log_stores/detail/windows_pipe.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <thread>

BOOST_AUTO_TEST_SUITE(platforms_windows_pipe)

using namespace quorate;
using log_stores::windows_pipe;

namespace {

struct with_backup {
    with_backup() {
        BOOST_REQUIRE(::CreatePipe(&out, &in, nullptr, 0));
        BOOST_REQUIRE(!store.open().second);
        BOOST_REQUIRE(!testing::save_sample(store, testing::make_sample(100, 2500)).second);
        BOOST_REQUIRE(!store.pin(store.list().back(), from));
    }
    ~with_backup() {
        for (auto* const end : {in, out})
            if (end) ::CloseHandle(end);
    }
    void close(::HANDLE& end) { ::CloseHandle(std::exchange(end, nullptr)); }

    ::HANDLE in = nullptr;   ///< where the writer writes
    ::HANDLE out = nullptr;  ///< where the reader reads
    snapshot_stores::memory store;
    snapshot_stores::memory::source from;
    work_progress progress;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_backup_goes_through_a_pipe, with_backup) {
    failure sent;
    std::thread writer{[&] {
        work_progress writes;
        sent = backups::write(from, windows_pipe{in, "there"}, writes);
        close(in);
    }};
    backups::stream s{{out, "pipe"}};
    auto f = s.open();
    if (!f) f = backups::read_all(s, progress);
    close(out);
    writer.join();
    BOOST_TEST(!sent, sent.text);
    BOOST_TEST(!f, f.text);
    BOOST_TEST((s.id() == from.id()));
}

BOOST_FIXTURE_TEST_CASE(a_reader_that_ends_is_a_failure, with_backup) {
    close(out);
    auto const bad = backups::write(from, windows_pipe{in, "there"}, progress);
    BOOST_TEST((bad.code == errc::store_io));
    BOOST_TEST(bad.text == "there: the reader closed the pipe too early");
}

BOOST_AUTO_TEST_SUITE_END()
