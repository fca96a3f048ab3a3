// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DIRECTORY_CONTENTS_HPP
#define QUORATE_TEST_SUPPORT_DIRECTORY_CONTENTS_HPP

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>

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

}  // namespace quorate_test

#endif
