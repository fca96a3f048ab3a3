// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_FILE_SIZE_LIMIT_HPP
#define QUORATE_TESTING_DETAIL_FILE_SIZE_LIMIT_HPP

#include <cstdint>
#ifndef _WIN32
#include <sys/resource.h>
#include <csignal>
#endif

namespace quorate::inline v1::testing {

/// While it exists, no thread of the process can write to a file beyond `bytes`, as if the disk
/// were full. On Windows it does nothing.
class file_size_limit {
public:
    file_size_limit(file_size_limit const&) = delete;
    file_size_limit& operator=(file_size_limit const&) = delete;

#ifdef _WIN32
    explicit file_size_limit(std::uint32_t) {}
#else
    explicit file_size_limit(std::uint32_t bytes) {
        struct ::sigaction ignore {};
        ignore.sa_handler = SIG_IGN;
        ::sigaction(SIGXFSZ, &ignore, &action_);
        ::getrlimit(RLIMIT_FSIZE, &limit_);
        ::rlimit const lowered{bytes, limit_.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &lowered);
    }
    ~file_size_limit() {
        ::setrlimit(RLIMIT_FSIZE, &limit_);
        ::sigaction(SIGXFSZ, &action_, nullptr);
    }

private:
    struct ::sigaction action_ {};
    ::rlimit limit_{};
#endif
};

}  // namespace quorate::inline v1::testing

#endif
