// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_WAL_OPTIONS_HPP
#define QUORATE_LOG_STORES_WAL_OPTIONS_HPP

#include <cstdint>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/options_of.hpp>
#include <string>

namespace quorate::inline v1::log_stores {

/// The bounds of wal_options.
struct wal_limits {
    static constexpr std::uint64_t segment_bytes_min = 8192;
    static constexpr std::uint64_t segment_bytes_max = 1ULL << 40U;
};

/// What a `wal` is made with.
template <class Files>
struct wal_options {
    /// Must be named; made if it is missing and a store may be made. A relative path and symbolic
    /// links are resolved once, when the node or the store is constructed.
    std::string directory;
    /// A file of the log has about so many bytes, within wal_limits. Larger: fewer files;
    /// smaller: space is freed in finer steps.
    std::uint64_t segment_bytes = 16U << 20U;
    /// When the entries in memory take more bytes than this, durable ones are dropped, oldest
    /// first, and read from the disk when they are needed.
    std::uint64_t memory_bytes_max = 64U << 20U;
    Files files{};
    /// Where the system can (doc/configuration.md), a batch goes to the device through io_uring,
    /// past the cache. If the node has an executor for the disk, none of its threads waits for it.
    /// False: each batch is written through the cache and synced. In any case, that happens to a
    /// batch that exceeds 1 MiB, extends a file or starts one, or follows a sync of 10 ms or more.
    ///
    /// Once batches reach 64 KiB, the store keeps a buffer of 2 MiB, and asks for a huge page. With
    /// an executor for the disk, if even the fastest syncs take 0.5 ms, a batch of four or more
    /// memory pages (usually 16 KiB) starts while the previous one is in flight. That takes a
    /// second buffer and descriptor, and padding to whole pages adds at most about a quarter to the
    /// log. A host's shared log does not overlap its writes. If the system keeps refusing direct
    /// writes, the store tries again after 1,024 syncs.
    ///
    /// If a process is killed during or shortly after a direct write, its directory stays locked
    /// until the kernel has cleaned up, usually for some milliseconds. A restarting node therefore
    /// waits up to five seconds for the lock.
    bool direct_writes = true;
    /// Starts direct writes on the node's own thread instead of a worker thread of the kernel. That
    /// can be faster and is equally durable, but a frozen or stalled file system may then block
    /// the node.
    bool inline_writes = false;
};

template <class Files = system_files>
class wal;

}  // namespace quorate::inline v1::log_stores

namespace quorate::inline v1 {

template <class Files>
struct options_of<log_stores::wal<Files>> {
    using type = log_stores::wal_options<Files>;
};

}  // namespace quorate::inline v1

#endif
