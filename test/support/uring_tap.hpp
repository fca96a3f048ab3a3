// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_URING_TAP_HPP
#define QUORATE_TEST_SUPPORT_URING_TAP_HPP

// Other tests of the same unit need <sys/mount.h>, which must come first before glibc 2.36.
// clang-format off
#include <sys/mount.h>
// clang-format on
#include <linux/io_uring.h>
#include <sys/mman.h>
#include <array>
#include <cstddef>

// The kernel's headers define these, and other libraries use the names.
#undef BLOCK_SIZE
#undef BLOCK_SIZE_BITS

/// For a function that replaces `syscall`: the request that a log is about to submit.
namespace uring_tap {

inline std::array<::io_uring_sqe*, 1024> requests{};

/// Call it with the result of each io_uring_setup.
inline void note_ring(long ring) {
    if (ring < 0 || static_cast<std::size_t>(ring) >= requests.size()) return;
    auto& request = requests[static_cast<std::size_t>(ring)];
    if (request) ::munmap(request, sizeof *request);
    void* const mapped = ::mmap(nullptr, sizeof *request, PROT_READ | PROT_WRITE, MAP_SHARED,
                                static_cast<int>(ring), IORING_OFF_SQES);
    // NOLINTNEXTLINE(performance-no-int-to-ptr)
    request = mapped == MAP_FAILED ? nullptr : static_cast<::io_uring_sqe*>(mapped);
}

/// The log uses only the first entry of its ring. Null if the ring is unknown.
inline ::io_uring_sqe* request_of(long ring) {
    auto const at = static_cast<std::size_t>(ring);
    return at < requests.size() ? requests[at] : nullptr;
}

}  // namespace uring_tap

#endif
