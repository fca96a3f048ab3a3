// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SHARED_BYTES_HPP
#define QUORATE_SHARED_BYTES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <atomic>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <new>
#include <quorate/detail/block_cache.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1 {

/// Bytes that other code owns; valid as long as it keeps them.
using bytes_view = std::span<std::byte const>;

/// A slice of a reference-counted buffer: what travels from a socket to memory, disk and peers
/// without a copy.
///
/// A copy shares the buffer, and the buffer lives as long as any slice of it. The bytes are written
/// once, by the code that allocated them and before the first copy is made. After that they are
/// immutable, so slices may be read on any thread. (Not std::shared_ptr: its control block is a
/// vtable, and its count is a second allocation or a wider handle.)
class shared_bytes {
public:
    shared_bytes() = default;

    /// A buffer of `size` uninitialised bytes, for the caller to fill through `mutable_data`.
    /// Throws std::bad_alloc.
    static shared_bytes allocate(std::size_t size) {
        auto const memory = codecs::allocate_block(sizeof(block) + size, size / 8);
        auto* b = ::new (memory.data) block{memory.size};
        return shared_bytes{b, reinterpret_cast<std::byte*>(b + 1), size};
    }

    /// A new buffer with these bytes. Throws std::bad_alloc.
    static shared_bytes copy_of(bytes_view source) {
        if (source.empty()) return {};
        auto copy = allocate(source.size());
        std::memcpy(copy.mutable_data(), source.data(), source.size());
        return copy;
    }

    shared_bytes(shared_bytes const& other) noexcept
        : block_{other.block_}, data_{other.data_}, size_{other.size_} {
        if (block_) block_->references.fetch_add(1, std::memory_order_relaxed);
    }
    shared_bytes(shared_bytes&& other) noexcept
        : block_{std::exchange(other.block_, nullptr)},
          data_{std::exchange(other.data_, nullptr)},
          size_{std::exchange(other.size_, 0)} {}
    // Not one operator that takes a value: clang 16 never destroys that value where a template says
    // `x = {}`, and the buffer would leak.
    shared_bytes& operator=(shared_bytes const& other) noexcept {
        return *this = shared_bytes{other};
    }
    shared_bytes& operator=(shared_bytes&& other) noexcept {
        shared_bytes taken{std::move(other)};
        std::swap(block_, taken.block_);
        std::swap(data_, taken.data_);
        std::swap(size_, taken.size_);
        return *this;
    }
    ~shared_bytes() {
        if (block_ && block_->references.fetch_sub(1, std::memory_order_acq_rel) == 1)
            codecs::free_block({reinterpret_cast<std::byte*>(block_), block_->allocated});
    }

    /// Precondition: unique(). If a shared buffer were written to, another thread could read it
    /// at that moment.
    std::byte* mutable_data() {
        assert(unique());
        return data_;
    }
    std::byte const* data() const { return data_; }
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    bytes_view view() const { return {data_, size_}; }
    /// Is this the only slice of its buffer?
    bool unique() const {
        return !block_ || block_->references.load(std::memory_order_acquire) == 1;
    }

    /// The part [offset, offset + size), which shares the buffer. Precondition: it lies inside.
    shared_bytes slice(std::size_t offset, std::size_t size) const {
        assert(offset <= size_ && size <= size_ - offset);
        shared_bytes part{*this};
        part.data_ += offset;
        part.size_ = size;
        return part;
    }

private:
    struct alignas(std::max_align_t) block {
        std::size_t allocated = 0;  ///< in bytes, including this header
        std::atomic<std::uint32_t> references{1};
    };

    shared_bytes(block* b, std::byte* data, std::size_t size)
        : block_{b}, data_{data}, size_{size} {}

    block* block_ = nullptr;
    std::byte* data_ = nullptr;
    std::size_t size_ = 0;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
