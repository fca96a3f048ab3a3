// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SHARED_VALUE_HPP
#define QUORATE_EXAMPLE_KV_SHARED_VALUE_HPP

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <string_view>
#include <utility>
#include "prefetch.hpp"

namespace kv {

/// A value of the store, together with its key. Replies and frozen states share it, perhaps on
/// other threads, and may need it longer than the store does. Key and value have less than 4 GiB
/// each.
///
/// The count of owners, the key and the value are one allocation. The time of a small command goes
/// into waiting for memory, and so a lookup waits once for all three.
class shared_value {
public:
    shared_value() = default;  ///< null
    shared_value(std::string_view key, std::string_view text)
        : shared_value{key, text, text.size()} {}
    shared_value(shared_value const& other) noexcept : head_{other.head_} {
        if (head_) head_->owners.fetch_add(1, std::memory_order_relaxed);
    }
    shared_value(shared_value&& other) noexcept : head_{std::exchange(other.head_, nullptr)} {}
    shared_value& operator=(shared_value other) noexcept {
        std::swap(head_, other.head_);
        return *this;
    }
    ~shared_value() {
        if (head_ && head_->owners.fetch_sub(1, std::memory_order_acq_rel) == 1) release(head_);
    }

    explicit operator bool() const { return head_ != nullptr; }
    /// Asks the processor to load the key and the beginning of the value, and does not wait.
    void prefetch(std::size_t bytes = 128) const { prefetch_bytes(head_, bytes); }
    /// The same for the count of owners, which a copy and the destructor change.
    void prefetch_owners() const {
        if (head_) prefetch_bytes(head_, 1);
    }

    // Precondition of all that follow: not null.
    std::string_view key() const { return {bytes(), head_->key_size}; }
    std::string_view operator*() const { return {bytes() + head_->key_size, head_->size}; }
    std::size_t size() const { return head_->size; }
    bool is_sole_owner() const { return head_->owners.load(std::memory_order_acquire) == 1; }

    /// Makes the value longer; the other owners keep theirs. The room doubles when it is used up,
    /// so a sole owner takes as long as `tail` is, on average.
    void append(std::string_view tail) {
        auto const longer = size() + tail.size();
        if (!is_sole_owner()) *this = shared_value{key(), **this, longer};
        else if (head_->room < longer)
            *this = shared_value{key(), **this, std::max(longer, 2 * size())};
        std::ranges::copy(tail, bytes() + head_->key_size + head_->size);
        head_->size = static_cast<std::uint32_t>(longer);
    }

private:
    /// The key follows it, and then `room` bytes, of which the first `size` are the value.
    struct head {
        std::atomic<std::uint32_t> owners;
        std::uint32_t key_size;
        std::uint32_t size;
        std::uint32_t room;
    };

    shared_value(std::string_view key, std::string_view text, std::size_t room)
        : head_{::new(std::allocator<char>{}.allocate(sizeof(head) + key.size() + room))
                    head{{1},
                         static_cast<std::uint32_t>(key.size()),
                         static_cast<std::uint32_t>(text.size()),
                         static_cast<std::uint32_t>(room)}} {
        std::ranges::copy(text, std::ranges::copy(key, bytes()).out);
    }
    /// The allocator is told the size, or it would wait for memory to look that up.
    static void release(head* h) noexcept {
        std::allocator<char>{}.deallocate(reinterpret_cast<char*>(h),
                                          sizeof(head) + h->key_size + h->room);
    }
    char* bytes() const { return reinterpret_cast<char*>(head_ + 1); }

    head* head_ = nullptr;
};

}  // namespace kv

#endif
