// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SEEDS_HPP
#define QUORATE_TEST_SUPPORT_SEEDS_HPP

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <string>

namespace test {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
inline constexpr bool sanitized = true;
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
inline constexpr bool sanitized = true;
#else
inline constexpr bool sanitized = false;
#endif
#else
inline constexpr bool sanitized = false;
#endif

// A sanitizer looks for other faults than the tests do, and each case takes ten times as long.

/// The known bug that hides best takes 540 of them, in the median (doc/contributing/testing.md).
inline constexpr std::uint64_t seeds_by_default = sanitized ? 20 : 1000;
/// Long enumerations try one case of so many. It is odd, so that flipped bytes differ in any bit.
inline constexpr int stride = sanitized ? 11 : 1;
/// A story that is told with so many seeds is told with a fifth of them.
constexpr std::uint64_t stories(std::uint64_t seeds) { return sanitized ? (seeds + 4) / 5 : seeds; }

/// A number from the environment: QUORATE_SEEDS says how many seeds to run, QUORATE_SEED replays
/// one.
inline std::uint64_t from_environment(char const* name, std::uint64_t otherwise) {
    char const* const text = std::getenv(name);
    return text && *text ? std::strtoull(text, nullptr, 10) : otherwise;
}

inline std::uint64_t threads_of_this_process() {
    namespace fs = std::filesystem;
    fs::directory_iterator const tasks{"/proc/self/task"};
    return static_cast<std::uint64_t>(std::distance(tasks, fs::directory_iterator{}));
}

}  // namespace test

#endif
