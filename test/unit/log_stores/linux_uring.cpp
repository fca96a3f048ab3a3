// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/linux_uring.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <support/direct_writes.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>

#ifdef __linux__
#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <support/uring_tap.hpp>
#include <thread>
#include <vector>

BOOST_TEST_DECORATOR(*boost::unit_test::precondition(wal_test::has_direct_writes))
BOOST_AUTO_TEST_SUITE(log_stores_linux_uring)

using namespace quorate;
using real_log = log_stores::wal<log_stores::posix_files>;
using owned_file = log_stores::posix_files::file;

namespace {

/// A descriptor of this process whose name ends like this, and that has these flags.
int descriptor_of(std::string_view ending, int flags = 0) {
    for (auto const& link : std::filesystem::directory_iterator{"/proc/self/fd"}) {
        int const descriptor = std::stoi(link.path().filename().string());
        if (std::filesystem::read_symlink(link.path()).string().ends_with(ending) &&
            (::fcntl(descriptor, F_GETFL) & flags) == flags)
            return descriptor;
    }
    BOOST_FAIL("no descriptor of " << ending);
    return -1;
}

/// Closes what a descriptor refers to, and keeps its number in use.
void disable(int descriptor) {
    owned_file const null{::open("/dev/null", O_RDONLY | O_CLOEXEC), {}};
    BOOST_REQUIRE(::dup3(null.descriptor(), descriptor, O_CLOEXEC) == descriptor);
}

/// A real log whose last sync was a direct write.
struct direct_log {
    explicit direct_log(bool inline_writes = false)
        : log{{.directory = path, .inline_writes = inline_writes}} {
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
        for (bool is_direct = false; !is_direct || last < 2; log.end_sync()) {
            BOOST_REQUIRE(last < 100U);
            is_direct = submit() && log.confirm_sync();
            if (!is_direct) BOOST_REQUIRE(!log.sync());
        }
    }
    bool submit() {
        log.append(testing::make_run(1, ++last, 1, 100));
        log.begin_sync();
        return log.submit_sync(signal.descriptor());
    }

    wal_test::temporary_directory directory;
    std::string path = directory.path() + "/log";
    owned_file signal{::eventfd(0, EFD_CLOEXEC), "signal"};
    real_log log;
    std::uint64_t last = 0;
};

/// Since Linux 6.6, a file in memory takes direct writes.
boost::test_tools::assertion_result has_direct_tmpfs(boost::unit_test::test_unit_id) {
    constexpr std::uint32_t tmpfs = 0x01021994;
    owned_file const file{::open("/dev/shm", O_TMPFILE | O_WRONLY | O_DIRECT | O_CLOEXEC, 0600),
                          {}};
    struct ::statfs found {};
    if (::fstatfs(file.descriptor(), &found) == 0 && found.f_type == tmpfs) return true;
    BOOST_TEST_MESSAGE("skipped: /dev/shm is no tmpfs that accepts O_DIRECT");
    return false;
}

}  // namespace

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

// (rule: lock-outlasts-writes)
BOOST_AUTO_TEST_CASE(a_queue_keeps_the_lock_until_its_write_is_collected) {
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/lock";
    log_stores::posix_files::file lock;
    BOOST_REQUIRE(!log_stores::posix_files{}.lock(path, lock));
    log_stores::posix::uring_queue queue;
    BOOST_REQUIRE(queue.open(lock.descriptor()));
    BOOST_REQUIRE(queue.submit(-1, 0, {}, -1));
    auto const child = ::fork();  // it must take neither the write nor the lock
    if (child == 0) {
        queue.close();
        ::_exit(0);
    }
    BOOST_REQUIRE(::waitpid(child, nullptr, 0) == child);
    disable(lock.descriptor());  // as the end of the process would
    log_stores::posix_files::file const other{::open(path.c_str(), O_RDONLY | O_CLOEXEC), path};
    queue.release_lock();
    BOOST_REQUIRE(::flock(other.descriptor(), LOCK_EX | LOCK_NB) != 0);
    queue.collect();
    queue.release_lock();
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX) == 0);  // it would wait forever otherwise
}

// (rule: lock-outlasts-writes)
BOOST_FIXTURE_TEST_CASE(the_lock_of_a_log_outlasts_its_descriptor_during_a_write, direct_log) {
    BOOST_REQUIRE(submit());
    disable(descriptor_of("/log/lock"));  // as the end of the process would
    owned_file const other{::open((path + "/lock").c_str(), O_RDONLY | O_CLOEXEC), {}};
    BOOST_REQUIRE(other.descriptor() >= 0);
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX | LOCK_NB) != 0);
}

// Otherwise each restart after a kill would wait for the kernel to free the ring.
BOOST_FIXTURE_TEST_CASE(the_ring_of_an_idle_log_does_not_hold_the_lock, direct_log) {
    BOOST_REQUIRE(!wal_test::sync(log));  // the mark
    disable(descriptor_of("/log/lock"));
    owned_file lock;
    auto const bad = log_stores::posix_files{}.lock(path + "/lock", lock);
    BOOST_TEST(!bad, bad.text);
}

// (rule: lock-outlasts-writes)
BOOST_FIXTURE_TEST_CASE(the_ring_holds_the_lock_again_after_a_pause, direct_log) {
    BOOST_REQUIRE(!wal_test::sync(log));
    for (; !submit(); log.end_sync()) BOOST_REQUIRE(last < 100U && !log.sync());
    disable(descriptor_of("/log/lock"));
    owned_file const other{::open((path + "/lock").c_str(), O_RDONLY | O_CLOEXEC), {}};
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX | LOCK_NB) != 0);
}

// (rule: lock-outlasts-writes)
BOOST_AUTO_TEST_CASE(a_lock_whose_process_has_ended_is_waited_for) {
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/lock";
    auto const ended = ::fork();
    if (ended == 0) ::_exit(0);
    BOOST_REQUIRE(::waitpid(ended, nullptr, 0) == ended);
    std::ofstream{path} << ended;
    owned_file const held{::open(path.c_str(), O_RDONLY | O_CLOEXEC), path};
    BOOST_REQUIRE(::flock(held.descriptor(), LOCK_EX) == 0);

    // A process that finds the lock taken reads the file, to learn who has it.
    owned_file const events{::inotify_init1(IN_CLOEXEC), {}};
    BOOST_REQUIRE(::inotify_add_watch(events.descriptor(), path.c_str(), IN_ACCESS) >= 0);
    std::thread release{[&] {
        ::inotify_event event{};
        if (::read(events.descriptor(), &event, sizeof event) > 0)
            ::flock(held.descriptor(), LOCK_UN);
    }};
    owned_file lock;
    auto const bad = log_stores::posix_files{}.lock(path, lock);
    std::ifstream{path}.get();  // ends the thread in any case
    release.join();
    BOOST_TEST(!bad, bad.text);
}

// (rule: durability-is-proven)
BOOST_FIXTURE_TEST_CASE(both_the_descriptor_and_the_write_ask_for_a_sync, direct_log) {
    BOOST_TEST((::fcntl(descriptor_of(".wal", O_DIRECT), F_GETFL) & O_DSYNC) != 0);
    int const ring = descriptor_of("[io_uring]");
    uring_tap::note_ring(ring);
    auto const* const request = uring_tap::request_of(ring);
    BOOST_REQUIRE(request != nullptr);
    BOOST_TEST((request->rw_flags & RWF_DSYNC) != 0);
    // Without a worker of the kernel, a frozen file system would block the node's thread.
    BOOST_TEST((request->flags & IOSQE_ASYNC) != 0);
}

// (rule: durability-is-proven; rule: lock-outlasts-writes)
BOOST_AUTO_TEST_CASE(an_inline_write_has_no_worker_but_is_synced_and_signalled_under_the_lock) {
    direct_log const inline_log{true};
    int const ring = descriptor_of("[io_uring]");
    uring_tap::note_ring(ring);
    auto const* const request = uring_tap::request_of(ring);
    BOOST_REQUIRE(request != nullptr);
    BOOST_TEST((request->flags & IOSQE_ASYNC) == 0);
    BOOST_TEST((request->rw_flags & RWF_DSYNC) != 0);
    ::pollfd ready{inline_log.signal.descriptor(), POLLIN, 0};
    BOOST_TEST(::poll(&ready, 1, 60'000) == 1);
    disable(descriptor_of("/log/lock"));
    owned_file const other{::open((inline_log.path + "/lock").c_str(), O_RDONLY | O_CLOEXEC), {}};
    BOOST_REQUIRE(other.descriptor() >= 0);
    BOOST_TEST(::flock(other.descriptor(), LOCK_EX | LOCK_NB) != 0);
}

// Linux reports a failed writeback once for each opening of a file (rule: confirmed-or-synced).
BOOST_AUTO_TEST_CASE(two_writers_of_a_file_share_no_opening) {
    wal_test::temporary_directory const directory;
    log_stores::posix_files files;
    log_stores::posix_files::direct_writer first{files};
    log_stores::posix_files::direct_writer second{files};
    owned_file file;
    BOOST_REQUIRE(!files.open(directory.path() + "/both", log_stores::file_mode::create, file));
    BOOST_REQUIRE(first.prepare(file));
    int const opened = descriptor_of("/both", O_DIRECT);
    BOOST_REQUIRE(first.prepare(file) && second.prepare(file));
    disable(opened);
    BOOST_TEST(descriptor_of("/both", O_DIRECT | O_DSYNC) != opened);
}

// (rule: durability-is-proven)
BOOST_AUTO_TEST_CASE(no_direct_write_is_prepared_unless_the_probe_succeeds) {
    wal_test::temporary_directory const directory;
    log_stores::posix_files files;
    log_stores::posix_files::direct_writer writer{files};
    owned_file removed;
    owned_file file;
    BOOST_REQUIRE(!files.open(directory.path() + "/a", log_stores::file_mode::create, removed));
    BOOST_REQUIRE(!files.open(directory.path() + "/b", log_stores::file_mode::create, file));
    BOOST_REQUIRE(!files.remove(removed.path()));
    BOOST_REQUIRE(!writer.prepare(removed));  // opens the ring, and fails before the probe
    disable(descriptor_of("[io_uring]"));
    BOOST_TEST(!writer.prepare(file));
    writer.close();
    BOOST_TEST(writer.prepare(file));
}

// (rule: durability-is-proven)
BOOST_AUTO_TEST_CASE(no_direct_write_is_prepared_on_an_unknown_file_system,
                     *boost::unit_test::precondition(has_direct_tmpfs)) {
    std::string path = "/dev/shm/quorate-XXXXXX";
    int const descriptor = ::mkostemp(path.data(), O_CLOEXEC);
    BOOST_REQUIRE(descriptor >= 0);
    owned_file file{descriptor, path};
    bool const is_prepared = log_stores::posix_files::direct_writer{{}}.prepare(file);
    std::filesystem::remove(path);
    BOOST_TEST(!is_prepared);
}

BOOST_FIXTURE_TEST_CASE(a_write_has_not_ended_while_its_device_holds_it, direct_log) {
    std::array<int, 2> ends{};
    BOOST_REQUIRE(::pipe2(ends.data(), O_CLOEXEC) == 0);
    owned_file const out{ends[0], {}};
    owned_file const in{ends[1], {}};
    std::vector<char> filler(static_cast<std::size_t>(::fcntl(ends[1], F_GETPIPE_SZ)));
    BOOST_REQUIRE(::write(ends[1], filler.data(), filler.size()) == std::ssize(filler));
    BOOST_REQUIRE(::dup3(ends[1], descriptor_of(".wal", O_DIRECT), O_CLOEXEC) >= 0);
    BOOST_REQUIRE(submit());  // to the full pipe
    BOOST_TEST(!log.has_sync_ended());
    BOOST_REQUIRE(::read(ends[0], filler.data(), filler.size()) > 0);
    BOOST_TEST(log.confirm_sync());
    BOOST_TEST(log.has_sync_ended());
}

// The snapshot that the new base relies on was written at the old path (rule: directory-is-fixed).
BOOST_FIXTURE_TEST_CASE(a_log_that_was_moved_is_not_compacted_by_a_direct_write, direct_log) {
    std::filesystem::rename(path, path + ".old");
    log.compact_to(testing::make_base({{1}, {last}}));
    log.begin_sync();
    BOOST_REQUIRE(!log.submit_sync(signal.descriptor()));
    BOOST_TEST(wal_test::says(log.sync(), errc::store_io, "the log was moved or removed"));
}

// Through the cache, it would first read the last page from the disk.
BOOST_FIXTURE_TEST_CASE(a_compaction_is_written_directly_after_the_check, direct_log) {
    auto const base = last;
    ::eventfd_t signals = 0;
    BOOST_REQUIRE(::eventfd_read(signal.descriptor(), &signals) == 0);
    log.compact_to(testing::make_base({{1}, {base}}));
    BOOST_REQUIRE(!submit());
    BOOST_REQUIRE(!log.sync());
    BOOST_TEST((log.last_sync_path() == log_stores::sync_path::direct));
    log.end_sync();
    // A signal would make a node believe that its next write has ended.
    ::pollfd ready{signal.descriptor(), POLLIN, 0};
    BOOST_TEST(::poll(&ready, 1, 0) == 0);
    BOOST_REQUIRE(submit());
    BOOST_TEST(::eventfd_read(signal.descriptor(), &signals) == 0);  // it waits for the signal
    BOOST_REQUIRE(log.confirm_sync());
    log.end_sync();
    log.close();
    auto const [found, bad] = real_log{{.directory = path}}.open(wal_test::open_it);
    BOOST_TEST(!bad, bad.text);
    BOOST_TEST(found.base.index.value == base);
    BOOST_TEST(found.last.value == last);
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

// Large batches also move to a huge page (rule: overlapping-writes-share-no-block).
BOOST_AUTO_TEST_CASE(a_real_log_keeps_what_overlapping_writes_have_written) {
    wal_test::temporary_directory const directory;
    real_log::options const options{.directory = directory.path(), .segment_bytes = 2U << 20U};
    testing::log_facts written;
    int overlaps = 0;
    {
        real_log log{options};
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
        auto const append = [&] {
            auto const i = written.last().value + 1;
            auto const run = testing::make_run(1, i, 1, 17'000 + i * 7919 % 70'000);
            log.append(run);
            written.append(run);
        };
        for (int i = 1; i <= 200; ++i) {
            if (!log.staged()) append();
            log.begin_sync();
            bool const is_submitted = log.submit_sync(-1);
            append();
            if (is_submitted && log.submit_next_sync(-1)) ++overlaps;
            if (!is_submitted || !log.confirm_sync()) BOOST_REQUIRE(!log.sync());
            log.end_sync();
            if (i % 20 != 0) continue;
            auto const base = testing::make_base({{1}, written.last() - 10});  // frees a file
            log.compact_to(base);
            written.compact_to(base);
        }
        while (log.staged()) BOOST_REQUIRE(!wal_test::sync(log));
    }
    BOOST_TEST(overlaps > 30);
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
