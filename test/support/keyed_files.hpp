// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_KEYED_FILES_HPP
#define QUORATE_TEST_SUPPORT_KEYED_FILES_HPP

#include <bit>
#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <vector>

namespace quorate_test {

/// Stands for a cipher: it rotates each byte, which keeps the zeros of a file's holes.
struct keyed_files : quorate::log_stores::system_files {
    using plain = quorate::log_stores::system_files;
    int key = 1;  ///< 0 leaves the bytes as they are

    static keyed_files with(int key) { return {{}, key}; }
    bool operator==(keyed_files const& other) const { return key == other.key; }

    quorate::failure write(file& f, std::uint64_t at, std::span<quorate::bytes_view const> parts) {
        std::vector<std::byte> all;
        for (auto const part : parts) all.insert(all.end(), part.begin(), part.end());
        rotate(all, key);
        quorate::bytes_view const one[] = {all};
        return plain::write(f, at, one);
    }
    quorate::failure read(file const& f, std::uint64_t at, std::span<std::byte> into,
                          std::size_t& got) {
        auto bad = plain::read(f, at, into, got);
        if (!bad) rotate(into.first(got), -key);
        return bad;
    }

private:
    static void rotate(std::span<std::byte> bytes, int bits) {
        for (auto& b : bytes) b = std::byte{std::rotl(std::to_integer<std::uint8_t>(b), bits)};
    }
};

}  // namespace quorate_test

#endif
