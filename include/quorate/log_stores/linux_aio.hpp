// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_LINUX_AIO_HPP
#define QUORATE_LOG_STORES_LINUX_AIO_HPP

#ifdef __linux__

#include <sys/syscall.h>
#include <unistd.h>
#include <bit>
#include <cerrno>
#include <cstdint>
#include <quorate/shared_bytes.hpp>
#include <utility>

namespace quorate::inline v1::log_stores::posix {

/// One durable write at a time, by the asynchronous I/O of Linux (io_submit(2)). It is as fast for
/// this as io_uring, which container runtimes refuse by default. And a process that is killed keeps
/// its files, and so the lock of its log, until the write has ended.
class aio_queue {
public:
    aio_queue() = default;
    aio_queue(aio_queue const&) = delete;
    aio_queue& operator=(aio_queue const&) = delete;
    aio_queue(aio_queue&&) = delete;
    aio_queue& operator=(aio_queue&&) = delete;
    ~aio_queue() { close(); }

    /// False if the system refuses. Does nothing if the queue is open.
    bool open() { return context_ != 0 || ::syscall(SYS_io_setup, 1L, &context_) == 0; }
    /// Waits for a write that is under way, and then for some milliseconds more.
    void close() {
        if (context_ != 0) ::syscall(SYS_io_destroy, std::exchange(context_, 0));
    }

    /// Begins a write to a file with O_DIRECT. The system adds one to the eventfd `signal`, unless
    /// that is negative, when `collect` will not wait. False if nothing was begun.
    bool submit(int descriptor, std::uint64_t offset, bytes_view bytes, int signal) const {
        constexpr bool is_little = std::endian::native == std::endian::little;
        request one{};
        one.key_and_flags[is_little ? 1 : 0] = durable | without_waiting;
        one.descriptor = static_cast<std::uint32_t>(descriptor);
        one.address = reinterpret_cast<std::uintptr_t>(bytes.data());
        one.size = bytes.size();
        one.offset = offset;
        one.has_signal = signal < 0 ? 0 : 1;
        one.signal = signal < 0 ? 0 : static_cast<std::uint32_t>(signal);
        request* all = &one;
        return ::syscall(SYS_io_submit, context_, 1L, &all) == 1;
    }
    /// Waits for the end of the write. Gives how many bytes are durable, or minus an errno.
    std::int64_t collect() const {
        event one{};
        while (::syscall(get_events, context_, 1L, 1L, &one, nullptr, nullptr) != 1)
            if (errno != EINTR) return -EIO;
        return one.result;
    }

private:
    // What the kernel calls iocb, io_event, RWF_DSYNC and RWF_NOWAIT. Its own header would give
    // each program macros such as BLOCK_SIZE, which collide with names in other libraries.
    struct request {
        std::uint64_t tag = 0;
        std::uint32_t key_and_flags[2]{};
        std::uint16_t operation = 1;  ///< a write
        std::int16_t priority = 0;
        std::uint32_t descriptor = 0;
        std::uint64_t address = 0;
        std::uint64_t size = 0;
        std::uint64_t offset = 0;
        std::uint64_t reserved = 0;
        std::uint32_t has_signal = 0;
        std::uint32_t signal = 0;
    };
    struct event {
        std::uint64_t tag = 0;
        std::uint64_t request = 0;
        std::int64_t result = 0;
        std::int64_t second_result = 0;
    };
    static_assert(sizeof(request) == 64 && sizeof(event) == 32);
#ifdef SYS_io_getevents
    static constexpr long get_events = SYS_io_getevents;
#else  // the newer processors of 32 bits
    static constexpr long get_events = SYS_io_pgetevents_time64;
#endif
    static constexpr std::uint32_t durable = 2;
    static constexpr std::uint32_t without_waiting = 8;

    unsigned long context_ = 0;
};

}  // namespace quorate::inline v1::log_stores::posix

#endif
#endif
