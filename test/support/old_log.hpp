// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_OLD_LOG_HPP
#define QUORATE_TEST_SUPPORT_OLD_LOG_HPP

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <quorate/log_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <string>
#include <vector>

/// A log in format 1, in test/data/old_log: five segments of about 8 KiB, which the store of that
/// time has written in two runs. Entries were truncated in both. The node was killed, so no mark
/// stands behind the last batch.
namespace old_log {

inline std::vector<std::byte> bytes_of(std::filesystem::path const& path) {
    std::ifstream file{path, std::ios::binary};
    std::vector<char> const all{std::istreambuf_iterator<char>{file}, {}};
    auto const bytes = std::as_bytes(std::span{all});
    return {bytes.begin(), bytes.end()};
}

/// Puts it to the directory "d" of the disk, durably.
inline void put_on(quorate::testing::crash_disk& disk) {
    quorate::testing::crash_files files{disk};
    BOOST_REQUIRE(!files.make_directory("d"));
    for (auto const& one : std::filesystem::directory_iterator{QUORATE_TEST_DIR "/data/old_log"}) {
        quorate::testing::crash_files::file file;
        auto const path = "d/" + one.path().filename().string();
        BOOST_REQUIRE(!files.open(path, quorate::log_stores::file_mode::create, file));
        auto const all = bytes_of(one.path());
        quorate::bytes_view const part{all};
        BOOST_REQUIRE(!files.write(file, 0, {&part, 1}));
        BOOST_REQUIRE(!files.sync(file));
    }
    BOOST_REQUIRE(!files.sync_directory("d"));
    disk.changes = 0;
}

/// What was staged, with the last batch or without it.
inline quorate::testing::log_facts facts(bool with_last_batch = true) {
    using quorate::testing::make_run;
    quorate::testing::log_facts f;
    f.cluster = {7, 8};
    f.joined = {3};
    f.ballot = {{4}, {{2}, {5, 6}}};
    f.append(make_run(1, 1, 1, 60, quorate::entry_kind::configuration));
    f.append(make_run(1, 2, 3, 200));
    f.append(make_run(1, 5, 4, 900));
    f.truncate_after({6});
    f.append(make_run(2, 7, 5, 700));
    f.truncate_after({9});
    f.append(make_run(3, 10, 1, 50, quorate::entry_kind::configuration));
    f.append(make_run(3, 11, 6, 800));
    f.truncate_after({14});
    if (with_last_batch) f.append(make_run(4, 15, 2, 300));
    return f;
}

}  // namespace old_log

#endif
