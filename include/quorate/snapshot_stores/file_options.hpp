// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_FILE_OPTIONS_HPP
#define QUORATE_SNAPSHOT_STORES_FILE_OPTIONS_HPP

#include <optional>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/options_of.hpp>
#include <string>

namespace quorate::inline v1::snapshot_stores {

/// What `files` and `files_or_memory` are made with.
template <class Files>
struct file_options {
    /// Must be named; made if it is missing. A relative path and symbolic links are resolved once,
    /// when the node or the store is constructed.
    std::string directory;
    Files files{};
    /// The file policy that has written existing snapshots, if that differs from `files`. Opening
    /// the store converts those snapshots. Plain ones are converted without this option.
    std::optional<Files> former_files{};
};

template <class Files = log_stores::system_files>
class files;
template <class Files = log_stores::system_files>
class files_or_memory;
template <class Files>
class file_or_memory_source;

}  // namespace quorate::inline v1::snapshot_stores

namespace quorate::inline v1 {

template <class Files>
struct options_of<snapshot_stores::files_or_memory<Files>> {
    using type = snapshot_stores::file_options<Files>;
};
template <class Files>
struct source_of<snapshot_stores::files_or_memory<Files>> {
    using type = snapshot_stores::file_or_memory_source<Files>;
};

}  // namespace quorate::inline v1

#endif
