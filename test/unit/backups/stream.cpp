// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <fcntl.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <csignal>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <quorate/backups/stream.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <support/temporary_directory.hpp>

/// A backup that goes through a descriptor has the bytes of a backup file.
BOOST_AUTO_TEST_SUITE(backups_stream)

using namespace quorate;

namespace {

struct with_backup {
    with_backup() {
        auto sample = testing::make_sample(10, 250);
        sample.head.taken_at = 7;
        BOOST_REQUIRE(!store.open().second);
        BOOST_REQUIRE(!testing::save_sample(store, sample).second);
        BOOST_REQUIRE(!store.pin(store.list().back(), from));
    }
    std::string path(char const* name) const { return directory.path() + "/" + name; }
    failure send(std::string const& to) {
        int const out = ::open(to.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        auto f = backups::write(from, {out, "there"}, progress);
        ::close(out);
        return f;
    }
    /// What a reader of these bytes says.
    failure read(std::string const& bytes) {
        std::ofstream{path("piped"), std::ios::binary} << bytes;
        int const in = ::open(path("piped").c_str(), O_RDONLY | O_CLOEXEC);
        backups::stream s{{in, "pipe"}};
        auto f = s.open();
        if (!f) f = backups::read_all(s, progress);
        if (!f) BOOST_TEST((s.id() == from.id()));
        ::close(in);
        return f;
    }
    static std::string bytes_of(std::string const& path) {
        std::ifstream in{path, std::ios::binary};
        return {std::istreambuf_iterator<char>{in}, {}};
    }

    wal_test::temporary_directory directory;
    snapshot_stores::memory store;
    snapshot_stores::memory::source from;
    work_progress progress;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(it_has_the_bytes_of_a_file, with_backup) {
    BOOST_REQUIRE(!backups::write(from, path("file"), progress));
    BOOST_REQUIRE(!send(path("sent")));
    BOOST_TEST((bytes_of(path("file")) == bytes_of(path("sent"))));
    BOOST_TEST(!read(bytes_of(path("sent"))));
}

BOOST_FIXTURE_TEST_CASE(nothing_but_the_whole_counts, with_backup) {
    BOOST_REQUIRE(!send(path("sent")));
    auto const whole = bytes_of(path("sent"));
    for (std::size_t i = 0; i < whole.size(); ++i) {
        BOOST_TEST((read(whole.substr(0, i)).code == errc::store_corrupt), "cut at " << i);
        auto flipped = whole;
        flipped[i] = static_cast<char>(flipped[i] ^ 4);
        BOOST_TEST((read(flipped).code == errc::store_corrupt), "flipped at " << i);
    }
    BOOST_TEST((read(whole + "\n").code == errc::store_corrupt));
}

BOOST_FIXTURE_TEST_CASE(a_reader_that_ends_and_a_full_disk_are_failures, with_backup) {
    auto const before = std::signal(SIGPIPE, SIG_IGN);
    int ends[2]{};
    BOOST_REQUIRE(::pipe(ends) == 0);
    ::close(ends[0]);
    auto const bad = backups::write(from, {ends[1], "there"}, progress);
    ::close(ends[1]);
    std::signal(SIGPIPE, before);
    BOOST_TEST((bad.code == errc::store_io));
    BOOST_TEST(bad.text.find("closed the pipe too early") != std::string::npos, bad.text);
    BOOST_TEST((send("/dev/full").code == errc::store_full));
}

BOOST_AUTO_TEST_SUITE_END()
