// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_BLOCK_CACHE_HPP
#define QUORATE_DETAIL_BLOCK_CACHE_HPP

#include <array>
#include <atomic>
#include <cstddef>
#include <new>

namespace quorate::inline v1::codecs {

/// Memory from `operator new`.
struct raw_block {
    std::byte* data = nullptr;
    std::size_t size = 0;
};

/// Keeps the large blocks that were freed last. Allocators return such blocks to the system, and
/// the page faults of a new block cost several times as much as filling it.
///
/// Thread-safe. No thread waits: while another thread uses the cache, it uses the allocator. The
/// destructor is trivial, so that static objects can still free their buffers at exit.
class block_cache {
public:
    static constexpr std::size_t block_bytes_min = 256U << 10U;
    static constexpr std::size_t bytes_max = 16U << 20U;  ///< of all blocks together

    /// The newest block that has `size` bytes and at most `slack` more; null if there is none.
    raw_block take(std::size_t size, std::size_t slack) noexcept {
        if (!try_lock()) return {};
        raw_block found;
        for (auto i = count_; !found.data && i-- != 0;)
            if (size <= blocks_[i].size && blocks_[i].size - size <= slack) found = remove(i);
        unlock();
        return found;
    }
    /// Keeps the block in place of the oldest ones, or frees it.
    void give(raw_block block) noexcept {
        if (block.size < block_bytes_min || bytes_max / 2 < block.size || !try_lock())
            return ::operator delete(block.data);
        while (bytes_max < bytes_ + block.size) ::operator delete(remove(0).data);
        blocks_[count_++] = block;
        bytes_ += block.size;
        unlock();
    }

private:
    bool try_lock() { return !is_locked_.exchange(true, std::memory_order_acquire); }
    void unlock() { is_locked_.store(false, std::memory_order_release); }
    raw_block remove(std::size_t i) {
        auto const block = blocks_[i];
        for (--count_; i != count_; ++i) blocks_[i] = blocks_[i + 1];
        bytes_ -= block.size;
        return block;
    }

    std::atomic<bool> is_locked_{false};
    std::array<raw_block, bytes_max / block_bytes_min> blocks_{};  ///< the oldest first
    std::size_t count_ = 0;
    std::size_t bytes_ = 0;
};

/// False under AddressSanitizer, from which a cache would hide the use of a freed block.
inline constexpr bool caches_blocks =
#if defined(__SANITIZE_ADDRESS__)
    false;
#elif defined(__has_feature)
    __has_feature(address_sanitizer) == 0;
#else
    true;
#endif

/// One cache serves the whole process, so idle memory does not grow with nodes or connections.
inline constinit block_cache process_block_cache;

/// Returns `size` uninitialized bytes, and at most `slack` more. Throws std::bad_alloc.
[[gnu::noinline]] inline raw_block allocate_block(std::size_t size, std::size_t slack) {
    if (block_cache::block_bytes_min <= size)
        if (auto const found = process_block_cache.take(size, slack); found.data) return found;
    return {static_cast<std::byte*>(::operator new(size)), size};
}
[[gnu::noinline]] inline void free_block(raw_block block) noexcept {
    if (block.size < block_cache::block_bytes_min || !caches_blocks) ::operator delete(block.data);
    else process_block_cache.give(block);
}

}  // namespace quorate::inline v1::codecs

#endif
