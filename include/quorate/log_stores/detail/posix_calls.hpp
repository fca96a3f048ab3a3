// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_POSIX_CALLS_HPP
#define QUORATE_LOG_STORES_DETAIL_POSIX_CALLS_HPP

#include <fcntl.h>
#include <unistd.h>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#ifdef __linux__
#include <sys/vfs.h>
#endif

/// The calls of POSIX that do less on macOS than their names say. These give -1 and set errno as
/// those do.
namespace quorate::inline v1::log_stores::posix {

/// What is read or written in one call. Of 2 GiB, Linux takes a part, and macOS nothing.
inline constexpr std::size_t call_bytes_max = std::size_t{1} << 30U;

#ifdef __APPLE__
/// Makes a file or a directory durable. Apple's fsync leaves the bytes in the cache of the disk.
/// The call that empties it is refused for what has none, such as a volume on a network or a pipe.
inline int sync_all(int descriptor) {
    int result = 0;
    do result = ::fcntl(descriptor, F_FULLFSYNC, 0);
    while (result < 0 && errno == EINTR);
    if (result >= 0) return 0;
    // After any other error, fsync could succeed although bytes are lost (Z11).
    bool const refused = errno == ENOTSUP || errno == ENOTTY || errno == EINVAL || errno == EBADF;
    return refused ? ::fsync(descriptor) : -1;
}
inline int sync_data(int descriptor) { return sync_all(descriptor); }

/// Where the next data is. Inside of data, Apple's SEEK_DATA gives the place behind the next hole,
/// so everything counts as data.
inline ::off_t seek_data(int, ::off_t offset) { return offset; }
#else
inline int sync_all(int descriptor) { return ::fsync(descriptor); }
inline int sync_data(int descriptor) { return ::fdatasync(descriptor); }
inline ::off_t seek_data(int descriptor, ::off_t offset) {
    return ::lseek(descriptor, offset, SEEK_DATA);
}
#endif

#ifdef __linux__
/// Whether this `f_type` of statfs is that of a file system whose ways to sync are all reliable.
constexpr bool is_local_disk(std::uint32_t type) {
    constexpr std::uint32_t ext4 = 0xEF53;
    constexpr std::uint32_t xfs = 0x58465342;
    constexpr std::uint32_t btrfs = 0x9123683E;
    return type == ext4 || type == xfs || type == btrfs;
}
inline bool is_on_local_disk(int descriptor) {
    struct ::statfs found {};
    return ::fstatfs(descriptor, &found) == 0 &&
           is_local_disk(static_cast<std::uint32_t>(found.f_type));
}
#endif

/// Only a hint. It does not wait for the writes, so their errors are left for the next sync.
inline void start_writeback([[maybe_unused]] int descriptor) {
#ifdef SYNC_FILE_RANGE_WRITE
    ::sync_file_range(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE);
#endif
}

}  // namespace quorate::inline v1::log_stores::posix

#endif
