// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// builds.sh preloads this library into compilers. g++ maps gigabytes of heap without malloc, and
// spends a tenth of its time on page faults unless those mappings have huge pages.
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

void* mmap(void* hint, size_t size, int protection, int flags, int file, off_t offset) noexcept {
    auto* const memory =
        reinterpret_cast<void*>(syscall(SYS_mmap, hint, size, protection, flags, file, offset));
    if (memory != MAP_FAILED && (flags & MAP_ANONYMOUS) != 0) madvise(memory, size, MADV_HUGEPAGE);
    return memory;
}
