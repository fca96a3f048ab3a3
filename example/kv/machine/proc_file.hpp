// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PROC_FILE_HPP
#define QUORATE_EXAMPLE_KV_PROC_FILE_HPP

#include <fcntl.h>
#include <unistd.h>
#include <array>
#include <cstddef>
#include <sstream>
#include <string>

namespace kv {

/// The text of a small file of Linux's /proc; empty if it cannot be read. An `std::ifstream` cannot
/// open a file as close-on-exec.
inline std::istringstream read_proc_file([[maybe_unused]] char const* path) {
    std::string text;
#ifdef __linux__
    int const file = ::open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) return std::istringstream{};
    std::array<char, 4096> part{};
    for (::ssize_t size = 0; (size = ::read(file, part.data(), part.size())) > 0;)
        text.append(part.data(), static_cast<std::size_t>(size));
    ::close(file);
#endif
    return std::istringstream{text};
}

}  // namespace kv

#endif
