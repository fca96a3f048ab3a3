// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_WRITER_HPP
#define QUORATE_CODECS_WRITER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/detail/block_cache.hpp>
#include <quorate/detail/little_endian.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string_view>
#include <utility>

namespace quorate::inline v1 {

class writer;

namespace codecs {
template <class T>
void put_typed(writer&, T const&);  // defined by codec.hpp

/// Bytes that grow at their end. Most pieces are a few bytes, for which the vector of the standard
/// library is slow.
class byte_buffer {
public:
    byte_buffer() = default;
    byte_buffer(byte_buffer&& other) noexcept { swap(other); }
    byte_buffer& operator=(byte_buffer&& other) noexcept {
        byte_buffer taken{std::move(other)};
        swap(taken);
        return *this;
    }
    ~byte_buffer() {
        if (block_.data) free_block(block_);
    }

    void append(bytes_view v) {
        if (block_.size - size_ < v.size()) grow(size_ + v.size());
        if (!v.empty()) std::memcpy(block_.data + size_, v.data(), v.size());
        size_ += v.size();
    }
    /// The memory after the end. `commit` appends the bytes that the caller has stored there.
    std::span<std::byte> room() const { return {block_.data + size_, block_.size - size_}; }
    void commit(std::size_t size) { size_ += size; }
    /// These two keep the memory.
    void truncate(std::size_t size) { size_ = size; }
    void remove_prefix(std::size_t size) {
        size_ -= size;
        if (size != 0) std::memmove(block_.data, block_.data + size, size_);
    }
    /// Moves the bytes to memory of this size, or up to `slack` more. Precondition: they fit.
    void reallocate(std::size_t size, std::size_t slack) {
        auto const old = std::exchange(block_, allocate_block(size, slack));
        if (size_ != 0) std::memcpy(block_.data, old.data, size_);
        free_block(old);
    }
    std::size_t size() const { return size_; }
    std::size_t capacity() const { return block_.size; }
    bytes_view view() const { return {block_.data, size_}; }

private:
    [[gnu::noinline]] void grow(std::size_t least) {
        // The extra room keeps a small field after a large one from causing a second copy.
        reallocate(std::max({std::size_t{64}, 2 * block_.size, least + least / 64}), least / 8);
    }
    void swap(byte_buffer& other) {
        std::swap(block_, other.block_);
        std::swap(size_, other.size_);
    }

    raw_block block_;
    std::size_t size_ = 0;
};

/// Who gets what a writer has written, a piece at a time.
struct piece_taker {
    void* self = nullptr;
    void (*take)(void* self, bytes_view piece) = nullptr;
    /// Optional. After the `pending` bytes that the writer holds, this immutable file will follow.
    /// Returns true if the taker does not need its contents: any `size` bytes may stand for them.
    bool (*announce_file)(void* self, std::size_t pending, std::uint64_t size,
                          char const* path) = nullptr;
};
}  // namespace codecs

/// Appends little-endian, fixed-width values to a growing buffer. `codec.hpp` adds typed values on
/// top of it. It can be moved, but not copied.
class writer {
public:
    writer() = default;
    /// Hands on each piece of so many bytes when it is full, and `flush` the last one, which may be
    /// smaller. So a state that is saved is never in memory a second time. Precondition:
    /// piece_bytes != 0.
    writer(codecs::piece_taker to, std::size_t piece_bytes) : to_{to}, piece_bytes_{piece_bytes} {}

    void u8(std::uint8_t v) { put(v); }
    void u32(std::uint32_t v) { put(codecs::little_endian(v)); }
    void u64(std::uint64_t v) { put(codecs::little_endian(v)); }
    void bytes(bytes_view v) {
        if (v.size() < piece_bytes_ - out_.size()) out_.append(v);
        else across_pieces(v);
    }
    /// Hands on what is left. Does nothing if nobody takes pieces.
    void flush() {
        if (!to_.take || out_.size() == 0) return;
        to_.take(to_.self, out_.view());
        clear();
    }
    /// A length as u32, then the characters. Precondition: fewer than 2^32 of them.
    void text(std::string_view v) {
        codecs::field_access::write_length(*this, v.size());
        bytes(std::as_bytes(std::span{v.data(), v.size()}));
    }
    template <class Tag>
    void number(strong_number<Tag> v) {
        u64(v.value);
    }
    template <class Tag>
    void uuid(strong_uuid<Tag> const& v) {
        u64(v.high);
        u64(v.low);
    }

    /// Typed values, one after the other. Needs `codec.hpp`, which defines put_typed.
    template <class... T>
    void operator()(T const&... values) {
        (codecs::put_typed(*this, values), ...);
    }

    /// What was written and not handed on; valid until the writer is next changed.
    bytes_view view() const { return out_.view(); }
    std::size_t size() const { return out_.size(); }
    void clear() { out_.truncate(0); }

private:
    friend codecs::field_access;

    template <class T>
    void put(T v) {
        bytes(std::as_bytes(std::span{&v, 1}));
    }

    [[gnu::noinline]] void across_pieces(bytes_view v) {
        for (auto room = piece_bytes_ - out_.size(); room <= v.size(); room = piece_bytes_) {
            out_.append(v.first(room));
            v = v.subspan(room);
            flush();
        }
        out_.append(v);
    }

    codecs::byte_buffer out_;  // never more than piece_bytes_
    codecs::piece_taker to_;
    std::size_t piece_bytes_ = ~std::size_t{0};
    codecs::field_filter fields_;
    codecs::save_notes notes_;
};

namespace codecs {
/// A writer that keeps nothing.
inline writer discarding_writer() {
    return {{nullptr, [](void*, bytes_view) {}}, 4096};
}
}  // namespace codecs

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
