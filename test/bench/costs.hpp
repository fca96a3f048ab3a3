// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_COSTS_HPP
#define QUORATE_TEST_BENCH_COSTS_HPP

#include <dlfcn.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>
#include <atomic>
#include <cstdarg>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <new>
#include <span>
#include <string>
#include <support/uring_tap.hpp>
#include "measure.hpp"
#include "slow_syncs.hpp"
#include "trace.hpp"

/// What the nodes take of the machine. One file of a program may include this: it stands before
/// functions of the C library, and counts their calls.
namespace quorate_bench {

/// Of one process. It lies in memory that all of them share, so that one can read it for all.
struct tally {
    std::atomic<std::uint64_t> calls{0};  ///< of the system, but for locks and memory
    std::atomic<std::uint64_t> sends{0};  ///< of these: to a socket
    std::atomic<std::uint64_t> syncs{0};  ///< of these: fdatasync, or a direct write
    std::atomic<std::uint64_t> direct_syncs{0};
    std::atomic<std::uint64_t> written{0};      ///< bytes, to files
    std::atomic<std::uint64_t> allocations{0};  ///< by operator new and aligned_alloc
    std::atomic<::pid_t> process{0};
};

inline tally own_tally;
inline tally* counted = &own_tally;  ///< where this process counts

inline std::span<tally> shared_tallies(std::size_t count) {
    void* const p = ::mmap(nullptr, count * sizeof(tally), PROT_READ | PROT_WRITE,
                           MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    check(p != MAP_FAILED, "no memory to share");
    auto* const first = static_cast<tally*>(p);
    for (std::size_t i = 0; i < count; ++i) ::new (first + i) tally;
    return {first, count};
}

/// Adds how often the threads of a process were taken off a processor.
inline void add_switches(::pid_t process, costs& sum) {
    auto const tasks = "/proc/" + std::to_string(process) + "/task";
    for (auto const& task : std::filesystem::directory_iterator{tasks}) {
        std::ifstream status{task.path() / "status"};
        for (std::string word; status >> word;) {
            double count = 0;
            if (word.ends_with("voluntary_ctxt_switches:") && status >> count)
                sum.switches += count;
            if (word.starts_with("voluntary")) sum.waits += count;
        }
    }
}

/// All that these processes have taken so far.
inline costs sum_of(std::span<tally const> all) {
    costs sum;
    for (tally const& t : all) {
        ::clockid_t clock{};
        ::timespec cpu{};
        if (t.process == 0 || ::clock_getcpuclockid(t.process, &clock) != 0 ||
            ::clock_gettime(clock, &cpu) != 0)
            continue;
        sum.cpu += static_cast<double>(cpu.tv_sec) * 1e6 + static_cast<double>(cpu.tv_nsec) / 1e3;
        add_switches(t.process, sum);
        sum.calls += static_cast<double>(t.calls);
        sum.sends += static_cast<double>(t.sends);
        sum.syncs += static_cast<double>(t.syncs);
        sum.direct_syncs += static_cast<double>(t.direct_syncs);
        sum.written += static_cast<double>(t.written);
        sum.allocations += static_cast<double>(t.allocations);
    }
    return sum;
}

/// The function of that name in the C library.
template <class Function>
Function* real(char const* name) {
    return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}
inline void count_call() { counted->calls.fetch_add(1, std::memory_order_relaxed); }

}  // namespace quorate_bench

// NOLINTBEGIN: these names are those of the C library

extern "C" {

inline ssize_t counted_send(ssize_t sent) {
    quorate_bench::count_call();
    quorate_bench::counted->sends.fetch_add(1, std::memory_order_relaxed);
    return sent;
}
ssize_t sendmsg(int socket, msghdr const* m, int flags) {
    static auto* const call = quorate_bench::real<ssize_t(int, msghdr const*, int)>("sendmsg");
    for (auto const& part : std::span{m->msg_iov, m->msg_iovlen})
        quorate_bench::trace::before_send(part.iov_base, part.iov_len);
    return counted_send(call(socket, m, flags));
}
ssize_t send(int socket, void const* bytes, size_t count, int flags) {
    static auto* const call = quorate_bench::real<ssize_t(int, void const*, size_t, int)>("send");
    quorate_bench::trace::before_send(bytes, count);
    return counted_send(call(socket, bytes, count, flags));
}
ssize_t recvmsg(int socket, msghdr* m, int flags) {
    static auto* const call = quorate_bench::real<ssize_t(int, msghdr*, int)>("recvmsg");
    quorate_bench::count_call();
    return call(socket, m, flags);
}
ssize_t recv(int socket, void* bytes, size_t count, int flags) {
    static auto* const call = quorate_bench::real<ssize_t(int, void*, size_t, int)>("recv");
    quorate_bench::count_call();
    auto const size = call(socket, bytes, count, flags);
    if (size > 0) quorate_bench::trace::after_receive(socket, bytes, static_cast<size_t>(size));
    return size;
}
ssize_t read(int file, void* bytes, size_t count) {
    static auto* const call = quorate_bench::real<ssize_t(int, void*, size_t)>("read");
    quorate_bench::count_call();
    auto const size = call(file, bytes, count);
    // A node reads eight bytes only from the eventfd that signals the end of a direct write.
    if (size == sizeof(std::uint64_t))
        quorate_bench::trace::after_signal(*static_cast<std::uint64_t*>(bytes));
    return size;
}
ssize_t write(int file, void const* bytes, size_t count) {
    static auto* const call = quorate_bench::real<ssize_t(int, void const*, size_t)>("write");
    quorate_bench::count_call();
    return call(file, bytes, count);
}
ssize_t pwritev(int file, iovec const* parts, int count, off_t at) {
    static auto* const call =
        quorate_bench::real<ssize_t(int, iovec const*, int, off_t)>("pwritev");
    quorate_bench::count_call();
    for (auto const& part : std::span{parts, static_cast<size_t>(count)})
        quorate_bench::trace::before_write(part.iov_base, part.iov_len);
    auto const written = call(file, parts, count, at);
    if (written > 0)
        quorate_bench::counted->written.fetch_add(static_cast<std::uint64_t>(written),
                                                  std::memory_order_relaxed);
    return written;
}
int fdatasync(int file) {
    static auto* const call = quorate_bench::real<int(int)>("fdatasync");
    quorate_bench::count_call();
    quorate_bench::counted->syncs.fetch_add(1, std::memory_order_relaxed);
    quorate_bench::slow_syncs::wait();
    int const result = call(file);
    quorate_bench::trace::after_sync();
    return result;
}
int fsync(int file) {
    static auto* const call = quorate_bench::real<int(int)>("fsync");
    quorate_bench::count_call();
    quorate_bench::slow_syncs::wait();
    return call(file);
}
/// For the direct writes of the log, each of which is a sync.
long syscall(long number, ...) noexcept {
    static auto* const call = quorate_bench::real<long(long, ...)>("syscall");
    std::va_list given;
    va_start(given, number);
    long a[6];
    for (long& each : a) each = va_arg(given, long);
    va_end(given);
    if (number == SYS_io_uring_enter || number == SYS_io_uring_register)
        quorate_bench::count_call();
    if (number == SYS_io_uring_enter && a[1] != 0) {
        quorate_bench::counted->syncs.fetch_add(1, std::memory_order_relaxed);
        quorate_bench::counted->direct_syncs.fetch_add(1, std::memory_order_relaxed);
        if (auto const* const request = uring_tap::request_of(a[0])) {
            quorate_bench::counted->written.fetch_add(request->len, std::memory_order_relaxed);
            quorate_bench::trace::before_write(reinterpret_cast<void*>(request->addr),
                                               request->len);
            if ((request->flags & IOSQE_ASYNC) != 0) quorate_bench::trace::after_submit();
        }
        if (quorate_bench::slow_syncs::delay.count() != 0) {
            quorate_bench::slow_syncs::start_later(
                [ring = a[0], count = a[1]] { call(SYS_io_uring_enter, ring, count, 0, 0, 0, 0); });
            return a[1];
        }
    }
    long const result = call(number, a[0], a[1], a[2], a[3], a[4], a[5]);
    if (number == SYS_io_uring_setup) uring_tap::note_ring(result);
    return result;
}
/// Where Asio takes its memory.
void* aligned_alloc(size_t alignment, size_t size) noexcept {
    quorate_bench::counted->allocations.fetch_add(1, std::memory_order_relaxed);
    void* p = nullptr;
    return ::posix_memalign(&p, alignment < sizeof p ? sizeof p : alignment, size) == 0 ? p
                                                                                        : nullptr;
}
int poll(pollfd* files, nfds_t count, int timeout) {
    static auto* const call = quorate_bench::real<int(pollfd*, nfds_t, int)>("poll");
    quorate_bench::count_call();
    return call(files, count, timeout);
}
int epoll_ctl(int set, int change, int file, epoll_event* event) noexcept {
    static auto* const call = quorate_bench::real<int(int, int, int, epoll_event*)>("epoll_ctl");
    quorate_bench::count_call();
    return call(set, change, file, event);
}
int epoll_wait(int set, epoll_event* events, int count, int timeout) {
    static auto* const call = quorate_bench::real<int(int, epoll_event*, int, int)>("epoll_wait");
    quorate_bench::count_call();
    return call(set, events, count, timeout);
}

}  // extern "C"

// Inlined, they would look to g++ 12 like memory that is given back in a wrong way.
[[gnu::noinline]] void* operator new(std::size_t size) {
    quorate_bench::counted->allocations.fetch_add(1, std::memory_order_relaxed);
    if (void* const p = std::malloc(size)) return p;
    throw std::bad_alloc{};
}
[[gnu::noinline]] void operator delete(void* p) noexcept { std::free(p); }
[[gnu::noinline]] void operator delete(void* p, std::size_t) noexcept { std::free(p); }

// NOLINTEND

#endif
