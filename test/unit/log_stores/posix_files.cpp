// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <dlfcn.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <iostream>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <utility>

namespace {
std::function<void()> before_next_flock;
}
/// In the place of the C library's own: what happens between two calls of the system is a test's.
extern "C" int flock(int descriptor, int operation) noexcept(noexcept(::flock(0, 0))) {
    if (auto const happens = std::exchange(before_next_flock, {})) happens();
    static auto* const real = reinterpret_cast<int (*)(int, int)>(::dlsym(RTLD_NEXT, "flock"));
    return real(descriptor, operation);
}

BOOST_AUTO_TEST_SUITE(log_stores_posix_files)

using namespace quorate;
using log_stores::file_mode;
using log_stores::posix_files;
using namespace wal_test;

namespace {

unsigned mode_of(std::string const& path) {
    struct ::stat s {};
    BOOST_REQUIRE(::stat(path.c_str(), &s) == 0);
    return s.st_mode & 07777U;
}

/// As long as it lives, this process can open so many files more, and then none.
class few_descriptors {
public:
    explicit few_descriptors(int spare) {
        BOOST_REQUIRE(::getrlimit(RLIMIT_NOFILE, &before_) == 0);
        auto const next = ::dup(0);
        ::close(next);
        auto few = before_;
        few.rlim_cur = static_cast<::rlim_t>(next + spare);
        BOOST_REQUIRE(::setrlimit(RLIMIT_NOFILE, &few) == 0);
    }
    few_descriptors(few_descriptors const&) = delete;
    few_descriptors& operator=(few_descriptors const&) = delete;
    ~few_descriptors() { ::setrlimit(RLIMIT_NOFILE, &before_); }

private:
    ::rlimit before_{};
};

}  // namespace

BOOST_AUTO_TEST_CASE(what_it_makes_is_for_its_own_user_alone) {
    temporary_directory dir;
    posix_files files;
    posix_files::file lock;
    posix_files::file segment;
    auto const store = dir.path() + "/nodes/one";
    auto const umask_before = ::umask(0);
    BOOST_TEST(!files.make_directory(store));
    BOOST_TEST(!files.lock(store + "/lock", lock));
    BOOST_TEST(!files.open(store + "/segment", file_mode::create, segment));
    ::umask(umask_before);
    BOOST_TEST(mode_of(dir.path() + "/nodes") == 0700U);
    BOOST_TEST(mode_of(store) == 0700U);
    BOOST_TEST(mode_of(store + "/lock") == 0600U);
    BOOST_TEST(mode_of(store + "/segment") == 0600U);
}

// To open the pipe would wait for somebody who writes to it, so this test would hang.
BOOST_AUTO_TEST_CASE(what_is_no_regular_file_is_refused_by_name_at_once) {
    temporary_directory dir;
    posix_files files;
    auto const file = dir.path() + "/file";
    posix_files::file made;
    BOOST_REQUIRE(!files.open(file, file_mode::create, made));
    std::filesystem::create_directory(dir.path() + "/directory");
    std::filesystem::create_symlink(file, dir.path() + "/link");
    BOOST_REQUIRE(::mkfifo((dir.path() + "/pipe").c_str(), 0600) == 0);
    for (auto const* name : {"/directory", "/link", "/pipe"}) {
        auto const path = dir.path() + name;
        posix_files::file f;
        for (auto const& bad : {files.open(path, file_mode::read, f), files.lock(path, f)}) {
            BOOST_TEST_INFO(bad.text);
            BOOST_TEST((bad.code == errc::store_io));
            BOOST_TEST(bad.text.starts_with(path + ": "));
        }
        BOOST_TEST(f.descriptor() < 0);
    }
    BOOST_TEST(std::filesystem::is_empty(file));
}

// A backup removes its lock file at the end. Another process may have opened it before, and would
// hold the lock of a file that has no name any more.
BOOST_AUTO_TEST_CASE(the_lock_of_a_file_that_was_removed_meanwhile_holds_others_off) {
    temporary_directory dir;
    posix_files files;
    auto const path = dir.path() + "/lock";
    posix_files::file first;
    posix_files::file second;
    posix_files::file third;
    BOOST_REQUIRE(!files.lock(path, first));
    before_next_flock = [&] {
        BOOST_TEST(!files.remove(path));
        first = {};
    };
    BOOST_REQUIRE(!files.lock(path, second));
    BOOST_TEST((files.lock(path, third).code == errc::store_locked));
}

namespace {

/// A log with three runs to sync, which need two new segments.
struct log_to_sync {
    temporary_directory dir;
    log_stores::wal<posix_files> log{{.directory = dir.path(), .segment_bytes = 1U << 20U}};

    log_to_sync() {
        BOOST_REQUIRE(!log.open(make_it).second);
        for (std::uint64_t i = 1; i <= 3; ++i)
            log.append(quorate::testing::make_run(1, i, 1, 1U << 20U));
        log.begin_sync();
    }
};

}  // namespace

// A new segment needs two descriptors, one after the other: for its file and for its directory. The
// sync of three runs needs two new segments, so it stops in its middle.
// (rule: shortage-is-no-damage)
BOOST_AUTO_TEST_CASE(a_log_without_descriptors_goes_on_when_there_are_some) {
    for (int const spare : {0, 1}) {
        log_to_sync three;
        auto& [dir, log] = three;
        entry_runs out;
        {
            few_descriptors const few{spare};
            for (int tries = 0; tries < 3; ++tries) {
                auto const bad = log.sync();
                BOOST_TEST_INFO(bad.text);
                BOOST_TEST((bad.code == errc::store_shortage));
                BOOST_TEST(bad.text.starts_with(dir.path()));
            }
        }
        BOOST_TEST(!log.sync());
        log.end_sync();
        {
            few_descriptors const none{0};
            BOOST_TEST((log.read({1}, 3, 4U << 20U, out).code == errc::store_shortage));
        }
        BOOST_TEST(!log.read({1}, 3, 4U << 20U, out));
        log.close();
        auto const [found, bad] = log.open(make_it);
        BOOST_TEST(!bad);
        BOOST_TEST(found.last.value == 3U);
        BOOST_TEST(found.note == "");
    }
}

BOOST_AUTO_TEST_CASE(a_log_that_is_closed_while_it_lacks_descriptors_opens_again) {
    log_to_sync three;
    auto& [dir, log] = three;
    {
        few_descriptors const few{1};
        BOOST_TEST((log.sync().code == errc::store_shortage));
        log.close();
        BOOST_TEST((log.open(make_it).second.code == errc::store_shortage));
    }
    auto const [found, bad] = log.open(make_it);
    BOOST_TEST(!bad);
    BOOST_TEST(found.last.value <= 3U);
}

using posix_wal = log_stores::wal<posix_files>;

BOOST_AUTO_TEST_CASE(a_directory_held_by_a_second_process_is_locked) {
    temporary_directory dir;
    int ready[2];
    int done[2];
    BOOST_REQUIRE(::pipe(ready) == 0);
    BOOST_REQUIRE(::pipe(done) == 0);
    auto const child = ::fork();
    char byte = 'x';
    if (child == 0) {
        posix_wal s{{.directory = dir.path() + "/store"}};
        auto const ok = !s.open(make_it).second;
        static_cast<void>(::write(ready[1], ok ? "1" : "0", 1) + ::read(done[0], &byte, 1));
        ::_exit(0);
    }
    BOOST_REQUIRE(::read(ready[0], &byte, 1) == 1);
    BOOST_TEST(byte == '1');
    posix_wal s{{.directory = dir.path() + "/store"}};
    auto const f = s.open(open_it).second;
    BOOST_TEST(says(f, errc::store_locked, "process " + std::to_string(child)));
    BOOST_TEST(says(f, errc::store_locked, dir.path() + "/store/lock"));
    BOOST_TEST(::write(done[1], &byte, 1) == 1);
    ::waitpid(child, nullptr, 0);
    BOOST_TEST(!s.open(open_it).second);
    posix_wal twin{{.directory = dir.path() + "/store"}};
    BOOST_TEST(says(twin.open(open_it).second, errc::store_locked,
                    "process " + std::to_string(::getpid())));
    for (int fd : {ready[0], ready[1], done[0], done[1]}) ::close(fd);
}

BOOST_AUTO_TEST_CASE(a_directory_that_may_not_be_made_is_named) {
    temporary_directory dir;
    if (::geteuid() == 0) {
        // Root may write anywhere but where the system itself refuses it.
        posix_wal refused{{.directory = "/proc/quorate/store"}};
        BOOST_TEST(says(refused.open(make_it).second, errc::store_io,
                        "/proc/quorate: cannot create the directory"));
        return;
    }
    std::filesystem::permissions(
        dir.path(), std::filesystem::perms::owner_read | std::filesystem::perms::owner_exec);
    posix_wal refused{{.directory = dir.path() + "/store"}};
    BOOST_TEST(says(refused.open(make_it).second, errc::store_io,
                    "cannot create the directory: Permission denied"));
    std::filesystem::permissions(dir.path(), std::filesystem::perms::owner_all);
}

#ifdef __linux__  // elsewhere it takes more than a call to have a small disk
BOOST_AUTO_TEST_CASE(a_full_disk_is_store_full_and_final) {
    temporary_directory dir;
    if (::mount("tmpfs", dir.path().c_str(), "tmpfs", 0, "size=256k") != 0) {
        std::cout
            << "skipped: no permission to mount a tmpfs: a_full_disk_is_store_full_and_final\n";
        return;
    }
    for (std::uint64_t const segment_bytes : {65536U, 1U << 20U}) {
        auto const store = dir.path() + "/" + std::to_string(segment_bytes);
        posix_wal s{{.directory = store, .segment_bytes = segment_bytes}};
        BOOST_TEST(!s.open(make_it).second);
        failure f;
        std::uint64_t written = 0;
        while (!f && written < 1000) {
            s.append(quorate::testing::make_run(1, written + 1, 1, 4000));
            s.begin_sync();
            f = s.sync();
            if (f) break;
            s.end_sync();
            ++written;
        }
        BOOST_TEST(says(f, errc::store_full, store));
        BOOST_TEST(std::filesystem::exists(f.text.substr(0, f.text.find(": "))), f.text);
        BOOST_TEST(written > 5U);
        BOOST_TEST((s.sync() == f));
        std::filesystem::remove_all(store);
    }
    ::umount(dir.path().c_str());
}
#endif

BOOST_AUTO_TEST_SUITE_END()
