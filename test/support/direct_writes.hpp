// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DIRECT_WRITES_HPP
#define QUORATE_TEST_SUPPORT_DIRECT_WRITES_HPP

#include <boost/test/unit_test.hpp>
#include <support/temporary_directory.hpp>

#ifdef __linux__
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>
#include <array>
#endif

namespace wal_test {

/// A precondition of a test: the system has asynchronous I/O, and the file system of temporary
/// files overwrites a block without waiting. It asks the system, and not the code under test.
inline boost::test_tools::assertion_result has_direct_writes(boost::unit_test::test_unit_id) {
#ifdef __linux__
    unsigned long context = 0;
    if (::syscall(SYS_io_setup, 1L, &context) != 0) return false;
    ::syscall(SYS_io_destroy, context);
    temporary_directory const directory;
    int const file = ::open((directory.path() + "/f").c_str(), O_RDWR | O_CREAT | O_DIRECT, 0600);
    alignas(4096) static std::array<char, 4096> block{};
    ::iovec const all{block.data(), block.size()};
    bool taken = false;
    for (int i = 0; i < 5 && !taken; ++i)
        taken = ::pwritev2(file, &all, 1, 0, RWF_DSYNC) == 4096 &&
                ::pwritev2(file, &all, 1, 0, RWF_NOWAIT) == 4096;
    ::close(file);
    return taken;
#else
    return false;
#endif
}

}  // namespace wal_test

#endif
