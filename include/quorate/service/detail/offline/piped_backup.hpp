// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_PIPED_BACKUP_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_PIPED_BACKUP_HPP

#include <optional>
#include <quorate/backups/stream.hpp>
#include <string>
#ifdef _WIN32
#include <quorate/detail/utf8_path.hpp>
#else
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// Opens a backup that comes through a pipe: "-" is the standard input, and a path may name a pipe,
/// as that of `<(zcat file)` does. The pipe stays open until the process ends. Returns nothing for
/// any other path, and if the pipe cannot be opened: opening it as a file then reports the error.
inline std::optional<backups::stream> piped_backup(std::string const& path) {
#ifdef _WIN32
    if (path == "-") return backups::stream{{::GetStdHandle(STD_INPUT_HANDLE), "standard input"}};
    if (!path.starts_with(R"(\\.\pipe\)")) return std::nullopt;
    auto* const pipe = ::CreateFileW(codecs::to_path(path).c_str(), GENERIC_READ, 0, nullptr,
                                     OPEN_EXISTING, 0, nullptr);
    if (pipe == INVALID_HANDLE_VALUE) return std::nullopt;
#else
    if (path == "-") return backups::stream{{STDIN_FILENO, "standard input"}};
    struct ::stat there {};
    if (::stat(path.c_str(), &there) != 0 || !S_ISFIFO(there.st_mode)) return std::nullopt;
    int const pipe = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (pipe < 0) return std::nullopt;
#endif
    return backups::stream{{pipe, path}};
}

}  // namespace quorate::inline v1::service

#endif
