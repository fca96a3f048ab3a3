// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_MEMORY_LIMIT_HPP
#define QUORATE_EXAMPLE_SQLITE_MEMORY_LIMIT_HPP

#include <sqlite3.h>
#include <atomic>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <new>
#include <stdexcept>
#include "stack_limit.hpp"

namespace sql {

/// While it exists, it limits the memory that SQLite allocates on this thread. SQLite's own heap
/// limit would not do: it also counts caches and other connections, which differ between nodes.
class memory_limit {
public:
    /// Gives SQLite the allocator that enforces the limits. Call it before SQLite is first used.
    static void install() {
        static sqlite3_mem_methods methods{
            .xMalloc = [](int size) { return resize(nullptr, size); },
            .xFree = release,
            .xRealloc = resize,
            .xSize = [](void* block) { return header_of(block).size; },
            .xRoundup = [](int size) { return (size + 7) & ~7; },
            .xInit = [](void*) { return SQLITE_OK; },
            .xShutdown = [](void*) {},
            .pAppData = nullptr};
        // The lookaside pool would hide a varying share of the allocations.
        static bool const is_installed =
            sqlite3_config(SQLITE_CONFIG_MALLOC, &methods) == SQLITE_OK &&
            sqlite3_config(SQLITE_CONFIG_LOOKASIDE, 0, 0) == SQLITE_OK;
        if (!is_installed) throw std::logic_error{"call memory_limit::install before using SQLite"};
    }

    explicit memory_limit(int bytes_max) : bytes_left_{bytes_max} {
        assert(!active);
        active = this;
    }
    memory_limit(memory_limit const&) = delete;
    memory_limit& operator=(memory_limit const&) = delete;
    ~memory_limit() { active = nullptr; }

    /// True if this limit has made an allocation fail.
    bool is_exceeded() const { return is_exceeded_; }

private:
    /// Precedes each block.
    struct alignas(std::max_align_t) header {
        std::uint64_t limit_id = 0;  ///< of the limit that counted the block, or 0
        int size = 0;
    };

    static header& header_of(void* block) { return static_cast<header*>(block)[-1]; }
    static int counted_bytes(void* block) {
        bool const is_counted = block && active && header_of(block).limit_id == active->id_;
        return is_counted ? header_of(block).size : 0;
    }
    static void* resize(void* block, int size) {
        if (!stack_limit::has_room()) return nullptr;
        int const growth = size - counted_bytes(block);
        if (active && active->bytes_left_ < growth) {
            active->is_exceeded_ = true;
            return nullptr;
        }
        void* const memory = std::realloc(block ? &header_of(block) : nullptr,
                                          sizeof(header) + static_cast<std::size_t>(size));
        if (!memory) return nullptr;
        if (active) active->bytes_left_ -= growth;
        return new (memory) header{active ? active->id_ : 0, size} + 1;
    }
    static void release(void* block) {
        if (active) active->bytes_left_ += counted_bytes(block);
        std::free(&header_of(block));
    }

    static inline thread_local memory_limit* active = nullptr;
    static inline std::atomic<std::uint64_t> last_id = 0;

    std::uint64_t id_ = ++last_id;  // a block can outlive the limit that counted it
    int bytes_left_;
    bool is_exceeded_ = false;
};

}  // namespace sql

#endif
