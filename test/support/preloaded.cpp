// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a program gets from below and cannot help: a disk that hangs, a kill, a wrong clock, and a
// name server that hangs or gives dead addresses. Preloaded into a server, or linked into a test
// program.
//
// The process is killed when it is about to sync a file, to rename one or to remove one, and has
// done so as often as QUORATE_DIES_AT says. fdatasync does not return as long as the file is there
// that QUORATE_DISK_HANGS names. getaddrinfo
// invents the names that end with .test. Each label before that is an address: "v6" is ::1, and a
// number n is 127.0.0.n. "hang" is none, but takes as long as the file is there that
// QUORATE_NAMES_HANG names. Whoever hangs writes into that file first.
//
// A disk that hangs or kills takes no direct writes, which would pass fdatasync by.
//
// The wall clock is ahead by as many seconds as the file says that QUORATE_CLOCK_AHEAD names: eight
// bytes, which may change at any time.
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <thread>

namespace {

void hang_while_there(char const* variable) {
    char const* const named = std::getenv(variable);
    if (auto* const file = named ? std::fopen(named, "r+") : nullptr) {
        std::fputc('!', file);
        std::fclose(file);
    }
    while (named && ::access(named, F_OK) == 0)
        std::this_thread::sleep_for(std::chrono::milliseconds{10});
}
template <class Function>
Function* real(char const* name) {
    return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

void die_when_due() {
    static char const* const due = std::getenv("QUORATE_DIES_AT");
    static std::atomic<int> steps{0};
    if (due && steps++ == std::atoi(due)) ::kill(::getpid(), SIGKILL);
}

std::int64_t const volatile* map_seconds_ahead() {
    static std::int64_t const none = 0;
    char const* const named = std::getenv("QUORATE_CLOCK_AHEAD");
    int const file = named ? ::open(named, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0) return &none;
    void* const mapped = ::mmap(nullptr, sizeof(none), PROT_READ, MAP_SHARED, file, 0);
    ::close(file);
    return mapped == MAP_FAILED ? &none : static_cast<std::int64_t const*>(mapped);
}

}  // namespace

// An allocator may ask for the time while it starts, so this must not allocate, as dlsym does.
extern "C" int clock_gettime(::clockid_t which, ::timespec* now) noexcept {
    static auto const* const ahead = map_seconds_ahead();
    auto const failed = static_cast<int>(::syscall(SYS_clock_gettime, which, now));
    if (failed == 0 && which == CLOCK_REALTIME) now->tv_sec += *ahead;
    return failed;
}

extern "C" int rename(char const* from, char const* to) noexcept {
    static auto* const call = real<int(char const*, char const*)>("rename");
    die_when_due();
    return call(from, to);
}
extern "C" int unlink(char const* path) noexcept {
    static auto* const call = real<int(char const*)>("unlink");
    die_when_due();
    return call(path);
}

extern "C" int fdatasync(int descriptor) {
    static auto* const sync = real<int(int)>("fdatasync");
    die_when_due();
    hang_while_there("QUORATE_DISK_HANGS");
    return sync(descriptor);
}

// The log drops its file from the cache before direct writes, and begins none if that fails.
extern "C" int posix_fadvise(int descriptor, ::off_t at, ::off_t size, int advice) noexcept {
    static auto* const call = real<int(int, ::off_t, ::off_t, int)>("posix_fadvise");
    if (std::getenv("QUORATE_DISK_HANGS") || std::getenv("QUORATE_DIES_AT")) return EINVAL;
    return call(descriptor, at, size, advice);
}

extern "C" int getaddrinfo(char const* host, char const* service, addrinfo const* hints,
                           addrinfo** found) {
    static auto* const ask =
        real<int(char const*, char const*, addrinfo const*, addrinfo**)>("getaddrinfo");
    std::string_view name{host ? host : ""};
    if (!name.ends_with(".test")) return ask(host, service, hints, found);
    *found = nullptr;
    auto** end = found;
    for (name.remove_suffix(4); !name.empty(); name.remove_prefix(name.find('.') + 1)) {
        std::string const label{name.substr(0, name.find('.'))};
        if (label == "hang") {
            hang_while_there("QUORATE_NAMES_HANG");
            continue;
        }
        auto const address = label == "v6" ? "::1" : "127.0.0." + label;
        if (int const error = ask(address.c_str(), service, hints, end)) return error;
        while (*end) end = &(*end)->ai_next;
    }
    return *found ? 0 : EAI_NONAME;
}
