// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_ROCKS_FILES_HPP
#define QUORATE_EXAMPLE_KV_ROCKS_FILES_HPP

#include <cstddef>

/// How many files RocksDB may have open. Left alone, it keeps each file of a database open, however
/// many there are, and takes the descriptors that the log and the clients need.
namespace kv::rocks_files {

/// Tables of 64 MiB each. Beyond this number the least used are closed and opened again.
inline constexpr int of_one_state = 128;
/// A state is loaded beside the one that is in use. Each has a few files besides its tables.
#ifdef QUORATE_KV_ROCKSDB
inline constexpr std::size_t all = 2 * (of_one_state + 16);
#else
inline constexpr std::size_t all = 0;
#endif

}  // namespace kv::rocks_files

#endif
