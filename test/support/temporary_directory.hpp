// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_TEMPORARY_DIRECTORY_HPP
#define QUORATE_TEST_SUPPORT_TEMPORARY_DIRECTORY_HPP

#include <filesystem>
#include <random>
#include <string>
#include <system_error>

namespace wal_test {

inline constexpr bool is_windows = std::filesystem::path::preferred_separator == '\\';

/// A parent for directories in which syncs cost nothing, if the system has one.
inline std::filesystem::path memory_directory() {
    return std::filesystem::exists("/dev/shm") ? "/dev/shm"
                                               : std::filesystem::temp_directory_path();
}

/// A new directory on a real disk, gone with this object.
class temporary_directory {
public:
    temporary_directory() : temporary_directory{std::filesystem::temp_directory_path()} {}
    explicit temporary_directory(std::filesystem::path const& parent) {
        std::random_device random;
        do path_ = (parent / ("quorate-" + std::to_string(random()))).string();
        while (!std::filesystem::create_directory(path_));
    }
    temporary_directory(temporary_directory const&) = delete;
    temporary_directory& operator=(temporary_directory const&) = delete;
    ~temporary_directory() {
        // Windows takes long paths in this form only.
        std::error_code ignored;
        std::filesystem::remove_all((is_windows ? R"(\\?\)" : "") + path_, ignored);
    }
    std::string const& path() const { return path_; }

private:
    std::string path_;
};

}  // namespace wal_test

#endif
