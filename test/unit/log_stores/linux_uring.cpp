// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/linux_aio.hpp>
#include <quorate/log_stores/linux_uring.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/log_facts.hpp>
#include <support/direct_writes.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>

#ifdef __linux__
#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <csignal>

BOOST_TEST_DECORATOR(*boost::unit_test::precondition(wal_test::has_direct_writes))
BOOST_AUTO_TEST_SUITE(log_stores_linux_uring)

using namespace quorate;
using real_log = log_stores::wal<log_stores::posix_files>;

BOOST_AUTO_TEST_CASE(a_queue_has_one_write_in_flight_and_reports_its_error) {
    log_stores::posix::uring_queue queue;
    std::array<std::byte, 1> const one{};
    BOOST_TEST(!queue.submit(-1, 0, one, -1));  // it is not open
    BOOST_REQUIRE(queue.open());
    BOOST_TEST(!queue.reads_flags(-1));
    BOOST_TEST(queue.submit(-1, 0, one, -1));
    BOOST_TEST(!queue.submit(-1, 0, one, -1));
    BOOST_TEST(queue.collect() == -EBADF);
    BOOST_TEST(queue.collect() == -EINVAL);  // and it does not wait
}

// rule: lock-outlasts-writes
BOOST_AUTO_TEST_CASE(a_queue_keeps_the_lock_until_its_write_is_collected) {
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/lock";
    log_stores::posix_files::file lock;
    BOOST_REQUIRE(!log_stores::posix_files{}.lock(path, lock));
    log_stores::posix::uring_queue queue;
    BOOST_REQUIRE(queue.open(lock.descriptor()));
    BOOST_REQUIRE(queue.submit(-1, 0, {}, -1));
    lock = {};
    log_stores::posix_files::file const other{::open(path.c_str(), O_RDONLY | O_CLOEXEC), path};
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX | LOCK_NB) != 0);
    queue.collect();
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX) == 0);  // it would wait forever otherwise
}

// The kernel frees the ring, and with it the lock, only after the process has ended.
BOOST_AUTO_TEST_CASE(a_log_opens_right_after_its_process_was_killed) {
    wal_test::temporary_directory const directory;
    auto const child = ::fork();
    if (child == 0) {
        real_log log{{.directory = directory.path()}};
        if (log.open(wal_test::make_it).second) ::_exit(1);
        for (std::uint64_t i = 1; i <= 100; ++i) {
            log.append(testing::make_run(1, i, 1, 100));
            log.begin_sync();
            if (log.submit_sync(-1)) ::raise(SIGKILL);
            if (log.sync()) break;
            log.end_sync();
        }
        ::_exit(1);
    }
    int status = 0;
    BOOST_REQUIRE(::waitpid(child, &status, 0) == child);
    BOOST_REQUIRE(WIFSIGNALED(status));
    auto const bad = real_log{{.directory = directory.path()}}.open(wal_test::open_it).second;
    BOOST_TEST(!bad, bad.text);
}

// Reads bring the end of the log into the cache, and the next direct write must not leave it stale.
BOOST_AUTO_TEST_CASE(a_real_log_keeps_what_was_written_directly_between_reads_and_marks) {
    wal_test::temporary_directory const directory;
    real_log::options const options{.directory = directory.path(), .segment_bytes = 256U << 10U};
    log_stores::posix_files::file const signal{::eventfd(0, 0), "signal"};
    testing::log_facts written;
    int directly = 0;
    {
        real_log log{options};
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
        for (std::uint64_t i = 1; i <= 400; ++i) {
            auto const run = testing::make_run(1, i, 1, i * 37 % 2000);
            log.append(run);
            written.append(run);
            log.begin_sync();
            ::eventfd_t answers = 0;
            if (log.submit_sync(signal.descriptor())) {
                BOOST_REQUIRE(::eventfd_read(signal.descriptor(), &answers) == 0);
                BOOST_REQUIRE(answers == 1U);
            }
            if (answers == 1 && log.confirm_sync()) ++directly;
            else BOOST_REQUIRE(!log.sync());
            log.end_sync();
            entry_runs read;
            if (i % 20 == 0) BOOST_TEST((!log.read({i}, 1, 1, read) && read.size() == 1));
            if (i % 70 == 0) BOOST_TEST(!wal_test::sync(log));
        }
    }
    BOOST_TEST(directly > 100);
    real_log log{options};
    auto [found, bad] = log.open(wal_test::open_it);
    BOOST_TEST((testing::facts_of(log, found, bad) == written));
    BOOST_TEST(!bad, bad.text);
}

BOOST_AUTO_TEST_CASE(a_log_that_ends_under_a_write_opens_with_all_that_was_before_it) {
    wal_test::temporary_directory const directory;
    for (bool const is_closed : {true, false}) {
        std::uint64_t last = 0;
        {
            real_log log{{.directory = directory.path()}};
            last = log.open(wal_test::make_it).first.last.value;
            for (int tries = 0;; ++tries) {
                BOOST_REQUIRE(tries < 100);
                log.append(testing::make_run(1, ++last, 1, 100));
                log.begin_sync();
                if (log.submit_sync(-1)) break;
                BOOST_REQUIRE(!log.sync());
                log.end_sync();
            }
            if (is_closed) log.close();
        }
        real_log log{{.directory = directory.path()}};
        auto const [found, bad] = log.open(wal_test::open_it);
        BOOST_TEST(!bad, bad.text);
        BOOST_TEST(found.last.value + 1 >= last);
    }
}

BOOST_AUTO_TEST_SUITE_END()
#endif
