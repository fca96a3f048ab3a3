// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_UTF8_PATH_HPP
#define QUORATE_DETAIL_UTF8_PATH_HPP

#include <filesystem>
#include <string>

/// Our paths are UTF-8. On Windows, std::filesystem would read a `char` path in the ANSI code page.
namespace quorate::inline v1::codecs {

inline std::filesystem::path to_path(std::string const& utf8) {
#ifndef _WIN32
    return utf8;
#elif defined(__cpp_lib_char8_t)
    return std::u8string{utf8.begin(), utf8.end()};
#else  // -fno-char8_t
    return std::filesystem::u8path(utf8);
#endif
}

inline std::string from_path(std::filesystem::path const& path) {
    auto const utf8 = path.u8string();
    return {utf8.begin(), utf8.end()};
}

}  // namespace quorate::inline v1::codecs

#endif
