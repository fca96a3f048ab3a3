// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_FOLDERS_HPP
#define QUORATE_EXAMPLE_SQLITE_FOLDERS_HPP

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <quorate/log_stores/posix_files.hpp>
#include <stdexcept>
#include <string>
#include <system_error>
#include <utility>

namespace sql {

/// A directory with a folder for each database. There are two while a snapshot is loaded, and the
/// one that was committed last counts. Any thread may use it.
struct place {
    /// Locks the directory, since the machine is made before the node has locked its own.
    explicit place(std::string const& path) : directory{std::filesystem::absolute(path)} {
        quorate::log_stores::posix_files files;
        auto bad = files.make_directory(directory);
        if (!bad) bad = files.lock(directory / "lock", lock);
        if (bad) throw std::runtime_error{bad.text};
    }

    std::filesystem::path directory;
    quorate::log_stores::posix_files::file lock;
    std::atomic<std::uint64_t> commits = 0;  ///< the number of the last commit in any folder
};

/// The folder of one database, shared by those who have it open.
struct folder {
    folder(std::shared_ptr<place> in, std::filesystem::path at)
        : parent{std::move(in)}, path{std::move(at)} {}
    /// Creates an empty one.
    explicit folder(std::shared_ptr<place> in) : parent{std::move(in)} {
        int number = 0;
        do path = parent->directory / std::to_string(++number);
        while (!std::filesystem::create_directory(path));
    }
    folder(folder const&) = delete;
    folder& operator=(folder const&) = delete;
    /// Removes it unless it counts. What remains after a crash is removed at the next start.
    ~folder() {
        std::error_code ignored;
        if (last_commit < parent->commits) std::filesystem::remove_all(path, ignored);
    }
    std::string file() const { return path / "data.db"; }

    std::shared_ptr<place> parent;
    std::filesystem::path path;
    std::uint64_t last_commit = 0;
};

}  // namespace sql

#endif
