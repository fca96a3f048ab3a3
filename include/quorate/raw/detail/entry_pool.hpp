// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_ENTRY_POOL_HPP
#define QUORATE_RAW_DETAIL_ENTRY_POOL_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/detail/prefetch.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/entry.hpp>
#include <quorate/shared_bytes.hpp>
#include <utility>

namespace quorate::inline v1::raw {

/// Memory for entries. Many runs share a block, which is reused when all of them are gone.
class entry_pool {
public:
    /// Whether `size` more bytes can extend the open run.
    bool has_room(std::size_t size) const { return size <= block_.size() - end_; }

    /// Adds an entry to the open run. Precondition: it has room, or no run is open.
    void add(log_id id, entry_kind kind, bytes_view payload) {
        assert(has_room(entry_header_size + payload.size()) || !has_open_run());
        auto* const at = reserve(entry_header_size + payload.size());
        codecs::write_entry_fields(at, id, kind, payload.size());
        if (!payload.empty()) std::memcpy(at + entry_header_size, payload.data(), payload.size());
        end_ += entry_header_size + payload.size();
        if (count_++ == 0) first_ = id.index;
    }

    bool has_open_run() const { return count_ != 0; }

    /// Ends the open run. The checksums come last for the same reason as in `seal_run`.
    entry_run close() {
        for (auto at = begin_; at != end_;) {
            auto const header = codecs::load_entry_header(data_ + at);
            codecs::write_entry_checksum(data_ + at, header.length);
            at += header.encoded_size();
        }
        auto const begin = std::exchange(begin_, end_);
        return {first_, std::exchange(count_, 0), block_.slice(begin, end_ - begin)};
    }

    /// A copy that the next call overwrites, unless that is `keep`. So repeated messages take no
    /// memory. Precondition: no run is open.
    shared_bytes borrow(bytes_view bytes) {
        assert(!has_open_run());
        if (bytes.empty()) return {};
        std::memcpy(reserve(bytes.size()), bytes.data(), bytes.size());
        return block_.slice(end_, bytes.size());
    }
    void keep(shared_bytes const& borrowed) {
        assert(borrowed.data() == data_ + end_);
        begin_ = end_ += borrowed.size();
    }

private:
    std::byte* reserve(std::size_t size) {
        if (!has_room(size)) next_block(size);
        // A reused block has left the CPU's cache, and the next entry probably has the same size.
        auto const next = end_ + size;
        auto const ahead = std::min({2 * size, prefetch_bytes_max, block_.size() - next});
        codecs::prefetch(data_ + next, data_ + next + ahead);
        return data_ + end_;
    }

    [[gnu::noinline]] void next_block(std::size_t size) {
        // Blocks start small, because a program may have thousands of idle nodes.
        size = std::max(size, std::clamp(2 * block_.size(), block_bytes_min, block_bytes_max));
        used_.push_back(std::move(block_));
        block_ = {};
        while (block_.empty() && !used_.empty() &&
               (used_.front().unique() || used_max < used_.size())) {
            auto old = used_.take_front();
            if (old.unique() && size <= old.size() && old.size() <= 2 * size)
                block_ = std::move(old);
        }
        if (block_.empty()) block_ = shared_bytes::allocate(size);
        data_ = block_.mutable_data();
        begin_ = end_ = 0;
    }

    static constexpr std::size_t block_bytes_min = 1U << 10U;
    static constexpr std::size_t block_bytes_max = 128U << 10U;
    static constexpr std::size_t prefetch_bytes_max = 512;
    static constexpr std::size_t used_max = 8;

    shared_bytes block_;
    std::byte* data_ = nullptr;  // of block_; no kept slice reaches beyond begin_
    std::size_t begin_ = 0;      // of the open run
    std::size_t end_ = 0;
    log_index first_;
    std::uint32_t count_ = 0;
    core::ring<shared_bytes> used_;  // oldest first
};

}  // namespace quorate::inline v1::raw

#endif
