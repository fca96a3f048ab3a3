// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_FILE_STAMP_HPP
#define QUORATE_LOG_STORES_DETAIL_FILE_STAMP_HPP

#include <cstdint>
#include <optional>
#include <string>

#ifdef _WIN32
#include <filesystem>
#include <quorate/detail/utf8_path.hpp>
#include <system_error>
#else
#include <sys/stat.h>
#endif

namespace quorate::inline v1::log_stores {

/// What the file system tells about a file without reading it. Making a hard link changes only
/// `links`.
struct file_stamp {
    std::uint64_t device = 0;  ///< 0 on Windows
    std::uint64_t inode = 0;   ///< 0 on Windows
    std::uint64_t bytes = 0;
    std::uint64_t modified = 0;  ///< a time, which is only fit for comparing with others
    std::uint64_t links = 0;
};

/// Returns nothing if the system does not tell.
inline std::optional<file_stamp> stamp_of(std::string const& path) {
    auto const number = [](auto n) { return static_cast<std::uint64_t>(n); };
#ifdef _WIN32
    auto const file = codecs::to_path(path);
    std::error_code error;
    auto const modified = std::filesystem::last_write_time(file, error).time_since_epoch();
    if (error) return std::nullopt;
    return file_stamp{0, 0, std::filesystem::file_size(file, error), number(modified.count()),
                      std::filesystem::hard_link_count(file, error)};
#else
    struct ::stat s {};
    if (::lstat(path.c_str(), &s) != 0) return std::nullopt;
#ifdef __APPLE__
    auto const time = s.st_mtimespec;
#else
    auto const time = s.st_mtim;
#endif
    return file_stamp{number(s.st_dev), number(s.st_ino), number(s.st_size),
                      (number(time.tv_sec) * 1'000'000'000) + number(time.tv_nsec),
                      number(s.st_nlink)};
#endif
}

}  // namespace quorate::inline v1::log_stores

#endif
