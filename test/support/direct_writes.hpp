// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DIRECT_WRITES_HPP
#define QUORATE_TEST_SUPPORT_DIRECT_WRITES_HPP

#include <boost/test/unit_test.hpp>
#include <support/temporary_directory.hpp>

#ifdef __linux__
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>
#include <array>
#include <cstdint>
#endif

namespace wal_test {

/// Whether the system has the io_uring of Linux 5.12, and temporary files are on ext4, XFS or
/// Btrfs. It asks the system, and not the code under test.
inline bool system_has_direct_writes() {
#ifdef __linux__
    std::array<std::uint32_t, 30> parameters{};
    auto const ring = ::syscall(SYS_io_uring_setup, 32L, parameters.data());
    if (ring < 0) return false;
    ::close(static_cast<int>(ring));
    bool const has_native_workers = (parameters[5] & 1U << 9U) != 0;
    temporary_directory const directory;
    struct ::statfs found {};
    if (!has_native_workers || ::statfs(directory.path().c_str(), &found) != 0) return false;
    auto const type = static_cast<std::uint32_t>(found.f_type);
    return type == 0xEF53 || type == 0x58465342 || type == 0x9123683E;
#else
    return false;
#endif
}

/// The same as a precondition of a test.
inline boost::test_tools::assertion_result has_direct_writes(boost::unit_test::test_unit_id) {
    if (system_has_direct_writes()) return true;
    BOOST_TEST_MESSAGE("skipped: direct writes need io_uring, and TMPDIR on ext4, XFS or Btrfs");
    return false;
}

}  // namespace wal_test

#endif
