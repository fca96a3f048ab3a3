// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_BODY_BUFFER_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_BODY_BUFFER_HPP

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// Collects a body in blocks of one size. A growing string would take up to twice the memory that
/// was reserved for the body, and leave holes in the heap.
class body_buffer {
public:
    /// The body will have this size. A large body then gets a single block, which `take` need not
    /// copy. Call it before `append`, once the memory has been reserved in the budget.
    void expect(std::size_t size) {
        if (single_bytes_min <= size && size <= single_bytes_max)
            blocks_.emplace_back().reserve(size);
    }
    void append(std::string_view bytes) {
        if (is_single()) {
            blocks_[0] += bytes;
            size_ += bytes.size();
            return;
        }
        while (!bytes.empty()) {
            if (size_ % block_bytes == 0) blocks_.emplace_back().reserve(block_bytes);
            auto const part = bytes.substr(0, block_bytes - size_ % block_bytes);
            blocks_.back() += part;
            size_ += part.size();
            bytes.remove_prefix(part.size());
        }
    }
    std::size_t size() const { return size_; }
    /// Returns the collected bytes and then `last`, and frees the blocks.
    std::string take(std::string_view last = {}) {
        std::string whole;
        if (is_single()) whole.swap(blocks_[0]);
        else whole.reserve(size_ + last.size());
        for (auto const& block : blocks_) whole += block;
        whole += last;
        *this = {};
        return whole;
    }

private:
    static constexpr std::size_t block_bytes = 4096;
    static constexpr std::size_t single_bytes_min = 256U << 10U;
    /// A head alone must not cause an allocation that may fail.
    static constexpr std::size_t single_bytes_max = 16U << 20U;

    bool is_single() const { return !blocks_.empty() && single_bytes_min <= blocks_[0].capacity(); }

    std::vector<std::string> blocks_;
    std::size_t size_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
