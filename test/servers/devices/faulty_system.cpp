// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Preloaded into a server: a system with the fault that QUORATE_FAULT names.
//
//   ignores-flags       io_uring ignores the flags of a write and reports success
//   forgets-flags       the same, but only for writes that have bytes, so the proof succeeds
//   refuses-setup, refuses-register, refuses-submit, refuses-wait
//                       that call of io_uring fails with EPERM, as under a seccomp filter
//   refuses-writes      each write that has bytes completes with an error that is not the disk's
//   signals-early       the eventfd of a ring is also signalled when a write begins
//   skips-syncs         there is no io_uring, and fdatasync does nothing: a power cut loses data
#include <dlfcn.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdarg>
#include <cstdlib>
#include <string_view>
#include <support/uring_tap.hpp>

namespace {

bool has_fault(std::string_view name) {
    static char const* const fault = std::getenv("QUORATE_FAULT");
    return fault != nullptr && name == fault;
}

bool is_refused(long number, std::array<long, 6> const& arguments) {
    if (number == SYS_io_uring_setup) return has_fault("refuses-setup") || has_fault("skips-syncs");
    if (number == SYS_io_uring_register) return has_fault("refuses-register");
    if (number != SYS_io_uring_enter) return false;
    return has_fault(arguments[1] != 0 ? "refuses-submit" : "refuses-wait");
}

void alter(::io_uring_sqe& request) {
    if (has_fault("ignores-flags") || (has_fault("forgets-flags") && request.len != 0))
        request.rw_flags = 0;
    if (has_fault("refuses-writes") && request.len != 0) request.fd = -1;
}

void signal_early(long number, std::array<long, 6> const& arguments) {
    static std::atomic<int> signal{-1};
    if (number == SYS_io_uring_register && arguments[1] == IORING_REGISTER_EVENTFD)
        signal = *reinterpret_cast<int const*>(arguments[2]);  // NOLINT(performance-no-int-to-ptr)
    if (number == SYS_io_uring_enter && signal >= 0) ::eventfd_write(signal, 1);
}

}  // namespace

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" long syscall(long number, ...) noexcept {
    static auto* const call = reinterpret_cast<long (*)(long, ...)>(::dlsym(RTLD_NEXT, "syscall"));
    std::array<long, 6> a{};
    std::va_list given;
    va_start(given, number);
    for (long& each : a) each = va_arg(given, long);
    va_end(given);
    if (is_refused(number, a)) {
        errno = EPERM;
        return -1;
    }
    if (number == SYS_io_uring_enter && a[1] != 0)
        if (auto* const request = uring_tap::request_of(a[0])) alter(*request);
    if (has_fault("signals-early")) signal_early(number, a);
    long const result = call(number, a[0], a[1], a[2], a[3], a[4], a[5]);
    if (number == SYS_io_uring_setup) uring_tap::note_ring(result);
    return result;
}

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int fdatasync(int descriptor) {
    static auto* const call = reinterpret_cast<int (*)(int)>(::dlsym(RTLD_NEXT, "fdatasync"));
    return has_fault("skips-syncs") ? 0 : call(descriptor);
}
