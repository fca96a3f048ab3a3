// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The calls for macOS, on a system that answers as macOS does. It runs on Linux: what it includes
// first is that of Linux, and then it says that it is compiled for macOS.
#include <fcntl.h>
#include <unistd.h>
#include <cerrno>
#include <cstdarg>
#include <cstddef>
#include <iostream>
#include <string>
#include <string_view>

#define __APPLE__ 1
#define F_FULLFSYNC 51
#include <quorate/log_stores/detail/posix_calls.hpp>

namespace {

std::string calls;    // what was called, a letter each: F for F_FULLFSYNC, f for fsync
int full_sync = 0;    // how the next F_FULLFSYNC ends: 0 or an error
int interrupted = 0;  // how many of them end with EINTR before

}  // namespace

extern "C" int fcntl(int, int command, ...) {
    calls += command == F_FULLFSYNC ? 'F' : '?';
    errno = interrupted > 0 ? EINTR : full_sync;
    if (interrupted > 0) return --interrupted, -1;
    return full_sync == 0 ? 0 : -1;
}
extern "C" int fsync(int) {
    calls += 'f';
    return 0;
}

int main() {
    int failed = 0;
    auto const expect = [&](int error, std::string_view called, int result) {
        calls.clear();
        full_sync = error;
        int const got = quorate::log_stores::posix::sync_data(0);
        if (got == result && calls == called && (got == 0 || errno == error)) return;
        std::cout << "error " << error << ": called " << calls << " instead of " << called
                  << ", result " << got << " instead of " << result << '\n';
        ++failed;
    };
    expect(0, "F", 0);
    expect(ENOTSUP, "Ff", 0);  // a volume on a network
    expect(ENOTTY, "Ff", 0);
    expect(EIO, "F", -1);  // bytes are lost, and fsync would not say so
    interrupted = 2;
    expect(0, "FFF", 0);
    // Inside of data, macOS would give the place behind the next hole.
    if (quorate::log_stores::posix::seek_data(0, 4096) != 4096) ++failed;
    std::cout << "apple_calls: " << failed << " failed\n";
    return failed == 0 ? 0 : 1;
}
