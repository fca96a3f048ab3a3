// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SHARED_HPP
#define QUORATE_EXAMPLE_KV_SHARED_HPP

#include <atomic>
#include <cassert>
#include <cstdint>
#include <utility>
#include "prefetch.hpp"

namespace kv {

/// A value with several owners, which may be on several threads. Only a sole owner may change it.
///
/// std::shared_ptr will not do. Its `use_count` may say 1 because another thread has just dropped
/// its share, but does not order what that thread has read before what is written next.
template <class T>
class shared {
public:
    shared() = default;  ///< null
    explicit shared(T value) : block_{new block{{1}, std::move(value)}} {}
    shared(shared const& other) noexcept : block_{other.block_} {
        if (block_) block_->owners.fetch_add(1, std::memory_order_relaxed);
    }
    shared(shared&& other) noexcept : block_{std::exchange(other.block_, nullptr)} {}
    shared& operator=(shared other) noexcept {
        std::swap(block_, other.block_);
        return *this;
    }
    ~shared() {
        if (block_ && block_->owners.fetch_sub(1, std::memory_order_acq_rel) == 1) delete block_;
    }

    explicit operator bool() const { return block_ != nullptr; }
    /// Asks the processor to load the count of owners, which a copy and the destructor change.
    void prefetch_owners() const {
        if (block_) prefetch_bytes(block_, 1);
    }
    // Precondition of all that follow: not null.
    T const& operator*() const { return block_->value; }
    T const* operator->() const { return &block_->value; }
    /// Asks the processor to load all of the value, and does not wait.
    void prefetch() const { prefetch_bytes(block_, sizeof(block)); }
    bool is_sole_owner() const { return block_->owners.load(std::memory_order_acquire) == 1; }
    /// The value, to be changed. The other owners keep theirs: if there are any, this is a copy.
    T& own() {
        if (!is_sole_owner()) *this = shared{block_->value};
        return block_->value;
    }

private:
    struct block {
        std::atomic<std::uint32_t> owners;
        T value;
    };
    block* block_ = nullptr;
};

}  // namespace kv

#endif
