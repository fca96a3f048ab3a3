// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_HOST_FACTS_HPP
#define QUORATE_EXAMPLE_KV_HOST_FACTS_HPP

#include <cstdint>
#include <ios>
#include <sstream>
#include <string>
#ifdef __linux__
#include <fcntl.h>
#include <unistd.h>
#include <array>
#include <cstddef>
#endif

/// What the operating system reports about this host and process. What comes from /proc is 0 on
/// systems other than Linux.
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

/// A number that differs for each boot of this host.
inline std::uint64_t read_boot() {
    std::uint32_t id = 0;
    read_proc_file("/proc/sys/kernel/random/boot_id") >> std::hex >> id;
    return id;
}

/// A size in /proc/self/status, in bytes.
inline std::uint64_t read_status_bytes(std::string const& field) {
    auto file = read_proc_file("/proc/self/status");
    std::uint64_t kib = 0;
    for (std::string word; kib == 0 && file >> word;)
        if (word == field) file >> kib;
    return kib << 10U;
}
/// The resident memory of this process now, and at its peak.
inline std::uint64_t resident_bytes() { return read_status_bytes("VmRSS:"); }
inline std::uint64_t resident_bytes_max() { return read_status_bytes("VmHWM:"); }

}  // namespace kv

#endif
