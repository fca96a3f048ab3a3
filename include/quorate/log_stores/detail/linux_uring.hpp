// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_LINUX_URING_HPP
#define QUORATE_LOG_STORES_DETAIL_LINUX_URING_HPP

#ifdef __linux__

#include <poll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <utility>

/// The part of the binary interface of io_uring(7) that uring_queue uses. The kernel's own header
/// would give every program macros such as BLOCK_SIZE, which collide with names in other libraries.
namespace quorate::inline v1::log_stores::posix::uring {

#ifdef SYS_io_uring_setup
inline constexpr long setup_call = SYS_io_uring_setup;
inline constexpr long enter_call = SYS_io_uring_enter;
inline constexpr long register_call = SYS_io_uring_register;
#else  // The C library is older than io_uring. Every call fails with ENOSYS.
inline constexpr long setup_call = -1;
inline constexpr long enter_call = -1;
inline constexpr long register_call = -1;
#endif

/// io_sqring_offsets and io_cqring_offsets: where the fields of a ring are in the shared memory.
struct submission_offsets {
    std::uint32_t head, tail, mask, entries, flags, dropped, indexes;
    std::array<std::uint32_t, 3> unused;
};
struct completion_offsets {
    std::uint32_t head, tail, mask, entries, overflow, completions, flags;
    std::array<std::uint32_t, 3> unused;
};
/// io_uring_params
struct parameters {
    std::uint32_t submission_count, completion_count, flags, thread_cpu, thread_idle, features;
    std::array<std::uint32_t, 4> unused;
    submission_offsets submission_ring;
    completion_offsets completion_ring;
};
/// io_uring_sqe
struct submission {
    std::uint8_t operation, flags;
    std::uint16_t priority;
    std::int32_t descriptor;
    std::uint64_t offset, address;
    std::uint32_t size, write_flags;
    std::array<std::uint64_t, 4> unused;
};
/// io_uring_cqe
struct completion {
    std::uint64_t tag;
    std::int32_t result;
    std::uint32_t flags;
};
/// io_uring_files_update
struct files_update {
    std::uint32_t first_slot, unused;
    std::uint64_t descriptors;
};
static_assert(sizeof(parameters) == 120 && sizeof(submission) == 64 && sizeof(completion) == 16);

inline constexpr std::uint32_t single_mapping = 1U << 0U;  ///< IORING_FEAT_SINGLE_MMAP
inline constexpr std::uint32_t native_workers = 1U << 9U;  ///< IORING_FEAT_NATIVE_WORKERS
inline constexpr long submissions_offset = 0x10000000;     ///< IORING_OFF_SQES
inline constexpr std::uint8_t write_operation = 23;        ///< IORING_OP_WRITE
inline constexpr std::uint8_t in_worker = 1U << 4U;        ///< IOSQE_ASYNC
inline constexpr std::uint32_t data_sync = 2;              ///< RWF_DSYNC
inline constexpr std::uint32_t no_signal = 1;              ///< IORING_CQ_EVENTFD_DISABLED
inline constexpr long wait_for_completions = 1;            ///< IORING_ENTER_GETEVENTS

enum class registration : std::uint8_t {
    add_files = 2,
    remove_files = 3,
    add_eventfd = 4,
    remove_eventfd = 5,
    update_files = 6,
};

}  // namespace quorate::inline v1::log_stores::posix::uring

namespace quorate::inline v1::log_stores::posix {

/// One durable write at a time, through io_uring (Linux 5.12 or newer). Any thread may call it, but
/// only one at a time.
class uring_queue {
public:
    uring_queue() = default;
    uring_queue(uring_queue const&) = delete;
    uring_queue& operator=(uring_queue const&) = delete;
    uring_queue(uring_queue&&) = delete;
    uring_queue& operator=(uring_queue&&) = delete;
    ~uring_queue() { close(); }

    /// Returns false if the system refuses. Does nothing if the queue is open.
    ///
    /// A write can outlive a process that is killed. From a write until `release_lock`, the ring
    /// therefore holds the file `lock` and with it its flock (rule: lock-outlasts-writes). That
    /// descriptor must stay open until `close`; negative: there is none.
    bool open(int lock = -1) {
        if (ring_ >= 0) return true;
        lock_ = lock;
        opened_by_ = ::getpid();
        int const empty_slot = -1;
        if (map_rings() && change(uring::registration::add_files, &empty_slot)) return true;
        close();
        return false;
    }
    /// Blocks until no write is in flight. A forked child shares the ring, and leaves the parent's
    /// write and lock alone.
    void close() {
        if (ring_ < 0) return;
        bool const is_own = opened_by_ == ::getpid();
        if (is_own && is_in_flight_) collect();
        // Older kernels drop a replaced file up to a second later. The lock must not wait for that.
        if (is_own) change(uring::registration::remove_files, nullptr);
        for (auto* const memory : {&rings_, &submissions_})
            if (auto const old = std::exchange(*memory, {}); !old.empty())
                ::munmap(old.data(), old.size());
        ::close(std::exchange(ring_, -1));
        signal_ = -1;
        reads_flags_ = holds_lock_ = is_in_flight_ = false;
    }
    /// Call it when writes pause. The kernel frees a ring some milliseconds after its process has
    /// ended, so a ring that always held the lock would delay every restart. It does nothing while
    /// a write is in flight.
    void release_lock() {
        if (holds_lock_ && !is_in_flight_) holds_lock_ = !hold(-1);
    }

    /// Blocks. Returns true if the system rejects a write of no bytes with a flag that does not
    /// exist. A system that accepts it may ignore RWF_DSYNC, too (rule: durability-is-proven).
    bool reads_flags(int descriptor) {
        constexpr std::uint32_t unknown_flag = 1U << 31U;
        if (!reads_flags_)
            reads_flags_ = start(descriptor, 0, {}, -1, unknown_flag) && collect() == -EOPNOTSUPP;
        return reads_flags_;
    }

    /// From now on, `submit` starts each write in the calling thread, and may therefore wait for
    /// the file system even with a signal.
    void use_inline_writes() { is_inline_ = true; }
    /// Starts a write with RWF_DSYNC. Returns false if nothing was started. `bytes` and the
    /// descriptor must stay valid until `collect` or `close` returns.
    ///
    /// If `signal` is an eventfd, this call never waits for the file system, and the system adds
    /// one to `signal` when `collect` will not block. Until `close`, the same number must mean the
    /// same eventfd.
    bool submit(int descriptor, std::uint64_t offset, bytes_view bytes, int signal) {
        return start(descriptor, offset, bytes, signal, uring::data_sync);
    }
    /// Whether `collect` would not block. The signal is only a hint: it may come too early.
    bool has_ended() const {
        auto const& at = layout_.completion_ring;
        return !is_in_flight_ || load(at.tail) != load(at.head);
    }
    /// Blocks until the write has ended. Returns the number of durable bytes, or minus an errno.
    std::int64_t collect() {
        if (!std::exchange(is_in_flight_, false)) return -EINVAL;
        auto const& at = layout_.completion_ring;
        auto const head = load(at.head);
        // The result arrives in shared memory, also if the call that waits for it is refused. To
        // give up would let this write overtake the next one.
        while (load(at.tail) == head)
            if (enter(0, 1) < 0 && errno != EINTR) ::poll(nullptr, 0, 1);
        uring::completion done{};
        std::memcpy(&done, &rings_[at.completions + (head & load(at.mask)) * sizeof done],
                    sizeof done);
        store(at.head, head + 1);
        return done.result;
    }

private:
    // Only one entry is used. But the first ring of a thread bounds the kernel's workers for all
    // of its rings by this number, and one stalled disk must not hold up the logs on other disks.
    static constexpr long entries = 32;

    bool map_rings() {
        layout_ = {};
        ring_ = static_cast<int>(::syscall(uring::setup_call, entries, &layout_));  // close-on-exec
        constexpr auto needed = uring::single_mapping | uring::native_workers;
        if (ring_ < 0 || (layout_.features & needed) != needed) return false;
        auto const indexes_end =
            layout_.submission_ring.indexes + layout_.submission_count * sizeof(std::uint32_t);
        auto const completions_end = layout_.completion_ring.completions +
                                     layout_.completion_count * sizeof(uring::completion);
        rings_ = map(0, (std::max)(indexes_end, completions_end));
        submissions_ =
            map(uring::submissions_offset, layout_.submission_count * sizeof(uring::submission));
        return !rings_.empty() && !submissions_.empty();
    }
    std::span<std::byte> map(long offset, std::size_t size) const {
        void* const at = ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, ring_, offset);
        if (at == MAP_FAILED) return {};  // NOLINT(performance-no-int-to-ptr)
        return {static_cast<std::byte*>(at), size};
    }

    bool start(int descriptor, std::uint64_t offset, bytes_view bytes, int signal,
               std::uint32_t write_flags) {
        if (ring_ < 0 || is_in_flight_ || !use_signal(signal)) return false;
        holds_lock_ = holds_lock_ || hold(lock_);
        if (!holds_lock_) return false;
        uring::submission request{};
        request.operation = uring::write_operation;
        // Without a worker, the kernel tries the write in the calling thread. That thread then
        // waits for a stalled journal, and before Linux 6.12 for a frozen file system.
        request.flags = is_inline_ || signal < 0 ? std::uint8_t{0} : uring::in_worker;
        request.descriptor = descriptor;
        request.offset = offset;
        request.address = reinterpret_cast<std::uintptr_t>(bytes.data());
        request.size = static_cast<std::uint32_t>(bytes.size());
        request.write_flags = write_flags;
        // Every slot of the ring names entry 0, because new memory is zero.
        std::memcpy(submissions_.data(), &request, sizeof request);
        auto const& at = layout_.submission_ring;
        auto const tail = load(at.tail);
        store(at.tail, tail + 1);
        is_in_flight_ = enter(1, 0) == 1 || load(at.head) != tail;
        if (is_in_flight_) return true;
        store(at.tail, tail);  // a request that stayed in the ring would start with the next one
        return false;
    }
    /// Lets the ring hold this file, or none.
    bool hold(int descriptor) const {
        uring::files_update const update{0, 0, reinterpret_cast<std::uintptr_t>(&descriptor)};
        return change(uring::registration::update_files, &update);
    }
    /// A write without a signal only mutes the eventfd, which older kernels are slow to register.
    bool use_signal(int signal) {
        store(layout_.completion_ring.flags, signal < 0 ? uring::no_signal : 0);
        if (signal == signal_ || signal < 0) return true;
        if (signal_ >= 0 && !change(uring::registration::remove_eventfd, nullptr)) return false;
        signal_ = change(uring::registration::add_eventfd, &signal) ? signal : -1;
        return signal_ >= 0;
    }

    long enter(long to_submit, long to_complete) const {
        return ::syscall(uring::enter_call, long{ring_}, to_submit, to_complete,
                         to_complete == 0 ? 0L : uring::wait_for_completions, nullptr, 0L);
    }
    bool change(uring::registration what, void const* argument) const {
        return ::syscall(uring::register_call, long{ring_}, static_cast<long>(what), argument,
                         argument ? 1L : 0L) >= 0;
    }
    std::uint32_t* field(std::uint32_t offset) const {
        return static_cast<std::uint32_t*>(static_cast<void*>(&rings_[offset]));
    }
    // These are built-ins because libc++ 16 has no std::atomic_ref.
    std::uint32_t load(std::uint32_t offset) const {
        return __atomic_load_n(field(offset), __ATOMIC_ACQUIRE);
    }
    void store(std::uint32_t offset, std::uint32_t value) const {
        __atomic_store_n(field(offset), value, __ATOMIC_RELEASE);
    }

    int ring_ = -1;    ///< negative while the queue is closed
    int signal_ = -1;  ///< the eventfd that is registered with the ring
    int lock_ = -1;
    ::pid_t opened_by_ = 0;
    bool holds_lock_ = false;
    bool is_in_flight_ = false;
    bool reads_flags_ = false;
    bool is_inline_ = false;
    uring::parameters layout_{};
    std::span<std::byte> rings_;        ///< shared with the kernel
    std::span<std::byte> submissions_;  ///< shared with the kernel
};

}  // namespace quorate::inline v1::log_stores::posix

#endif
#endif
