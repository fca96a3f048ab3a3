// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DIRECTORY_CONTENTS_HPP
#define QUORATE_TEST_SUPPORT_DIRECTORY_CONTENTS_HPP

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>

namespace quorate_test {

/// The bytes of each file below a directory, by its path.
inline std::map<std::string, std::string> contents_of(std::string const& directory) {
    std::map<std::string, std::string> all;
    for (auto const& entry : std::filesystem::recursive_directory_iterator{directory}) {
        if (!entry.is_regular_file()) continue;
        std::ostringstream bytes;
        bytes << std::ifstream{entry.path(), std::ios::binary}.rdbuf();
        all[entry.path().string()] = bytes.str();
    }
    return all;
}

inline bool has_plain_text(std::string const& directory, std::string_view text) {
    return std::ranges::any_of(contents_of(directory), [&](auto const& file) {
        return file.second.find(text) != std::string::npos;
    });
}

/// Copies a database as a kill would leave it, while its background threads may create, extend and
/// delete files. A copy counts only if no name or size has changed meanwhile.
inline void copy_at_one_instant(std::string const& from, std::string const& to) {
    namespace fs = std::filesystem;
    auto const sizes = [&] {
        std::map<fs::path, std::uintmax_t> all;
        std::error_code has_no_size;
        for (auto const& entry : fs::recursive_directory_iterator{from})
            all[entry.path()] = entry.file_size(has_no_size);
        return all;
    };
    for (;; fs::remove_all(to)) {
        auto const before = sizes();
        std::error_code error;
        fs::copy(from, to, fs::copy_options::recursive, error);
        if (sizes() != before) continue;
        if (error) throw fs::filesystem_error{"cannot copy", from, to, error};
        return;
    }
}

}  // namespace quorate_test

#endif
